import type { V2HorizontalPodAutoscaler } from '../../../api/generated/types.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { requestJson } from '../resources/requests.ts'
import type { DescribeContext } from './describer.ts'
import { Description, timeText } from './description.ts'
import { describeEvents, eventsOf } from './events.ts'
import { describeAnnotations, describeLabels } from './labels.ts'

type Spec = NonNullable<V2HorizontalPodAutoscaler['spec']>
type Metric = NonNullable<Spec['metrics']>[number]
type MetricStatus = NonNullable<NonNullable<V2HorizontalPodAutoscaler['status']>['currentMetrics']>[number]
type Rules = NonNullable<Spec['behavior']>['scaleUp']

export async function describeAutoscaler(
  given: V2HorizontalPodAutoscaler,
  describing: DescribeContext,
): Promise<Description> {
  const { name, namespace } = given.metadata
  const path = `/apis/autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}`
  const { metadata, spec, status } =
    describing.resource.version === 'v2'
      ? given
      : await requestJson<V2HorizontalPodAutoscaler>(describing.context, 'GET', path)
  const events = await eventsOf(given, describing)
  const out = new Description()
  out.write(0, `Name:\t${name}\n`)
  out.write(0, `Namespace:\t${namespace}\n`)
  describeLabels(out, 'Labels', metadata.labels)
  describeAnnotations(out, 'Annotations', metadata.annotations)
  out.write(0, `CreationTimestamp:\t${timeText(metadata.creationTimestamp)}\n`)
  out.write(0, `Reference:\t${spec?.scaleTargetRef.kind}/${spec?.scaleTargetRef.name}\n`)
  out.write(0, 'Metrics:\t( current / target )\n')
  spec?.metrics?.forEach((metric, at) => out.write(1, `${metricText(metric, status?.currentMetrics?.[at])}\n`))
  out.write(0, `Min replicas:\t${spec?.minReplicas ?? '<unset>'}\n`)
  out.write(0, `Max replicas:\t${spec?.maxReplicas}\n`)
  if (spec?.behavior) out.write(0, 'Behavior:\n')
  describeRules(out, 'Scale Up', spec?.behavior?.scaleUp)
  describeRules(out, 'Scale Down', spec?.behavior?.scaleDown)
  const counts = `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`
  out.write(0, `${spec?.scaleTargetRef.kind} pods:\t${counts}\n`)
  if (status?.conditions?.length)
    out.write(0, 'Conditions:\n  Type\tStatus\tReason\tMessage\n  ----\t------\t------\t-------\n')
  for (const { type, status: state, reason = '', message = '' } of status?.conditions ?? [])
    out.write(1, `${type}\t${state}\t${reason}\t${message}\n`)
  describeEvents(out, events, describing.now)
  return out
}

function metricText(
  { type, pods, external, object, resource, containerResource }: Metric,
  status?: MetricStatus,
): string {
  type Values = { readonly value?: string | number; readonly averageValue?: string | number }
  const compared = (field: keyof Values, current: Values | undefined, target: Values): string =>
    `\t${current ? (current[field] ?? '<nil>') : '<unknown>'} / ${target[field] ?? '<nil>'}`
  const byKind = (isAverage: boolean, current: Values | undefined, target: Values): string =>
    `(target ${isAverage ? 'average ' : ''}value):${compared(isAverage ? 'averageValue' : 'value', current, target)}`
  if (type === 'Pods' && pods)
    return `${quote(pods.metric.name)} on pods:${compared('averageValue', status?.pods?.current, pods.target)}`
  if (type === 'External' && external) {
    const isAverage = external.target.averageValue !== undefined
    const current = status?.external?.current
    const known = isAverage && current?.averageValue === undefined ? undefined : current
    return `${quote(external.metric.name)} ${byKind(isAverage, known, external.target)}`
  }
  if (type === 'Object' && object) {
    const { metric, describedObject, target } = object
    return `"${metric.name}" on ${describedObject.kind}/${describedObject.name} ${byKind(target.type === 'AverageValue', status?.object?.current, target)}`
  }
  const source = type === 'Resource' ? resource : type === 'ContainerResource' ? containerResource : undefined
  if (!source) return `<unknown metric type ${quote(type)}>`
  const current = (type === 'Resource' ? status?.resource : status?.containerResource)?.current
  const title = `resource ${source.name}${type === 'Resource' ? '' : ` of container "${containerResource?.container}"`} on pods`
  const { averageValue, averageUtilization } = source.target
  if (averageValue !== undefined) return `${title}:${compared('averageValue', current, source.target)}`
  const used =
    current?.averageUtilization === undefined
      ? '<unknown>'
      : `${current.averageUtilization}% (${current.averageValue ?? '<nil>'})`
  return `${title}  (as a percentage of request):\t${used} / ${averageUtilization === undefined ? '<auto>' : `${averageUtilization}%`}`
}

function describeRules(out: Description, title: string, rules: Rules): void {
  if (!rules) return
  const { stabilizationWindowSeconds, selectPolicy = 'Max', policies = [] } = rules
  out.write(1, `${title}:\n`)
  if (stabilizationWindowSeconds !== undefined)
    out.write(2, `Stabilization Window: ${stabilizationWindowSeconds} seconds\n`)
  if (policies.length > 0) {
    out.write(2, `Select Policy: ${selectPolicy}\n`)
    out.write(2, 'Policies:\n')
  }
  for (const { type, value, periodSeconds } of policies)
    out.write(3, `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds\n`)
}
