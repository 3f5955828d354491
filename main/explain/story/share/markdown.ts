import { withEnds } from '../storyboard/upcoming.ts'
import { code, joined, markedParts, prose, withMarks, type MarkedPart, type Prose } from '../../../text/marked-text.ts'
import { credit, type SharedStory } from './shared-story.ts'
import type { CallPicture } from '../../../../preload/contract/call-picture.ts'

/** Also what GitHub would make into a link or a formula. */
const marks = /[\\`*_[\]<>&|~#$]|:(?=\/\/)|(?<=\bwww)\.|^[-+=]|(?<=^\d+)[.)](?!\d)/gi

/** GitHub finds mentions, mail addresses, issue numbers and emoji after it has removed backslashes, but not in code. */
const reference = /@\w|#\d|\bGH-\d|:[\w+-]+:/i

type Part = Pick<MarkedPart, 'text' | 'isCode'>

const withReferences = (prose: string): Part[] =>
  prose.split(/([\w./:+@#-]*[\w:])/).map((text) => ({ text, isCode: reference.test(text) }))

/** Joins neighbours of one sort, because the fences of two code spans would run together. */
function written(parts: readonly Part[]): Prose {
  const runs: Part[] = []
  for (const { text, isCode } of parts.filter((part) => part.text !== '')) {
    const before = runs.at(-1)?.isCode === isCode ? runs.pop()!.text : ''
    runs.push({ text: before + text, isCode })
  }
  return joined(
    runs.map(({ text, isCode }) => (isCode ? code(text) : text.replace(marks, '\\$&'))),
    '',
  )
}

/** Writes a plain text. */
const escaped = (text: string): Prose => written(withReferences(text.trim()))

/** Writes a marked text, whose names stay code. Markdown has no empty code span. */
const marked = (text: Prose): Prose =>
  written(
    markedParts(withMarks(text).trim()).flatMap((part) =>
      part.isCode ? { text: part.text || '""', isCode: true } : withReferences(part.text),
    ),
  )

function callBlocks({ parties, rows, notes }: CallPicture): Prose[] {
  const arrows = rows.flatMap((row) =>
    row.type === 'box'
      ? []
      : prose`| ${joined([parties[row.from]!.title, parties[row.to]!.title, row.text].map(escaped), ' | ')} |`,
  )
  const table = arrows.length > 0 ? ['| From | To | What |', '| --- | --- | --- |', ...arrows] : []
  return [joined(table, '\n'), ...notes.map(escaped)]
}

/** The picture becomes a table of each row's states, or of a call's arrows. */
export function markdownOf(
  { heading, subject, summary, captions, also, board, call }: SharedStory,
  ending = `${credit}.`,
): string {
  const rows = (board ? withEnds(board) : [])
    .filter(({ key }) => key !== 'also')
    .map(
      ({ labels, states }) =>
        prose`| ${escaped(labels[0] ?? '')} | ${joined(
          states.map(({ texts }) => escaped(texts[0] ?? '')),
          ' → ',
        )} |`,
    )
  const blocks = [
    prose`# ${marked(heading)}`,
    marked(summary),
    // At the start of a line, a long fence would open a block.
    prose`The story of ${code(subject)}`,
    joined(
      captions.map(({ sentence }, index) => prose`${index + 1}. ${marked(sentence)}`),
      '\n',
    ),
    rows.length > 0 ? joined(['| What | Its states, in order |', '| --- | --- |', ...rows], '\n') : '',
    ...(call ? callBlocks(call) : []),
    marked(also),
    ending,
  ]
  return withMarks(prose`${joined(blocks.filter(Boolean), '\n\n')}\n`)
}
