import type { Terminal } from '@xterm/xterm'
import type { TerminalSession } from '../../../preload/contract/terminal.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useEvents } from '../../shared/bridge/stream.ts'
import type { Blocks } from './blocks/blocks.ts'
import type { MarkedWriter } from './marked-writer.ts'

/** Well below the lab's limit on unacknowledged output. */
const acknowledgeEvery = 2048

/** Connects xterm.js to a session: sends input, and writes and acknowledges output. */
export function useConnection(
  terminal: Terminal,
  writer: MarkedWriter,
  blocks: Blocks,
  session: TerminalSession,
): void {
  const terminals = useTerminals()
  const { id } = session
  const viewer = crypto.getRandomValues(new Uint32Array(2)).join('-')
  // The session may end while a call is in flight.
  const failed = reportFailure('The terminal is not responding', 'not-found', 'unsupported')
  let drawn = 0
  let replaying = false

  terminal.onData((data) => {
    // Responses to replayed terminal queries would appear at the prompt.
    if (replaying && data.startsWith('\x1b')) return
    if (!terminals.exited.has(id)) terminals.write(id, data).catch(failed)
    else if (data === '\r') void terminals.reopen(session)
  })
  terminal.onBinary((data) => void call('terminal.writeBinary', { id, data }).catch(failed))

  useEvents(
    'terminal.output',
    () => ({ id, viewer }),
    (event) => {
      if (event.type === 'exit') {
        terminals.markExited(id)
        terminal.write('', () => blocks.endAll())
        terminal.write(`\r\n\x1b[0;33m[Ended with exit code ${event.exitCode}. Press Enter to start again.]\x1b[0m\r\n`)
        return
      }
      if (event.replay) replaying = true
      blocks.record(event)
      writer.write(event, event.replay === true, () => {
        if (event.replay) replaying = false
        drawn += event.data.length
        if (drawn < acknowledgeEvery) return
        call('terminal.acknowledge', { id, viewer, characters: drawn }).catch(failed)
        drawn = 0
      })
    },
    { onStart: () => (blocks.reset(), terminal.reset()) },
  )
}
