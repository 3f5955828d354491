import type { Chapter } from '../../../../preload/contract/story.ts'

/** A chapter's text before its actor, the actor if the first sentence names it, and the rest. */
export function actorParts({
  sentence,
  actor,
}: Pick<Chapter, 'sentence' | 'actor'>): readonly [string, string, string] {
  const first = ` ${sentence.split(/(?<=\.) /, 1)[0]!.toLowerCase()}`
  for (const name of [`the ${actor}`, actor]) {
    const start = first.indexOf(` ${name.toLowerCase()} `)
    const end = start + name.length
    if (start >= 0) return [sentence.slice(0, start), sentence.slice(start, end), sentence.slice(end)]
  }
  return ['', '', sentence]
}
