import type { PathEnd } from '../../../preload/contract/observe.ts'
import type { StoryStep } from '../../../preload/contract/story.ts'

/** Reads one end of a hop. */
export function endOf(where: string): PathEnd {
  const [process = '', machine] = where.split('@')
  if (process.includes('/')) return { process: '', pod: process, machine: machine ?? '' }
  return { process, machine: machine === 'outside' ? '' : machine || 'unknown' }
}

/** Lists the processes and pods that take part in a step. */
export const endsOf = ({ process, hops }: StoryStep): PathEnd[] =>
  [...new Set([process, ...hops.flatMap(({ from, to }) => [from, to])])].map(endOf)
