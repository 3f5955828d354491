import type { Node, Pod, Taint } from '../../../../main/api/generated/types.ts'
import { defaultTolerations } from '../../../../main/api/kinds/core/pod/admission-defaults.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { tolerationTimeMs } from '../../../../main/api/machinery/taints.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import { condition } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { podsOnNode } from '../../relations/ownership.ts'
import { instantText, sentences, spanText, type Effect } from '../frame/effects.ts'
import { find, type OutlookOf } from './subject.ts'

const unreachable: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }
const supposition = 'If its kubelet stops reporting, the node is tainted unreachable after 50s by default.'

const evictingTaints = (node: Node): Taint[] => node.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? []
const isReady = (node: ApiObject): boolean => Boolean(condition(node, 'Ready', 'True'))
const controllerOf = ({ metadata }: Pod): string | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller)?.kind

/** `at` is the end of the pod's countdown. */
function whenText(pod: Pod, taints: readonly Taint[], at: number | undefined, now: () => number): string | undefined {
  const stayMs = tolerationTimeMs(taints.length > 0 ? taints : [unreachable], pod.spec?.tolerations)
  if (stayMs === undefined) return undefined
  if (at !== undefined) return instantText(at, now())
  const added = taints.length === 1 && Date.parse(taints[0]!.timeAdded ?? '')
  if (stayMs === 0) return 'as soon as the taint is added'
  return `${spanText(stayMs)} after the taint ${added ? `that was added at ${clockText(added)}` : 'is added'}`
}

function ruleText(pod: Pod, taints: readonly Taint[]): string {
  const applying = taints.length > 0 ? taints : [unreachable]
  const stayMs = tolerationTimeMs(applying, pod.spec?.tolerations) ?? 0
  if (stayMs === 0) return 'It does not tolerate the taint.'
  const isStandard = defaultTolerations.some(
    ({ key, tolerationSeconds }) => tolerationSeconds === stayMs / 1_000 && applying.some((each) => each.key === key),
  )
  return `Its tolerationSeconds is ${stayMs / 1_000}${isStandard ? ', the default that admission adds' : ''}.`
}

function replacementText(pod: Pod, isDown: boolean): string {
  const controller = controllerOf(pod)
  if (!controller) return 'No controller replaces it.'
  if (controller === 'DaemonSet') return 'Its DaemonSet puts no pod on this node while the taint remains.'
  if (controller === 'StatefulSet' && isDown)
    return "Its StatefulSet replaces it only when it is gone, which needs the kubelet, the Node's deletion, an out-of-service taint or a forced deletion."
  if (controller === 'Job' && isDown)
    return 'Its Job then replaces it, or with podReplacementPolicy Failed only when it has ended.'
  return `Its ${controller} then replaces it.`
}

function stateText(node: Node & ApiObject): string {
  const taints = evictingTaints(node)
  if (taints.length > 0)
    return `${node.metadata.name} has the NoExecute taint ${listText(taints.map(({ key }) => key))}.`
  if (isReady(node)) return `${node.metadata.name} is Ready. ${supposition}`
  return `${node.metadata.name} is not Ready, but has no NoExecute taint yet. The node controller limits how fast it taints nodes, and taints none while all are down.`
}

export const ofNodeFailure: OutlookOf<Node> = (node, reader, now, dueAt) => {
  const taints = evictingTaints(node)
  const isDown = !isReady(node) || taints.length === 0
  const all = podsOnNode(node, reader).filter((pod) => !isPodTerminal(pod))
  const leaving = all.filter(({ metadata }) => metadata.deletionTimestamp)
  const stayMs = (pod: Pod): number =>
    tolerationTimeMs(taints.length > 0 ? taints : [unreachable], pod.spec?.tolerations) ?? Number.MAX_SAFE_INTEGER
  const fates = all
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .sort((a, b) => stayMs(a) - stayMs(b))
    .map((pod) => {
      const when = whenText(pod, taints, dueAt?.(pod, 'evicted'), now)
      return {
        pod,
        when,
        text: when
          ? sentences(`Evicted ${when}.`, ruleText(pod, taints), replacementText(pod, isDown))
          : 'Never evicted: it tolerates the taint without a limit.',
      }
    })
  const evicted = fates.filter(({ when }) => when)
  const effects: Effect[] = [...groupBy(fates, ({ text }) => [text])].map(([text, group]) => ({
    label: counted(group.length, 'pod'),
    text,
    objects: group.map(({ pod }) => pod),
  }))
  const isStuck = leaving.length > 0 && !isReady(node)
  if (isStuck)
    effects.push({ label: 'Terminating', text: 'Only the kubelet can confirm that they stopped.', objects: leaving })
  const [first] = evicted
  const together = evicted.filter(({ when }) => when === first?.when).length
  const later = evicted.length - together
  return {
    verdict: sentences(
      stateText(node),
      first
        ? `${counted(together, 'pod is', 'pods are')} evicted ${first.when}${later > 0 ? `, and ${later} later` : ''}.`
        : 'No pod is due to be evicted.',
      isStuck &&
        `${counted(leaving.length, 'pod stays', 'pods stay')} Terminating until the node returns, is deleted or is tainted out-of-service.`,
    ),
    mark: isReady(node) ? undefined : 'failed',
    effects,
    suspect: isReady(node) ? undefined : node,
  }
}

export const ofPodOnNode: OutlookOf<Pod> = (pod, reader, now, dueAt) => {
  const node = find(reader, 'Node', pod.spec?.nodeName) as (Node & ApiObject) | null | undefined
  if (node === null)
    return {
      verdict: 'Its node no longer exists, so the pod garbage collector removes it within about a minute.',
      effects: [],
    }
  if (!node) return { verdict: 'Its node could not be read.', effects: [] }
  const taints = evictingTaints(node)
  const when = whenText(pod, taints, dueAt?.(pod, 'evicted'), now)
  const effects: Effect[] = [{ label: 'Node', text: '', objects: [node] }]
  if (when)
    effects.unshift(
      { label: 'Toleration', text: ruleText(pod, taints) },
      { label: 'Replacement', text: replacementText(pod, !isReady(node) || taints.length === 0) },
    )
  return {
    verdict: sentences(
      stateText(node),
      when ? `The pod is evicted ${when}.` : 'The pod tolerates that without a limit, so it is never evicted.',
    ),
    effects,
    suspect: isReady(node) ? undefined : node,
  }
}
