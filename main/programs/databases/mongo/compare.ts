import { Binary, isDocument, ObjectId, Pattern, Timestamp, type Document, type Value } from './bson.ts'

/** Returns the position of a value's type in MongoDB's BSON comparison order. */
function rank(value: Value): number {
  if (value === undefined || value === null) return 1
  if (typeof value === 'number' || typeof value === 'bigint') return 2
  if (typeof value === 'string') return 3
  if (Array.isArray(value)) return 5
  if (value instanceof Binary) return 6
  if (value instanceof ObjectId) return 7
  if (typeof value === 'boolean') return 8
  if (value instanceof Date) return 9
  if (value instanceof Timestamp) return 10
  return value instanceof Pattern ? 11 : 4
}

/** Compares two values in MongoDB's sort order, and returns a negative number, zero or a positive number. */
export function compareValues(a: Value, b: Value): number {
  const byType = rank(a) - rank(b)
  if (byType !== 0 || a === b) return byType
  const plain = (left: number | string | bigint, right: number | string | bigint): number =>
    left < right ? -1 : left > right ? 1 : 0
  if (a === null || a === undefined) return 0
  if (typeof a !== 'object') return plain(a as number, b as number)
  if (a instanceof Date) return a.getTime() - (b as Date).getTime()
  if (a instanceof ObjectId) return plain(a.hex, (b as ObjectId).hex)
  if (a instanceof Timestamp) return a.seconds - (b as Timestamp).seconds || a.count - (b as Timestamp).count
  if (a instanceof Pattern) return plain(a.source, (b as Pattern).source)
  if (a instanceof Binary) return plain(String(a.bytes), String((b as Binary).bytes))
  const left = Object.entries(a as Document)
  const right = Object.entries(b as Document)
  for (let at = 0; at < Math.min(left.length, right.length); at++) {
    const order = compareValues(left[at]![1], right[at]![1]) || plain(left[at]![0], right[at]![0])
    if (order !== 0) return order
  }
  return left.length - right.length
}

export function sameValue(a: Value, b: Value): boolean {
  return compareValues(a, b) === 0
}

/** Returns all values at a dotted path. The path descends into arrays, so there may be several. */
export function valuesAt(value: Value, path: readonly string[]): Value[] {
  const [name, ...rest] = path
  if (name === undefined) return [value]
  if (Array.isArray(value)) {
    const list = value as readonly Value[]
    return [
      ...(/^\d+$/.test(name) ? valuesAt(list[Number(name)], rest) : []),
      ...list.flatMap((each) => (isDocument(each) ? valuesAt(each, path) : [])),
    ]
  }
  return isDocument(value) && name in value ? valuesAt(value[name], rest) : [undefined]
}

/** Resolves a dotted field path as aggregation expressions do: an array on the path yields one array of results. */
export function valueAt(value: Value, path: string): Value {
  return path.split('.').reduce<Value>((from, name) => {
    if (Array.isArray(from))
      return (from as readonly Value[]).map((each) => valueAt(each, name)).filter((each) => each !== undefined)
    return isDocument(from) ? from[name] : undefined
  }, value)
}

/** Sorts documents by a sort specification such as `{age: -1, name: 1}`. */
export function sorted(documents: readonly Document[], order: Document): Document[] {
  const keys = Object.entries(order).map(([path, direction]) => ({
    path: path.split('.'),
    down: Number(direction) < 0,
  }))
  return [...documents].sort((a, b) => {
    for (const { path, down } of keys) {
      const ends = [a, b].map((each) => {
        const found = valuesAt(each, path).flatMap((value) => (Array.isArray(value) ? (value as Value[]) : [value]))
        return found.reduce(
          (best, value) => (compareValues(value, best) * (down ? -1 : 1) < 0 ? value : best),
          found[0],
        )
      })
      const difference = compareValues(ends[0], ends[1])
      if (difference !== 0) return down ? -difference : difference
    }
    return 0
  })
}
