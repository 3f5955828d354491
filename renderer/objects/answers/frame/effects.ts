import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { ageText, clockText, dateText } from '../../../../main/text/time.ts'
import { table, type Section } from '../../parts/section.ts'
import { inline, kindWord, lines, statusLink, words } from '../../parts/value.ts'

/** One link in an answer's chain: something that is so, or will happen. */
export interface Effect {
  /** Who is affected, or when: "New pods", "At 09:05:00". */
  readonly label: string
  readonly text: string
  /** The objects that are affected or responsible. */
  readonly objects?: readonly (ApiObject | null | undefined)[] | undefined
  readonly mark?: HealthMark | undefined
}

/** An answer that needs no drawing. */
export interface Outlook {
  readonly verdict: string
  readonly mark?: HealthMark | undefined
  readonly effects: readonly Effect[]
  /** The object whose diagnosis is the last link. */
  readonly suspect?: ApiObject | null | undefined
  readonly command?: string | undefined
}

export function effectSection(title: string, effects: readonly Effect[]): Section {
  const detail = ({ text, mark, objects = [] }: Effect): ReturnType<typeof lines> =>
    lines([words(text, mark), inline(...objects.map((each) => (each ? statusLink(each) : undefined)))])
  return table(
    title,
    effects,
    { Subject: ['', ({ label }) => kindWord(label)], Effect: ['', detail] },
    { headless: true, uncounted: true },
  )
}

const dayMs = 86_400_000

export const spanText = (ms: number): string => (ms >= 2 * dayMs ? counted(Math.floor(ms / dayMs), 'day') : ageText(ms))

/** "at 09:05:00 (in 4m)", or with the date if that is not today. */
export function instantText(at: number, now: number): string {
  const instant = dateText(at) === dateText(now) ? `at ${clockText(at)}` : `on ${dateText(at)} at ${clockText(at)}`
  if (Math.abs(at - now) < 1_000) return `${instant} (now)`
  return `${instant} (${at > now ? `in ${spanText(at - now)}` : `${spanText(now - at)} ago`})`
}

export const titleOf = ({ kind, metadata }: ApiObject): string => `${kind} ${metadata.name}`

/** Several pods are counted, since their names are long and are listed below the verdict. */
export function titlesOf(objects: readonly ApiObject[]): string {
  const pods = objects.filter(({ kind }) => kind === 'Pod')
  if (pods.length < 2) return listText(objects.map(titleOf), 2)
  return listText([...objects.filter(({ kind }) => kind !== 'Pod').map(titleOf), counted(pods.length, 'pod')], 2)
}

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ')
