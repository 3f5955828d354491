import { BridgeError } from '../../../preload/contract/bridge.ts'
import {
  breakpointsMax,
  type Breakpoint,
  type BreakpointHit,
  type BreakpointSpec,
  type ChangeType,
  type Target,
} from '../../../preload/contract/debugger.ts'
import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Pacer } from '../../kernel/pacer.ts'
import { shortened } from '../../explain/observer/recording/shorten.ts'
import type { RequestFeed } from '../../explain/observer/recording/request-feed.ts'
import { invalid } from './breakpoint-spec.ts'
import type { Causes } from './causes.ts'
import { fieldChanges, fieldDiffers, parseField } from './fields.ts'
import { refOf } from './objects.ts'
import { marksForDeletion } from '../../api/machinery/deletion.ts'

/** Lets the write's response and watch events arrive. It is too short for etcd to commit anything that they cause. */
const deliveryMs = 0.45
const hitsKeptMax = 100

interface Parts {
  readonly kernel: Kernel
  readonly pacer: Pacer
  readonly requests: RequestFeed
  readonly causes: Causes
}

/** Pauses the clock at matching writes. It only reads the run, so it is no input and changes no outcome. */
export class Breakpoints {
  readonly #parts: Parts
  readonly #set = new Map<number, Breakpoint>()
  /** Writes that etcd committed together stop the clock once, and are shown in turn. */
  #hits: BreakpointHit[] = []
  #stopsAt = -Infinity
  #isShown = false
  #nextId = 1
  #nextHitId = 1
  #stopListening: (() => void) | undefined

  constructor(parts: Parts) {
    this.#parts = parts
  }

  list(): Breakpoint[] {
    return [...this.#set.values()]
  }

  get hit(): BreakpointHit | null {
    return this.#isShown ? this.#hits[0]! : null
  }

  add(spec: BreakpointSpec & { readonly title: string }): Breakpoint {
    const equal = this.list().find(({ title, group }) => title === spec.title && group === spec.group)
    if (equal) return equal
    if (this.#set.size >= breakpointsMax) throw invalid(`a lab can have at most ${breakpointsMax} breakpoints`)
    const breakpoint = { ...spec, id: this.#nextId++, hits: 0 }
    this.#set.set(breakpoint.id, breakpoint)
    this.#stopListening ??= this.#parts.kernel.trace.onEvent((spanId, event) => {
      if (event.name === 'object-change') this.#written(spanId, event as ObjectChange)
      else this.#parts.causes.note(spanId, event)
    })
    return breakpoint
  }

  remove(id: number): void {
    if (!this.#set.delete(id)) {
      const valid = [...this.#set.keys()].join(', ') || 'none'
      throw new BridgeError({ code: 'not-found', message: `there is no breakpoint ${id}; the lab has ${valid}` })
    }
    this.#hits = this.#hits.filter(({ breakpoint }, index) => index === 0 || breakpoint.id !== id)
    if (this.#set.size > 0) return
    this.#stopListening?.()
    this.#stopListening = undefined
  }

  /** Call when the clock pauses, resumes or steps. Returns true if it has just stopped at a breakpoint. */
  clockChanged(): boolean {
    const { kernel, pacer } = this.#parts
    if (this.#hits.length === 0) return false
    if (!this.#isShown) return (this.#isShown = pacer.state === 'paused' && kernel.now() >= this.#stopsAt)
    if (kernel.now() > this.#stopsAt) this.#hits = []
    else if (pacer.state === 'running') this.#hits.shift()
    this.#isShown = this.#hits.length > 0
    if (this.#isShown) pacer.pause()
    return false
  }

  #written(spanId: number, change: ObjectChange): void {
    const { kernel, pacer, requests, causes } = this.#parts
    const request = requests.get(spanId)
    const matching = this.list().filter((each) => matches(each, change, () => request && causes.targetOf(request)))
    if (matching.length === 0) return
    for (const each of matching) this.#set.set(each.id, { ...each, hits: each.hits + 1 })
    if (this.#isShown || this.#hits.length === 0) {
      this.#hits = []
      this.#isShown = false
      pacer.pauseAt((this.#stopsAt = kernel.now() + deliveryMs))
    }
    if (this.#hits.length >= hitsKeptMax) return
    const { before, after } = change
    const breakpoint = this.#set.get(matching[0]!.id)!
    this.#hits.push({
      id: this.#nextHitId++,
      breakpoint,
      time: kernel.now(),
      writer: request ? causes.writerOf(request) : 'kube-apiserver',
      verb: request?.record.attributes?.verb ?? (!before ? 'create' : after ? 'update' : 'delete'),
      subresource: request?.record.attributes?.subresource ?? '',
      type: typesOf(change).find((type) => breakpoint.on!.includes(type))!,
      object: refOf((after ?? before)!),
      ...(before && { before: shortened(before) }),
      ...(after && {
        after: shortened({ ...after, metadata: { ...after.metadata, resourceVersion: String(change.revision) } }),
      }),
      changes: fieldChanges(before, after),
      causes: causes.chain(spanId),
      traceId: kernel.trace.root(spanId)?.id ?? 0,
    })
  }
}

function typesOf({ before, after }: ObjectChange): ChangeType[] {
  if (!before) return ['created']
  if (!after) return ['deleted']
  return marksForDeletion(before, after) ? ['deleted', 'changed'] : ['changed']
}

function matches(spec: Breakpoint, change: ObjectChange, writer: () => Target | undefined): boolean {
  const { before, after } = change
  const object = refOf((after ?? before)!)
  for (const key of ['kind', 'group', 'namespace', 'name'] as const)
    if (spec[key] !== undefined && spec[key] !== object[key]) return false
  if (!typesOf(change).some((type) => spec.on!.includes(type))) return false
  if (spec.field && !fieldDiffers(before, after, parseField(spec.field)!)) return false
  if (!spec.writer) return true
  const target = writer()
  if (spec.writer !== target?.id && spec.writer !== target?.component) return false
  if (spec.kind) return true
  const isHeartbeat = object.kind === 'Node' && before && after && fieldChanges(before, after).length === 0
  return object.kind !== 'Event' && object.kind !== 'Lease' && !isHeartbeat
}
