import * as v from 'valibot'
import { lessonViews } from '../../../preload/contract/views.ts'
import { topicTitles, type Topic } from './curriculum.ts'
import type { LessonFolder } from './lesson-folder.ts'
import { lessonKinds } from './lesson.ts'

const string = v.string('must be a string')
const optionalString = v.optional(string)
const list = <T extends v.GenericSchema>(item: T) =>
  v.optional(v.pipe(v.array(item, 'must be a list'), v.maxLength(200, 'must have at most 200 entries')), [])
const oneOf = <T extends string>(values: readonly T[]) => v.picklist(values, `must be one of ${values.join(', ')}`)

const view = v.pipe(
  string,
  v.check(
    (path) => lessonViews.some((name) => name === path.split('/')[0]),
    `must start with one of ${lessonViews.join(', ')}`,
  ),
)
const page = v.object({
  title: optionalString,
  text: optionalString,
  background: optionalString,
  foreground: optionalString,
  // Older names of `background` and `foreground`.
  courseData: optionalString,
  code: optionalString,
  view: v.optional(view),
})
const step = v.object({
  ...page.entries,
  verify: optionalString,
  live: v.optional(v.boolean('must be true or false')),
  solution: optionalString,
  wrong: optionalString,
  hints: list(string),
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
  title: v.pipe(string, v.trim(), v.nonEmpty('must not be empty')),
  description: v.optional(string, ''),
  kind: v.optional(oneOf(lessonKinds)),
  topics: list(oneOf(Object.keys(topicTitles) as Topic[])),
  details: v.optional(
    v.object({
      intro: v.optional(page),
      steps: list(step),
      finish: v.optional(page),
      assets: v.optional(v.record(string, list(asset)), {}),
      samples: list(string),
    }),
    {},
  ),
  backend: v.object({ imageid, spec: v.optional(v.record(string, v.unknown())) }),
})

export type IndexFile = v.InferOutput<typeof index>
export type IndexPage = v.InferOutput<typeof page>

/** Reads and validates `index.json`. */
export function readIndex(folder: LessonFolder): IndexFile {
  return folder.json(index)
}
