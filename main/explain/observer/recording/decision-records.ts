import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { ComponentDecision } from '../../../../preload/contract/topics/decisions.ts'
import type { ScalingHold } from '../../../../preload/contract/topics/hold-values.ts'
import type { DecisionEvent } from '../../../api/machinery/component-record.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { isNewer, newer, nodeKey } from '../history/causes.ts'
import type { Command } from '../history/command.ts'
import { electionOf } from '../history/happenings.ts'
import { handOver } from './handovers.ts'
import type { History } from '../history/history.ts'
import { factsOf } from '../history/record-store.ts'

const decisionBytes = 300
const catchUpMs = 5_000
const madeMax = 5_000

type Verdict = Pick<ComponentDecision, 'saw' | 'action'>

const isSame = (a: Verdict | undefined, b: Verdict): boolean => a?.saw === b.saw && a.action === b.action

/** Every idle workload rests at one replica, and every scale-up has pods without metrics for a while. */
const isNotable = ({ rule, replicas }: ScalingHold): boolean =>
  rule.name !== 'unmeasured-pods' && !(rule.name === 'minReplicas' && replicas <= 1)

/** Adds components' decisions to their stories, and keeps track of the waits. Returns the function that stops it. */
export function recordDecisions(trace: Trace, history: History): () => void {
  const { causes, commands, store } = history

  const electedAt = new Map<string, number>()
  /** The last decisions, also those of no story. */
  const made = new Map<string, Verdict>()
  /** Why each autoscaler holds back, while it does. */
  const scalingHolds = new Map<string, Prose>()

  /** An election follows from a timer, so only the machines that it concerns say what caused it. */
  function storyOf(
    { process, decision: { type, object, others = [] } }: DecisionEvent,
    spanId: number,
  ): Command | undefined {
    const machine = machineOf(process)
    const keys = [object, ...others, ...(type === 'elected' ? [nodeKey(machine)] : [])]
    return keys.reduce((story, key) => newer(story, causes.ofMachine(key)), causes.of(spanId, object, machine))
  }

  /** A CronJob's timer carries the story that set it and an autoscaler's poll carries none, whatever has changed since. */
  function storyOfHold({ object, values, saw }: ComponentDecision, spanId: number): Command | undefined {
    if (values?.type === 'runs-skipped' || values?.type === 'never-due') return causes.lastEditOf(object)
    const previous = scalingHolds.get(object)
    scalingHolds.delete(object)
    if (values?.type !== 'scaling-held') return undefined
    if (scalingHolds.set(object, saw).size > madeMax) scalingHolds.delete(scalingHolds.keys().next().value!)
    return previous !== saw && isNotable(values) ? causes.ofScalingHold(object, values, spanId) : undefined
  }

  return trace.on<DecisionEvent>('component-decision', (spanId, event) => {
    const { process, decision } = event
    const { actor, type, object, saw, action, others = [], awaits = [], isFault } = decision
    const waiter = causes.waits.of(object)
    // A wait that only goes on stays in the story in which it began.
    if (waiter?.wait.type === 'decision' && isSame(waiter.wait.decision, decision)) return
    const key = `${actor} ${type} ${object}`
    const now = history.now()
    if (type === 'elected') electedAt.set(process, now)
    // A new leader decides again what its predecessor had decided.
    const isCatchingUp = type !== 'elected' && now - (electedAt.get(process) ?? -Infinity) < catchUpMs
    // So does a kubelet at each probe, until a pod's call gets through.
    const handover = store.latest('handover', object)
    const isRetrying =
      handover !== undefined && factsOf(handover).wait.type === 'call' && !store.standingOf(object)?.isSettled
    const isOld = (isCatchingUp || isRetrying) && isSame(made.get(key), decision)
    made.delete(key)
    if (made.set(key, { saw, action }).size > madeMax) made.delete(made.keys().next().value!)
    const election = type === 'elected' ? electionOf(actor, object) : undefined
    const caused = isOld ? undefined : newer(storyOf(event, spanId), storyOfHold(decision, spanId))
    // Every start has elections. Only one that replaces the leader on another machine begins a story.
    const isTakeover = election !== undefined && others.some((key) => key !== nodeKey(machineOf(process)))
    const command = caused ?? (isTakeover ? causes.begin(election) : undefined)
    // Nothing that is written says when a machine's wait has ended, and Helm's ends with its command.
    const isTracked = !object.startsWith('Node/') && actor !== 'helm'
    if (type === 'waits' && !(isOld && isRetrying) && (awaits.length > 0 || isFault) && isTracked) {
      if (waiter?.wait.type === 'absence' && command && isNewer(command, waiter.story))
        handOver(history, waiter, command)
      causes.waits.begin({ object, wait: { type: 'decision', decision }, awaits, story: command })
    }
    if (!command) return
    // A node whose heartbeats are lost turns NotReady in the same story.
    if (object === nodeKey(machineOf(process)) && type === 'keeps' && !causes.unsettledIn(object))
      causes.expect(object, command, { isSettled: true }, true)
    // The new leader's first work follows from its election.
    if (type === 'elected' && object.startsWith('Lease/')) commands.adopt(spanId, command)
    const last = store.latest('component-decision', key)
    if (last?.command === command && isSame(factsOf(last), decision)) return
    const bytes = decisionBytes + JSON.stringify([saw, action]).length + 60 * others.length
    const record = { key, process, objects: [object, ...others], facts: decision, bytes }
    history.add({ kind: 'component-decision', ...record }, spanId, { command })
    if (election) commands.happened(command, election)
  })
}
