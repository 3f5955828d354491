import type { ScalingHold } from '../../../../preload/contract/topics/hold-values.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { nameOfKey } from '../../../api/machinery/component-record.ts'
import type { Command } from './command.ts'
import { occurrenceOf, type HappeningOccurrence } from './happenings.ts'
import type { Stories } from './stories.ts'
import type { RecordStore } from './record-store.ts'
import { standingOf, gone, type Standing } from './standing.ts'
import { ServiceLoad, type Caller } from './service-load.ts'
import { Waits } from './waits.ts'
import { isRemoval, type WriteFacts } from './write-facts.ts'

/** A pod or a node that fails this soon after it has settled fails in the same story. */
export const lingerMs = 60_000
/** After this long without a record, a story takes no more from the timers that it started. */
const idleMs = 600_000
/** An autoscaler notices a new client within this time. */
const loadMs = 180_000
/** For this long, the cluster's own work counts as an effect of the repair that brought back its component. */
const resumedMs = 180_000
const openMax = 30_000

interface Open {
  readonly command: Command
  readonly until: number
  /** For a node: what happens to its pods follows from it. */
  readonly reachesPods: boolean
}

export const isNewer = (story: Command, other: Command | undefined): boolean =>
  story !== other && (!other || story.startedAt >= other.startedAt)

export const newer = (a: Command | undefined, b: Command | undefined): Command | undefined =>
  a && b && b.startedAt > a.startedAt ? b : (a ?? b)

/** Whether a component's write shows that a waiting object, or the owner of a new one, goes on. */
export const isProgress = ({ effect, isTrigger }: WriteFacts): boolean =>
  effect.type === 'phase'
    ? effect.phase === 'Ready'
    : (effect.type === 'updated' && isTrigger) ||
      effect.type === 'created' ||
      effect.type === 'bound' ||
      effect.type === 'reached'

const isFailureReport = ({ effect: { type } }: WriteFacts): boolean =>
  type === 'warning' || type === 'waiting' || type === 'unschedulable'

const failureTypes = new Set<HappeningOccurrence['type']>(['evicted', 'crashed', 'failed', 'unready', 'probe-failed'])
const isFailure = ({ type, object }: HappeningOccurrence): boolean =>
  failureTypes.has(type) && !object.startsWith('Pod/kube-system/')

/** The kubelet finds a network plugin by polling, so no span leads from its pod to a Ready node. */
const installsCni = (pod: Pod | undefined): boolean =>
  pod?.spec?.volumes?.some(({ hostPath }) => hostPath?.path.startsWith('/etc/cni')) ?? false

export const nodeKey = (machine: string): ObjectKey => `Node//${machine}`
export const objectText = (key: ObjectKey): string => key.replace(/\/[^/]*\//, ' ')

/**
 * Decides which story a record belongs to. A span carries its story through requests, watches and queues. Probes,
 * polls and missing heartbeats carry none, so an object also belongs to the story that changed it, until it settles.
 * An object that waits moves to the story that supplies what it waits for.
 */
export class Causes {
  /** Until then the lab is starting, and what happens is no story. */
  startingUntil = Infinity
  readonly waits = new Waits()
  readonly load = new ServiceLoad()
  /** By `process@machine`: when it last started or was thawed, and in which story. It then catches up on older writes. */
  readonly resumed = new Map<string, { readonly time: number; readonly story: Command | undefined }>()
  /** Called before a story gets the autoscaling that its pod's calls led to. */
  onLoad: ((story: Command, caller: Caller, spanId: number) => void) | undefined
  readonly #commands: Stories
  readonly #store: RecordStore
  readonly #now: () => number
  readonly #open = new Map<ObjectKey, Open>()
  /** By node: the story that last stopped or started one of its processes. */
  readonly #struck = new Map<ObjectKey, Pick<Open, 'command' | 'until'>>()
  /** By program: the story that started it while no instance ran. */
  readonly #restored = new Map<string, Pick<Open, 'command' | 'until'>>()

  constructor(commands: Stories, store: RecordStore, now: () => number) {
    this.#commands = commands
    this.#store = store
    this.#now = now
  }

  /** The story of work on an object. */
  of(spanId: number, object: ObjectKey | undefined, machine?: string): Command | undefined {
    const own = this.#ofSpan(spanId)
    const node = !own && machine && object?.startsWith('Pod/') ? this.#openOf(nodeKey(machine)) : undefined
    // A control plane's static pods fail with each other.
    const isOn = (key: ObjectKey): boolean =>
      object!.endsWith(`-${nameOfKey(key)}`) && (!machine || key === nodeKey(machine))
    const home = this.#struck.size > 0 && object?.startsWith('Pod/kube-system/') && [...this.#struck.keys()].find(isOn)
    // Their timers still carry the story that started them.
    const struck = home ? (own ? this.#struck.get(home)!.command : this.ofMachine(home)) : undefined
    return newer(newer(newer(own, this.#openOf(object)?.command), struck), node?.reachesPods ? node.command : undefined)
  }

  /** As `of`, and what the span causes then belongs to that story too. */
  claim(spanId: number, object: ObjectKey | undefined, machine?: string): Command | undefined {
    const found = this.of(spanId, object, machine)
    if (found && found !== this.#commands.ofSpan(spanId)) this.#commands.adopt(spanId, found)
    return found
  }

  /** The story of a component's write. What the cluster does by itself begins one. */
  ofWrite(spanId: number, program: string, reconcileId: number, write: WriteFacts): Command | undefined {
    const own = this.#ofSpan(spanId)
    const waited = this.waits.isEmpty ? undefined : this.#ofWaiting(spanId, reconcileId, write, own)
    const caused = waited ?? this.#ofScaling(reconcileId || spanId, write, own)
    if (caused) return caused
    const occurrence = occurrenceOf(write, this.#store)
    const isTimed = occurrence !== undefined && this.#isTimed(occurrence, own)
    const about = write.endpoints?.added[0] ?? write.endpoints?.removed[0] ?? write.object
    const restored = this.#restored.get(program)
    const isRestored = restored !== undefined && restored.until >= this.#now()
    const other = isRestored && !isTimed ? this.of(spanId, about, write.node) : undefined
    if (isRestored && (isTimed || other?.origin === 'cluster' || (other && isNewer(restored.command, other)))) {
      this.#commands.adopt(reconcileId || spanId, restored.command)
      if (write.effect.type === 'bound' && write.owner?.startsWith('Job/'))
        this.expect(write.owner, restored.command, { isSettled: false })
      return restored.command
    }
    const found = isTimed ? undefined : this.claim(spanId, about, write.node)
    if (found || !occurrence || !(isTimed || isFailure(occurrence))) return found
    const story = this.begin(occurrence)
    if (story) this.#commands.adopt(reconcileId || spanId, story)
    return story
  }

  /** Begins or continues a story of the cluster's own, unless the lab is starting. */
  begin(occurrence: HappeningOccurrence): Command | undefined {
    return this.#now() < this.startingUntil ? undefined : this.#commands.ofCluster(occurrence, idleMs)
  }

  /** Gives a write its standing, and keeps its object in the story, if it has one, until it settles. */
  wrote(write: WriteFacts, command: Command | undefined, isUsers: boolean): void {
    const { object, kind, effect, change, isTrigger } = write
    const occurrence = command && !isUsers ? occurrenceOf(write, this.#store) : undefined
    // A probe fails in many a normal start, and its Events do not count its failures.
    if (command && occurrence && occurrence.type !== 'probe-failed') this.#commands.happened(command, occurrence)
    // A pod whose probe keeps failing has not come to rest, although its status says nothing.
    const warned = command && effect.type === 'warning' && kind === 'Event' ? this.#openOf(object) : undefined
    if (warned && warned.until !== Infinity)
      this.expect(object, warned.command, { isSettled: true }, warned.reachesPods)
    // A new label does not make an object's old failure the story's own, and a heartbeat says nothing of a node.
    if (effect.type === 'warning' || (!isTrigger && (isUsers || kind === 'Node'))) return
    const standing = (write.standing = change?.after ? standingOf(change.after, this.#now()) : gone)
    if (!command) return
    const known = this.#openOf(object)
    if (
      effect.type === 'bound' &&
      this.unsettledIn(nodeKey(effect.node)) &&
      installsCni(change?.after as Pod | undefined)
    )
      this.expect(nodeKey(effect.node), command, { isSettled: false })
    // A timer brings the next step: its keeper may create a deleted object again, and an autoscaler polls.
    const isPolled = standing === gone ? kind !== 'Pod' && kind !== 'Node' : kind === 'HorizontalPodAutoscaler'
    if (isUsers && isPolled) this.expect(object, command, standing)
    else if (standing === gone || (standing.isSettled && kind !== 'Pod' && kind !== 'Node')) this.#open.delete(object)
    else if (isTrigger) this.expect(object, command, standing, effect.type === 'node' || known?.reachesPods)
    else if (known ? known.until === Infinity || !standing.isSettled : !standing.isSettled)
      this.expect(object, known?.command ?? command, standing, false)
  }

  /** What happens to the object next follows from `command`. */
  expect(object: ObjectKey, command: Command, { isSettled }: Pick<Standing, 'isSettled'>, reachesPods = false): void {
    this.#open.delete(object)
    this.#open.set(object, { command, until: isSettled ? this.#now() + lingerMs : Infinity, reachesPods })
    if (this.#open.size > openMax) this.#open.delete(this.#open.keys().next().value!)
  }

  /** The story in which the object has not settled. */
  unsettledIn(object: ObjectKey | undefined): Command | undefined {
    const open = this.#openOf(object)
    return open?.until === Infinity ? open.command : undefined
  }

  /** Elections that concern the machine follow from `command` for a while. */
  strike(machine: string, command: Command): void {
    this.#struck.set(nodeKey(machine), { command, until: this.#now() + lingerMs })
  }

  /** Without `command`, the program would still be absent. */
  restore(program: string, command: Command): void {
    this.#restored.set(program, { command, until: this.#now() + resumedMs })
  }

  ofMachine(node: ObjectKey): Command | undefined {
    const struck = this.#struck.get(node)
    return struck && struck.until >= this.#now() ? struck.command : undefined
  }

  /** Finds the story in which the user last edited an object, unless that story has been idle for `withinMs`. */
  lastEditOf(object: ObjectKey, withinMs = idleMs): Command | undefined {
    const isEdit = (write: WriteFacts): boolean => write.object === object && write.isTrigger
    const story = [...this.#store.naming(object)].findLast(
      ({ request }) => request?.userRoot && request.writes.some(isEdit),
    )?.command
    return story && this.#now() - story.activeAt < withinMs ? story : undefined
  }

  /** An autoscaler begins to hold back because of the load or because of an edit, whichever changed last. */
  ofScalingHold(autoscaler: ObjectKey, { workload, direction }: ScalingHold, spanId: number): Command | undefined {
    const edit = this.lastEditOf(autoscaler, loadMs)
    const loads = [this.#loadChange(workload, 'up'), this.#loadChange(workload, 'down')]
    const isEditLast = edit && loads.every((load) => isNewer(edit, load?.story))
    return isEditLast ? edit : this.#ofLoad(workload, direction, spanId)
  }

  /** Finds the recent story that started a workload's main client (`up`), or that deleted it (`down`). */
  #loadChange(workload: ObjectKey, direction: 'up' | 'down'): { story: Command; caller: Caller } | undefined {
    const isServed = (pod: ObjectKey): boolean => this.#store.ownersOf(pod).includes(workload)
    const isUp = direction === 'up'
    const caller = isUp ? this.load.mainCaller(isServed, this.#now()) : this.load.formerCaller(isServed, this.#now())
    const isTrigger = ({ object, effect }: WriteFacts): boolean =>
      isUp || (object === caller?.client && isRemoval(effect.type))
    const turn =
      caller &&
      [...this.#store.naming(caller.client)].findLast((each) => each.command && each.request?.writes.some(isTrigger))
    const story = turn?.command
    if (!caller || !story || this.#now() - story.activeAt > (isUp ? loadMs : idleMs)) return undefined
    return { story, caller: isUp ? caller : { ...caller, callsPerSecond: 0 } }
  }

  /** Gives an autoscaler's reconcile to the story that changed its workload's load. */
  #ofLoad(workload: ObjectKey, direction: 'up' | 'down', spanId: number): Command | undefined {
    const change = this.#loadChange(workload, direction)
    if (!change) return undefined
    this.onLoad?.(change.story, change.caller, spanId)
    this.#commands.adopt(spanId, change.story)
    return change.story
  }

  #ofScaling(spanId: number, { object, effect }: WriteFacts, own: Command | undefined): Command | undefined {
    if (own || effect.type !== 'scaled' || !effect.isAutoscaled) return undefined
    return this.#ofLoad(object, effect.to < effect.from ? 'down' : 'up', spanId)
  }

  /** A failure that goes on stays in the story where it began, and progress belongs to the story that allowed it. */
  #ofWaiting(spanId: number, reconcileId: number, write: WriteFacts, own: Command | undefined): Command | undefined {
    const waiter = this.waits.of(write.effect.type === 'created' ? write.owner : write.object)
    if (waiter && isFailureReport(write)) return waiter.story
    if (!waiter?.supplier || !isProgress(write) || (own && isNewer(own, waiter.story))) return undefined
    this.#commands.adopt(reconcileId || spanId, waiter.supplier)
    return waiter.supplier
  }

  #openOf(object: ObjectKey | undefined): Open | undefined {
    const open = object && this.#open.get(object)
    if (!open || open.until >= this.#now()) return open
    this.#open.delete(object)
    return undefined
  }

  #ofSpan(spanId: number): Command | undefined {
    const command = this.#commands.ofSpan(spanId)
    return command && (command.running || this.#now() - command.activeAt < idleMs) ? command : undefined
  }

  /** A schedule and a metric are causes of their own, unless the story set them up. */
  #isTimed({ type, workload }: HappeningOccurrence, own: Command | undefined): boolean {
    if (type !== 'ran') return type === 'scaled' && !own
    return (
      !own || ![...this.#store.naming(workload)].some(({ command, request }) => command === own && request?.userRoot)
    )
  }
}
