import type { ResultColumn } from './connection.ts'
import type { SqlValue } from './functions.ts'

/** A column definition in a result set. */
export interface Column {
  readonly name: string
  readonly table: string
  readonly schema: string
  readonly type: number
  readonly unsigned: boolean
  readonly decimals: number
  /** Whether the column holds binary data instead of text. */
  readonly isBinary: boolean
}

/** The result of a statement: a result set, or the number of affected rows. */
export interface Outcome {
  readonly columns?: readonly Column[]
  readonly rows?: readonly (readonly (string | Uint8Array | null)[])[]
  readonly affected: number
  readonly lastId: number
  readonly info: string
  readonly warnings?: number
}

export const types = {
  tiny: 1,
  short: 2,
  long: 3,
  float: 4,
  double: 5,
  null: 6,
  timestamp: 7,
  longlong: 8,
  int24: 9,
  date: 10,
  time: 11,
  datetime: 12,
  year: 13,
  json: 245,
  decimal: 246,
  blob: 252,
  text: 253,
  string: 254,
} as const

const codes: Readonly<Record<string, number>> = {
  tinyint: types.tiny,
  smallint: types.short,
  mediumint: types.int24,
  int: types.long,
  bigint: types.longlong,
  float: types.float,
  double: types.double,
  timestamp: types.timestamp,
  datetime: types.datetime,
  date: types.date,
  time: types.time,
  year: types.year,
  json: types.json,
  decimal: types.decimal,
  blob: types.blob,
  enum: types.string,
  set: types.string,
  char: types.string,
  binary: types.string,
  longblob: types.blob,
  mediumblob: types.blob,
  tinyblob: types.blob,
  text: types.blob,
  longtext: types.blob,
  mediumtext: types.blob,
  tinytext: types.blob,
}

/** A computed column's type, inferred from its expression: a DECIMAL's scale, or 'datetime' (as for `NOW()`). */
export type Hint = number | 'datetime'

const decoder = new TextDecoder()

/** Infers the column types of a result, and formats its values as strings. */
export function typed(
  columns: readonly ResultColumn[],
  rows: readonly (readonly SqlValue[])[],
  hints: ReadonlyMap<string, Hint> = new Map(),
): Pick<Outcome, 'columns' | 'rows'> {
  const described = columns.map((column, at): Column => {
    const { name, table, schema } = column
    const [, base = '', , scale] = /^(\w+)(?:\((\d+)(?:,(\d+))?\))?/.exec(column.type ?? '') ?? []
    const values = rows.map((row) => row[at] ?? null).filter((value) => value !== null)
    const isWhole =
      values.length > 0 &&
      values.every((value) => typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value)))
    const isNumber =
      values.length > 0 && values.every((value) => typeof value === 'bigint' || typeof value === 'number')
    const hint = hints.get(name)
    const guessed =
      hint === 'datetime'
        ? types.datetime
        : isNumber && hint !== undefined
          ? types.decimal
          : isWhole
            ? types.longlong
            : isNumber
              ? types.double
              : values.some((value) => value instanceof Uint8Array)
                ? types.blob
                : values.length === 0 && column.type === undefined
                  ? types.null
                  : types.text
    const decimals =
      base === 'decimal'
        ? Number(scale ?? 0)
        : typeof hint === 'number' && guessed === types.decimal
          ? hint
          : guessed === types.double || base === 'double' || base === 'float'
            ? 31
            : 0
    const isBinary = /binary|blob/.test(base) || (column.type === undefined && guessed === types.blob)
    return {
      name,
      table,
      schema,
      isBinary,
      type: column.type === undefined ? guessed : (codes[base] ?? types.text),
      unsigned: column.type?.includes('unsigned') ?? false,
      decimals,
    }
  })
  return { columns: described, rows: rows.map((row) => row.map((value, at) => shown(value, described[at]!))) }
}

const encoder = new TextEncoder()

function shown(value: SqlValue, { type, decimals, isBinary }: Column): string | Uint8Array | null {
  if (value === null) return null
  if (isBinary) return value instanceof Uint8Array ? value : encoder.encode(String(value))
  if (value instanceof Uint8Array) return decoder.decode(value)
  if (type === types.decimal) return Number(value).toFixed(decimals)
  const text =
    typeof value === 'number' && Math.abs(value) >= 1e15 && Number.isInteger(value)
      ? BigInt(value).toString()
      : String(value)
  if (type === types.datetime || type === types.timestamp)
    return text.length === 10 ? `${text} 00:00:00` : text.slice(0, 19).replace('T', ' ')
  return type === types.date ? text.slice(0, 10) : text
}

export const done = (affected = 0, lastId = 0, info = ''): Outcome => ({ affected, lastId, info })
