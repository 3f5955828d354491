import { nanoTime, parseDuration } from '../../api/machinery/time.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { joinBytes } from '../../kernel/bytes.ts'
import type { ContainerStatus, LogLineOfContainer, StreamSession } from '../../node/cri.ts'
import type { Container } from '../../node/runtime/container.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { RuntimeClient } from '../../node/runtime/runtime-client.ts'
import { bridgeInput, withoutCarriageReturns } from '../host/process-bridge.ts'

/** Connects a command's terminal or standard streams to a process in a container. Returns that process's exit code. */
export async function attachTo(
  session: StreamSession,
  context: ProcessContext,
  { stdin, tty }: { readonly stdin: boolean; readonly tty: boolean },
): Promise<number> {
  const terminal = tty ? context.terminal : undefined
  if (terminal) session.resize(terminal.columns, terminal.rows)
  const exitCode = await new Promise<number>((resolve) => {
    session.onStdout((bytes, note) =>
      note ? context.relayNote(note) : void context.write(1, terminal ? withoutCarriageReturns(bytes) : bytes),
    )
    session.onStderr((bytes, note) => (note ? context.relayNote(note) : void context.write(2, bytes)))
    session.onExit((code) => context.clock.after(0, () => resolve(code)))
    if (stdin)
      bridgeInput(context, terminal, {
        input: (bytes) => session.writeStdin(bytes),
        endInput: () => session.closeStdin(),
        resize: (columns, rows) => session.resize(columns, rows),
        close: () => session.close(),
      })
  })
  if (terminal) terminal.raw = false
  return exitCode
}

export interface LogOptions {
  /** A duration such as `5m`, or a timestamp. */
  readonly since?: string | undefined
  readonly until?: string | undefined
  readonly tail?: string | undefined
  readonly limitBytes?: number | undefined
  readonly timestamps: boolean
  readonly follow: boolean
}

/** A duration before now, such as `1h30m`, or a timestamp. NaN for anything else. */
export function sinceTime(text: string, now: number): number {
  // crictl and docker read a bare 0 as a Unix timestamp, not as a duration.
  const agoMs = text === '0' ? undefined : parseDuration(text)
  if (agoMs !== undefined) return now - agoMs
  return /^\d{4}-/.test(text) ? Date.parse(text) : NaN
}

/** Prints a container's log, and follows it if requested. */
export async function printLog(
  client: Pick<RuntimeClient, 'readLog' | 'followLog'>,
  { status, container }: { readonly status: ContainerStatus; readonly container: Container | undefined },
  context: ProcessContext,
  options: LogOptions,
): Promise<void> {
  const { since, tail = 'all', timestamps, follow } = options
  const path = container?.log.path ?? status.config.logPath
  let remaining = options.limitBytes ?? Infinity
  const write = (line: LogLineOfContainer): Promise<void> => {
    const stamp = timestamps ? `${nanoTime(line.time)} ` : ''
    const end = line.partial && !timestamps ? '' : '\n'
    const bytes = joinBytes([encodeBytes(stamp), line.bytes, encodeBytes(end)]).subarray(0, remaining)
    remaining -= bytes.length
    return context.write(line.stream === 'stderr' ? 2 : 1, bytes)
  }
  const from = since === undefined ? -Infinity : sinceTime(since, context.clock.now())
  const to = options.until === undefined ? Infinity : sinceTime(options.until, context.clock.now())
  const lines = client.readLog(path).filter((line) => line.time >= from && line.time <= to)
  const count = tail === 'all' || Number(tail) < 0 ? lines.length : Number(tail)
  for (const line of count === 0 ? [] : lines.slice(-count)) await write(line)
  if (!follow || to <= context.clock.now()) return
  await new Promise<void>((resolve) => {
    client.followLog(path, (line) => void write(line))
    if (to < Infinity) context.clock.after(to - context.clock.now(), resolve)
    if (status.state !== 'running') resolve()
    else container?.onExit.push(() => context.clock.after(100, resolve))
  })
}
