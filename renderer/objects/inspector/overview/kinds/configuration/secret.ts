import type { Secret } from '../../../../../../main/api/generated/types.ts'
import { factList, facts, type Fact } from '../../../../parts/section.ts'
import { link, secret, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { decodedSize, decodeText } from '../../sections/data.ts'

function entry([key, base64]: [string, string]): Fact {
  const text = decodeText(base64)
  return {
    label: `${key} · ${decodedSize(base64)}${text === undefined ? ', as base64' : ''}`,
    value: secret(text ?? base64),
  }
}

export const overview = defineOverview<Secret>('Secret', (object, { redacted }) => {
  const { annotations, namespace } = object.metadata
  const data = Object.entries(object.data ?? {})
  return [
    facts('', object, {
      Type: 'type',
      Immutable: 'immutable',
      'Service account': ['', link('ServiceAccount', annotations?.['kubernetes.io/service-account.name'], namespace)],
    }),
    factList(
      'Data',
      redacted ? data.map(([label]) => ({ label, value: words('Not shown for a real cluster') })) : data.map(entry),
      { stacked: true, empty: 'It has no keys.' },
    ),
  ]
})
