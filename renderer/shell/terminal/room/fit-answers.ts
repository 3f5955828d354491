import type { IMarker, Terminal } from '@xterm/xterm'
import { onScopeDispose, watch } from 'vue'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { useCommands } from '../../../shared/stores/commands.ts'
import { useShells } from '../../../shared/stores/shells.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import type { Block, Blocks } from '../blocks/blocks.ts'
import { cellSizeOf } from '../cells/cells.ts'
import type { MarkedWriter } from '../marked-writer.ts'
import { outputSize } from './output-size.ts'
import { useTerminalRoom } from './store.ts'

/** Output arrives in pieces, and the picture should move only once. */
const runningMs = 600
/** The lines of a clicked block follow each other within this time, and count as one. */
const endedMs = 60
/** What a command did arrives apart from its output. One in the background never tells. */
const summaryMs = 1_500

/** The command line that the terminal makes room for. */
interface Line {
  /** Several, if they were pasted together. None without marks. */
  readonly blocks: Block[]
  /** Without marks: the row of Enter, and the commands that had run by then. */
  readonly unmarked?: { readonly start: IMarker | undefined; readonly earlier: ReadonlySet<string> } | undefined
  readonly turns: number
  endedAt?: number | undefined
  hasGrown: boolean
}

/** Tells the room what the active screen's last command line has printed and done, and how high a row is. */
export function useFitAnswers(terminal: Terminal, writer: MarkedWriter, blocks: Blocks, sessionId: string): void {
  const commands = useCommands()
  const room = useTerminalRoom()
  const shells = useShells()
  const terminals = useTerminals()
  let line: Line | undefined
  /** It stays after `line` has had its answer, because the terminal's new size comes later. */
  let lastLine: Line | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function begin(unmarked?: Line['unmarked']): void {
    stop()
    lastLine?.unmarked?.start?.dispose()
    lastLine = line = { blocks: [], unmarked, turns: room.turns, hasGrown: false }
  }
  function stop(): void {
    clearTimeout(timer)
    timer = line = undefined
  }
  function schedule(): void {
    if (line) timer ??= setTimeout(decide, line.endedAt === undefined ? runningMs : endedMs)
  }

  function commandsOf({ blocks: ran, unmarked }: Line): (CommandSummary | undefined)[] {
    if (!unmarked) return ran.flatMap(({ storyIds }) => storyIds).map(commands.byId)
    return commands.all.filter(({ id, machine }) => machine === '' && !unmarked.earlier.has(id)).reverse()
  }
  function firstRowOf({ blocks: ran, unmarked }: Line): number | undefined {
    if (unmarked) return unmarked.start?.isDisposed === false ? unmarked.start.line : undefined
    return ran.map((block) => blocks.rowsOf(block)?.top).find((row) => row !== undefined)
  }

  function decide(): void {
    timer = undefined
    if (!line || line.turns !== room.turns) return stop()
    const { endedAt } = line
    const ran = commandsOf(line)
    const isKnown = ran.every((each) => each?.exitCode !== undefined || each?.changed)
    if (endedAt !== undefined && !isKnown && performance.now() - endedAt < summaryMs) return schedule()
    if (terminals.activeId === sessionId && terminal.buffer.active.type === 'normal') {
      const screen = { rows: terminal.rows, columns: terminal.cols }
      const grows = room.fit({
        size: outputSize(terminal.buffer.normal, screen, firstRowOf(line)),
        effects: ran.map((each) => (each?.changed ? 'change' : 'read')),
        // Without marks, a pause in the output is the only sign of its end.
        isRunning: endedAt === undefined && !line.unmarked,
        hasGrown: line.hasGrown,
      })
      line.hasGrown ||= grows
    }
    if (endedAt !== undefined) stop()
  }

  writer.onMoment(({ type }, isReplay) => {
    const block = blocks.last.value
    if (isReplay) return
    if (type === 'run' && block?.state === 'running') {
      if (!line || line.unmarked || line.turns !== room.turns) begin()
      line!.blocks.push(block)
      line!.endedAt = undefined
    } else if (type === 'prompt' && line) line.endedAt ??= performance.now()
    else return
    clearTimeout(timer)
    timer = undefined
    schedule()
  })
  // A shell on this computer or in a container sends no marks. Its line lasts from Enter to the next key.
  terminal.onKey(() => line?.unmarked && stop())
  terminal.onData((data) => {
    if (data.includes('\r') && !shells.prompts.has(sessionId) && terminal.buffer.active.type === 'normal')
      begin({ start: terminal.registerMarker(), earlier: new Set(commands.all.map(({ id }) => id)) })
  })
  terminal.onWriteParsed(schedule)
  watch(() => commands.all, schedule)
  terminal.buffer.onBufferChange(({ type }) => type === 'alternate' && room.yieldToEditor())

  let rowsBefore = terminal.rows
  terminal.onResize(({ rows }) => {
    const { baseY, cursorY, viewportY } = terminal.buffer.active
    const row = (terminal.buffer.active.type === 'normal' && lastLine ? firstRowOf(lastLine) : undefined) ?? Infinity
    // On Windows, xterm.js adds blank rows below, and leaves the output's start in the scrollback.
    if (rows > rowsBefore && row < viewportY && baseY + cursorY - row < rows) terminal.scrollToLine(row)
    rowsBefore = rows
  })
  terminal.onRender(() => {
    const rowPx = cellSizeOf(terminal)?.cellHeight ?? 0
    // The screen's height is rounded, which must not count as a new size.
    if (rowPx > 0 && Math.abs(rowPx - (room.rowPx ?? 0)) > 0.2) room.rowPx = rowPx
  })
  onScopeDispose(stop)
}
