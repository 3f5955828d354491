import { isDocument, type Document, type Value } from './bson.ts'
import { sameValue, sorted, valueAt, valuesAt } from './compare.ts'
import { evaluate } from './expressions.ts'
import { matches } from './match.ts'
import { MongoError } from './mongo-error.ts'
import { projected, updated } from './update.ts'
import { unknownOperator } from './real-names.ts'

/** The database operations available to aggregation stages. */
export interface PipelineSource {
  collection(name: string): readonly Document[]
  /** Replaces a collection's documents, for the `$out` and `$merge` stages. */
  replace(name: string, documents: readonly Document[]): void
  random(): number
}

type Accumulator = (values: readonly Value[]) => Value
const evaluated =
  (operator: string): Accumulator =>
  (values) =>
    evaluate({ [operator]: [{ $literal: values.filter((value) => value !== undefined) }] }, {})
const accumulators: Readonly<Record<string, Accumulator>> = {
  $sum: evaluated('$sum'),
  $avg: evaluated('$avg'),
  $min: evaluated('$min'),
  $max: evaluated('$max'),
  $first: (values) => values[0] ?? null,
  $last: (values) => values.at(-1) ?? null,
  $push: (values) => values.filter((value) => value !== undefined),
  $addToSet: (values) =>
    values.filter(
      (value, index) => value !== undefined && values.findIndex((each) => sameValue(each, value)) === index,
    ),
  $count: (values) => values.length,
}

type Stage = (documents: readonly Document[], argument: Value, source: PipelineSource) => readonly Document[]

const add: Stage = (documents, argument) =>
  documents.map((document) =>
    updated(
      document,
      {
        $set: Object.fromEntries(
          Object.entries(argument as Document).map(([name, expression]) => [name, evaluate(expression, document)]),
        ),
      },
      0,
    ),
  )

const stages: Readonly<Record<string, Stage>> = {
  $match: (documents, query) => documents.filter((document) => matches(document, query as Document)),
  $sort: (documents, order) => sorted(documents, order as Document),
  $limit: (documents, count) => documents.slice(0, Number(count)),
  $skip: (documents, count) => documents.slice(Number(count)),
  $count: (documents, name) => (documents.length === 0 ? [] : [{ [String(name)]: documents.length }]),
  $project: (documents, projection) =>
    documents.map((document) =>
      projected(document, projection as Document, (expression) => evaluate(expression, document)),
    ),
  $addFields: add,
  $set: add,
  $unset: (documents, names) =>
    documents.map((document) =>
      projected(
        document,
        Object.fromEntries(
          (Array.isArray(names) ? (names as readonly Value[]) : [names]).map((name) => [String(name), 0]),
        ),
        () => null,
      ),
    ),
  $replaceRoot: (documents, argument) =>
    documents.map((document) => evaluate((argument as Document).newRoot, document) as Document),
  $replaceWith: (documents, argument) => documents.map((document) => evaluate(argument, document) as Document),
  $unwind: (documents, argument) => {
    const {
      path,
      preserveNullAndEmptyArrays: keeps = false,
      includeArrayIndex: index,
    } = isDocument(argument) ? argument : { path: argument }
    const name = String(path).slice(1)
    return documents.flatMap((document) => {
      const value = valueAt(document, name)
      const list = Array.isArray(value)
        ? (value as readonly Value[])
        : value === undefined || value === null
          ? []
          : [value]
      if (list.length === 0) return keeps === true ? [document] : []
      return list.map((each, at) =>
        updated(document, { $set: { [name]: each, ...(typeof index === 'string' ? { [index]: at } : {}) } }, 0),
      )
    })
  },
  $group: (documents, argument) => {
    const { _id: key, ...fields } = argument as Document
    const groups: { readonly key: Value; readonly members: Document[] }[] = []
    for (const document of documents) {
      const own = evaluate(key, document) ?? null
      const group = groups.find((each) => sameValue(each.key, own))
      if (group) group.members.push(document)
      else groups.push({ key: own, members: [document] })
    }
    return groups.map(({ key: own, members }) => ({
      _id: own,
      ...Object.fromEntries(
        Object.entries(fields).map(([name, accumulation]) => {
          const [operator = '', expression] = Object.entries(accumulation as Document)[0] ?? []
          const accumulate = accumulators[operator]
          if (!accumulate)
            throw unknownOperator(
              'accumulator',
              operator,
              new MongoError(15952, 'Location15952', `unknown group operator '${operator}'`),
            )
          return [name, accumulate(members.map((document) => evaluate(expression, document)))]
        }),
      ),
    }))
  },
  $sortByCount: (documents, expression, source) =>
    run(documents, [{ $group: { _id: expression, count: { $sum: 1 } } }, { $sort: { count: -1 } }], source),
  $lookup: (documents, argument, source) => {
    const { from, localField, foreignField, pipeline, as } = argument as Document
    return documents.map((document) => {
      const wanted =
        localField === undefined
          ? []
          : valuesAt(document, String(localField).split('.')).flatMap((value) =>
              Array.isArray(value) ? (value as readonly Value[]) : [value ?? null],
            )
      const found = source
        .collection(String(from))
        .filter((each) => localField === undefined || matches(each, { [String(foreignField)]: { $in: wanted } }))
      return {
        ...document,
        [String(as)]: pipeline === undefined ? found : run(found, pipeline as readonly Document[], source),
      }
    })
  },
  $facet: (documents, argument, source) => [
    Object.fromEntries(
      Object.entries(argument as Document).map(([name, pipeline]) => [
        name,
        run(documents, pipeline as readonly Document[], source),
      ]),
    ),
  ],
  $sample: (documents, argument, source) => {
    const rest = [...documents]
    return Array.from(
      { length: Math.min(rest.length, Number((argument as Document).size)) },
      () => rest.splice(Math.floor(source.random() * rest.length), 1)[0]!,
    )
  },
  $out: (documents, name, source) => {
    source.replace(String(isDocument(name) ? name.coll : name), documents)
    return []
  },
}

/** Runs an aggregation pipeline. */
export function run(
  documents: readonly Document[],
  pipeline: readonly Document[],
  source: PipelineSource,
): readonly Document[] {
  return pipeline.reduce((from, stage) => {
    const [name = '', argument] = Object.entries(stage)[0] ?? []
    const step = stages[name]
    if (!step)
      throw unknownOperator(
        'aggregation stage',
        name,
        new MongoError(40324, 'Location40324', `Unrecognized pipeline stage name: '${name}'`),
      )
    return step(from, argument, source)
  }, documents)
}
