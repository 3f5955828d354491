import * as v from 'valibot'
import {
  lessonKinds,
  lessonLevels,
  lessonNeeds,
  lessonPresentations,
  lessonPurposes,
} from '../../../../preload/contract/lesson-summary.ts'
import { lessonViews, viewOfRoute } from '../../../../preload/contract/views.ts'
import { concepts } from '../curriculum/concepts.ts'
import { topicTitles, type Topic } from '../curriculum/curriculum.ts'
import type { LessonFolder } from './lesson-folder.ts'

export const entriesMax = 200
const string = v.string('must be a string')
const optionalString = v.optional(string)
const list = <T extends v.GenericSchema>(item: T) =>
  v.optional(
    v.pipe(v.array(item, 'must be a list'), v.maxLength(entriesMax, `must have at most ${entriesMax} entries`)),
    [],
  )
const oneOf = <T extends string>(values: readonly T[]) => v.picklist(values, `must be one of ${values.join(', ')}`)

const wholeNumber = (max: number) => {
  const message = `must be a whole number from 1 to ${max}`
  return v.optional(v.pipe(v.number(message), v.integer(message), v.minValue(1, message), v.maxValue(max, message)))
}
const scalar = v.pipe(v.union([v.string(), v.number()]), v.transform(String))
const parameter = v.pipe(
  v.array(
    v.union([scalar, v.record(v.string(), scalar)], 'must be a string or an object of strings'),
    'must be a list',
  ),
  v.minLength(1, 'must have a value'),
  v.maxLength(20, 'must have at most 20 values'),
)

const view = v.pipe(
  string,
  v.check(
    (path) => lessonViews.some((name) => name === viewOfRoute(path)),
    `must start with one of ${lessonViews.join(', ')}`,
  ),
)
const partNames = v.pipe(
  string,
  v.regex(/^[a-z][a-zA-Z-]*( [a-z][a-zA-Z-]*)*$/, 'must be the name of a part, such as caption'),
)
const page = v.object({
  title: optionalString,
  text: optionalString,
  background: optionalString,
  foreground: optionalString,
  resume: optionalString,
  // Older names of `background` and `foreground`.
  courseData: optionalString,
  code: optionalString,
  view: v.optional(view),
  highlight: v.optional(partNames),
  parts: v.optional(partNames),
  // `checkRequest` validates its keys, as for any traffic.
  load: v.optional(v.looseObject({}, 'must be an object')),
  inspect: v.optional(
    v.pipe(string, v.regex(/^[A-Z][\w.-]*\/([^/]+\/)?[^/]+$/, 'must name an object, such as Service/default/web')),
  ),
  ask: v.optional(v.pipe(string, v.regex(/^[a-z][a-z-]*$/, 'must be the id of a question, such as pending'))),
  hideDiagnosis: v.optional(v.boolean('must be true or false')),
  caption: optionalString,
  open: v.optional(v.pipe(string, v.regex(/^[^\0]*[^\0/]$/, 'must be the path of a file'))),
})
const count = 'must be a whole number of requests'
// `checkRequest` validates the other keys, as for any traffic.
const traffic = v.looseObject(
  {
    hold: wholeNumber(300),
    reference: v.optional(v.pipe(v.number(count), v.integer(count), v.minValue(0, count))),
    expect: v.optional(
      v.strictObject({ image: optionalString, body: optionalString }, 'takes only "image" and "body"'),
      {},
    ),
  },
  'must be an object',
)
const filled = v.pipe(string, v.trim(), v.nonEmpty('must not be empty'))
const prediction = v.pipe(
  v.object({
    question: filled,
    choices: v.pipe(
      v.array(filled, 'must be a list'),
      v.check((choices) => choices.length >= 2 && choices.length <= 6, 'must have 2 to 6 entries'),
      v.check((choices) => new Set(choices).size === choices.length, 'must differ from each other'),
    ),
    answer: filled,
    explanation: filled,
  }),
  v.forward(
    v.check(({ choices, answer }) => choices.includes(answer), 'must be one of the choices'),
    ['answer'],
  ),
)
const hint = v.union(
  [string, v.object({ until: v.optional(filled), text: string })],
  'must be a string, or an object with "until" and "text"',
)
const step = v.object({
  ...page.entries,
  prediction: v.optional(prediction),
  reset: optionalString,
  traffic: v.optional(traffic),
  verify: optionalString,
  live: v.optional(v.boolean('must be true or false')),
  solution: optionalString,
  alternative: optionalString,
  wrong: v.optional(
    v.pipe(
      v.union([string, v.array(string)], 'must be a file name or a list of file names'),
      v.transform((files) => [files].flat().filter(Boolean)),
      v.maxLength(20, 'must have at most 20 entries'),
    ),
    [],
  ),
  hints: list(hint),
})
const asset = v.object({ file: string, target: string, chmod: optionalString })
const imageid = v.pipe(
  string,
  v.regex(
    /^kubernetes-(kubeadm|k3s)-(1node|2nodes)(-4GB)?(-rapid|-ubuntu20\.04)?$/i,
    ({ received }) => `${received} is not simulated; use kubernetes-kubeadm-1node or kubernetes-kubeadm-2nodes`,
  ),
)
const index = v.object({
  // Earlier releases ignored this key, so no value is an error.
  id: v.fallback(v.optional(v.pipe(filled, v.maxLength(200))), undefined),
  title: filled,
  description: v.optional(string, ''),
  kind: v.optional(oneOf(lessonKinds)),
  // Earlier releases ignored this key too.
  purpose: v.fallback(v.optional(oneOf(lessonPurposes)), undefined),
  topics: list(oneOf(Object.keys(topicTitles) as Topic[])),
  level: v.optional(oneOf(lessonLevels)),
  minutes: wholeNumber(600),
  presentation: v.optional(oneOf(lessonPresentations)),
  optionalSteps: v.optional(v.boolean('must be true or false')),
  everyStep: v.optional(v.boolean('must be true or false')),
  prerequisites: list(string),
  related: list(string),
  keywords: list(string),
  teaches: list(oneOf(concepts)),
  uses: list(oneOf(concepts)),
  notSimulated: list(string),
  // Earlier releases ignored this key too.
  needs: v.fallback(v.optional(v.array(oneOf(lessonNeeds))), undefined),
  mayChange: v.optional(list(string).wrapped),
  weight: wholeNumber(100),
  host: optionalString,
  parameters: v.optional(v.record(string, parameter, 'must be an object')),
  details: v.optional(
    v.object({
      intro: v.optional(page),
      steps: list(step),
      finish: v.optional(page),
      assets: v.optional(v.record(string, list(asset)), {}),
      samples: list(string),
      addons: list(string),
    }),
    {},
  ),
  backend: v.object({ imageid, spec: v.optional(v.record(string, v.unknown())) }),
})

export type IndexFile = v.InferOutput<typeof index>
export type IndexTraffic = v.InferOutput<typeof traffic>
export type IndexPrediction = v.InferOutput<typeof prediction>
export type IndexHint = v.InferOutput<typeof hint>
export type IndexPage = v.InferOutput<typeof page>

/** Reads and validates `index.json`. */
export function readIndex(folder: LessonFolder): IndexFile {
  const file = folder.json(index)
  if (file.presentation !== 'guide') return file
  // A guide's panel has no place for checks or predictions.
  if (!file.optionalSteps) throw folder.error('optionalSteps', 'must be true in a guide')
  const asking = file.details.steps.findIndex((step) => step.prediction)
  if (asking >= 0) throw folder.error(`details.steps[${asking}].prediction`, 'cannot be shown in a guide')
  return file
}
