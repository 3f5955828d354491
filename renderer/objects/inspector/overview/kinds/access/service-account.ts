import type { ServiceAccount } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { lines, link, words, type Value } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview<ServiceAccount>('ServiceAccount', (account) => {
  const { name, namespace } = account.metadata
  const links = (secrets: readonly { name?: string }[] = []): Value =>
    lines(secrets.map((each) => link('Secret', each.name, namespace))) ?? words('None')
  return [
    facts('', account, {
      'User name': ['', `system:serviceaccount:${namespace}:${name}`],
      'Automount token': ['automountServiceAccountToken', account.automountServiceAccountToken ?? true],
      Secrets: ['secrets', links(account.secrets)],
      'Image pull secrets': ['imagePullSecrets', links(account.imagePullSecrets)],
    }),
  ]
})
