import type { GradedTask, UnfinishedExam } from '../../../preload/contract/exam.ts'

/** `1:59:07` or `9:07`. */
export function minutesText(durationMs: number): string {
  const seconds = Math.max(0, Math.ceil(durationMs / 1_000))
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60]
  const padded = (part: number): string => `${part}`.padStart(2, '0')
  return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`
}

/** `task 3` or `tasks 3, 5 and 9`. */
export function taskNumbers(tasks: readonly { readonly number: number }[]): string {
  const numbers = new Intl.ListFormat('en-GB').format(tasks.map(({ number }) => `${number}`))
  return `${tasks.length === 1 ? 'task' : 'tasks'} ${numbers}`
}

/** In the user's time zone. */
export function momentText(timeMs: number): string {
  return new Date(timeMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
}

export const percentText = (percent: number): string => `${Number(percent.toFixed(1))}%`

export const pointsText = ({ points, pointsMax }: GradedTask): string =>
  pointsMax > 0 ? `${points} of ${pointsMax}` : '0'

export const unfinishedText = ({ remainingMs, openedCount, taskCount }: UnfinishedExam): string =>
  `${minutesText(remainingMs)} left, ${openedCount} of ${taskCount} tasks opened`

export const harmRule =
  'A change outside a task costs a point only if it does harm: it alters what runs, what is served or who may do ' +
  'what, or it destroys data. Scratch objects, restarts, and labels that nothing reads cost nothing.'
