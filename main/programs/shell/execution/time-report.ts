import type { ShellState } from '../state.ts'

/** What the `time` keyword prints, as $TIMEFORMAT says. CPU time is not measured, and shows as 0. */
export function timeReport(state: ShellState, elapsedMs: number, posix: boolean): string {
  const format = posix
    ? 'real %2R\nuser %2U\nsys %2S'
    : (state.get('TIMEFORMAT') ?? '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS')
  if (/%\d?l?[USP]/.test(format)) state.shell.context.notSimulated('the CPU time of a command', 'time shows 0')
  const text = format.replace(/%(\d?)(l?)([RUSP%])/g, (_, digits: string, long: string, letter: string) => {
    if (letter === '%' || letter === 'P') return letter === '%' ? '%' : '0.00'
    const seconds = letter === 'R' ? elapsedMs / 1000 : 0
    const precision = Math.min(3, Number(digits || 3))
    return long ? `${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(precision)}s` : seconds.toFixed(precision)
  })
  return format === '' ? '' : `${text}\n`
}
