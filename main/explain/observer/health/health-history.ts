import type {
  ComponentFault,
  ComponentsView,
  InstanceKey,
  InstanceReport,
  PastHealth,
} from '../../../../preload/contract/component-health.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { VersionStore, type Retention } from '../../objects/version-store.ts'

/** Nothing is claimed about the time between surveys that are further apart. */
const gapMaxMs = 60_000
const reportsMax = 50
const logLines = 12

export interface FailingInstance extends InstanceKey {
  readonly fault: Pick<ComponentFault, 'since' | 'summary' | 'cause'>
}

/** What the history reads of a survey. */
export interface Surveyed {
  readonly now: number
  failing(): readonly FailingInstance[]
  report(key: InstanceKey, tail: number): InstanceReport
}

const keyOf = ({ component, name }: InstanceKey): string => `${component}/${name}`
const diagnosisOf = ({ fault }: FailingInstance): Prose => prose`${fault.summary}\n${fault.cause}`

/** The surveys that were made for a window. Stored as JSON, so that an unchanged value adds no version. */
export class HealthHistory {
  readonly #versions: VersionStore<string>
  /** The diagnosis in each stored report. */
  readonly #diagnoses = new Map<string, Prose>()
  #surveyedAt = -Infinity

  constructor(retention: Retention) {
    this.#versions = new VersionStore(retention)
  }

  record(survey: Surveyed, view: ComponentsView): void {
    const { now } = survey
    const reported = survey.failing().slice(0, reportsMax)
    const failing = new Map(reported.map((each) => [keyOf(each), each]))
    const changed = reported.filter((each) => this.#diagnoses.get(keyOf(each)) !== diagnosisOf(each))
    const ended = [...this.#diagnoses.keys()].filter((key) => !failing.has(key))

    const afterLast = Math.min(now, this.#surveyedAt + 1)
    const isGap = now - this.#surveyedAt > gapMaxMs
    if (isGap) this.#set('view', '', afterLast, undefined)
    // A survey finds a fault a little after it began, and the timeline's mark is at the beginning.
    const areNew = changed.length > 0 && changed.every((each) => !this.#diagnoses.has(keyOf(each)))
    const began = Math.max(afterLast, ...changed.map(({ fault }) => fault.since))
    const time = areNew && ended.length === 0 && !isGap ? Math.min(now, began) : now

    this.#set('view', '', time, view)
    for (const each of changed) {
      this.#diagnoses.set(keyOf(each), diagnosisOf(each))
      this.#set('reports', keyOf(each), time, survey.report(each, logLines))
    }
    for (const key of ended) {
      this.#diagnoses.delete(key)
      this.#set('reports', key, time, undefined)
    }
    this.#surveyedAt = now
  }

  /** Null if no survey was made then, or it has been dropped. */
  at(time: number): PastHealth | null {
    const isKept = time >= this.#versions.from && time <= this.#surveyedAt + gapMaxMs
    const view = isKept ? this.#versions.get('view', '', time) : undefined
    if (view === undefined) return null
    const reports = [...this.#versions.at('reports', time)]
    return {
      view: JSON.parse(view) as ComponentsView,
      reports: Object.fromEntries(reports.map(([key, text]) => [key, JSON.parse(text) as InstanceReport])),
    }
  }

  #set(table: string, key: string, time: number, value: object | undefined): void {
    const text = value && JSON.stringify(value)
    this.#versions.set(table, key, time, text, text?.length)
  }
}
