/** Autoscalers that control the same pods. They fight, or the controller stops them. */
import { proseList } from '../../../api/machinery/prose-list.ts'
import { prose } from '../../../text/marked-text.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { ApiObject } from '../../objects/object.ts'
import { code, condition, conditionEvidence, evidence, kubectl, type Diagnosis } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { autoscalersIn } from './failure-messages.ts'

const indexes = new WeakMap<readonly ApiObject[], Map<string, ApiObject[]>>()

const targetOf = ({ spec }: ApiObject): { kind: string; name: string } =>
  (spec as { scaleTargetRef: { kind: string; name: string } }).scaleTargetRef

const allOf = (snapshot: Snapshot): readonly ApiObject[] =>
  snapshot.listOther('autoscaling', 'HorizontalPodAutoscaler') ?? []

export function autoscalersOf(kind: string, name: string, namespace: string, snapshot: Snapshot): readonly ApiObject[] {
  const all = allOf(snapshot)
  const keyOf = (each: ApiObject): string[] => [
    `${each.metadata.namespace}/${targetOf(each).kind}/${targetOf(each).name}`,
  ]
  if (!indexes.has(all)) indexes.set(all, groupBy(all, keyOf))
  return indexes.get(all)?.get(`${namespace}/${kind}/${name}`) ?? []
}

/** Reports autoscalers that share their pods. Each gets the same finding, whose culprit is the newest. */
export function rivalAutoscalers(autoscaler: ApiObject, snapshot: Snapshot): Diagnosis | undefined {
  const { kind, name } = targetOf(autoscaler)
  const { namespace = '' } = autoscaler.metadata
  const inactive = condition(autoscaler, 'ScalingActive', 'False')
  const reported = inactive?.reason === 'AmbiguousSelector' ? inactive : undefined
  const keys = autoscalersIn(reported?.message)
  const named = reported
    ? allOf(snapshot).filter(({ metadata }) => keys.includes(`${metadata.namespace}/${metadata.name}`))
    : []
  const age = ({ metadata }: ApiObject): string => `${metadata.creationTimestamp} ${metadata.name}`
  const rivals = [...new Set([...autoscalersOf(kind, name, namespace, snapshot), ...named])].sort((a, b) =>
    age(b).localeCompare(age(a)),
  )
  const [newest, oldest] = [rivals[0], rivals.at(-1)]
  if (!newest || !oldest || newest === oldest) return undefined
  const targets = [...new Set(rivals.map((each) => prose`${targetOf(each).kind} ${code(targetOf(each).name)}`))]
  const names = rivals.map(({ metadata }) => code(metadata.name)).reverse()
  const shared =
    targets.length === 1
      ? prose`target the same ${targets[0]}`
      : prose`select the same pods, through ${proseList(targets, Infinity)}`
  // The controller notices only once each has had a count within its own limits. Until then they fight.
  const isNoticed = rivals.some((each) => condition(each, 'ScalingActive', 'False')?.reason === 'AmbiguousSelector')
  const outcome = isNoticed ? 'none of them scales based on its metrics' : "they can undo each other's changes"
  return {
    origin: oldest,
    code: 'conflict',
    reason: 'AmbiguousSelector',
    isConflict: true,
    cause: prose`Autoscalers ${proseList(names, Infinity)} ${shared}, so ${outcome}.`,
    suspects: rivals.map((each) => fieldOf(each, 'spec.scaleTargetRef.name')),
    evidence: [
      ...conditionEvidence(reported),
      ...rivals.flatMap((each) => {
        const { minReplicas = 1, maxReplicas } = each.spec as { minReplicas?: number; maxReplicas: number }
        return evidence(`Replicas of ${each.metadata.name}`, `${minReplicas} to ${maxReplicas}`)
      }),
    ],
    next:
      targets.length === 1
        ? kubectl('delete', newest, 'Keep only one autoscaler. One autoscaler can use several metrics')
        : kubectl('describe', newest, 'Give the workloads selectors that do not overlap'),
  }
}
