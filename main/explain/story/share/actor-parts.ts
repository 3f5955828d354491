import type { Chapter } from '../../../../preload/contract/story.ts'
import { code, prose, proseOf, type Prose } from '../../../text/marked-text.ts'

/** Splits a chapter's marked text into the part before its actor, the actor if the text names it, and the rest. */
export function actorParts({ sentence, actor }: Pick<Chapter, 'sentence' | 'actor'>): readonly [Prose, Prose, Prose] {
  const text = prose` ${sentence}`.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  const words = proseOf(prose` ${sentence}`)
  // An actor such as "Service web" has its name marked in the text.
  const marked = actor.replace(/(?<= )\S+$/, (name) => code(name))
  for (const name of [`the ${actor}`, actor, `the ${marked}`, marked]) {
    const start = text.indexOf(` ${name.toLowerCase()} `)
    const end = start + name.length
    if (words[start] === ' ') return [sentence.slice(0, start), sentence.slice(start, end), sentence.slice(end)]
  }
  return ['', '', sentence]
}
