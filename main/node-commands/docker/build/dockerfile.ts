import { DockerfileParser, type Instruction as Parsed } from 'dockerfile-ast'
import type { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { notSimulated } from '../errors/docker-error.ts'

export interface Heredoc {
  readonly name: string
  readonly content: string
  /** False if the heredoc's delimiter is quoted. */
  readonly expands: boolean
}

export interface Instruction {
  readonly keyword: string
  /** The 1-based line number. */
  readonly line: number
  readonly flags: ReadonlyMap<string, string>
  /** The text after the flags, without line continuations. */
  readonly text: string
  /** The arguments, if they are a JSON array of strings. */
  readonly json: readonly string[] | undefined
  readonly heredocs: readonly Heredoc[]
  /** The instruction on one line, for progress output. */
  readonly shown: string
}

export interface Stage {
  readonly from: Instruction
  readonly image: string
  readonly name: string | undefined
  readonly instructions: Instruction[]
}

export interface Dockerfile {
  readonly escape: string
  /** The ARGs before the first FROM. */
  readonly globals: readonly Instruction[]
  readonly stages: readonly Stage[]
}

export class DockerfileError extends Error {
  readonly line: number
  /** Set if the step needs something that is not simulated. */
  readonly note: NotSimulatedError | undefined
  constructor(line: number, cause: string | NotSimulatedError) {
    super(typeof cause === 'string' ? cause : `${cause.feature} is not available`)
    this.line = line
    this.note = typeof cause === 'string' ? undefined : cause
  }
}

export const dockerfileBytesMax = 64 * 1024
export const instructionsMax = 500

/** The simulated instructions, each with its simulated flags. */
const supportedFlags: ReadonlyMap<string, readonly string[]> = new Map([
  ...'ARG CMD ENTRYPOINT ENV EXPOSE LABEL MAINTAINER RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'
    .split(' ')
    .map((keyword): [string, string[]] => [keyword, []]),
  ['FROM', ['platform']],
  ['COPY', ['from', 'chown', 'chmod', 'link']],
  ['ADD', ['chown', 'chmod', 'link']],
  ['HEALTHCHECK', ['interval', 'timeout', 'start-period', 'start-interval', 'retries']],
])

const otherFlags: ReadonlyMap<string, readonly string[]> = new Map([
  ['RUN', ['mount', 'network', 'security', 'device']],
  ['COPY', ['parents', 'exclude']],
  ['ADD', ['checksum', 'keep-git-dir', 'exclude', 'unpack']],
])

/** Throws DockerfileError. */
export function parseDockerfile(source: string): Dockerfile {
  const text = source.replace(/\r\n?/g, '\n')
  const parsed = DockerfileParser.parse(text)
  const all = parsed.getInstructions()
  if (all.length === 0) throw new DockerfileError(1, 'the Dockerfile cannot be empty')
  if (all.length > instructionsMax)
    throw new DockerfileError(1, `${all.length} instructions, over Orrery's limit of ${instructionsMax}`)
  const lines = text.split('\n')
  const escape = parsed.getEscapeCharacter()
  const globals: Instruction[] = []
  const stages: Stage[] = []
  for (const instruction of all.map((each) => instructionOf(each, lines, escape))) {
    const { keyword, line } = instruction
    if (keyword === 'FROM') stages.push(stageOf(instruction, stages))
    else if (stages.length > 0) stages.at(-1)!.instructions.push(instruction)
    else if (keyword === 'ARG') globals.push(instruction)
    else throw new DockerfileError(line, `no build stage in current context: ${keyword} comes before FROM`)
  }
  if (stages.length === 0) throw new DockerfileError(1, 'no build stage in current context: FROM is missing')
  return { escape, globals, stages }
}

function stageOf(from: Instruction, earlier: readonly Stage[]): Stage {
  const words = from.text.split(/\s+/)
  if (words.length !== 1 && (words.length !== 3 || words[1]!.toUpperCase() !== 'AS'))
    throw new DockerfileError(from.line, 'FROM requires either one or three arguments')
  const name = words[2]?.toLowerCase()
  if (name !== undefined && !/^[a-z][a-z0-9_.-]*$/.test(name))
    throw new DockerfileError(from.line, `invalid name for build stage: "${name}"`)
  if (name !== undefined && earlier.some((stage) => stage.name === name))
    throw new DockerfileError(from.line, `duplicate stage name "${name}"`)
  return { from, image: words[0]!, name, instructions: [] }
}

function instructionOf(parsed: Parsed, lines: readonly string[], escape: string): Instruction {
  const keyword = parsed.getKeyword()
  const { start, end } = parsed.getRange()
  const line = start.line + 1
  if (keyword === 'ONBUILD') throw new DockerfileError(line, notSimulated('ONBUILD', 'the build fails'))
  const allowed = supportedFlags.get(keyword)
  if (!allowed) throw new DockerfileError(line, `unknown instruction: ${parsed.getInstruction().slice(0, 80)}`)
  // Rebuild the arguments from the source, because the parser drops unknown flags and spaces around line continuations.
  let joined = ''
  let last = start.line
  for (; last <= end.line; last++) {
    const own = lines[last]!
    if (last > start.line && /^\s*(?:#|$)/.test(own)) continue
    const continues = own.trimEnd().endsWith(escape)
    joined += continues ? own.trimEnd().slice(0, -1) : own
    if (!continues) break
  }
  let text = joined.trim().replace(/^\S+\s*/, '')
  const shown = `${keyword} ${text}`.replace(/\s+/g, ' ')
  const flags = new Map<string, string>()
  for (let flag; (flag = /^--([\w-]+)(?:=(\S*))?\s*/.exec(text)); text = text.slice(flag[0].length)) {
    if (otherFlags.get(keyword)?.includes(flag[1]!))
      throw new DockerfileError(line, notSimulated(`${keyword} --${flag[1]}`, 'the build fails'))
    if (!allowed.includes(flag[1]!)) throw new DockerfileError(line, `unknown flag: --${flag[1]}`)
    flags.set(flag[1]!, flag[2] ?? 'true')
  }
  if (text === '') throw new DockerfileError(line, `${keyword} requires at least one argument`)
  const heredocs = (['RUN', 'COPY', 'ADD'].includes(keyword) ? heredocsOf(parsed) : []).map((heredoc): Heredoc => {
    const [name, opening, closing] = [heredoc.getName(), heredoc.getStartRange(), heredoc.getDelimiterRange()]
    if (!closing) throw new DockerfileError(line, `unterminated heredoc ${name}`)
    const marker = lines[opening.start.line]!.slice(opening.start.character, opening.end.character)
    const body = lines.slice(last + 1, closing.start.line)
    last = closing.start.line
    const content = body.map((each) => `${marker.startsWith('<<-') ? each.replace(/^\t+/, '') : each}\n`).join('')
    return { name, content, expands: !/["']/.test(marker) }
  })
  return { keyword, line, flags, text, json: jsonArray(text), heredocs, shown }
}

interface ParsedHeredoc {
  getName(): string
  getStartRange(): ReturnType<Parsed['getRange']>
  getDelimiterRange(): ReturnType<Parsed['getRange']> | null
}

/** The library's types declare the method as protected. */
const heredocsOf = (parsed: Parsed): ParsedHeredoc[] =>
  (parsed as unknown as { getHeredocs(): ParsedHeredoc[] }).getHeredocs()

export function jsonArray(text: string): string[] | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return Array.isArray(value) && value.every((each) => typeof each === 'string') ? value : undefined
  } catch {
    return undefined
  }
}
