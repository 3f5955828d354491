import type { ClusterRole } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { lines } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { rulesSection } from '../../sections/rules.ts'
import { selectorValue } from '../../sections/selector.ts'

export const overview = defineOverview<ClusterRole>('ClusterRole.rbac.authorization.k8s.io', (role) => [
  facts('', role, {
    Aggregates: [
      'aggregationRule',
      lines(role.aggregationRule?.clusterRoleSelectors?.map((each) => selectorValue(each, 'All ClusterRoles'))),
    ],
  }),
  rulesSection('Rules', role, true),
])
