/**
 * What the window shows for a chapter. Chapters overlap in time, so no instant has the result of one without a part of
 * the next. An object therefore stands as it was when the chapter ended, but with every write that the story has told,
 * and without any that it has yet to tell.
 */
import type { Chapter, StoryStep, StoryWrite } from './story.ts'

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
  return { at, bounds }
}
