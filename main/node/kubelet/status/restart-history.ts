import type { ContainerExit, ContainerHistory } from '../../../../preload/contract/topics/restarts.ts'
import type { PodStatus } from '../../../api/generated/types.ts'
import type { Process } from '../../../kernel/machine.ts'
import { shortText } from '../../../kernel/short-text.ts'

interface Entry extends ContainerHistory {
  readonly exits: ContainerExit[]
  readonly events: { readonly reason: string; readonly message: string; readonly times: number[] }[]
}

const reasons = new Set(['Unhealthy', 'Killing', 'SandboxChanged'])
/** A container's older restarts are no longer explained. */
const exitsMax = 8
const eventsMax = 16
const timesMax = 40
const messageMax = 300

/** Records the containers' exits, probe failures and kills for the window. The kubelet itself never reads them. */
export class RestartHistory {
  readonly #process: Process
  readonly #byPod = new Map<string, Entry[]>()

  constructor(process: Process) {
    this.#process = process
    process.expose('restarts', () => [...this.#byPod.values()].flat())
  }

  recordStatus(uid: string, status: PodStatus): void {
    for (const statuses of [status.initContainerStatuses, status.containerStatuses])
      for (const { name, state, lastState } of statuses ?? []) {
        if (lastState?.terminated) this.#recordExit(uid, name, lastState.terminated)
        if (state?.terminated) this.#recordExit(uid, name, state.terminated)
      }
  }

  recordEvent(uid: string, container: string, reason: string, text: string): void {
    if (!reasons.has(reason)) return
    const { events } = this.#entry(uid, container)
    const message = shortText(text, messageMax)
    let event = events.find((each) => each.message === message)
    if (!event) {
      // A probe whose output varies must not push out the reason for a kill.
      if (events.length >= eventsMax)
        events.splice(
          Math.max(
            0,
            events.findIndex((each) => each.reason === 'Unhealthy'),
          ),
          1,
        )
      events.push((event = { reason, message, times: [] }))
    }
    if (event.times.push(this.#process.clock.now()) > timesMax) event.times.shift()
    this.#process.changed('restarts')
  }

  of(uid: string): readonly ContainerHistory[] {
    return this.#byPod.get(uid) ?? []
  }

  forget(uid: string): void {
    if (this.#byPod.delete(uid)) this.#process.changed('restarts')
  }

  #recordExit(uid: string, container: string, exit: ContainerExit): void {
    const { exits } = this.#entry(uid, container)
    if (exits.some(({ containerID }) => containerID === exit.containerID)) return
    exits.push(exit.message ? { ...exit, message: shortText(exit.message, messageMax) } : exit)
    if (exits.length > exitsMax) exits.shift()
    this.#process.changed('restarts')
  }

  #entry(uid: string, container: string): Entry {
    let entries = this.#byPod.get(uid)
    if (!entries) this.#byPod.set(uid, (entries = []))
    let entry = entries.find((each) => each.container === container)
    if (!entry) entries.push((entry = { uid, container, exits: [], events: [] }))
    return entry
  }
}
