import { announcedLength, decodeBytes, normalizeBytes } from '../../../kernel/byte-text.ts'
import { checkItemCount } from '../../../node/runtime/processes/budget/limits.ts'
import { invalidName, type Arguments, type Builtin } from './builtin.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { BuiltinError, refusal } from '../shell-error.ts'
import { isName, parseReference } from '../variables/variable.ts'

/** Builtins that read standard input. */

/** Reads one byte at a time, so that the remaining input is left for later commands. */
class Input {
  /** What has been read so far. A character that was escaped keeps its backslash. */
  characters: string[] = []
  readonly #shell: Interpreter
  readonly #descriptor: number
  #abandoned = false

  constructor(shell: Interpreter, descriptor: number) {
    this.#shell = shell
    this.#descriptor = descriptor
  }

  /** Called after a timeout or a signal, so that a pending read does not consume input. */
  abandon(): void {
    this.#abandoned = true
  }

  async #byte(): Promise<number | undefined> {
    return (await this.#shell.context.read(this.#descriptor, 1, () => this.#abandoned))?.[0]
  }

  /** Reads up to a delimiter, or `count` characters. Returns false if the input ended first. */
  async until(delimiter: string | undefined, raw = true, count = Infinity, keepsNul = false): Promise<boolean> {
    const characters: string[] = (this.characters = [])
    let escape = ''
    let held: number | undefined
    while (characters.length < count) {
      const first = held ?? (await this.#byte())
      held = undefined
      if (first === undefined) return false
      const bytes = [first]
      const length = first < 0x80 || !this.#shell.state.isUtf8 ? 1 : announcedLength(first)
      while (bytes.length < length && held === undefined) {
        const next = await this.#byte()
        if (next === undefined) break
        if ((next & 0xc0) === 0x80) bytes.push(next)
        else held = next
      }
      const character = first < 0x80 ? String.fromCharCode(first) : decodeBytes(Uint8Array.from(bytes))
      if (!escape && character === delimiter) return true
      if (!escape && !raw && character === '\\') escape = '\\'
      else {
        if ((first !== 0 || keepsNul) && !(escape && character === '\n'))
          checkItemCount(characters.push(escape + character))
        escape = ''
      }
    }
    return true
  }
}

const textOf = (characters: readonly string[]): string =>
  normalizeBytes(characters.map((each) => (each.length > 1 && each.startsWith('\\') ? each.slice(1) : each)).join(''))

/** Reads one line of standard input, without its newline. Returns undefined at end of input. */
export async function readLine(shell: Interpreter): Promise<string | undefined> {
  const input = new Input(shell, 0)
  return (await input.until('\n')) || input.characters.length > 0 ? textOf(input.characters) : undefined
}

function numberOf(flags: Arguments['flags'], letter: string, what: string): number | undefined {
  const text = flags.get(letter)
  if (text !== undefined && !(letter === 't' ? /^(?:\d+\.?\d*|\.\d+)$/ : /^\s*\+?\d+\s*$/).test(text))
    throw new BuiltinError(`${text}: invalid ${what}`)
  return text === undefined ? undefined : Number(text)
}

function descriptorOf({ context }: Interpreter, flags: Arguments['flags']): number {
  const descriptor = numberOf(flags, 'u', 'file descriptor specification') ?? 0
  if (!context.descriptors[descriptor])
    throw new BuiltinError(
      `${flags.has('u') ? `${descriptor}: invalid file descriptor` : 'read error: 0'}: Bad file descriptor`,
    )
  return descriptor
}

const delimiterOf = (flags: Arguments['flags']): string => (flags.get('d') ?? '\n')[0] ?? '\0'

export const read: Builtin = async (shell, _, { flags, operands }) => {
  const { context, state, traps } = shell
  const { variables, flavour } = state
  if (operands.length === 0 && flavour === 'dash') throw new BuiltinError('arg count')
  const array = flags.get('a')
  if (array !== undefined && !isName(array)) throw invalidName(shell, array)
  const targets = operands.map((name) => {
    const reference = parseReference(name)
    if (!reference) throw invalidName(shell, name)
    return reference
  })
  const seconds = numberOf(flags, 't', 'timeout specification')
  const exact = numberOf(flags, 'N', 'number')
  const count = exact ?? numberOf(flags, 'n', 'number')
  const descriptor = descriptorOf(shell, flags)
  if (seconds === 0) throw refusal('read -t 0')
  const { terminal } = context.descriptors[descriptor]!
  if (terminal && flags.has('p')) await context.stderr.write(flags.get('p')!)
  const hides = terminal && flags.has('s')
  if (hides) terminal.echo = false
  const input = new Input(shell, descriptor)
  const reading = input.until(exact === undefined ? delimiterOf(flags) : undefined, flags.has('r'), count)
  const timeout = seconds === undefined ? undefined : context.sleep(seconds * 1000).then(() => 'timeout' as const)
  const waiting = timeout ? Promise.race([reading, timeout]) : reading
  let result = await traps.interruptible(waiting)
  try {
    // bash resumes the read after running a trap.
    while (result === undefined && flavour === 'bash' && !shell.interrupted) {
      await traps.runPending()
      result = await traps.interruptible(waiting)
    }
  } finally {
    input.abandon()
    if (hides) terminal.echo = true
  }
  if (result === undefined) return shell.interrupted ? 130 : 1
  if (result === 'timeout' && flavour !== 'bash') return 1
  const separators = exact === undefined ? state.separators : ''
  if (array !== undefined) variables.setArray(array, splitFields(input.characters, separators, Infinity))
  else if (targets.length === 0) state.set('REPLY', textOf(input.characters))
  else {
    const fields = splitFields(input.characters, separators, targets.length)
    targets.forEach((target, index) => variables.write(target, fields[index] ?? ''))
  }
  return result === 'timeout' ? 142 : result ? 0 : 1
}

/** Splits a line into at most `count` fields. The last one takes the rest. */
function splitFields(characters: readonly string[], separators: string, count: number): string[] {
  const set = new Set(separators)
  const isBlank = (index: number): boolean => set.has(characters[index]!) && ' \t\n'.includes(characters[index]!)
  const fields: string[] = []
  let [at, end] = [0, characters.length]
  while (isBlank(at)) at++
  while (end > at && isBlank(end - 1)) end--
  while (at < end) {
    const start = at
    while (at < end && !set.has(characters[at]!)) at++
    const stop = at
    while (isBlank(at)) at++
    if (set.has(characters[at]!)) at++
    while (isBlank(at)) at++
    const takesRest = fields.length === count - 1 && at < end
    fields.push(textOf(characters.slice(start, takesRest ? end : stop)))
    if (takesRest) break
  }
  return fields
}

export const mapfile: Builtin = async (shell, _, { flags, operands: [name = 'MAPFILE'] }) => {
  const { variables } = shell.state
  if (!isName(name)) throw invalidName(shell, name)
  const count = numberOf(flags, 'n', 'line count') || Infinity
  const skipped = numberOf(flags, 's', 'line count') ?? 0
  const origin = numberOf(flags, 'O', 'array origin')
  const delimiter = delimiterOf(flags)
  const input = new Input(shell, descriptorOf(shell, flags))
  if (origin === undefined) variables.setArray(name, [])
  for (let index = -skipped, more = true; more && index < count; index++) {
    more = await input.until(delimiter, true, Infinity, true)
    if (index < 0 || (!more && input.characters.length === 0)) continue
    const line = textOf(input.characters) + (more && !flags.has('t') && delimiter !== '\0' ? delimiter : '')
    // Variables cannot hold NUL. `read` skips it, and here it ends the line.
    variables.setElement(name, (origin ?? 0) + index, line.split('\0', 1)[0]!)
    shell.heap.allocate(line.length + 32)
  }
  return 0
}
