import type { Call, Card, SeenCalls } from '../../../main/explain/application/application.ts'
import { partialPercent, rateText } from '../../../main/text/number.ts'
import { correctionTexts } from '../calls/call-text.ts'

/** A label's lines. */
export type LabelForm = readonly string[]

/** A line that has recovered keeps its share of failures for a while, but is no longer red. */
export const isFailing = ({ stop }: Call): boolean => stop !== undefined

/** Nothing gets through. */
export const isStopped = ({ stop, seen }: Call): boolean => stop !== undefined && (seen?.failedShare ?? 1) >= 1

function rateOf({ perSecond }: SeenCalls): string {
  if (perSecond >= 0.1) return `${rateText(perSecond).replace(/\.0$/, '')}/s`
  return perSecond * 60 >= 0.5 ? `${Math.round(perSecond * 60)}/min` : ''
}

const shareOf = ({ failedShare }: SeenCalls): string => `${partialPercent(failedShare)}\u00a0%`

function halves(text: string): LabelForm {
  const gaps = [...text.matchAll(/ /g)].map(({ index }) => index)
  const [gap] = gaps.sort((a, b) => Math.abs(a - text.length / 2) - Math.abs(b - text.length / 2))
  return gap === undefined ? [text] : [text.slice(0, gap), text.slice(gap + 1)]
}

const routesMax = 2

/** What a line says, the fullest first. With `isWidest`, the numbers are the widest that they can become. */
export function labelForms(call: Call, isWidest = false): LabelForm[] {
  const { seen, stop, routes } = call
  const rate = seen ? (isWidest ? '0/min' : rateOf(seen)) : ''
  if (stop?.label === '') return []
  if (isFailing(call)) {
    const share = seen && !isStopped(call) ? `${isWidest ? '00\u00a0%' : shareOf(seen)} fail` : ''
    const short = share || 'fails'
    if (!stop?.label) return [[short], halves(short)]
    const why = [share, stop.label].filter(Boolean).join(': ')
    return [[why], halves(why), ...(share ? [] : [why.split(' ')]), [short], halves(short)]
  }
  if (seen?.failedShare) return [[rate, `${isWidest ? '00\u00a0%' : shareOf(seen)} failed`], [rate]]
  const more = routes.length > routesMax ? ` +${routes.length - routesMax}` : ''
  // A lone slash looks like a stray mark, and the line already says that every request goes there.
  const route = routes.join() === '/' ? '' : routes.slice(0, routesMax).join(', ') + more
  if (!route) return seen ? [[rate]] : []
  return seen ? [[`${route} · ${rate}`], [route, rate], [rate]] : [[route], halves(route), route.split(' ')]
}

/** A line in words, for a tooltip, a screen reader and the list of what fails. */
export function callText(call: Call, from: Pick<Card, 'name'>, to: Pick<Card, 'name'>): string {
  const { seen, stop, routes, correction } = call
  const failures = !seen
    ? stop && 'would fail'
    : !seen.failedShare
      ? ''
      : isStopped(call)
        ? 'all fail'
        : `${shareOf(seen)} fail`
  const facts = [
    routes.join(', '),
    seen ? rateOf(seen) || 'seen' : correction !== 'added' && 'only configured',
    correction && correctionTexts[correction],
    failures,
    stop?.label,
  ]
  return `${from.name} calls ${to.name}: ${facts.filter(Boolean).join(', ')}`
}

/** The calls between two folded namespaces, as one. */
export function summed(calls: readonly Call[]): Call | undefined {
  const seen = calls.flatMap((call) => call.seen ?? [])
  if (calls.length < 2) return calls[0]
  const perSecond = seen.reduce((sum, each) => sum + each.perSecond, 0)
  return { ...calls[0]!, routes: [], correction: undefined, seen: seen[0] && { ...seen[0], perSecond } }
}
