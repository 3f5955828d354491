/** Holds the chapters' numbers in a story's picture against the chapters' order and their sentences. */
import { layOut } from '../../../main/explain/story/storyboard/layout/layout.ts'
import type { Story } from '../../../preload/contract/story.ts'
import type { BoardRow } from '../../../preload/contract/storyboard.ts'
import { rooms } from './legibility.ts'
import type { Check } from './wait-claims.ts'

export const objectsIn = ({ object, members }: BoardRow): readonly string[] => members ?? (object ? [object.key] : [])

/** Tests whether a sentence names an object, such as `Pod web-…-hvg8x`, or counts it, as `3 Pods` does. */
function names(sentence: string, key: string, about: readonly string[]): boolean {
  const [kind = '', , name = ''] = key.split('/')
  if (new RegExp(`\\d (other |more )?${kind}s\\b`).test(sentence) && about.includes(key)) return true
  const forms = [name, name.replace(/-[a-z\d]+(-[a-z\d]{5})$/, '-…$1')]
  const written = [...sentence.matchAll(new RegExp(`\\b${kind}s? (\\S+)(?: and (\\S+))?`, 'g'))]
  return written.flatMap((match) => match.slice(1)).some((word) => forms.includes(word?.replace(/[.,]$/, '')))
}

/** A sentence and a label may call a ReplicaSet by its age. */
function namesByAge(sentence: string, { labels: [label] }: BoardRow): boolean {
  const age = /^ReplicaSet, (old|new)$/.exec(label!)?.[1]
  return age !== undefined && sentence.includes(`${age} ReplicaSet`)
}

/** A sentence may use a label's short noun, as in `claim data`, or say only `the autoscaler`. */
function namesByLabel(sentence: string, { labels: [label = ''] }: BoardRow): boolean {
  const words = ` ${sentence.toLowerCase().replace(/[.,](?= |$)/g, '')} `
  const forms = label.startsWith('Autoscaler ')
    ? [label, 'the autoscaler']
    : /^(Claim|Volume) /.test(label)
      ? [label]
      : []
  return forms.some((form) => words.includes(` ${form.toLowerCase()} `))
}

export function judgeNumberOrder({ board }: Story, check: Check): void {
  if (!board) return
  for (const room of rooms) {
    const drawn = layOut(board, room).marks.toSorted((a, b) => a.number - b.number)
    for (const [index, { number, x }] of drawn.slice(1).entries())
      check(`number ${number}`, x >= drawn[index]!.x, `it stands left of ${drawn[index]!.number}`)
  }
}

/**
 * Checks that each number stands on an object that its chapter's first sentence names, if that names a drawn one.
 * Otherwise a failed chapter's whole text counts, since a later sentence may tell the failure.
 */
export function judgeNumberRows({ board, chapters }: Story, check: Check): void {
  if (!board) return
  for (const { number, row: key, failed } of board.marks) {
    const { sentence, steps } = chapters[number - 1]!
    const [opening = ''] = sentence.split(/(?<=\.) (?=[A-Z\d])/)
    const about = steps.flatMap((step) => step.about)
    const rowsIn = (text: string): BoardRow[] =>
      board.rows.filter(
        (row) =>
          namesByAge(text, row) ||
          namesByLabel(text, row) ||
          objectsIn(row).some((object) => names(text, object, about)),
      )
    // A container has no row, and stands for its pod.
    const isToldLater = failed && rowsIn(opening).length === 0 && !opening.startsWith('Container ')
    const claim = isToldLater ? sentence : opening
    const named = rowsIn(claim)
    const own = board.rows.find((row) => row.key === key)!
    // An actor's row, or a row of calls, has no object that a sentence could name.
    if (named.length > 0 && objectsIn(own).length > 0)
      check(claim, named.includes(own), `its number ${number} stands on ${own.labels[0]}`)
  }
}
