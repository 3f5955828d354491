/**
 * What the window shows for a chapter. Chapters overlap in time, so no instant has the result of one without a part of
 * the next. An object therefore stands as it was when the chapter ended, but with every write that the story has told,
 * and without any that it has yet to tell.
 */
import type { Chapter, StoryStep, StoryWrite } from './story.ts'
import type { ObjectKey } from './topics/records.ts'

/** The revisions between which an object's version is chosen. */
export interface Bounds {
  /** The newest write that has been told. */
  readonly told?: number
  /** The first write after that one, which a later step tells. */
  readonly untold?: number
}

/** By etcd key. */
export type BoundsByKey = Readonly<Record<string, Bounds>>

export interface StoryMoment {
  readonly at: number
  readonly bounds: BoundsByKey
  /** The latest instant that has been told, which the clock shows. An earlier chapter may have ended after `at`. */
  readonly reached: number
  /** The pods whose containers have started, although their status does not say so yet. */
  readonly started: readonly ObjectKey[]
}

/** A write reaches the watchers just after its request has ended. */
const deliveryMs = 0.5
/** The instant alone decides about a write that is further from it, so a story that grows leaves its past moments equal. */
const nearMs = 1_000

const writesOf = (steps: readonly StoryStep[]): StoryWrite[] => steps.flatMap(({ writes = [] }) => writes)

/** A runtime's call can end just after the chapter's main steps, and leaves no write that would show its result. */
function endOf({ until, steps }: Chapter): number {
  const calls = steps.filter((step) => step.type === 'called' && step.until < until + nearMs)
  return Math.max(until, ...calls.map((step) => step.until))
}

export const startsContainer = ({ type, variant, failed }: StoryStep): boolean =>
  type === 'called' && variant === 'StartContainer' && !failed
const isReport = ({ type }: StoryStep): boolean => ['phase', 'exited', 'waiting', 'terminating'].includes(type)

/**
 * Finds the pods whose last told step started a container, and whose next step reports them as Ready. A start is no
 * write. Without a readiness probe, the kubelet reports it in one write with the pod's readiness.
 */
function startedPods(told: readonly StoryStep[], untold: readonly StoryStep[]): ObjectKey[] {
  const lastOf = (steps: readonly StoryStep[]): Map<ObjectKey, StoryStep> =>
    new Map(
      steps
        .filter((step) => startsContainer(step) || isReport(step))
        .flatMap((step) => step.about.map((key) => [key, step])),
    )
  const next = lastOf(untold.toReversed())
  return [...lastOf(told)].flatMap(([key, step]) =>
    startsContainer(step) && next.get(key)?.variant === 'Ready' ? key : [],
  )
}

/** Finds the moment after `chapters[index]`, or after one of its steps. Other chapters, as under Also, follow the clock. */
export function momentAfter(chapters: readonly Chapter[], index: number, inner?: StoryStep): StoryMoment {
  const chapter = chapters[index]!
  const parts = inner ? chapter.steps : [chapter]
  const toldCount = parts.indexOf(inner ?? chapter) + 1
  const told = writesOf([...chapters.slice(0, index), ...parts.slice(0, toldCount)])
  const untold = writesOf([...parts.slice(toldCount), ...chapters.slice(index + 1)])
  const at = (inner?.until ?? endOf(chapter)) + deliveryMs

  const bounds: Record<string, Bounds> = {}
  for (const { key, revision, time } of told)
    if (time > at - nearMs && revision > (bounds[key]?.told ?? 0)) bounds[key] = { told: revision }
  const newest = new Map<string, number>()
  for (const { key, revision } of told) newest.set(key, Math.max(revision, newest.get(key) ?? 0))
  for (const { key, revision, time } of untold) {
    const isFirst = revision > (newest.get(key) ?? 0) && revision < (bounds[key]?.untold ?? Infinity)
    if (isFirst && time < at + nearMs) bounds[key] = { ...bounds[key], untold: revision }
  }

  const steps = chapters.flatMap((each) => each.steps)
  const stepCount = steps.indexOf(inner ?? chapter.steps.at(-1)!) + 1
  const [toldSteps, untoldSteps] = [steps.slice(0, stepCount), steps.slice(stepCount)]
  const ends = inner ? toldSteps.map(({ until }) => until) : chapters.slice(0, index + 1).map(endOf)
  return { at, bounds, reached: Math.max(...ends) + deliveryMs, started: startedPods(toldSteps, untoldSteps) }
}
