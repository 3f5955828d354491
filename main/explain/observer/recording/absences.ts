import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Pod } from '../../../api/generated/types.ts'
import type { RunningProcess } from '../../../kernel/machine.ts'
import type { Command } from '../history/command.ts'
import { handOver } from './handovers.ts'
import type { History } from '../history/history.ts'
import type { StoredRecord } from '../history/record-store.ts'
import type { WriteFacts } from '../history/write-facts.ts'

const controlledKinds = /^(Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job|CronJob)$/
const programs = new Set(['kube-scheduler', 'kube-controller-manager', 'kubelet'])

/** Any instance of the control plane's programs will do, and only its own kubelet for a node. */
const keyOf = (program: string, machine: string): ObjectKey =>
  `Process/${program}/${program === 'kubelet' ? machine : ''}`

/** The program that has to act next on a write, and the object that it would act on. */
function needOf(write: WriteFacts, isUsers: boolean): readonly [program: string, object: ObjectKey] | undefined {
  const { kind, object, owner, effect, node, change, isTrigger } = write
  if (kind !== 'Pod')
    return isUsers && isTrigger && controlledKinds.test(kind) ? ['kube-controller-manager', object] : undefined
  if (effect.type === 'deleted' && owner && !write.isMirror) return ['kube-controller-manager', owner]
  if (node) return isTrigger && effect.type !== 'deleted' ? ['kubelet', object] : undefined
  const isDefault = (change?.after as Pod | undefined)?.spec?.schedulerName === 'default-scheduler'
  return effect.type === 'created' && isDefault ? ['kube-scheduler', object] : undefined
}

/** A component that is not running cannot record that work waits for it, so this does. */
export class Absences {
  readonly close: () => void
  readonly #history: History
  readonly #running = new Map<ObjectKey, Set<RunningProcess>>()
  readonly #stoppedAt = new Map<ObjectKey, number>()

  constructor(history: History) {
    this.#history = history
    const listener = (record: StoredRecord): void => {
      if (record.request && record.command) for (const write of record.request.writes) this.#written(write, record)
    }
    history.listeners.add(listener)
    this.close = () => void history.listeners.delete(listener)
  }

  processChanged(process: RunningProcess, isStarted: boolean): void {
    if (!programs.has(process.name)) return
    const key = keyOf(process.name, process.machine.name)
    const running = this.#running.get(key) ?? new Set()
    if (isStarted) this.#running.set(key, running.add(process))
    else if (running.delete(process)) this.#stoppedAt.set(key, this.#history.now())
  }

  /** Gives the story what waited for the program. */
  returned(program: string, machine: string, story: Command): void {
    const { causes } = this.#history
    const key = keyOf(program, machine)
    // A story that only restarts it allows nothing that would not have happened anyway.
    const wasAbsent = this.#running.get(key)?.size === 1 && (this.#stoppedAt.get(key) ?? 0) < story.startedAt
    if (program !== 'kubelet' && wasAbsent) causes.restore(program, story)
    for (const waiter of causes.waits.awaiting(key)) handOver(this.#history, waiter, story)
  }

  #written(write: WriteFacts, { request, command }: StoredRecord): void {
    const need = write.isTrigger && needOf(write, request?.userRoot !== undefined)
    if (!need) return
    const [program, object] = need
    const key = keyOf(program, write.node ?? '')
    // A node that never had a kubelet is not one of the lab's machines.
    const running = this.#running.get(key)
    if (!running) return
    for (const { scope } of running) if (scope.frozenAt === undefined) return
    const wait = { type: 'absence', program } as const
    this.#history.causes.waits.begin({ object, wait, awaits: [key], story: command })
    this.#history.add(
      { kind: 'absence', key: object, process: `${program}@`, objects: [object], facts: wait, bytes: 100 },
      0,
      { command },
    )
  }
}
