/**
 * The story of a command or an object, told in a few chapters. Each `sentence`, the outcome's `title` and `advice`, and the
 * aside's `summary` are marked text, in which backticks mark names as code (`main/text/marked-text.ts`).
 */

import type { Prose } from '../../main/text/marked-text.ts'
import type { ObjectDelta } from './object-delta.ts'
import type { ComponentName } from './components.ts'
import type { Storyboard } from './storyboard.ts'
import type { ObjectKey } from './topics/records.ts'
import type { CallView } from './call-picture.ts'
import type { Suspect } from './finding.ts'

/** A message between two processes, each `process@machine`. The user's client is `NAME@outside`, and a pod is `namespace/name@machine`. */
export interface Hop {
  readonly from: string
  readonly to: string
  readonly label: string
  readonly kind: 'read' | 'write' | 'watch' | 'storage' | 'node' | 'traffic'
}

/** The step of a story that a picture should show. */
export interface StepFocus {
  readonly spanIds: readonly number[]
  readonly objects: readonly ObjectKey[]
  /** Set if the step is the picture's own. Its records are then taken as they were at this time. */
  readonly time?: number
}

/** The key of the first step of a command's story, which shows the command itself. */
export const commandStepKey = 'command'
/** In a route, the position after the last chapter. */
export const outcomeKey = 'outcome'

/** Where a call's hop leads on to. */
export interface Leads {
  /** The field that it read. */
  readonly field?: Suspect | undefined
  /** The standard command that shows the same. */
  readonly command?: string | undefined
  /** The window's route to its component, such as `kube-proxy/worker-1`. */
  readonly route?: string | undefined
}

/** A change of an object in etcd. */
export interface StoryWrite {
  readonly key: string
  readonly revision: number
  readonly time: number
}

export interface StoryStep {
  /** Stable while the story grows. */
  readonly key: string
  /** The type of its events, such as `created` or `bound`. Code reads this, `variant` and `about`, never the words. */
  readonly type: string
  /** Tells apart the steps of a type: a new state, a direction, a reason of Kubernetes or a CRI method. */
  readonly variant?: string | undefined
  /** The component that acted, such as `ReplicaSet controller`. */
  readonly actor: string
  /** The picture that shows the step, if one does. */
  readonly component: ComponentName | undefined
  /** That picture's instance, as `process@machine`. */
  readonly process: string
  /** The objects that it acted on or decided about, at most 300. */
  readonly about: readonly ObjectKey[]
  /** A summary, such as `3 × Pod created`. */
  readonly title: string
  readonly sentence: Prose
  /** For a request that RBAC refused. It is a diagnosis, which a lesson may hide. */
  readonly nearestRule?: string
  readonly leads?: Leads | undefined
  readonly failed: boolean
  /** Its sentence and facts say why a component failed, which a lesson may hide. */
  readonly isDiagnosis: boolean
  readonly time: number
  /** The time of its last action. */
  readonly until: number
  /** Virtual ms since the story began. */
  readonly offsetMs: number
  readonly spanId: number
  readonly focus: StepFocus
  readonly hops: readonly Hop[]
  /** Label and value pairs that describe one of the step's actions. */
  readonly facts: readonly (readonly [string, string])[]
  /** All that it stored, if the query asked for deltas. They decide what the map draws (`story-moment.ts`). */
  readonly writes?: readonly StoryWrite[]
  /** The first 30 objects. */
  readonly deltas: readonly ObjectDelta[]
  /** The history no longer has the versions of some of them. */
  readonly deltasDropped: boolean
}

/** Steps that belong together. Its picture is that of its first main step that has one. */
export interface Chapter extends StoryStep {
  readonly steps: readonly StoryStep[]
}

export interface StoryLink {
  /** A command's. */
  readonly id: string
  readonly title: string
}

/** A problem or a wait that is over, in the words that it had while it lasted. */
export interface EndedReason {
  /** Says when the sentence held: `Before this change`. */
  readonly label: Prose
  readonly sentence: Prose
  /** It stands before the outcome's own sentence. */
  readonly isFirst: boolean
}

export interface Outcome {
  /** How it ended. Code reads this, `state` and `object`, never the words. */
  readonly type: 'refused' | 'waiting' | 'lost' | 'broken' | 'continued' | 'running' | 'scheduled' | 'done'
  /** The one that it waits for, that has failed or that is on schedule. */
  readonly object?: ObjectKey | undefined
  /** `failing`: something that it touched is broken, and can still be repaired. */
  readonly state: 'done' | 'waiting' | 'failing' | 'failed'
  /** The result, or what the cluster waits for. It names no cause if the query asks for no diagnoses. */
  readonly title: Prose
  /** Set if the title names the command. It says "The command" instead, for a place that shows the command too. */
  readonly titleBeside?: Prose | undefined
  /** The deciding reason, in at most two sentences. It is empty if `ended` is the only reason. */
  readonly sentence: Prose
  readonly ended?: EndedReason | undefined
  /** Its sentence and `ended` may name a cause, which a lesson may hide. */
  readonly isDiagnosis: boolean
  /** Set if the sentence gives a finding of Problems: its id there, its object if it has one, and its advice. */
  readonly problem?:
    { readonly id: string; readonly object?: ObjectKey | undefined; readonly advice: Prose } | undefined
  /** The later story that took over what this one waited for. */
  readonly continuedBy?: StoryLink
  /** The other commands that the story names, such as the edits that a resume rolls out. */
  readonly related?: readonly StoryLink[]
}

/** What happened beside the path to the result. It is closed at first. */
export interface Aside {
  /** Completes "Also: ", and names no cause: `a CoreDNS pod moved to worker-2`. */
  readonly summary: Prose
  readonly chapters: readonly Chapter[]
}

export interface Story {
  /** The path to the outcome, in the order of cause and effect. */
  readonly chapters: readonly Chapter[]
  readonly also?: Aside | undefined
  readonly outcome: Outcome
  /** Its picture, if the query asked for it. */
  readonly board?: Storyboard | undefined
  /** Set for the story of a call, which has no `board`. */
  readonly call?: CallView | undefined
  /** The objects whose countdowns say what comes next. */
  readonly watched: readonly ObjectKey[]
  /** The components that have a record of it. */
  readonly components: readonly ComponentName[]
  /** The pod that stands for the subject. */
  readonly lead: ObjectKey | undefined
  /** The first 300 pods that the story names. */
  readonly pods: readonly ObjectKey[]
  /** Records were dropped, or are older than this run of the lab, so steps may be missing and counts low. */
  readonly partial: boolean
}

/** Those of the path, and then those under Also. */
export const allChapters = ({ chapters, also }: Story): readonly Chapter[] => [...chapters, ...(also?.chapters ?? [])]

/** Changes every chapter and step, under Also too. */
export function mapSteps(story: Story, change: <T extends StoryStep>(step: T) => T): Story {
  const changed = (chapters: readonly Chapter[]): Chapter[] =>
    chapters.map((each) => ({ ...change(each), steps: each.steps.map(change) }))
  const { chapters, also } = story
  return { ...story, chapters: changed(chapters), ...(also && { also: { ...also, chapters: changed(also.chapters) } }) }
}
