import { gatewayGroup } from '../../../../../../main/explain/objects/object.ts'
import type { TypeName } from '../../../../../../main/explain/objects/relations/object-reader.ts'
import { facts, table } from '../../../../parts/section.ts'
import { fromJson, inline, lines, words, type Value } from '../../../../parts/value.ts'
import { resolveReference, type TypedReference } from '../../../../../../main/explain/objects/relations/uses.ts'
import { defineOverview } from '../../overview.ts'
import { conditionValue, type AnyCondition } from '../../../../parts/sections/conditions.ts'

type Target = TypedReference & { readonly port?: number; readonly weight?: number; readonly sectionName?: string }
interface Match {
  readonly path?: { readonly type?: string; readonly value?: string }
}
interface Route {
  readonly spec: {
    readonly parentRefs?: readonly Target[]
    readonly rules?: readonly { name?: string; matches?: Match[]; backendRefs?: Target[] }[]
  }
  readonly status?: { readonly parents?: readonly { parentRef: Target; conditions?: AnyCondition[] }[] }
}

const matchValue = ({ path, ...others }: Match): Value =>
  lines([inline(path?.value, words(path?.type)), fromJson(others)])
const types = ['HTTP', 'GRPC', 'TLS', 'TCP', 'UDP'].map((protocol) => `${protocol}Route.${gatewayGroup}`)

export const overview = defineOverview<Route>(types, ({ spec, status, metadata }) => {
  const target =
    (defaultType: TypeName) =>
    (given: Target): Value => {
      const reference = resolveReference(given, defaultType, metadata.namespace)
      const { namespace, port, weight, sectionName: listener } = given
      const details = Object.entries({ in: namespace, listener, port, weight }).filter(
        ([, value]) => value !== undefined,
      )
      return inline(
        words(reference.kind),
        { type: 'link', reference },
        words(details.map((each) => each.join(' ')).join(' · ')),
      )
    }
  return [
    facts(
      '',
      spec,
      {
        Hostnames: 'hostnames',
        Parents: ['parentRefs', lines(spec.parentRefs?.map(target(`Gateway.${gatewayGroup}`))) ?? words('None')],
      },
      { field: 'spec' },
    ),
    ...(spec.rules ?? []).map((rule, index) =>
      facts(
        `Rule ${rule.name ?? index + 1}`,
        rule,
        {
          Matches: ['matches', lines(rule.matches?.map(matchValue))],
          Filters: 'filters',
          Backends: ['backendRefs', lines(rule.backendRefs?.map(target('Service')))],
          Timeouts: 'timeouts',
        },
        { field: 'spec.rules' },
      ),
    ),
    ...(status?.parents ?? []).map(({ parentRef, conditions }) =>
      table(`Conditions on ${parentRef.name}`, conditions, { Condition: ['', conditionValue] }, { headless: true }),
    ),
  ]
})
