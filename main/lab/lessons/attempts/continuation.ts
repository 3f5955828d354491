import { join } from 'node:path'
import * as v from 'valibot'
import { readTextFile } from '../../host/read-text-file.ts'
import { writePrivate } from '../../store/lab-file.ts'
import { drill, repairsOfRelease030 } from '../format/drill.ts'
import type { Lesson } from '../format/lesson.ts'
import { fingerprintOf, type SavedAttempt } from './saved-attempts.ts'

const fileName = 'lesson.json'
const restarted = 'The containers have restarted; objects and node files are as you left them.'
const notes = {
  same: `Continued where you stopped. ${restarted}`,
  earlier: `This lesson has changed. You are continuing the version that you started; Restart opens the new one. ${restarted}`,
  changed: `This lesson has changed since you left it. If a step no longer fits your cluster, choose Restart. ${restarted}`,
}

const optional = v.optional(v.string())
const text = v.string()
const page = v.looseObject({
  text,
  background: optional,
  foreground: optional,
  reset: optional,
  verify: optional,
  earlierVerify: optional,
  prediction: v.optional(
    v.object({ question: text, choices: v.array(text), answer: text, experiment: text, explanation: text }),
  ),
})
const schema = v.object({
  fingerprint: v.string(),
  lesson: v.looseObject({
    title: v.string(),
    description: v.string(),
    topics: v.array(v.string()),
    intro: v.optional(page),
    steps: v.array(page),
    finish: v.optional(page),
  }),
})

export interface Continuation {
  /** The version that fits the saved cluster best. Its assets are those that the cluster may lack. */
  readonly lesson: Lesson
  readonly saved: SavedAttempt
  readonly note: string
}

/** Keeps a lesson's pages beside its cluster, so that the attempt outlives a change of the lesson. */
export function storeLesson(folder: string, fingerprint: string, lesson: Lesson): void {
  const { title, description, kind, purpose, topics, notes, intro, finish } = lesson
  const steps = lesson.steps.map((step) => ({ ...step, wrong: undefined, alternative: undefined }))
  const pages = { title, description, kind, purpose, topics, notes, intro, steps, finish }
  writePrivate(join(folder, fileName), `${JSON.stringify({ fingerprint, lesson: pages })}\n`, true)
}

/** How a saved attempt goes on, now that its lesson is `current`. The cluster and the place are always kept. */
export function continuationOf(saved: SavedAttempt, current: Lesson): Continuation {
  const fitting = (lesson: Lesson, note: string): Continuation => ({ lesson: { ...lesson, assets: [] }, saved, note })
  const stored = storedLesson(saved)
  if (saved.fingerprint === fingerprintOf(current) && !hasOtherSteps(current, stored))
    return fitting(withEarlierChecks(current, stored), notes.same)
  if (stored)
    return fitting({ ...current, purpose: undefined, intro: undefined, finish: undefined, ...stored }, notes.earlier)

  // Release 0.3.0 stored no lesson, and its seeds drew from fewer repairs.
  const seed = /^drills\/(\d+)$/.exec(saved.id)?.[1]
  const lesson = seed ? drill(Number(seed), repairsOfRelease030()) : current
  const fingerprint = fingerprintOf(lesson)
  if (saved.fingerprint === fingerprint) return fitting(lesson, notes.same)
  return { lesson, saved: { ...saved, fingerprint, session: onPagesOf(lesson, saved.session) }, note: notes.changed }
}

/** Finds steps that were divided anew or reordered. The fingerprint misses that, if their number and setups stay. */
function hasOtherSteps({ steps }: Lesson, stored: Partial<Lesson> | undefined): boolean {
  return stored?.steps?.some(({ file }, index) => file !== undefined && file !== steps[index]?.file) ?? false
}

/** An attempt under way may become more lenient, but not stricter. */
function withEarlierChecks(current: Lesson, stored: Partial<Lesson> | undefined): Lesson {
  const steps = current.steps.map((step, index) => {
    const begun = stored?.steps?.[index]
    const earlierVerify = begun?.earlierVerify ?? begun?.verify
    return earlierVerify && earlierVerify !== step.verify ? { ...step, earlierVerify } : step
  })
  return { ...current, steps }
}

/** Steps correspond by their position, and the summary stays last. */
function onPagesOf({ intro, steps }: Lesson, session: SavedAttempt['session']): SavedAttempt['session'] {
  const count = steps.length + (intro ? 1 : 0)
  if (session.pages.length === count + 1) return session
  const pages = session.pages.slice(0, -1).slice(0, count)
  return { ...session, pages, pageIndex: Math.min(session.pageIndex, pages.length) }
}

function storedLesson({ folder, fingerprint }: SavedAttempt): Partial<Lesson> | undefined {
  try {
    const stored = v.parse(schema, JSON.parse(readTextFile(join(folder, fileName))))
    return stored.fingerprint === fingerprint ? (stored.lesson as Partial<Lesson>) : undefined
  } catch {
    // Without a readable copy, the attempt goes on with the current lesson.
    return undefined
  }
}
