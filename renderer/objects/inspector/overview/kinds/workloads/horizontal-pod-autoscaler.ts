import type {
  V2HorizontalPodAutoscaler,
  V2MetricSpec,
  V2MetricStatus,
  V2MetricValueStatus,
} from '../../../../../../main/api/generated/types.ts'
import { groupOf } from '../../../../../../main/explain/objects/object.ts'
import { typeName } from '../../../../../../main/explain/objects/relations/object-reader.ts'
import { facts, table } from '../../../../parts/section.ts'
import { inline, link, words, type Value } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'

const sourceOf = (
  metric: V2MetricSpec | V2MetricStatus,
): Partial<Record<'target' | 'current', V2MetricValueStatus>> | undefined =>
  metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external

function nameOf({
  resource,
  containerResource,
  pods,
  object,
  external,
}: V2MetricSpec | V2MetricStatus): string | undefined {
  if (containerResource) return `${containerResource.name} of ${containerResource.container}`
  if (object) return `${object.metric.name} of ${object.describedObject.name}`
  return resource?.name ?? (pods ?? external)?.metric.name
}

function amount({ averageUtilization, averageValue, value }: V2MetricValueStatus = {}): Value {
  if (averageUtilization !== undefined) return `${averageUtilization}%`
  return averageValue ? `${averageValue} per pod` : (value ?? words('Unknown'))
}

export const overview = defineOverview<V2HorizontalPodAutoscaler>(
  'HorizontalPodAutoscaler.autoscaling',
  (autoscaler) => {
    const { spec, status, metadata } = autoscaler
    const { apiVersion = '', kind, name } = spec.scaleTargetRef
    const current = (metric: V2MetricSpec): Value => {
      const found = status?.currentMetrics?.find((each) => each.type === metric.type && nameOf(each) === nameOf(metric))
      return amount(found && sourceOf(found)?.current)
    }
    return [
      facts('', autoscaler, {
        Target: [
          'spec.scaleTargetRef',
          inline(words(kind), link(typeName({ group: groupOf(apiVersion), kind }), name, metadata.namespace)),
        ],
        'Current replicas': 'status.currentReplicas',
        'Desired replicas': 'status.desiredReplicas',
        'Min replicas': 'spec.minReplicas',
        'Max replicas': 'spec.maxReplicas',
        'Last scaled': 'status.lastScaleTime',
      }),
      table('Metrics', spec.metrics, {
        Metric: ['spec.metrics', nameOf],
        Current: ['status.currentMetrics', current],
        Target: ['spec.metrics.resource.target', (metric) => amount(sourceOf(metric)?.target)],
      }),
      facts(
        'Behavior',
        spec.behavior,
        { 'Scale up': 'scaleUp', 'Scale down': 'scaleDown' },
        { field: 'spec.behavior' },
      ),
    ]
  },
)
