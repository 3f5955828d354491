import { sha256 } from '../../../api/machinery/sha256.ts'
import { md5, sha1 } from '../../lib/digest.ts'
import { added, dayNames, difference, formatted, monthNames, textOf, timeOf } from './dates.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'
import type { StatementLimits } from './refused-statements.ts'

export type SqlValue = string | number | bigint | Uint8Array | null
type Call = (...values: SqlValue[]) => SqlValue

/** The session state available to SQL functions. */
export interface Facts {
  readonly now: number
  readonly random: () => number
  readonly uuid: () => string
  readonly user: string
  readonly version: string
  readonly database: string
  readonly connection: number
  readonly lastId: number
  readonly affected: number
  /** Undefined after `SQL_CALC_FOUND_ROWS` with a limit. */
  readonly foundRows: number | undefined
  readonly limits: Pick<StatementLimits, 'missing' | 'ignored'>
}

const text = (value: SqlValue): string =>
  value instanceof Uint8Array ? new TextDecoder().decode(value) : String(value)
const bytes = (value: SqlValue): Uint8Array => new TextEncoder().encode(text(value))
/** Wraps a function so that it returns NULL if any argument is NULL. */
const strict =
  (call: Call): Call =>
  (...values) =>
    values.some((value) => value === null) ? null : call(...values)
const dated = (part: (date: Date) => SqlValue): Call =>
  strict((value) => {
    const time = timeOf(value)
    return time === undefined ? null : part(new Date(time))
  })

/** The MySQL functions that SQLite lacks or implements differently. */
export function functionsFor(facts: () => Facts): Readonly<Record<string, Call>> {
  const refuse = (feature: string): never => {
    throw new Error(facts().limits.missing(`MySQL's ${feature}`))
  }
  const ignored =
    (feature: string, result: number): Call =>
    () => {
      facts().limits.ignored(`MySQL's ${feature}`)
      return result
    }
  return {
    now: () => textOf(facts().now),
    curdate: () => textOf(facts().now).slice(0, 10),
    curtime: () => textOf(facts().now).slice(11),
    unix_timestamp: (value) => Math.floor((value === undefined ? facts().now : (timeOf(value) ?? 0)) / 1_000),
    from_unixtime: strict((value, format) =>
      format === undefined ? textOf(Number(value) * 1_000) : formatted(textOf(Number(value) * 1_000), text(format)),
    ),
    date_format: strict((value, format) => formatted(value, text(format!))),
    date_add: strict((value, count, unit) => added(value, Number(count), text(unit!))),
    timestampadd: strict((unit, count, value) => added(value, Number(count), text(unit!))),
    timestampdiff: strict((unit, from, to) => difference(text(unit!), from, to)),
    datediff: strict((to, from) => difference('DAY', text(from!).slice(0, 10), text(to!).slice(0, 10))),
    year: dated((date) => date.getUTCFullYear()),
    month: dated((date) => date.getUTCMonth() + 1),
    day: dated((date) => date.getUTCDate()),
    hour: dated((date) => date.getUTCHours()),
    minute: dated((date) => date.getUTCMinutes()),
    second: dated((date) => date.getUTCSeconds()),
    quarter: dated((date) => Math.floor(date.getUTCMonth() / 3) + 1),
    dayofweek: dated((date) => date.getUTCDay() + 1),
    weekday: dated((date) => (date.getUTCDay() + 6) % 7),
    dayname: dated((date) => dayNames[date.getUTCDay()]!),
    monthname: dated((date) => monthNames[date.getUTCMonth()]!),
    last_day: dated((date) => textOf(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 0)).slice(0, 10)),
    str_to_date: strict((value, format) => {
      const isAsStored = /^%Y-%m-%d(?: %H:%i:%s| %T)?$/.test(text(format!)) && formatted(value, text(format!)) === value
      return isAsStored ? value : refuse('STR_TO_DATE() with a date that is not YYYY-MM-DD')
    }),
    version: () => facts().version,
    user: () => facts().user,
    current_user: () => facts().user.replace(/@.*/, '@%'),
    database: () => (facts().database === '' ? null : facts().database),
    connection_id: () => facts().connection,
    last_insert_id: () => facts().lastId,
    row_count: () => facts().affected,
    found_rows: () => facts().foundRows ?? refuse('SQL_CALC_FOUND_ROWS'),
    uuid: () => facts().uuid(),
    rand: () => facts().random(),
    sleep: ignored('SLEEP()', 0),
    concat: strict((...values) => values.map(text).join('')),
    concat_ws: (between, ...values) =>
      between === null
        ? null
        : values
            .filter((value) => value !== null)
            .map(text)
            .join(text(between!)),
    length: strict((value) => (value instanceof Uint8Array ? value.length : bytes(value).length)),
    char_length: strict((value) => [...text(value)].length),
    left: strict((value, count) => [...text(value)].slice(0, Math.max(0, Number(count))).join('')),
    right: strict((value, count) => (Number(count) <= 0 ? '' : [...text(value)].slice(-Number(count)).join(''))),
    lpad: strict((value, length, pad) =>
      text(value).length >= Number(length)
        ? text(value).slice(0, Number(length))
        : text(value).padStart(Number(length), text(pad!)),
    ),
    rpad: strict((value, length, pad) =>
      text(value).length >= Number(length)
        ? text(value).slice(0, Number(length))
        : text(value).padEnd(Number(length), text(pad!)),
    ),
    repeat: strict((value, count) => text(value).repeat(Math.min(1_000_000, Math.max(0, Number(count))))),
    space: strict((count) => ' '.repeat(Math.min(1_000_000, Math.max(0, Number(count))))),
    reverse: strict((value) => [...text(value)].reverse().join('')),
    locate: strict(
      (what, value, from) =>
        text(value!)
          .toLowerCase()
          .indexOf(text(what).toLowerCase(), Number(from ?? 1) - 1) + 1,
    ),
    substring_index: strict((value, between, count) => {
      const parts = text(value).split(text(between!))
      return (Number(count) >= 0 ? parts.slice(0, Number(count)) : parts.slice(Number(count))).join(text(between!))
    }),
    find_in_set: strict((value, set) => text(set!).split(',').indexOf(text(value)) + 1),
    field: (value, ...values) =>
      value === null ? 0 : values.findIndex((each) => each !== null && text(each) === text(value)) + 1,
    elt: strict((at, ...values) => values[Number(at) - 1] ?? null),
    truncate: strict((value, digits) => Math.trunc(Number(value) * 10 ** Number(digits)) / 10 ** Number(digits)),
    md5: strict((value) => md5(bytes(value))),
    sha: strict((value) => sha1(bytes(value))),
    sha1: strict((value) => sha1(bytes(value))),
    sha2: strict((value, bits) =>
      [0, 256].includes(Number(bits)) ? sha256(bytes(value)) : refuse('SHA2() with a length other than 256'),
    ),
    json_unquote: strict((value) => (/^"[^]*"$/.test(text(value)) ? String(JSON.parse(text(value))) : text(value))),
    json_contains: strict((value, wanted, path) => {
      const [whole, part] = [JSON.parse(text(value)) as unknown, JSON.parse(text(wanted!)) as unknown]
      const items: unknown[] = Array.isArray(whole) ? whole : [whole]
      const isWhole = path === undefined || path === '$'
      if (isWhole && items.some((each) => JSON.stringify(each) === JSON.stringify(part))) return 1
      const isFlat = [part, ...items].every((each) => typeof each !== 'object' || each === null)
      return isWhole && isFlat ? 0 : refuse('JSON_CONTAINS() with a path or nested values')
    }),
    regexp: strict((pattern, value) => (new MeteredRegExp(text(pattern), 'iu').test(text(value!)) ? 1 : 0)),
    get_lock: ignored('GET_LOCK()', 1),
    release_lock: ignored('RELEASE_LOCK()', 1),
  }
}
