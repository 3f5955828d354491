import { asSentence } from '../../../../../preload/contract/letter-case.ts'
import type { Pod, PodDisruptionBudget } from '../../../../api/generated/types.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { isNotFound, StatusError } from '../../../../api/machinery/status-error.ts'
import { groupsOf } from '../../input/workloads.ts'
import type { Stage } from '../observe/stage.ts'
import { expectSettled, whileProgressing, type Subject } from '../observe/subject.ts'
import { cordon } from '../setup/infrastructure.ts'
import { needsSecondNode, type Scenario } from './scenario.ts'

/** kubectl's pause after a refused eviction. */
const retryMs = 5_000
const budgetKind = { group: 'policy', kind: 'PodDisruptionBudget' }

/**
 * As `kubectl drain --ignore-daemonsets --delete-emptydir-data`, then `kubectl uncordon`, on each node in turn. The
 * nodes are drained once for each group of workloads: otherwise a slow or blocked eviction would give the other
 * workloads time to recover, and hide their outages.
 */
export const drain: Scenario = {
  skips: (subject, stage) =>
    subject.id.kind === 'DaemonSet' ? "A drain leaves a DaemonSet's pods running." : needsSecondNode(subject, stage),
  async perform({ stage, traffic, subjects }) {
    for (const group of groupsOf(subjects)) {
      const active = group.filter(({ isActive }) => isActive)
      for (const { budgets, result } of active) {
        const unready = group.find((each) => each.result.notTested && each.budgets.some((one) => budgets.includes(one)))
        if (unready) result.notTested = `It shares a disruption budget with ${unready.id.name}, which was not tested.`
      }
      const first = stage.random.below(stage.workers.length)
      if (!active.some(({ isActive }) => isActive)) continue
      await traffic.during(active, async (drained) => {
        for (const subject of drained) subject.begin()
        for (const node of [...stage.workers.slice(first), ...stage.workers.slice(0, first)])
          await drainNode(stage, node, drained.filter(isUnblocked))
        await Promise.all(drained.map((subject) => expectSettled(stage, subject, 'recovery')))
      })
    }
  },
}

const isUnblocked = ({ isActive, result }: Subject): boolean => isActive && result.problems.length === 0

async function drainNode(stage: Stage, node: string, subjects: readonly Subject[]): Promise<void> {
  const podsOf = (subject: Subject): Pod[] => subject.pods().filter(({ spec }) => spec?.nodeName === node)
  if (subjects.every((subject) => podsOf(subject).length === 0)) return
  stage.mark(`Drain ${node}`)
  await cordon(stage, node, true)
  // The scheduler may have bound a pod just before it saw the cordon.
  await stage.sleep()
  const title = 'The drain of a node never ends'
  const refusals = new Map<Subject, string>()
  let isOver = false
  const evict = async (subject: Subject, { metadata: { name, namespace, uid } }: Pod): Promise<void> => {
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } }
    while (!isOver && stage.objects.get(podKind, namespace, name)?.metadata.uid === uid)
      try {
        await stage.client.createSubresource(podKind, name, namespace, 'eviction', eviction)
        return
      } catch (error) {
        if (isNotFound(error)) return
        refusals.set(subject, `pod ${name} cannot be evicted from ${node}: ${(error as Error).message}`)
        if (!(error instanceof StatusError) || error.code !== 429) return
        await stage.sleep(retryMs)
      }
  }
  const evicted = new Set<string | undefined>()
  for (const subject of subjects)
    for (const pod of podsOf(subject))
      if (subject.id.kind === 'Pod')
        subject.report(
          'drain-blocked',
          title,
          `It has no controller, so kubectl drain refuses ${node} without --force.`,
        )
      else {
        evicted.add(pod.metadata.uid)
        void evict(subject, pod)
      }
  const remains = (subject: Subject): boolean => podsOf(subject).some(({ metadata }) => evicted.has(metadata.uid))
  await whileProgressing(stage, subjects, () => !subjects.some(remains))
  isOver = true
  for (const subject of subjects.filter((each) => each.isActive && remains(each)))
    subject.report(
      'drain-blocked',
      title,
      explain(stage, subject, refusals.get(subject) ?? `a pod does not leave ${node}`),
    )
  await cordon(stage, node, false)
}

function explain(stage: Stage, subject: Subject, refusal: string): string {
  const budgets = subject.budgets.map(({ metadata: { name } }) => {
    const { status } = stage.objects.get<PodDisruptionBudget>(budgetKind, subject.id.namespace, name) ?? {}
    const failure = status?.conditions?.find(({ reason }) => reason === 'SyncFailed')?.message
    return failure
      ? `PodDisruptionBudget ${name} cannot be computed: ${failure}`
      : `PodDisruptionBudget ${name} needs ${status?.desiredHealthy} healthy ${status?.desiredHealthy === 1 ? 'pod' : 'pods'}, and has ${status?.currentHealthy}`
  })
  return [refusal, ...budgets, ...(subject.isSettled() ? [] : [subject.obstacle().text])].map(asSentence).join(' ')
}
