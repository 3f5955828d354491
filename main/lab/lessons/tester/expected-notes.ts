import { sep } from 'node:path'
import { noteText, type NoteEntry } from '../../../kernel/not-simulated.ts'
import { builtInFolder } from '../format/catalogue.ts'
import type { Lesson } from '../format/lesson.ts'

/** Whether the lesson's `notSimulated` field lists the note's feature. */
export function isDeclared({ notSimulated = [] }: Lesson, { feature }: NoteEntry): boolean {
  return notSimulated.some((declared) =>
    declared.endsWith('*') ? feature.startsWith(declared.slice(0, -1)) : feature === declared,
  )
}

export function describeNote(note: NoteEntry): string {
  return `${noteText(note)} (${note.places.join('; ')})`
}

/** Throws if a built-in lesson has met a limit of the simulation that it does not declare. */
export function checkNotes(lesson: Lesson, notes: readonly NoteEntry[]): void {
  const undeclared = notes.filter((note) => !isDeclared(lesson, note))
  if (undeclared.length === 0 || !lesson.folder?.startsWith(builtInFolder() + sep)) return
  const features = undeclared.map(({ feature }) => JSON.stringify(feature)).join(', ')
  throw new Error(`notSimulated: a built-in lesson must avoid or declare ${features}`)
}
