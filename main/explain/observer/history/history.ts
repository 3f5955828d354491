import type { ComponentName } from '../../../../preload/contract/components.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { RecordEvent, RecordKind } from '../../../../preload/contract/topics/records.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import { Causes } from './causes.ts'
import type { Command, Failing } from './command.ts'
import { RecordStore, type PoolName, type StoredRecord } from './record-store.ts'
import type { RequestFacts } from './request-facts.ts'
import type { Standing } from './standing.ts'
import type { Stories } from './stories.ts'

export const componentsByKind: Readonly<Partial<Record<RecordKind, ComponentName>>> = {
  request: 'api-server',
  'etcd-write': 'etcd',
  decision: 'scheduler',
  reconcile: 'controllers',
  'cloud-call': 'cloud',
  'pod-lane': 'kubelet',
  'cri-call': 'runtime',
  'rule-change': 'kube-proxy',
  connection: 'kube-proxy',
  lookup: 'dns',
}

/** What a recorder can set, where the span and the clock would be wrong. */
export interface Placement {
  readonly time?: number
  readonly order?: number
  readonly command?: Command | undefined
  readonly pool?: PoolName
  readonly request?: RequestFacts
  readonly standing?: Standing
}

/** What the components did, by time, command and object. They add to it with `emitRecord`. */
export class History {
  readonly commands: Stories
  readonly store = new RecordStore()
  readonly causes: Causes
  /** The story of the edit that a static pod's record follows from. */
  ofStaticPod: ((lane: Omit<RecordEvent<'pod-lane'>, 'name'>) => Command | undefined) | undefined
  readFailing: (() => Failing) | undefined
  readonly listeners = new Set<(record: StoredRecord) => void>()
  readonly close: () => void
  readonly #kernel: Kernel

  constructor(kernel: Kernel, commands: Stories) {
    this.#kernel = kernel
    this.commands = commands
    this.causes = new Causes(this.commands, this.store, () => kernel.now())
    this.causes.onLoad = (command, { client, service, callsPerSecond }, spanId) => {
      const record = { key: client, process: '@', objects: [client, service], facts: { callsPerSecond }, bytes: 100 }
      if (this.store.latest('load', client)?.command !== command)
        this.add({ kind: 'load', ...record }, 0, { command, order: spanId - 0.1 })
    }
    this.close = kernel.trace.on<RecordEvent>('component-record', (spanId, event) => this.add(event, spanId))
  }

  add<K extends RecordKind>(event: Omit<RecordEvent<K>, 'name'>, spanId: number, placed: Placement = {}): StoredRecord {
    const { kind, key, process, objects, facts, bytes } = event
    const command = 'command' in placed ? placed.command : this.#storyOf(event, spanId)
    const { time = this.#kernel.now(), order = this.#kernel.trace.newest + 0.5, request, standing } = placed
    const record = {
      kind,
      key,
      process,
      objects,
      facts,
      bytes,
      time,
      order,
      spanId,
      command,
      request,
      standing,
      serial: 0,
    }
    this.store.add(record, placed.pool ?? (command ? 'effects' : 'background'))
    if (command) this.#noteWork(command, kind)
    for (const listener of this.listeners) listener(record)
    return record
  }

  now(): number {
    return this.#kernel.now()
  }

  #storyOf(event: Omit<RecordEvent, 'name'>, spanId: number): Command | undefined {
    const { kind, key, process, objects, facts, continues } = event
    const isStatic = kind === 'pod-lane' && 'static' in facts && facts.static
    const edit = isStatic ? this.ofStaticPod?.(event as RecordEvent<'pod-lane'>) : undefined
    const found = edit ?? this.causes.of(spanId, objects[0], machineOf(process))
    return found ?? (continues ? this.store.latest(kind, key)?.command : undefined)
  }

  #noteWork(command: Command, kind: RecordKind): void {
    command.activeAt = this.#kernel.now()
    if (command.origin === 'fault' || command.wrote || kind === 'span') command.failing ??= this.readFailing?.()
    const component = componentsByKind[kind]
    if (component ? command.components.has(component) : command.hasEffects) return
    if (component) command.components.add(component)
    command.hasEffects ||= kind !== 'request'
    this.commands.changed()
  }
}
