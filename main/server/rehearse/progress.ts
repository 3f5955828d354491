import type { RehearsalProgress } from '../../../preload/contract/rehearsal.ts'

export interface ProgressLine {
  show(progress: RehearsalProgress): void
  clear(): void
}

/** Rewrites one line of a terminal. A pipe or CI log gets nothing. */
export function progressLine(stream: Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'write'>): ProgressLine {
  let width = 0
  const write = (text: string): void => {
    if (!stream.isTTY || (text === '' && width === 0)) return
    const line = text.slice(0, (stream.columns || 80) - 1)
    stream.write(`\r${line.padEnd(width)}${line === '' ? '\r' : ''}`)
    width = line.length
  }
  return {
    show: ({ phase, done, total }) =>
      write(`${phase === 'fixes' ? 'Trying fixes' : 'Running scenarios'}: ${done} of ${total} runs`),
    clear: () => write(''),
  }
}
