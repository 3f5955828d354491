import type { Cluster } from '../../../main/cluster/cluster.ts'
import { readStory, storyMarkdown } from '../../../main/cluster/lab-stories.ts'
import {
  captionText,
  countdownSentence,
  nextEventOf,
  reasonText,
  upcomingOf,
} from '../../../main/explain/story/share/caption.ts'
import { credit } from '../../../main/explain/story/share/shared-story.ts'
import type { DrawnRow } from '../../../main/explain/story/storyboard/drawing.ts'
import { layOut } from '../../../main/explain/story/storyboard/layout/layout.ts'
import type { Upcoming } from '../../../main/explain/story/storyboard/upcoming.ts'
import type { CallPicture } from '../../../preload/contract/call-picture.ts'
import type { Story } from '../../../preload/contract/story.ts'
import type { Storyboard } from '../../../preload/contract/storyboard.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { unmarkedStory } from '../../simulation/support/history.ts'
import { normaliser, type Normaliser } from './normalise.ts'
import { judgeClaims } from './story-claims.ts'
import { measure } from './story-sizes.ts'

/** The picture's room in a window of 1366×716, beside the story's panel and above the terminal. */
const room = { width: 900, height: 400 }
const remaining = 'M:SS'
/** They join the board's parts, and are not drawn. */
const identifiers = new Set(['key', 'row', 'chapter'])

const isAsInTable = ({ row, label, states }: DrawnRow): boolean =>
  label.text === row.labels[0] &&
  states.every(({ title, label, tone }) => label?.text === title && !/failed|gone|future/.test(tone))

/** What the Markdown's table does not say: shortened or missing words, failed states, numbers, arrows and waits. */
function pictureLines(told: Storyboard, markdown: string, upcoming: Upcoming | undefined): string[] {
  // Before the layout, so that the width of a name or a time cannot decide which words fit.
  const normalise = normaliser()
  const board = JSON.parse(JSON.stringify(told), (name, value: unknown) =>
    typeof value === 'string' && !identifiers.has(name) ? normalise(value) : value,
  ) as Storyboard
  const { rows, spans } = layOut(board, { ...room, upcoming })
  const labelOf = (key: string): string => rows.find(({ row }) => row.key === key)?.label.text ?? `[no row ${key}]`
  const drawn = rows
    .filter((row) => !isAsInTable(row))
    .map(({ label, states }) => {
      const words = states.map(({ label: shown, tone }) => `${tone === 'failed' ? '!' : ''}${shown?.text ?? '·'}`)
      return `Drawn: ${label.text} | ${words.join(' → ')}`
    })
  const marks = board.marks.map(({ number, row, cause, saw, failed }) => {
    const from = cause && cause.row !== row ? ` ← ${labelOf(cause.row)}` : ''
    const words = saw[0] && unmarked(markdown).includes(normalise.restore(saw[0])) ? saw.at(-1) : saw[0]
    return `(${number}${failed ? '!' : ''}) ${labelOf(row)}${from}${words ? `: ${words}` : ''}`
  })
  const waits = spans.map(({ label }, index) => {
    const [shown, whole = ''] = [label?.text ?? '·', board.spans[index]!.texts[0]]
    // A countdown's wait takes the place of the story's own.
    return `Span: ${shown}${shown === whole || shown === upcoming?.wait ? '' : ` [${whole}]`}`
  })
  return [...drawn, ...marks, ...waits].map((line) => normalise.restore(line))
}

/** The Markdown has only a call's arrows. */
const callLines = ({ parties, rows }: CallPicture): string[] => [
  `Columns: ${parties.map(({ title, detail }) => (detail ? `${title} (${detail})` : title)).join(' | ')}`,
  ...rows.flatMap((row) =>
    row.type === 'box'
      ? `(${row.number}${row.failed ? '!' : ''}) ${parties[row.party]!.title}: ${row.lines.join(' | ')}`
      : [],
  ),
]

/** Changes when the story is worth reading again. */
export const gistOf = ({ outcome, chapters }: Story): string =>
  `${outcome.state} ${outcome.title.replace(/[\d.]+ s/, '')} ${reasonText(outcome).replace(/[\d.]+/g, '')} ${chapters.length}`

/** The text of `orrery story`, and then what only the window shows. */
export function storyLines(cluster: Cluster, id: string, normalise: Normaliser): string[] {
  const story = readStory(cluster, id)
  const { board, outcome, also, call, chapters } = story
  judgeClaims(unmarkedStory(story), id, cluster)
  const next = nextEventOf(story, cluster.observer.countdowns())
  measure(story, next && countdownSentence(next, remaining))
  const markdown = storyMarkdown(cluster, id)!
  return [
    ...markdown.split('\n').filter((line) => line !== '' && line !== `${credit}.` && !/^\| (?:What|---) \|/.test(line)),
    ...(also?.chapters.map(({ sentence }) => `- ${sentence}`) ?? []),
    ...(board?.rows.length ? pictureLines(board, markdown, next && upcomingOf(next, remaining)) : []),
    ...(call?.picture ? callLines(call.picture) : []),
    `Titles: ${[...chapters, ...(also?.chapters ?? [])].map(({ title }) => title).join(' | ')}`,
    ...(next ? [`Caption: ${captionText(story, next, () => remaining)}`] : []),
    ...(outcome.problem ? [`Advice: ${outcome.problem.advice}`] : []),
    ...(outcome.continuedBy ? [`Continued by: ${outcome.continuedBy.title}`] : []),
    ...(outcome.related ?? []).map(({ title }) => `Related: ${title}`),
  ].map((line) => normalise(line))
}
