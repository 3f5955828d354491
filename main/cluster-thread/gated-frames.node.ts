import type { LabFrame, WindowFrame } from '../../preload/contract/frames.ts'
import type { StoredDisks } from './disk-storage/stored-disks.node.ts'

/** These services wait for the disk themselves, so that they can report a full one, or tell nothing that it holds. */
const selfGated: ReadonlySet<string> = new Set(['console.login', 'console.places', 'console.run', 'storage.copyDisks'])

/** Holds the frames that a thread sends to its lab until the state that they reflect is durable. */
export class GatedFrames {
  readonly #post: (frame: LabFrame) => void
  readonly #stored: StoredDisks | undefined
  readonly #exempt = new Set<number>()

  constructor(post: (frame: LabFrame) => void, stored: StoredDisks | undefined) {
    this.#post = post
    this.#stored = stored
  }

  /** Call with each frame that arrives, before it is served. */
  note(frame: WindowFrame): void {
    if (frame.type === 'unlisten') this.#exempt.delete(frame.id)
    else if (selfGated.has(frame.name)) this.#exempt.add(frame.id)
  }

  readonly send = (frame: LabFrame): void => {
    const isExempt = frame.type === 'event' ? this.#exempt.has(frame.id) : this.#exempt.delete(frame.id)
    if (isExempt || !this.#stored || this.#stored.isDurable) return this.#post(frame)
    // What the frame refers to may change while it waits.
    const copy = structuredClone(frame)
    this.#stored.gate(() => this.#post(copy))
  }
}
