import type {
  lessonKinds,
  lessonLevels,
  LessonNeed,
  LessonPresentation,
  LessonPurpose,
} from '../../../../preload/contract/lesson-summary.ts'
import type { PagePicture } from '../../../../preload/contract/lessons.ts'
import type { TrafficRequest } from '../../../../preload/contract/traffic.ts'
import { parseSpec, type ClusterSpec } from '../../../cluster/spec/spec.ts'
import type { Scoring } from '../../../cluster/live-traffic/score.ts'
import type { LessonConcepts } from '../curriculum/concepts.ts'
import type { Topic } from '../curriculum/curriculum.ts'

/** An intro, step or finish. Fields hold contents, not file names, so code can build lessons too. */
export interface Page extends PagePicture {
  readonly title?: string
  /** Markdown. */
  readonly text: string
  /** The Markdown's file in the lesson's folder, which pictures are relative to. */
  readonly file?: string
  readonly background?: string
  readonly foreground?: string
  /** Runs when the lesson is continued on this page or a later one, to restore what the reboot lost. */
  readonly resume?: string
  /** Traffic that starts after the page's setup. Unlike an incident's, it is not scored. */
  readonly load?: TrafficRequest
  /** In a drill's summary, the picture of each step. */
  readonly pictures?: readonly PagePicture[]
  /** The absolute path of a file on the first node, for the Editor. */
  readonly open?: string
}

/** The scored traffic of an incident. */
export interface StepTraffic extends Scoring {
  readonly request: TrafficRequest
  /** The requests that the solution loses. */
  readonly reference?: number
}

/** A question that the learner answers before an experiment. Its texts are Markdown, except for the choices. */
export interface Prediction {
  readonly question: string
  readonly choices: readonly string[]
  readonly answer: string
  /** The part of the step's text that follows the choices. */
  readonly experiment: string
  readonly explanation: string
}

export interface Step extends Page {
  readonly prediction?: Prediction
  /** Puts the cluster back to the start of this step, from any step of the lesson. */
  readonly reset?: string
  readonly traffic?: StepTraffic
  readonly verify?: string
  /** In a continued attempt, the check that it began with, if that has changed since. Either may pass the step. */
  readonly earlierVerify?: string
  /** Whether `verify` may run unasked. Default: true if the lesson has a `kind`. */
  readonly live?: boolean
  readonly solution?: string
  /** A differently built answer that `verify` must accept too. */
  readonly alternative?: string
  /** Plausible answers that `verify` must reject. */
  readonly wrong?: readonly { readonly file: string; readonly script: string }[]
  /** Markdown. */
  readonly hints?: readonly string[]
  /** By a hint's index, the text of the check that withdraws the hint while it passes. */
  readonly hintsUntil?: Readonly<Record<number, string>>
}

export interface Asset {
  /** '' is the first control-plane node. */
  readonly machine: string
  readonly path: string
  readonly content: Uint8Array
  readonly chmod?: string
}

/** The values of each parameter. A value is a text, or several named texts that belong together. */
export type Parameters = Readonly<Record<string, readonly (string | Readonly<Record<string, string>>)[]>>

export interface Lesson extends Partial<LessonConcepts> {
  /** The key of its progress: `tasks/expose-deployment` for a built-in lesson, otherwise its folder. */
  readonly id: string
  /** The `id` of its `index.json`, which exported results carry. Anyone can write it, so it decides nothing else. */
  readonly ownId?: string
  readonly title: string
  readonly description: string
  readonly kind?: (typeof lessonKinds)[number]
  readonly purpose?: LessonPurpose
  readonly topics: readonly Topic[]
  readonly level?: (typeof lessonLevels)[number]
  readonly minutes?: number
  readonly presentation?: LessonPresentation
  /** Reaching the last page completes it, whatever its checks say. */
  readonly optionalSteps?: boolean
  /** Its stories give each component's part a chapter, and set nothing aside. */
  readonly everyStep?: boolean
  /** Ids of the lessons to take first. */
  readonly prerequisites?: readonly string[]
  /** Ids of the lessons that its summary offers. */
  readonly related?: readonly string[]
  readonly keywords?: readonly string[]
  /** The features whose "not simulated" notes its solutions are expected to cause. A final `*` matches any text. */
  readonly notSimulated?: readonly string[]
  /** What it needs of the host. Without it, that is derived from the pages. */
  readonly needs?: readonly LessonNeed[]
  /** What an answer may change. Without it, only the checks decide. */
  readonly mayChange?: readonly string[]
  /** An exam task's share of the score, relative to the other tasks. */
  readonly weight?: number
  /** The machine on which an exam task is solved. */
  readonly host?: string
  /** Present until `withParameters` has filled them in. */
  readonly parameters?: Parameters
  readonly spec: ClusterSpec
  readonly assets: readonly Asset[]
  readonly folder?: string
  /** Written for Killercoda, so it expects that cluster. */
  readonly isScenario?: boolean
  /** Shown above each page. */
  readonly notes?: readonly string[]
  /** The subject that it was opened for, which its first step teaches. */
  readonly subject?: string
  readonly intro?: Page
  /** Steps before `steps`, which are solved for the learner. */
  readonly solvedSteps?: readonly Step[]
  readonly steps: readonly Step[]
  readonly finish?: Page
}

export function pagePicture(page: PagePicture = {}): PagePicture {
  const { view, highlight, parts, inspect, ask, hideDiagnosis, caption } = page
  return { view, highlight, parts, inspect, ask, hideDiagnosis, caption }
}

/** `controlplane` and the workers `node01`, `node02`, …; `fields` are those of a spec file. */
export function lessonSpec(workers: number, fields: Readonly<Record<string, unknown>> = {}): ClusterSpec {
  const machines = Array.from({ length: workers }, (_, index) => ({ name: `node${`${index + 1}`.padStart(2, '0')}` }))
  return parseSpec('nodes' in fields ? fields : { machines, ...fields }, 'lesson', 1)
}
