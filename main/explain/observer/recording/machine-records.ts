import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { machineOf, processOf } from '../../../../preload/contract/process-id.ts'
import { nameOfKey, objectKey } from '../../../api/machinery/component-record.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { RunningProcess, ShutdownBegun } from '../../../kernel/machine.ts'
import type { FileEdit, FileEdited } from '../../../node/runtime/files/edit-log.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { Absences } from './absences.ts'
import { outageText } from '../../objects/outage.ts'
import { isNewer, nodeKey } from '../history/causes.ts'
import type { Command, PastAction } from '../history/command.ts'
import type { History, Placement } from '../history/history.ts'
import type { ObjectKey, RecordEvent } from '../../../../preload/contract/topics/records.ts'
import type { StoredRecord } from '../history/record-store.ts'
import { unnoticed, type Standing } from '../history/standing.ts'

export type FaultTarget = 'process' | 'machine' | 'network'

/** A fault that the user injects, or its end. */
export interface InjectedFault {
  readonly pastAction: PastAction
  /** What it does at once. */
  readonly sentence: Prose
  /** What goes on without the thing that it strikes, and what does not. */
  readonly effect: Prose
  readonly target: FaultTarget
  /** A heading, for a story in which nothing follows from it. */
  readonly result: Prose
  /** What it leaves the machine or the process as: `killed`. */
  readonly state: string
  /** `process@machine`. */
  readonly process: string
  /** The nodes whose heartbeats it stops or restores. */
  readonly nodes: readonly string[]
  /** The machines that it strikes. */
  readonly machines: readonly string[]
  readonly isRepair: boolean
}

/** The services without which a node is not Ready. */
const agents = new Map([
  ['kubelet', 'the kubelet'],
  ['containerd', 'the container runtime'],
])
const controlPlane = new Set(['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'])
/** A kubelet reads its manifests at least every 20 s. */
const rereadMs = 30_000
/** A service that ends this soon has failed to start. */
const startMs = 500

const recovered: Standing = { mark: 'running', sentence: 'ready', isSettled: true }

const staticPodKey = (program: string, machine: string): ObjectKey =>
  objectKey('Pod', `kube-system/${program}-${machine}`)

export const isMachineRecord = ({ kind, key }: StoredRecord): boolean => kind === 'span' && key.startsWith('machine ')

function editWords({ before, move, author }: FileEdit): readonly [verb: string, does: string, done: string] {
  if (before === undefined) return ['Add', 'add', 'added']
  // An editor may move the old file away before it writes the new one.
  const isGone = author.endsWith('(rm)') || (move !== undefined && author.endsWith('(mv)'))
  return isGone ? ['Remove', 'remove', 'removed'] : ['Edit', 'change', 'changed']
}

/** Adds to the history what happens to machines without a request: faults, stopped services and edited manifests. */
export class MachineRecords {
  readonly close: () => void
  readonly #kernel: Kernel
  readonly #history: History
  readonly #absences: Absences
  readonly #edits = new Map<string, { readonly edit: FileEdit; story: Command | undefined }>()
  readonly #apiServers = new Set<string>()
  #count = 0

  constructor(kernel: Kernel, history: History) {
    this.#kernel = kernel
    this.#history = history
    history.commandOfStaticPod = (lane) => this.#ofStaticPod(lane)
    this.#absences = new Absences(history)
    const stop = kernel.trace.on<FileEdited>('file-edited', (_, { machine, edit }) => {
      // kubeadm's edits are part of its own story.
      const writer = history.commands.ofSpan(kernel.trace.current)
      const story = writer?.running ? writer : undefined
      if (/\/manifests\/[^.][^/]*$/.test(edit.path)) this.#edits.set(machine, { edit, story })
    })
    const stopShutdowns = kernel.trace.on<ShutdownBegun>('shutdown-begun', (_, begun) => this.#shutDown(begun))
    this.close = () => {
      stop()
      stopShutdowns()
      this.#absences.close()
    }
  }

  /** Call under the fault's own span, before it takes effect. */
  injected(story: Command, { process, nodes, machines, isRepair, pastAction, ...texts }: InjectedFault): void {
    story.pastAction = pastAction
    this.#history.commands.adopt(this.#kernel.trace.current, story)
    const words = { step: story.title, ...texts, failed: !isRepair }
    if (nodes.length === 0) this.#add(story, process, words)
    for (const node of nodes) this.#addToNode(story, process, node, words, isRepair)
    for (const machine of machines) this.#strike(machine, story)
    const [name, machine] = [processOf(process), machineOf(process)]
    // Its probes take over a minute to notice that a process hangs.
    if (controlPlane.has(name)) this.#history.causes.expect(staticPodKey(name, machine), story, { isSettled: isRepair })
    if (isRepair) this.#absences.returned(name, machine, story)
    if (isRepair && texts.target === 'process')
      this.#history.causes.resumed.set(process, { time: story.startedAt, story })
  }

  #shutDown({ machine, isReboot }: ShutdownBegun): void {
    const { name } = machine
    const step = `${isReboot ? 'Reboot' : 'Shut down'} ${name}`
    const story = this.#history.commands.addFault(step, this.#kernel.now())
    story.pastAction = (nameOf) => (isReboot ? prose`rebooted ${nameOf(name)}` : prose`shut ${nameOf(name)} down`)
    const words: Words = {
      step,
      sentence: prose`You ${isReboot ? 'reboot' : 'shut down'} ${code(name)}, which stops all its containers.`,
      result: isReboot ? prose`${code(name)} began to reboot` : '',
      state: isReboot ? 'rebooting' : 'powered off',
      target: 'machine',
      failed: true,
    }
    if (machine.process('kubelet')) this.#addToNode(story, `kubelet@${name}`, name, words, false)
    else this.#add(story, `kubelet@${name}`, words)
    this.#strike(name, story)
  }

  processChanged(process: RunningProcess, isStarted: boolean): void {
    const { id, name, machine } = process
    const { causes } = this.#history
    this.#absences.processChanged(process, isStarted)
    if (name === 'kube-apiserver') this.#apiServers.add(machine.name)
    if (name === 'kube-proxy' && isStarted) {
      const story = causes.of(this.#kernel.trace.current, undefined) ?? causes.ofMachine(nodeKey(machine.name))
      causes.resumed.set(id, { time: process.startedAt, story })
    }
    const agent = agents.get(name)
    if (!machine.poweredOn || !(agent || controlPlane.has(name))) return
    const object = agent ? nodeKey(machine.name) : staticPodKey(name, machine.name)
    const hasFailedToStart = !isStarted && this.#kernel.now() - process.startedAt < startMs
    const story = causes.of(this.#kernel.trace.current, isStarted || hasFailedToStart || !agent ? object : undefined)
    if (!story) return
    if (agent && hasFailedToStart) {
      const sentence = prose`On ${code(machine.name)}, ${agent} exits right after it starts.`
      this.#addToNode(story, id, machine.name, { step: `${name} exited`, sentence, failed: true }, false)
    } else if (agent) this.#addAgent(story, id, agent, isStarted)
    else this.#strike(machine.name, story)
    if (isStarted) this.#absences.returned(name, machine.name, story)
  }

  #strike(machine: string, story: Command): void {
    const { causes } = this.#history
    causes.strike(machine, story)
    // The API servers keep this Service's endpoints by their leases, which expire without a span.
    if (this.#apiServers.has(machine)) causes.expect('Service/default/kubernetes', story, { isSettled: true })
  }

  #addAgent(story: Command, id: string, agent: string, isStarted: boolean): void {
    const [name, machine] = [processOf(id), machineOf(id)]
    const step = `${name} ${isStarted ? 'started' : 'stopped'}`
    const sentence = isStarted
      ? prose`On ${code(machine)}, systemd starts ${agent}.`
      : prose`On ${code(machine)}, ${agent} stops${name === 'kubelet' ? ', so the node sends no more heartbeats' : ''}. This does not stop any container.`
    this.#addToNode(
      story,
      id,
      machine,
      {
        step,
        sentence,
        result: isStarted ? prose`${capitalized(agent)} on ${code(machine)} is running` : '',
        failed: !isStarted,
      },
      isStarted,
    )
  }

  /** An edit becomes a story once the kubelet acts on it. */
  #ofStaticPod({ process, objects, facts }: Omit<RecordEvent<'pod-lane'>, 'name'>): Command | undefined {
    const machine = machineOf(process)
    const last = this.#edits.get(machine)
    const { action, actedAt, shutdown } = typeof facts === 'function' ? facts() : facts
    const isFromFile = action === 'start' || shutdown?.cause === 'manifest'
    if (!last || !isFromFile || actedAt < last.edit.time || actedAt > last.edit.time + rereadMs) return undefined
    const { path, time } = last.edit
    // The lane still names the start that followed the edit when a later fault makes the pod fail.
    const struck = this.#history.causes.ofMachine(nodeKey(machine))
    if (last.story && struck && isNewer(struck, last.story)) return undefined
    if (!last.story) {
      const [verb, does, done] = editWords(last.edit)
      const file = path.slice(path.lastIndexOf('/') + 1)
      last.story = this.#history.commands.addFault(`${verb} ${file}`, time)
      last.story.pastAction = () => prose`${done} ${code(file)}`
      const program = objects[0] ? nameOfKey(objects[0]).slice(0, -machine.length - 1) : ''
      // The others fail while it is still shutting down.
      if (controlPlane.has(program)) this.#history.causes.strike(machine, last.story)
      const effect = done === 'removed' ? outageText(program, this.#apiServers.size < 2) : ''
      const words = {
        step: `Manifest ${done}`,
        state: `manifest ${done}`,
        effect,
        sentence: prose`You ${does} ${code(path)} on ${code(machine)}.`,
        failed: false,
      }
      this.#add(last.story, `kubelet@${machine}`, words, { time, order: this.#kernel.trace.newest + 0.25 })
    }
    for (const pod of objects) this.#history.causes.expect(pod, last.story, { isSettled: true })
    return last.story
  }

  #addToNode(story: Command, process: string, node: string, words: Words, isRepair: boolean): void {
    const { store, causes } = this.#history
    const key = nodeKey(node)
    const reported = store.standingOf(key)
    const standing = reported && !reported.isSettled ? reported : isRepair ? recovered : unnoticed
    this.#add(story, process, words, { standing }, key)
    causes.expect(key, story, standing, true)
  }

  #add(command: Command, process: string, words: Words, placed: Placement = {}, node?: ObjectKey): void {
    const { sentence, effect, result, ...attributes } = words
    const facts = { name: 'machine', attributes, words: { sentence, effect, result } }
    const record = { kind: 'span', key: `machine ${++this.#count}`, process, facts, bytes: 300 } as const
    this.#history.add({ ...record, objects: node ? [node] : [] }, 0, { ...placed, command, pool: 'requests' })
  }
}

type Words = Readonly<{ step: string; sentence: Prose; failed: boolean }> &
  Partial<Pick<InjectedFault, 'result' | 'effect' | 'state' | 'target'>>
