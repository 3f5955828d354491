/** Validates `picture` in lab.json, which may come from an imported file, and the window's changes to it. */
import * as v from 'valibot'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import { arrangementsMax, correctionsMax, type PictureState } from '../../../preload/contract/picture.ts'

const id = v.pipe(v.string(), v.maxLength(1_000))
const between = (least: number, most: number): v.GenericSchema<number> =>
  v.pipe(v.number(), v.minValue(least), v.maxValue(most))
const whole = (least: number, most: number): v.GenericSchema<number> => v.pipe(between(least, most), v.integer())
const list = <T>(item: v.GenericSchema<T>, most = 10_000): v.GenericSchema<T[]> =>
  v.pipe(v.array(item), v.maxLength(most))

export const endsSchema = v.object({ from: id, to: id })

export const correctionSchema = v.pipe(
  v.object({
    ...endsSchema.entries,
    type: v.picklist(['added', 'left-out', 'hidden']),
    port: v.optional(whole(1, 65_535)),
    protocol: v.optional(v.picklist(['TCP', 'UDP'])),
  }),
  v.check(({ from, to }) => from !== to, 'a call needs two different ends'),
)

// The bounds limit the raster that the layout allocates.
const point = v.object({ x: between(0, 10_000), y: between(0, 50_000) })
const length = between(40, 400)
const arrangement = v.object({
  room: v.object({ width: between(0, 10_000), height: between(0, 10_000) }),
  grid: v.object({ scale: between(1, 2), width: length, height: length, pitchX: length, pitchY: length }),
  blocks: v.pipe(
    list(v.object({ ...point.entries, namespace: id, columns: whole(1, 64), rows: whole(1, 500) }), 1_000),
    v.minLength(1),
  ),
  places: list(v.tuple([id, point])),
  outside: point,
  folded: list(id),
  basis: v.object({ cards: list(id), lines: list(id), drawn: v.number() }),
  isTouched: v.boolean(),
})

export const lookSchema = v.object({
  arrangements: list(arrangement, arrangementsMax),
  colours: list(v.tuple([id, whole(0, 7)])),
})

/** Throws BridgeError. */
export function parsed<T>(schema: v.GenericSchema<T>, value: unknown): T {
  const result = v.safeParse(schema, value, { abortEarly: true })
  if (result.success) return result.output
  const [issue] = result.issues
  throw new BridgeError({ code: 'invalid', message: [v.getDotPath(issue), issue.message].filter(Boolean).join(': ') })
}

/** Leaves out what is invalid, so that a damaged picture never keeps a lab from opening. */
export function pictureFrom(stored: unknown): PictureState {
  const { corrections, look } = Object(stored) as Record<string, unknown>
  const all: unknown[] = Array.isArray(corrections) ? corrections.slice(0, correctionsMax) : []
  return { corrections: all.filter((each) => v.is(correctionSchema, each)), ...(v.is(lookSchema, look) && { look }) }
}
