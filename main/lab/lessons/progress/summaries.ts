import { isAbsolute, join } from 'node:path'
import type { LessonLink, LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import type { HostName } from '../../../../preload/contract/hosts.ts'
import { builtInFolder, builtInIds } from '../format/catalogue.ts'
import { topicTitles, type Topic } from '../curriculum/curriculum.ts'
import { readIndex, type IndexFile } from '../format/index-file.ts'
import { LessonFolder } from '../format/lesson-folder.ts'
import { loadLesson } from '../format/load.ts'
import { needsOf, whyUnavailable } from '../format/needs.ts'
import type { Progress } from './progress-file.ts'

/** Such as `CKA: RBAC`. */
export function topicLabel(topic: Topic): string {
  return `${topic.split('/')[0]!.toUpperCase()}: ${topicTitles[topic]}`
}

/** Reads only the lesson's `index.json`. */
export function summarize(folder: string, id: string, progress: Progress): LessonSummary {
  const index = readIndex(new LessonFolder(folder))
  const { title, description, kind, level, minutes, prerequisites } = index
  const { passedSteps = 0, completed = false, bestScore } = progress.lessons[id] ?? {}
  return {
    ...{ id, title, description, kind, level, minutes, prerequisites },
    keywords: [...index.keywords, ...index.teaches],
    topics: index.topics.map(topicLabel),
    checkedSteps: index.optionalSteps ? 0 : index.details.steps.filter(({ verify }) => verify).length,
    passedSteps,
    completed,
    bestScore,
  }
}

const indexes = new Map<string, IndexFile>()

export function builtInIndex(id: string): IndexFile {
  if (!indexes.has(id)) indexes.set(id, readIndex(new LessonFolder(join(builtInFolder(), id))))
  return indexes.get(id)!
}

/** Marks a lesson that the host cannot run. Built-in lessons declare their needs, so that a list reads no pages. */
export function markedFor(host: HostName, lesson: LessonSummary): LessonSummary {
  const { id } = lesson
  try {
    const unavailable = whyUnavailable(host, () =>
      isAbsolute(id) ? needsOf(loadLesson(id)) : (builtInIndex(id).needs ?? []),
    )
    return unavailable ? { ...lesson, unavailable } : lesson
  } catch (error) {
    return { error: (error as Error).message, ...lesson }
  }
}

export function lessonLink(id: string): LessonLink {
  return { id, title: builtInIndex(id).title }
}

export function brokenSummary(id: string, title: string, error: string): LessonSummary {
  const empty = { description: '', topics: [], prerequisites: [], keywords: [] }
  return { ...empty, id, title, error, checkedSteps: 0, passedSteps: 0, completed: false }
}

/** The built-in lessons with the learner's progress. An unreadable one is reported and left out. */
export function listLessons(progress: Progress, warn: (message: string) => void): LessonSummary[] {
  return builtInIds().flatMap((id) => {
    try {
      return [summarize(join(builtInFolder(), id), id, progress)]
    } catch (error) {
      warn((error as Error).message)
      return []
    }
  })
}
