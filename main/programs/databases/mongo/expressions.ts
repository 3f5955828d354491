import { isDocument, ObjectId, type Document, type Value } from './bson.ts'
import { compareValues, sameValue, valueAt } from './compare.ts'
import { MissingFeature, MongoError } from './mongo-error.ts'
import { unknownOperator } from './real-names.ts'

/** Whether a value counts as true in an expression. */
export function isTrue(value: Value): boolean {
  return value !== null && value !== undefined && value !== false && value !== 0
}

type Operator = (values: readonly Value[]) => Value

const numbers = (values: readonly Value[]): number[] =>
  values
    .flatMap((value) => (Array.isArray(value) ? (value as readonly Value[]) : [value]))
    .filter((value): value is number => typeof value === 'number')
const math =
  (calculate: (value: number) => number): Operator =>
  ([value]) =>
    typeof value === 'number' ? calculate(value) : null
const ordered =
  (accepts: (order: number) => boolean): Operator =>
  ([a, b]) =>
    accepts(compareValues(a, b))
const text = (value: Value): string =>
  value === null || value === undefined
    ? ''
    : value instanceof ObjectId
      ? value.hex
      : value instanceof Date
        ? value.toISOString()
        : typeof value === 'object'
          ? JSON.stringify(value)
          : String(value)
const ofDate =
  (read: (date: Date) => number): Operator =>
  ([date]) =>
    date instanceof Date ? read(date) : null
const best = (values: readonly Value[], sign: number): Value =>
  values
    .flatMap((value) => (Array.isArray(value) ? (value as readonly Value[]) : [value]))
    .filter((value) => value !== null && value !== undefined)
    .reduce<Value>((found, value) => (found === null || compareValues(value, found) * sign > 0 ? value : found), null)

/** Aggregation operators whose arguments are evaluated before the operator is called. */
const operators: Readonly<Record<string, Operator>> = {
  $add: (values) =>
    values[0] instanceof Date
      ? new Date(values[0].getTime() + numbers(values).reduce((sum, each) => sum + each, 0))
      : values.some((value) => value === null || value === undefined)
        ? null
        : numbers(values).reduce((sum, each) => sum + each, 0),
  $subtract: ([a, b]) =>
    a instanceof Date
      ? b instanceof Date
        ? a.getTime() - b.getTime()
        : new Date(a.getTime() - Number(b))
      : typeof a === 'number' && typeof b === 'number'
        ? a - b
        : null,
  $multiply: (values) =>
    values.some((value) => typeof value !== 'number')
      ? null
      : numbers(values).reduce((product, each) => product * each, 1),
  $divide: ([a, b]) => {
    if (b === 0) throw new MongoError(2, 'BadValue', "can't $divide by zero")
    return typeof a === 'number' && typeof b === 'number' ? a / b : null
  },
  $mod: ([a, b]) => (typeof a === 'number' && typeof b === 'number' ? a % b : null),
  $abs: math(Math.abs),
  $ceil: math(Math.ceil),
  $floor: math(Math.floor),
  $sqrt: math(Math.sqrt),
  $pow: ([a, b]) => Number(a) ** Number(b),
  $round: ([value, places = 0]) =>
    typeof value === 'number' ? Math.round(value * 10 ** Number(places)) / 10 ** Number(places) : null,
  $sum: (values) => numbers(values).reduce((sum, each) => sum + each, 0),
  $avg: (values) =>
    numbers(values).length === 0 ? null : numbers(values).reduce((sum, each) => sum + each, 0) / numbers(values).length,
  $min: (values) => best(values, -1),
  $max: (values) => best(values, 1),
  $concat: (values) =>
    values.some((value) => value === null || value === undefined) ? null : values.map(text).join(''),
  $toUpper: ([value]) => text(value).toUpperCase(),
  $toLower: ([value]) => text(value).toLowerCase(),
  $toString: ([value]) => (value === null || value === undefined ? null : text(value)),
  $toInt: ([value]) => (value === null || value === undefined ? null : Math.trunc(Number(value))),
  $toDouble: ([value]) => (value === null || value === undefined ? null : Number(value)),
  $strLenCP: ([value]) => [...text(value)].length,
  $substrCP: ([value, start, length]) => [...text(value)].slice(Number(start), Number(start) + Number(length)).join(''),
  $substr: ([value, start, length]) =>
    text(value).substr(Number(start), Number(length) < 0 ? undefined : Number(length)),
  $split: ([value, separator]) => text(value).split(text(separator)),
  $trim: ([value]) => text(isDocument(value) ? value.input : value).trim(),
  $eq: ([a, b]) => sameValue(a, b),
  $ne: ([a, b]) => !sameValue(a, b),
  $gt: ordered((order) => order > 0),
  $gte: ordered((order) => order >= 0),
  $lt: ordered((order) => order < 0),
  $lte: ordered((order) => order <= 0),
  $cmp: ([a, b]) => Math.sign(compareValues(a, b)),
  $and: (values) => values.every(isTrue),
  $or: (values) => values.some(isTrue),
  $not: ([value]) => !isTrue(value),
  $in: ([value, list]) => Array.isArray(list) && (list as readonly Value[]).some((each) => sameValue(each, value)),
  $size: ([list]) => {
    if (!Array.isArray(list))
      throw new MongoError(
        17124,
        'Location17124',
        `The argument to $size must be an array, but was of type: ${list === undefined ? 'missing' : typeof list}`,
      )
    return list.length
  },
  $arrayElemAt: ([list, at]) => (Array.isArray(list) ? (list as readonly Value[]).at(Number(at)) : null),
  $first: ([list]) => (Array.isArray(list) ? (list as readonly Value[])[0] : null),
  $last: ([list]) => (Array.isArray(list) ? (list as readonly Value[]).at(-1) : null),
  $concatArrays: (lists) => lists.flatMap((list) => list as readonly Value[]),
  $isArray: ([value]) => Array.isArray(value),
  $ifNull: (values) => values.find((value) => value !== null && value !== undefined) ?? null,
  $year: ofDate((date) => date.getUTCFullYear()),
  $month: ofDate((date) => date.getUTCMonth() + 1),
  $dayOfMonth: ofDate((date) => date.getUTCDate()),
  $dayOfWeek: ofDate((date) => date.getUTCDay() + 1),
  $hour: ofDate((date) => date.getUTCHours()),
  $minute: ofDate((date) => date.getUTCMinutes()),
  $second: ofDate((date) => date.getUTCSeconds()),
}

/** Evaluates an aggregation expression against a document. `variables` holds the values of `$$name` references. */
export function evaluate(expression: Value, document: Value, variables: Document = {}): Value {
  if (typeof expression === 'string' && expression.startsWith('$$')) {
    const [name = '', ...rest] = expression.slice(2).split('.')
    if (['NOW', 'CLUSTER_TIME', 'USER_ROLES'].includes(name)) throw new MissingFeature(`the MongoDB variable $$${name}`)
    const value = name === 'ROOT' || name === 'CURRENT' ? document : variables[name]
    return rest.length === 0 ? value : valueAt(value, rest.join('.'))
  }
  if (typeof expression === 'string' && expression.startsWith('$')) return valueAt(document, expression.slice(1))
  if (Array.isArray(expression))
    return (expression as readonly Value[]).map((each) => evaluate(each, document, variables) ?? null)
  if (!isDocument(expression)) return expression
  const [name] = Object.keys(expression)
  if (!name?.startsWith('$'))
    return Object.fromEntries(
      Object.entries(expression)
        .map(([field, each]) => [field, evaluate(each, document, variables)] as const)
        .filter(([, value]) => value !== undefined),
    )
  const argument = expression[name]
  const inner = (value: Value, more: Document = {}): Value => evaluate(value, document, { ...variables, ...more })
  if (name === '$literal') return argument
  if (name === '$cond') {
    const [condition, yes, no] = Array.isArray(argument)
      ? (argument as readonly Value[])
      : [(argument as Document).if, (argument as Document).then, (argument as Document).else]
    return inner(isTrue(inner(condition)) ? yes : no)
  }
  if (name === '$switch') {
    const { branches, default: otherwise } = argument as Document
    const found = (branches as readonly Document[]).find((branch) => isTrue(inner(branch.case)))
    return inner(found ? found.then : otherwise)
  }
  if (name === '$map' || name === '$filter') {
    const { input, as = 'this', in: made, cond } = argument as Document
    const list = inner(input)
    if (!Array.isArray(list)) return null
    const each = (value: Value): Document => ({ [String(as)]: value })
    return name === '$map'
      ? (list as readonly Value[]).map((value) => inner(made, each(value)))
      : (list as readonly Value[]).filter((value) => isTrue(inner(cond, each(value))))
  }
  if (name === '$dateToString') {
    const { date, format = '%Y-%m-%dT%H:%M:%S.%LZ' } = argument as Document
    const time = inner(date)
    if (!(time instanceof Date)) return null
    const iso = time.toISOString()
    const parts: Readonly<Record<string, string>> = {
      Y: iso.slice(0, 4),
      m: iso.slice(5, 7),
      d: iso.slice(8, 10),
      H: iso.slice(11, 13),
      M: iso.slice(14, 16),
      S: iso.slice(17, 19),
      L: iso.slice(20, 23),
      '%': '%',
    }
    return String(format).replace(/%(.)/g, (whole, letter: string) => parts[letter] ?? whole)
  }
  const operator = operators[name]
  if (!operator)
    throw unknownOperator(
      'expression',
      name,
      new MongoError(168, 'InvalidPipelineOperator', `Unrecognized expression '${name}'`),
    )
  return operator(
    Array.isArray(argument) ? (argument as readonly Value[]).map((each) => inner(each)) : [inner(argument)],
  )
}
