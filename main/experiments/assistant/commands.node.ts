/** Command lines with their output, as text. */
import { stripVTControlCharacters } from 'node:util'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { writtenSecrets } from '../../../preload/contract/secret-values.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { outputLengthMax, type FinishedCommand } from '../../node-commands/host/finished-commands.ts'
import { shownCommands } from '../../explain/story/history-feed.ts'
import { sharedSubject } from '../../explain/story/share/shared-story.ts'
import { clockText } from '../../text/time.ts'
import { assistantLimits, shortened } from './bridge.ts'
import { assistantMask, withoutCredentials } from './mask.ts'

export interface TypedLine extends FinishedCommand {
  readonly endedAt: number
}

const [enterScreen, leaveScreen] = ['\x1b[?1049h', '\x1b[?1049l']

/** What stays on a terminal: neither an editor's screen nor a line that was overwritten. */
function plainOutput(output: string): string {
  const kept = output.split(enterScreen).map((part, index) => (index === 0 ? part : (part.split(leaveScreen)[1] ?? '')))
  const lines = stripVTControlCharacters(kept.join('')).split(/\r*\n/)
  return lines
    .map((line) => line.slice(line.lastIndexOf('\r') + 1).trimEnd())
    .join('\n')
    .trimEnd()
}

/** Output is indented, so that it cannot pass for another command. */
export function commandBlock(cluster: Cluster, line: string, output: string, ending: string): string {
  const plain = plainOutput(output)
  const { shown, values } = withoutCredentials(line)
  const masked = assistantMask(cluster, [...values, ...writtenSecrets(plain)])
  const cut = (text: string): string => shortened(text, assistantLimits.outputLength, masked)
  const body = [cut(plain), ending].filter(Boolean).map((text) => text.replace(/^/gm, '  '))
  return [`$ ${cut(shown).trimEnd().replaceAll('\n', '\n> ')}`, ...body].join('\n')
}

/** The ellipsis tells the mask that a value may be cut there. */
export const keptOutput = (output: string): string =>
  output.length < outputLengthMax ? output : `${output.slice(0, outputLengthMax)}…\n[the rest was not kept]`

export const exitText = (exitCode: number): string => (exitCode === 0 ? '' : `[exit code ${exitCode}]`)

const isRunning = ({ argv, exitCode }: CommandSummary): boolean => argv !== undefined && exitCode === undefined

/** The finished lines of the nodes' terminals, and whatever else began a story. Oldest first. */
export function recentCommands(
  cluster: Cluster,
  lines: readonly TypedLine[],
  count: number,
  withFaults: boolean,
): string {
  const isListed = (each: CommandSummary): boolean =>
    (each.notable || isRunning(each)) && (withFaults || each.origin === 'command')
  const others = new Set(shownCommands(cluster.observer, isListed))
  const typed = lines.map(({ text, machine, output, exitCode, startedAt, endedAt }) => {
    const own = [...others]
      .filter((each) => each.machine === machine && each.startedAt >= startedAt && each.startedAt <= endedAt)
      .filter(({ line }) => line && text.startsWith(line.slice(0, 100)))
    for (const each of own) others.delete(each)
    const stories = own.flatMap(({ notable, id }) => (notable ? `, story ${id}` : [])).reverse()
    const write = (): string =>
      `on ${machine}${stories.join('')}\n${commandBlock(cluster, text, keptOutput(output), exitText(exitCode))}`
    return { time: startedAt, write }
  })
  const masked = assistantMask(cluster)
  const rest = [...others].reverse().map((each) => {
    const { id, origin, machine, argv, title, startedAt } = each
    const command = machine
      ? `on ${machine}, ${isRunning(each) ? 'still running' : 'output not kept'}`
      : 'from the window or an outside client'
    const source = { command, fault: 'an injected fault', cluster: 'by the cluster itself' }[origin]
    const write = (): string => `${source}, story ${id}\n${masked(sharedSubject(argv ?? title))}`
    return { time: startedAt, write }
  })
  const all = [...typed, ...rest].sort((a, b) => a.time - b.time)
  const blocks = all.slice(-count).map(({ time, write }) => `${clockText(time)} ${write()}`)
  if (all.length > count) blocks.unshift(`[${all.length - count} earlier left out]`)
  return blocks.join('\n\n') || 'No command has run since the lab started.'
}
