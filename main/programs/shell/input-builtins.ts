import { announcedLength, decodeBytes } from '../../kernel/byte-text.ts'
import { checkItemCount } from '../../node/runtime/processes/budget/limits.ts'
import { builtinError, type Builtin } from './builtin.ts'
import type { Interpreter } from './interpreter.ts'

/** Builtins that read standard input. */

export const read: Builtin = async (shell, words) => {
  let raw = false
  let prompt = ''
  let timeoutMs: number | undefined
  let delimiter = '\n'
  let count: number | undefined
  let silent = false
  let array: string | undefined
  let descriptor = 0
  let at = 1
  for (; at < words.length && words[at]!.startsWith('-') && words[at] !== '-'; at++) {
    const word = words[at]!
    if (word === '--') {
      at++
      break
    }
    for (let index = 1; index < word.length; index++) {
      const letter = word[index]!
      if (letter === 'r') raw = true
      else if (letter === 's') silent = true
      else if (letter === 'e') continue
      else if ('ptdnNau'.includes(letter)) {
        const value = word.length > index + 1 ? word.slice(index + 1) : (words[++at] ?? '')
        if (letter === 'p') prompt = value
        if (letter === 't') timeoutMs = Number(value) * 1000
        if (letter === 'd') delimiter = value === '' ? '\0' : value
        if (letter === 'n' || letter === 'N') count = Number(value)
        if (letter === 'a') array = value
        if (letter === 'u') descriptor = Number(value)
        break
      } else
        return builtinError(
          shell,
          words,
          shell.state.flavour === 'bash' ? `-${letter}: invalid option` : `Illegal option -${letter}`,
          2,
        )
    }
  }
  const names = words.slice(at)
  if (prompt !== '' && shell.context.descriptors[0]?.terminal) await shell.context.stderr.write(prompt)
  const terminal = silent ? shell.context.terminal : undefined
  if (terminal) terminal.echo = false
  const input = new ByteInput(shell, descriptor)
  const reading = count === undefined ? readLogicalLine(input, raw, delimiter) : readCharacters(input, count)
  const timeout = timeoutMs === undefined ? undefined : shell.context.sleep(timeoutMs).then(() => 'timeout' as const)
  const waiting = timeout ? Promise.race([reading, timeout]) : reading
  let result = await shell.traps.interruptible(waiting)
  try {
    // bash resumes the read after running a trap.
    while (result === undefined && shell.state.flavour === 'bash' && !shell.interrupted) {
      await shell.traps.runPending()
      result = await shell.traps.interruptible(waiting)
    }
  } finally {
    input.abandon()
    if (terminal) terminal.echo = true
  }
  if (result === 'timeout') return shell.state.flavour === 'bash' ? 142 : 1
  if (result === undefined) return shell.interrupted ? 130 : 1
  const line = result.text ?? ''
  const separators = shell.state.get('IFS') ?? ' \t\n'
  if (array !== undefined) shell.state.setArray(array, splitFields(line, separators))
  else if (names.length === 0) shell.state.set('REPLY', line)
  else assignFields(shell, names, line, separators)
  return result.text === undefined || result.ended ? 1 : 0
}

interface Piece {
  readonly text: string | undefined
  /** End of input was reached before the delimiter. */
  readonly ended: boolean
}

/** Reads one byte at a time, so that the remaining input is left for later commands. */
class ByteInput {
  readonly #context: Interpreter['context']
  readonly #descriptor: number
  #abandoned = false

  constructor({ context }: Interpreter, descriptor: number) {
    this.#context = context
    this.#descriptor = descriptor
  }

  /** Called after a timeout or a signal, so that a pending read does not consume input. */
  abandon(): void {
    this.#abandoned = true
  }

  async next(): Promise<number | undefined> {
    return (await this.#context.read(this.#descriptor, 1, () => this.#abandoned))?.[0]
  }
}

/** Reads one line of standard input, without its newline. Returns undefined at end of input. */
export async function readLine(shell: Interpreter): Promise<string | undefined> {
  return (await readUntil(new ByteInput(shell, 0), '\n')).text
}

async function readLogicalLine(input: ByteInput, raw: boolean, delimiter: string): Promise<Piece> {
  let text = ''
  for (;;) {
    const line = await readUntil(input, delimiter)
    if (line.text === undefined) return { text: text === '' ? undefined : text, ended: true }
    if (raw) return line
    const continued = /(?:^|[^\\])(?:\\\\)*\\$/.test(line.text) && !line.ended
    text += (continued ? line.text.slice(0, -1) : line.text).replace(/\\(.)/gs, '$1')
    if (!continued) return { text, ended: line.ended }
  }
}

async function readUntil(input: ByteInput, delimiter: string): Promise<Piece> {
  const bytes: number[] = []
  const end = delimiter.charCodeAt(0)
  for (;;) {
    const byte = await input.next()
    if (byte === undefined && bytes.length === 0) return { text: undefined, ended: true }
    if (byte === undefined || byte === end) return { text: decodeBytes(Uint8Array.from(bytes)), ended: byte !== end }
    // Variables cannot hold NUL.
    if (byte !== 0) checkItemCount(bytes.push(byte))
  }
}

async function readCharacters(input: ByteInput, count: number): Promise<Piece> {
  const bytes: number[] = []
  let missing = 0
  for (let characters = 0; characters < count || missing > 0;) {
    const byte = await input.next()
    if (byte === undefined)
      return { text: bytes.length > 0 ? decodeBytes(Uint8Array.from(bytes)) : undefined, ended: true }
    if (byte === 10) break
    checkItemCount(bytes.push(byte))
    if (missing > 0 && (byte & 0xc0) === 0x80) missing--
    else [characters, missing] = [characters + 1, announcedLength(byte) - 1]
  }
  return { text: decodeBytes(Uint8Array.from(bytes)), ended: false }
}

function splitFields(line: string, separators: string): string[] {
  if (separators === '') return [line]
  const blanks = [...separators].filter((char) => ' \t\n'.includes(char)).join('')
  const inner = separators.replace(/[\\\]^-]/g, '\\$&')
  const trimmed = blanks === '' ? line : line.replace(new RegExp(`^[${blanks}]+|[${blanks}]+$`, 'g'), '')
  if (trimmed === '') return []
  const others = [...separators].filter((char) => !' \t\n'.includes(char))
  if (others.length === 0) return trimmed.split(new RegExp(`[${inner}]+`))
  const other = others.join('').replace(/[\\\]^-]/g, '\\$&')
  return trimmed.split(new RegExp(blanks === '' ? `[${other}]` : `[${blanks}]*[${other}][${blanks}]*|[${blanks}]+`))
}

function assignFields(shell: Interpreter, names: readonly string[], line: string, separators: string): void {
  const blanks = [...separators].filter((char) => ' \t\n'.includes(char)).join('')
  let rest = blanks === '' ? line : line.replace(new RegExp(`^[${blanks}]+`), '')
  names.forEach((name, index) => {
    if (index === names.length - 1) {
      shell.state.set(name, blanks === '' ? rest : rest.replace(new RegExp(`[${blanks}]+$`), ''))
      return
    }
    let end = 0
    while (end < rest.length && !separators.includes(rest[end]!)) end++
    shell.state.set(name, rest.slice(0, end))
    rest = rest.slice(end)
    if (blanks !== '') rest = rest.replace(new RegExp(`^[${blanks}]+`), '')
    if (rest !== '' && separators.includes(rest[0]!) && !blanks.includes(rest[0]!)) rest = rest.slice(1)
    if (blanks !== '') rest = rest.replace(new RegExp(`^[${blanks}]+`), '')
  })
}

export const mapfile: Builtin = async (shell, words) => {
  const trim = words.includes('-t')
  const name = words.slice(1).find((word) => !word.startsWith('-')) ?? 'MAPFILE'
  const lines: string[] = []
  for (;;) {
    const line = await readUntil(new ByteInput(shell, 0), '\n')
    if (line.text === undefined) break
    lines.push(line.text + (trim || line.ended ? '' : '\n'))
    if (line.ended) break
  }
  shell.state.setArray(name, lines)
  return 0
}
