import { table } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview<{ spec: { from: object[]; to: object[] } }>(
  'ReferenceGrant.gateway.networking.k8s.io',
  ({ spec }) => [
    table(
      'Allows references from',
      spec.from,
      { Kind: 'kind', Group: 'group', Namespace: 'namespace' },
      { field: 'spec.from' },
    ),
    table('To', spec.to, { Kind: 'kind', Group: 'group', Name: 'name' }, { field: 'spec.to' }),
  ],
)
