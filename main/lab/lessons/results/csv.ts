import { stringify } from 'csv-stringify/sync'
import type { Results } from './collect.ts'

const columns = [
  ...['learner', 'kind', 'id', 'title', 'date', 'passed', 'percent', 'points', 'points_max', 'seconds'],
  ...['attempts', 'hints', 'solutions', 'requests_lost', 'requests', 'exam', 'domain', 'weight', 'stuck_on'],
] as const
type Row = Partial<Record<(typeof columns)[number], string | number | boolean | Date>>

type Lesson = Results['lessons'][number]
type Exam = Results['exams'][number]
/** The part of the results that the table shows. */
interface Tabulated {
  readonly learner: string
  readonly lessons: readonly (Pick<Lesson, 'id' | 'title' | 'kind' | 'completed' | 'passedSteps'> &
    Partial<Pick<Lesson, 'checkedSteps' | 'attemptCount' | 'bestScore' | 'stuckOn'>> & {
      readonly attempts: readonly Pick<Lesson['attempts'][number], 'updatedAt' | 'seconds' | 'hints' | 'solutions'>[]
    })[]
  readonly exams: readonly Pick<
    Exam,
    'id' | 'title' | 'finishedAt' | 'passed' | 'percent' | 'seconds' | 'domains' | 'tasks'
  >[]
}

const month = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?'
/** What a spreadsheet turns into a number, date, truth value or error, such as `007`, `1.10`, `3-1` or `May 5`. */
const convertible = new RegExp(
  String.raw`^(?:(?=.*\d)(?:[\d\s\p{Sc}.,:/%()+-]|(?<=\d)[et]|[ap]m\b|${month}(?![a-z]))+|true|false|#[\w/]+[!?]?)$`,
  'isu',
)
/** The library looks only at the first character, but some programs trim a cell first. */
const indentedFormula = /^\s+[=+@-]/

/** Where the separator is `;` or a tab, a spreadsheet ignores our quotes, and starts a cell after each of these. */
const innerCell = String.raw`([;\t\r\n])`
const formula = String.raw`(?=(?:[^\S\t\r\n]|["'])*[=+@＝＋－＠-])`
const innerFormula = new RegExp(`${innerCell}${formula}`, 'g')
const markedInnerFormula = new RegExp(`${innerCell}'${formula}`, 'g')

const needsMark = (text: string): boolean => convertible.test(text.trim()) || indentedFormula.test(text)

/** Quotes do not stop a spreadsheet from converting a cell; a leading apostrophe does. */
const asText = (text: string): string => `${needsMark(text) ? "'" : ''}${text.replace(innerFormula, "$1'")}`

/** Undoes `asText`, and the library's escape of a formula. */
export function cellText(cell: string): string {
  const whole = cell.replace(markedInnerFormula, '$1')
  const text = whole.slice(1)
  return whole.startsWith("'") && (needsMark(text) || /^[=+@\t\r＝＋－＠-]/.test(text)) ? text : whole
}

/** One table: a row for each lesson, and for each exam, its domains and its tasks. */
export function resultsCsv({ learner, lessons, exams }: Tabulated): string {
  const rows = [...lessons.map(lessonRow), ...exams.flatMap(examRows)].map((row) => ({ learner, ...row }))
  return csvTable(rows, columns)
}

/** A CSV file in which a spreadsheet keeps all text as text. */
export function csvTable(rows: readonly object[], names: readonly string[]): string {
  return stringify([...rows], {
    columns: [...names],
    header: true,
    // Without it, Excel reads the file in the system's legacy encoding.
    bom: true,
    record_delimiter: 'windows',
    // Also keeps `;` and tabs in their cell in a spreadsheet that splits at those and at commas.
    quoted_match: /[;\t\r\n]/,
    escape_formulas: true,
    cast: {
      string: asText,
      boolean: (value) => (value ? 'yes' : 'no'),
      number: (value) => `${Number(value.toFixed(1))}`,
      date: (value) => value.toISOString().slice(0, 19).replace('T', ' '),
    },
  })
}

function lessonRow({ attempts, passedSteps, checkedSteps, ...lesson }: Tabulated['lessons'][number]): Row {
  const last = attempts.at(-1)
  const total = (field: 'seconds' | 'hints' | 'solutions'): number | undefined =>
    last && attempts.reduce((sum, attempt) => sum + attempt[field], 0)
  return {
    kind: lesson.kind,
    id: lesson.id,
    title: lesson.title,
    date: last && new Date(last.updatedAt),
    passed: lesson.completed,
    percent: checkedSteps ? Math.min(100, (100 * passedSteps) / checkedSteps) : undefined,
    points: passedSteps,
    points_max: checkedSteps,
    seconds: total('seconds'),
    attempts: lesson.attemptCount,
    hints: total('hints'),
    solutions: total('solutions'),
    requests_lost: lesson.bestScore?.lost,
    requests: lesson.bestScore?.requests,
    stuck_on: lesson.stuckOn?.join('\n'),
  }
}

function examRows({
  id,
  title,
  finishedAt,
  passed,
  percent,
  seconds,
  domains,
  tasks,
}: Tabulated['exams'][number]): Row[] {
  const common = { exam: id, date: new Date(finishedAt) }
  return [
    { ...common, kind: 'exam', id, title, passed, percent, seconds },
    ...domains.map((domain) => ({ ...common, kind: 'exam-domain', ...domain, domain: domain.title })),
    ...tasks.map((task) => ({ ...common, kind: 'exam-task', ...task, points_max: task.pointsMax })),
  ]
}
