import type { ExamLevel } from '../../../../preload/contract/exam.ts'
import type { Lesson } from './lesson.ts'
import { mapTexts } from './parameters.ts'

const tagLine = /^[ \t]*(\{\{[#/](?:standard|hard)\}\})[ \t]*(?:\n|$)/gm
const section = /\{\{#(standard|hard)\}\}(.*?)\{\{\/\1\}\}/gs
const tag = /\{\{[#/](?:standard|hard)\}\}/

/** Keeps the task's `{{#LEVEL}}…{{/LEVEL}}` sections for this level, and drops those for the other. */
export function atLevel(task: Lesson, level: ExamLevel): Lesson {
  if (task.kind !== 'exam') return task
  return mapTexts(task, (text) => {
    const result = text.replace(tagLine, '$1').replace(section, (_, name: string, body: string) => {
      if (tag.test(body)) throw new Error(`{{#${name}}} holds another section`)
      return name === level ? body : ''
    })
    const unmatched = tag.exec(result)
    if (unmatched) throw new Error(`${unmatched[0]} has no matching tag`)
    return result
  })
}

export function hasLevels({ kind, steps }: Lesson): boolean {
  return kind === 'exam' && tag.test(JSON.stringify(steps))
}
