import { existsSync, readFileSync } from 'node:fs'
import * as v from 'valibot'
import { examLevels, notesMax } from '../../../../preload/contract/exam.ts'
import type { ClusterSpec } from '../../../cluster/spec/spec.ts'
import { decodeTextStrictly } from '../../../kernel/text-file.ts'
import { writePrivate } from '../../store/lab-file.ts'
import { proseSchema } from '../runner/prose-schema.ts'
import { outagesSchema } from '../runner/restore.ts'
import { pictureSchema } from './picture-schema.ts'

const version = 1

export const examIdPattern = /^\d{8}-\d{6}-[0-9a-f]{6}$/

const amount = v.pipe(v.number(), v.finite(), v.minValue(0))
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const percent = v.pipe(amount, v.maxValue(100))
const time = v.pipe(count, v.maxValue(8.64e15))
const list = <T extends v.GenericSchema>(item: T) => v.pipe(v.array(item), v.readonly())
const someOf = <T extends v.GenericSchema>(item: T) => v.pipe(v.array(item), v.nonEmpty(), v.readonly())

const checks = list(
  v.object({
    text: v.string(),
    passed: v.boolean(),
    guard: v.optional(v.boolean()),
    found: v.optional(v.string()),
    marked: v.optional(proseSchema),
    picture: v.optional(pictureSchema),
    subjects: v.optional(list(v.string())),
  }),
)
const remarks = list(v.object({ text: v.string(), undo: v.string() }))
const grade = v.object({ checks, remarks: v.optional(remarks), error: v.optional(v.string()) })
const commands = v.array(v.object({ host: v.string(), command: v.string() }))
const notes = v.pipe(v.string(), v.maxLength(notesMax))
const exam = {
  title: v.string(),
  curriculum: v.picklist(['cka', 'ckad']),
  length: v.picklist(['short', 'full']),
  seed: count,
  level: v.optional(v.picklist(examLevels)),
  preferUnseen: v.optional(v.boolean()),
}
const task = {
  id: v.pipe(v.string(), v.regex(/^exam\/[\w-]+$/)),
  parameters: v.record(v.string(), count),
  title: v.string(),
  domain: v.string(),
  topics: list(v.string()),
  weight: percent,
  host: v.string(),
  question: v.string(),
  solution: v.string(),
  debrief: v.string(),
}
// A machine's name is also the folder of its disk.
const machines = v.object({
  machines: someOf(v.object({ name: v.pipe(v.string(), v.regex(/^[a-z0-9][-.a-z0-9]*$/)) })),
})

/** What an unfinished exam asks. Written once. */
export const planSchema = v.object({
  ...exam,
  minutes: amount,
  tasks: someOf(
    v.object({
      ...task,
      spec: v.custom<ClusterSpec>((spec) => v.is(machines, spec), 'not a cluster spec'),
      assets: list(
        v.object({ machine: v.string(), path: v.string(), base64: v.string(), chmod: v.optional(v.string()) }),
      ),
      background: v.optional(v.string()),
      foreground: v.optional(v.string()),
      resume: v.optional(v.string()),
      mayChange: v.optional(list(v.string())),
      replacePods: v.optional(v.boolean()),
      verify: v.string(),
    }),
  ),
})

export const taskStateSchema = v.object({
  opened: v.boolean(),
  flagged: v.boolean(),
  submitted: v.boolean(),
  /** The candidate has typed in its terminals, so its lab must be kept. */
  worked: v.boolean(),
  spentMs: amount,
  /** When the task was last left. */
  grade: v.optional(grade),
  /** It has not been shown since `grade`. */
  graded: v.boolean(),
  /** The grade at each stop that a start followed. A copy of the lab goes with each. */
  stops: v.array(v.object({ ...grade.entries, outages: v.optional(outagesSchema) })),
  outages: v.optional(outagesSchema),
  commands,
})

/** How far an unfinished exam is. */
export const stateSchema = v.object({
  startedAt: time,
  remainingMs: amount,
  taskNumber: v.pipe(count, v.minValue(1)),
  notes,
  /** Only the grading is left. */
  ended: v.boolean(),
  tasks: v.array(taskStateSchema),
})

const score = { title: v.string(), percent }

export const resultSchema = v.object({
  ...exam,
  percent,
  passed: v.boolean(),
  startedAt: time,
  finishedAt: time,
  seconds: amount,
  notes,
  domains: list(
    v.object({
      ...score,
      weight: percent,
      tasks: list(v.object({ ...score, id: v.string(), unmet: list(v.string()) })),
    }),
  ),
  tasks: someOf(
    v.object({
      ...task,
      ...grade.entries,
      number: count,
      percent,
      opened: v.boolean(),
      flagged: v.boolean(),
      seconds: amount,
      points: count,
      pointsMax: count,
      commands,
    }),
  ),
})

export type TaskState = v.InferOutput<typeof taskStateSchema>
export type AttemptState = v.InferOutput<typeof stateSchema>
export type StoredResult = v.InferOutput<typeof resultSchema>

export function readExamFile<T extends v.GenericSchema>(path: string, schema: T): v.InferOutput<T> {
  if (!existsSync(path)) throw new Error(`${path} is missing; put it back, or delete the exam's folder`)
  let json: { version?: unknown } | null = null
  try {
    json = JSON.parse(decodeTextStrictly(readFileSync(path))) as { version?: unknown } | null
    v.parse(v.object({ version: v.literal(version) }), json)
    return v.parse(schema, json, { abortEarly: true })
  } catch (cause) {
    if (Number(json?.version) > version) {
      throw new Error(`${path} was written by a newer Orrery; upgrade to use it`, { cause })
    }
    const field = v.isValiError(cause) && v.getDotPath(cause.issues[0])
    const reason = field ? `invalid ${field}` : (cause as Error).message.split('\n')[0]!.slice(0, 200)
    throw new Error(`${path} cannot be read (${reason}); repair or delete it`, { cause })
  }
}

export function writeExamFile(path: string, content: object): void {
  writePrivate(path, `${JSON.stringify({ version, ...content }, null, 2)}\n`, true)
}
