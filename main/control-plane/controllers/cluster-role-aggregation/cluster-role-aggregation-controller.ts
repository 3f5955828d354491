import { defineController } from '../../../api/client/controller.ts'
import { aggregatedRules } from '../../../api/kinds/rbac/aggregation.ts'
import { clusterRoleKind } from '../../../api/kinds/rbac/cluster-role.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { code, prose } from '../../../text/marked-text.ts'

/** Sets the rules of ClusterRoles that have an aggregationRule. Follows pkg/controller/clusterroleaggregation. */
export const clusterRoleAggregationController = defineController({
  name: 'clusterrole-aggregation-controller',
  noun: 'clusterrole',
  queueName: 'ClusterRoleAggregator',
  workers: 5,
  setUp({ because, client, informers }, queue) {
    const roles = informers.of(clusterRoleKind)
    const concern = (): void => {
      for (const role of roles.list()) if (role.aggregationRule) queue.add(role.metadata.name)
    }
    roles.onChange({ added: concern, updated: concern, deleted: concern })
    return async (name) => {
      const role = roles.get(undefined, name)
      if (!role?.aggregationRule) return undefined
      const rules = aggregatedRules(role, roles.list())
      if (semanticEqual(role.rules, rules)) return undefined
      because(
        name,
        'ClusterRole',
        () => prose`the roles that ClusterRole ${code(name)} selects have ${counted(rules.length, 'rule')}`,
      )
      const applied = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name }, rules }
      await client.patch(clusterRoleKind, name, undefined, 'apply', applied, {
        fieldManager: 'clusterrole-aggregation-controller',
        force: true,
      })
      return undefined
    }
  },
})
