import type { LabelSelector, Toleration, Volume, VolumeProjection } from '../../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../../main/explain/objects/object.ts'
import { factList, facts, type FactDeclarations, type Section } from '../../../parts/section.ts'
import { valueAt } from '../../../../../main/explain/objects/field-path.ts'
import { chips, fromJson, inline, labelChips, lines, link, progress, words, type Value } from '../../../parts/value.ts'
import { podOf, templatePathOf } from '../../../../../main/explain/objects/relations/pod-template.ts'
import type { OverviewContext } from '../overview.ts'
import { seconds } from '../../../parts/sections/amounts.ts'
import { containerSections } from './containers.ts'
import { selectorValue } from './selector.ts'

function volumeValue(volume: Volume, namespace: string | undefined): Value {
  const [type, source] = Object.entries(volume).find(([key]) => key !== 'name') ?? []
  const projected = (each: VolumeProjection): Value =>
    link('ConfigMap', each.configMap?.name, namespace) ??
    link('Secret', each.secret?.name, namespace) ??
    Object.keys(each)[0]
  return inline(
    words(type),
    link('ConfigMap', volume.configMap?.name, namespace) ??
      link('Secret', volume.secret?.secretName, namespace) ??
      link('PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName, namespace) ??
      lines(volume.projected?.sources?.map(projected)) ??
      volume.hostPath?.path ??
      fromJson(source),
  )
}

function tolerationValue({ key, operator = 'Equal', value, effect, tolerationSeconds }: Toleration): Value {
  const duration = tolerationSeconds === undefined ? '' : ` for ${tolerationSeconds}s`
  return inline(key || words('Any key'), words(operator), value, words(`· ${effect || 'any effect'}${duration}`))
}

/** The containers, volumes and settings of a pod, or of a workload's template. */
export function podSpecSections(object: ApiObject, context: OverviewContext): Section[] {
  const pod = podOf(object)
  if (!pod?.spec) return []
  const { spec, metadata } = pod
  const template = templatePathOf(object)
  const field = template ? `${template}.spec` : 'spec'
  return [
    ...containerSections(pod, field, context),
    factList(
      'Volumes',
      (spec.volumes ?? []).map((volume) => ({
        label: volume.name,
        field: `${field}.volumes.${Object.keys(volume).find((key) => key !== 'name') ?? 'name'}`,
        value: volumeValue(volume, metadata.namespace),
      })),
    ),
    facts(
      template ? 'Pod template' : 'Scheduling and runtime',
      spec,
      {
        ...(template && { 'Pod labels': [`/${template}.metadata.labels`, labelChips(metadata.labels)] as const }),
        'Service account': [
          'serviceAccountName',
          link('ServiceAccount', spec.serviceAccountName ?? (template && 'default'), metadata.namespace),
        ],
        'Node selector': 'nodeSelector',
        Affinity: 'affinity',
        'Topology spread': 'topologySpreadConstraints',
        Tolerations: ['tolerations', lines(spec.tolerations?.map(tolerationValue))],
        'Scheduling gates': ['schedulingGates', chips(spec.schedulingGates?.map(({ name }) => name))],
        'Pod group': 'schedulingGroup',
        Scheduler: 'schedulerName',
        Priority: 'priority',
        'Priority class': ['priorityClassName', link('PriorityClass.scheduling.k8s.io', spec.priorityClassName)],
        'Runtime class': ['runtimeClassName', link('RuntimeClass.node.k8s.io', spec.runtimeClassName)],
        'Pod resources': 'resources',
        'Restart policy': 'restartPolicy',
        'Grace period': ['terminationGracePeriodSeconds', seconds(spec.terminationGracePeriodSeconds)],
        'DNS policy': 'dnsPolicy',
        'DNS config': 'dnsConfig',
        'Host network': 'hostNetwork',
        'Host PID': 'hostPID',
        'Security context': 'securityContext',
      },
      { field },
    ),
  ]
}

/** A workload's selector, for the facts that lead its Overview. */
export function selectorFact(object: ApiObject): FactDeclarations {
  const selector = valueAt(object, 'spec.selector') as LabelSelector | undefined
  return selector ? { Selector: ['spec.selector', selectorValue(selector)] } : {}
}

/** Ready against desired, then the other counts by name. */
export function replicaValue(ready = 0, desired = 0, others: Readonly<Record<string, number | undefined>> = {}): Value {
  const counts = Object.entries(others).map(([name, count = 0]) => `${count} ${name}`)
  return lines([progress(ready, desired, `${ready} of ${desired} ready`), words(counts.join(' · '))])
}
