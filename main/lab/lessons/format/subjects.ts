import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { Explanation } from '../../../../preload/contract/lessons.ts'
import { builtInFolder, builtInLesson } from './catalogue.ts'
import type { Lesson } from './lesson.ts'

/** Something that exam points ask for, and the step that teaches it. */
export interface Subject {
  readonly id: string
  readonly title: string
  readonly lessonId: string
  /** The step's text in the lesson's folder. Unlike its number, that stays when a step is added. */
  readonly file: string
}

/** For the path of each step's text, the titles of its subjects by their ids. */
type SubjectFile = Readonly<Record<string, Readonly<Record<string, string>>>>

let subjects: readonly Subject[] | undefined

export function allSubjects(): readonly Subject[] {
  const folder = join(builtInFolder(), 'subjects')
  return (subjects ??= readdirSync(folder)
    .filter((name) => name.endsWith('.yaml'))
    .sort()
    .flatMap((name) => Object.entries(parse(readFileSync(join(folder, name), 'utf8')) as SubjectFile))
    .flatMap(([path, titles]) => {
      const [group, name, ...file] = path.split('/')
      return Object.entries(titles).map(([id, title]) => ({
        id,
        title,
        lessonId: `${group}/${name}`,
        file: file.join('/'),
      }))
    }))
}

export function findSubject(id: string): Subject | undefined {
  return allSubjects().find((subject) => subject.id === id)
}

/** Those of a built-in lesson's step. A subject that the step's own text teaches has none. */
export function explanationsOf(lessonId: string, file: string | undefined): Explanation[] {
  if (!existsSync(join(builtInFolder(), lessonId, 'subjects'))) return []
  return allSubjects()
    .filter((subject) => subject.lessonId === lessonId && subject.file === file)
    .flatMap((subject) => {
      const text = noteOn(subject)
      return text ? [{ subject: subject.id, title: subject.title, text }] : []
    })
}

/** Reads the Markdown that explains a subject, if it has any beside its step's text. */
export function noteOn({ id, lessonId }: Subject): string | undefined {
  const path = join(builtInFolder(), lessonId, 'subjects', `${id}.md`)
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}

/** The subject's lesson, from the step that teaches it. */
export function lessonFrom({ id: subject, lessonId, file }: Subject): Lesson {
  const lesson = { ...builtInLesson(lessonId), subject }
  const index = lesson.steps.findIndex((step) => step.file === file)
  if (index === 0) return lesson
  const solvedSteps = lesson.steps.slice(0, index)
  // A step may rely on the names that an earlier one gave.
  const texts = solvedSteps.flatMap(({ text, prediction }, at) => [
    `### Step ${at + 1}, solved`,
    text,
    prediction?.experiment,
  ])
  return {
    ...lesson,
    intro: { ...lesson.intro, text: [lesson.intro?.text, ...texts].join('\n\n') },
    solvedSteps,
    steps: lesson.steps.slice(index),
    notes: ['The steps on the first page were solved for you, so this attempt does not count as progress.'],
  }
}
