import { isDocument, Timestamp, type Document, type Value } from './bson.ts'
import { compareValues, sameValue, sorted, valueAt } from './compare.ts'
import { holds, matches } from './match.ts'
import { MissingFeature, MongoError } from './mongo-error.ts'
import { unknownOperator } from './real-names.ts'

/**
 * Applies an update and returns the new document. `inserted` is set for an upsert's insert. Not modelled: positional
 * operators (`$`, `$[]`) and `$bit`.
 */
export function updated(document: Document, update: Document, now: number, inserted = false): Document {
  const operators = Object.keys(update).filter((name) => name.startsWith('$'))
  if (operators.length === 0) return { ...(document._id === undefined ? {} : { _id: document._id }), ...update }
  const result = structured(document) as Document
  for (const operator of operators) {
    if (operator === '$setOnInsert' && !inserted) continue
    const change = changes[operator]
    if (!change)
      throw unknownOperator(
        'update operator',
        operator,
        new MongoError(
          9,
          'FailedToParse',
          `Unknown modifier: ${operator}. Expected a valid update modifier or pipeline-style update specified as an array`,
        ),
      )
    for (const [path, argument] of Object.entries(update[operator] as Document)) {
      const names = path.split('.')
      if (names.some((name) => /^\$(?:\[\w*\])?$/.test(name)))
        throw new MissingFeature('a positional update in MongoDB')
      const last = names.pop()!
      const place = parentOf(result, names, !['$unset', '$pull', '$pop', '$rename', '$pullAll'].includes(operator))
      if (place) change(place, last, argument, { now, root: result, path })
    }
  }
  if (document._id !== undefined && !sameValue(document._id, result._id))
    throw new MongoError(
      66,
      'ImmutableField',
      "Performing an update on the path '_id' would modify the immutable field '_id'",
    )
  return result
}

/** An array or document that an update modifies, indexed by position or field name. */
type Place = Record<string, Value>

interface UpdateContext {
  readonly now: number
  readonly root: Document
  readonly path: string
}

type Change = (place: Place, name: string, argument: Value, context: UpdateContext) => void

const set: Change = (place, name, argument) => void (place[name] = argument)
const calculated =
  (otherwise: number, calculate: (value: number, by: number) => number): Change =>
  (place, name, argument, { path }) => {
    const value = place[name] ?? otherwise
    if (typeof value !== 'number')
      throw new MongoError(
        14,
        'TypeMismatch',
        `Cannot apply $inc to a value of non-numeric type. {${path}} has the field '${name}' of non-numeric type ${typeof value}`,
      )
    place[name] = calculate(value, Number(argument))
  }
const listAt = (place: Place, name: string, path: string): Value[] => {
  const value = (place[name] ??= [])
  if (!Array.isArray(value))
    throw new MongoError(2, 'BadValue', `The field '${path}' must be an array but is of type ${typeof value}`)
  return value as Value[]
}

const changes: Readonly<Record<string, Change>> = {
  $set: set,
  $setOnInsert: set,
  $unset: (place, name) => void delete place[name],
  $inc: calculated(0, (value, by) => value + by),
  $mul: calculated(0, (value, by) => value * by),
  $min: (place, name, argument) => {
    if (place[name] === undefined || compareValues(argument, place[name]) < 0) place[name] = argument
  },
  $max: (place, name, argument) => {
    if (place[name] === undefined || compareValues(argument, place[name]) > 0) place[name] = argument
  },
  $currentDate: (place, name, argument, { now }) =>
    void (place[name] =
      isDocument(argument) && argument.$type === 'timestamp'
        ? new Timestamp(Math.floor(now / 1000), 1)
        : new Date(now)),
  $rename: (place, name, argument, { root }) => {
    if (!(name in place)) return
    const names = String(argument).split('.')
    const last = names.pop()!
    const target = parentOf(root, names, true)
    if (target) target[last] = place[name]
    delete place[name]
  },
  $push: (place, name, argument, { path }) => {
    const list = listAt(place, name, path)
    if (!isDocument(argument) || !('$each' in argument)) return void list.push(argument)
    const { $each, $position = list.length, $sort, $slice } = argument
    list.splice(Number($position), 0, ...($each as readonly Value[]))
    if ($sort !== undefined)
      list.splice(
        0,
        list.length,
        ...(isDocument($sort)
          ? sorted(list as Document[], $sort)
          : [...list].sort((a, b) => compareValues(a, b) * Number($sort))),
      )
    if ($slice !== undefined)
      list.splice(0, list.length, ...(Number($slice) < 0 ? list.slice(Number($slice)) : list.slice(0, Number($slice))))
  },
  $addToSet: (place, name, argument, { path }) => {
    const list = listAt(place, name, path)
    for (const each of isDocument(argument) && '$each' in argument ? (argument.$each as readonly Value[]) : [argument])
      if (!list.some((one) => sameValue(one, each))) list.push(each)
  },
  $pull: (place, name, argument) => {
    const value = place[name]
    if (Array.isArray(value))
      place[name] = (value as readonly Value[]).filter(
        (each) => !(isDocument(argument) && isDocument(each) ? matches(each, argument) : holds([each], argument)),
      )
  },
  $pullAll: (place, name, argument) => {
    const value = place[name]
    if (Array.isArray(value))
      place[name] = (value as readonly Value[]).filter(
        (each) => !(argument as readonly Value[]).some((one) => sameValue(one, each)),
      )
  },
  $pop: (place, name, argument) => {
    const value = place[name]
    if (Array.isArray(value)) place[name] = Number(argument) < 0 ? value.slice(1) : value.slice(0, -1)
  },
}

function parentOf(document: Document, names: readonly string[], make: boolean): Place | undefined {
  let at = document as Place
  for (const name of names) {
    if (at[name] === undefined && make) at[name] = {}
    const next = at[name]
    if (typeof next !== 'object' || next === null || !(Array.isArray(next) || isDocument(next))) {
      if (!make) return undefined
      throw new MongoError(28, 'PathNotViable', `Cannot create field in element {${name}: ${String(next as string)}}`)
    }
    at = next as Place
  }
  return at
}

/** Deep-copies arrays and documents so that the result can be mutated. */
function structured(value: Value): Value {
  if (Array.isArray(value)) return (value as readonly Value[]).map(structured)
  return isDocument(value)
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, structured(each)]))
    : value
}

/** Builds the initial document of an upsert from the query's equality conditions. */
export function fromQuery(query: Document): Document {
  const result: Document = {}
  for (const [name, wanted] of Object.entries(query)) {
    if (name === '$and') Object.assign(result, ...(wanted as readonly Document[]).map(fromQuery))
    else if (
      !name.startsWith('$') &&
      !(isDocument(wanted) && Object.keys(wanted)[0]?.startsWith('$') && !('$eq' in wanted))
    ) {
      const names = name.split('.')
      parentOf(result, names.slice(0, -1), true)![names.at(-1)!] =
        isDocument(wanted) && '$eq' in wanted ? wanted.$eq : wanted
    }
  }
  return result
}

/** Applies a projection to a document. */
export function projected(
  document: Document,
  projection: Document | undefined,
  evaluate: (expression: Value) => Value,
): Document {
  const entries = Object.entries(projection ?? {})
  if (entries.length === 0) return document
  const isWanted = (value: Value): boolean => value === 1 || value === true
  const isUnwanted = (value: Value): boolean => value === 0 || value === false
  if (entries.every(([, value]) => isUnwanted(value))) {
    const { _id, ...rest } = updated(
      document,
      { $unset: Object.fromEntries(entries.filter(([name]) => name !== '_id')) },
      0,
    )
    return entries.some(([name]) => name === '_id') ? rest : { _id, ...rest }
  }
  const result: Document = isUnwanted(projection!._id ?? 1) ? {} : { _id: document._id }
  for (const [name, wanted] of entries) {
    if (name === '_id' && (isWanted(wanted) || isUnwanted(wanted))) continue
    const value = isWanted(wanted) ? valueAt(document, name) : evaluate(wanted)
    if (value === undefined) continue
    const names = name.split('.')
    parentOf(result, names.slice(0, -1), true)![names.at(-1)!] = value
  }
  return result
}
