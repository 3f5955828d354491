import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Keyboard } from '../keyboard.ts'
import { fail, HangUp } from './errors.ts'

/** The limit on replayed keys. It stops a recursive macro, which the user cannot interrupt. */
const replayedKeysMax = 500_000

/** Named keys are stored in registers as control characters, or as characters of Unicode's private use area. */
const stored: ReadonlyMap<string, string> = new Map([
  ['Escape', '\x1b'],
  ['Enter', '\r'],
  ...'Backspace Delete Insert Up Down Left Right Home End PageUp PageDown PasteStart PasteEnd'
    .split(' ')
    .map((name, at): [string, string] => [name, String.fromCharCode(0xf700 + at)]),
])
const named: ReadonlyMap<string, string> = new Map([
  ...[...stored].map(([name, char]): [string, string] => [char, name]),
  ['\n', 'Enter'],
  ['\b', 'Backspace'],
])

export const keysOf = (text: string): string[] => [...text].map((char) => named.get(char) ?? char)
export const textOfKeys = (keys: readonly string[]): string => keys.map((key) => stored.get(key) ?? key).join('')
export const isCharacter = (key: string): boolean => [...key].length === 1
export const isCancel = (key: string): boolean => key === 'Escape' || key === '\x03'

export function keyName(key: string): string {
  if (key < ' ' && key.length === 1) return `CTRL-${String.fromCharCode(key.charCodeAt(0) + 64)}`
  return key.replace('\x1b', '<Esc>')
}

/** vim's key input. Keys replayed by macros, `.` and `:normal` come before keys from the terminal. */
export class Input {
  /** The register being recorded into, and the keys typed so far. */
  recording: { readonly name: string; readonly keys: string[] } | undefined
  /** The keys of the current command. */
  command: string[] = []
  readonly #context: ProcessContext
  readonly #keyboard: Keyboard
  readonly #beforeWait: () => Promise<void>
  /** Keys waiting to be replayed, in reverse order. */
  #queue: string[] = []
  #isolated = 0
  #replayed = 0

  constructor(context: ProcessContext, keyboard: Keyboard, beforeWait: () => Promise<void>) {
    this.#context = context
    this.#keyboard = keyboard
    this.#beforeWait = beforeWait
  }

  get replaying(): boolean {
    return this.#queue.length > 0
  }

  /** Whether the next key comes from the user. */
  get interactive(): boolean {
    return !this.replaying && this.#isolated === 0
  }

  async next(): Promise<string> {
    const key = this.interactive ? await this.#typed() : await this.#queued()
    this.command.push(key)
    return key
  }

  /** Inserts keys at the front of the input queue. */
  feed(keys: readonly string[]): void {
    if (this.#queue.length + keys.length > replayedKeysMax) this.#tooMany()
    for (let at = keys.length - 1; at >= 0; at--) this.#queue.push(keys[at]!)
  }

  /** Waits at a "Press ENTER" prompt. Any other key starts the next command. */
  async acknowledge(): Promise<void> {
    if (!this.interactive) return
    const key = await this.#typed()
    if (key !== 'Enter' && key !== ' ') this.feed([key])
  }

  abortReplay(): void {
    this.#queue = []
  }

  /**
   * Calls `run` with `keys` as its only input, as `:normal` does. Once they are consumed, every read returns Escape.
   */
  async isolate(keys: readonly string[], run: () => Promise<void>): Promise<void> {
    if (this.#isolated > 100) fail('E192: Recursive use of :normal too deep')
    const [queue, command] = [this.#queue, this.command]
    this.#queue = keys.toReversed()
    this.command = []
    this.#isolated++
    try {
      await run()
    } finally {
      this.#isolated--
      this.#queue = queue
      this.command = command
    }
  }

  async #typed(): Promise<string> {
    if (!this.#keyboard.waiting) await this.#beforeWait()
    const key = await this.#keyboard.next()
    if (key === undefined) throw new HangUp()
    this.#replayed = 0
    this.recording?.keys.push(key)
    return key
  }

  async #queued(): Promise<string> {
    if (++this.#replayed > replayedKeysMax) this.#tooMany()
    await this.#context.work(0.004)
    return this.#queue.pop() ?? 'Escape'
  }

  #tooMany(): never {
    fail(`Stopped: Orrery's vim replays at most ${replayedKeysMax} keys for one command`)
  }
}
