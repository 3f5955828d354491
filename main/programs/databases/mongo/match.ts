import { isDocument, ObjectId, Pattern, Binary, Timestamp, type Document, type Value } from './bson.ts'
import { compareValues, sameValue, valuesAt } from './compare.ts'
import { evaluate, isTrue } from './expressions.ts'
import { badValue } from './mongo-error.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'
import { unknownOperator } from './real-names.ts'

const types: Readonly<Record<string, (value: Value) => boolean>> = {
  double: (value) => typeof value === 'number' && !Number.isInteger(value),
  int: (value) => typeof value === 'number' && Number.isInteger(value),
  long: (value) => typeof value === 'bigint',
  number: (value) => typeof value === 'number' || typeof value === 'bigint',
  string: (value) => typeof value === 'string',
  object: isDocument,
  array: Array.isArray,
  binData: (value) => value instanceof Binary,
  objectId: (value) => value instanceof ObjectId,
  bool: (value) => typeof value === 'boolean',
  date: (value) => value instanceof Date,
  null: (value) => value === null,
  regex: (value) => value instanceof Pattern,
  timestamp: (value) => value instanceof Timestamp,
}
const typeNumbers: Readonly<Record<number, string>> = {
  1: 'double',
  2: 'string',
  3: 'object',
  4: 'array',
  5: 'binData',
  7: 'objectId',
  8: 'bool',
  9: 'date',
  10: 'null',
  11: 'regex',
  16: 'int',
  17: 'timestamp',
  18: 'long',
}

/**
 * Whether a document matches a query. Throws MongoError for an unknown operator. Not modelled: text and geospatial
 * queries.
 */
export function matches(document: Document, query: Document): boolean {
  return Object.entries(query).every(([name, wanted]) => {
    if (!name.startsWith('$')) return holds(valuesAt(document, name.split('.')), wanted)
    const several = (): readonly Document[] => {
      if (!Array.isArray(wanted) || wanted.length === 0) throw badValue(`${name} argument must be a non-empty array`)
      return wanted as readonly Document[]
    }
    if (name === '$and') return several().every((each) => matches(document, each))
    if (name === '$or') return several().some((each) => matches(document, each))
    if (name === '$nor') return !several().some((each) => matches(document, each))
    if (name === '$expr') return isTrue(evaluate(wanted, document))
    if (name === '$comment') return true
    throw unknownOperator(
      'top-level query operator',
      name,
      badValue(
        `unknown top level operator: ${name}. If you have a field name that starts with a '$' symbol, consider using $getField or $setField.`,
      ),
    )
  })
}

/** Whether the values found at a field path satisfy a query condition: a literal, a regex or an operator document. */
export function holds(found: readonly Value[], wanted: Value): boolean {
  // A condition on an array can match the whole array or any of its elements.
  const each = found.flatMap((value) =>
    Array.isArray(value) ? [value as Value, ...(value as readonly Value[])] : [value],
  )
  if (wanted instanceof Pattern) return each.some((value) => typeof value === 'string' && patternOf(wanted).test(value))
  if (!isDocument(wanted) || !Object.keys(wanted)[0]?.startsWith('$'))
    return each.some((value) => sameValue(value, wanted))
  return Object.entries(wanted).every(([operator, argument]) => {
    const ordered = (accepts: (order: number) => boolean): boolean =>
      each.some((value) => sameKind(value, argument) && accepts(compareValues(value, argument)))
    const list = (): readonly Value[] => {
      if (!Array.isArray(argument)) throw badValue(`${operator} needs an array`)
      return argument as readonly Value[]
    }
    switch (operator) {
      case '$eq':
        return holds(found, isDocument(argument) ? argument : argument)
      case '$ne':
        return !each.some((value) => sameValue(value, argument))
      case '$gt':
        return ordered((order) => order > 0)
      case '$gte':
        return ordered((order) => order >= 0)
      case '$lt':
        return ordered((order) => order < 0)
      case '$lte':
        return ordered((order) => order <= 0)
      case '$in':
        return list().some((one) => holds(found, one))
      case '$nin':
        return !list().some((one) => holds(found, one))
      case '$exists':
        return found.some((value) => value !== undefined) === isTrue(argument)
      case '$not':
        return !holds(found, argument)
      case '$size':
        return found.some((value) => Array.isArray(value) && value.length === argument)
      case '$all':
        return list().every((one) => holds(found, one))
      case '$elemMatch':
        return found.some(
          (value) =>
            Array.isArray(value) &&
            (value as readonly Value[]).some((one) =>
              isDocument(one) ? matches(one, argument as Document) : holds([one], argument),
            ),
        )
      case '$mod':
        return each.some((value) => typeof value === 'number' && value % Number(list()[0]) === Number(list()[1]))
      case '$type':
        return (Array.isArray(argument) ? (argument as readonly Value[]) : [argument]).some((one) =>
          each.some(
            (value) => types[typeof one === 'number' ? (typeNumbers[one] ?? '') : String(one)]?.(value) ?? false,
          ),
        )
      case '$regex': {
        const pattern = patternOf(
          argument instanceof Pattern ? argument : new Pattern(String(argument), String(wanted.$options ?? '')),
        )
        return each.some((value) => typeof value === 'string' && pattern.test(value))
      }
      case '$options':
        return true
      default:
        throw unknownOperator('query operator', operator, badValue(`unknown operator: ${operator}`))
    }
  })
}

function sameKind(a: Value, b: Value): boolean {
  const kind = (value: Value): unknown =>
    typeof value === 'bigint'
      ? 'number'
      : value === null
        ? 'null'
        : typeof value === 'object'
          ? Object.getPrototypeOf(value)
          : typeof value
  return kind(a) === kind(b)
}

function patternOf({ source, options }: Pattern): RegExp {
  try {
    return new MeteredRegExp(source, options.replace(/[^imsu]/g, ''))
  } catch {
    throw badValue(`Regular expression is invalid: ${source}`)
  }
}
