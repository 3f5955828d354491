import { apiVersionOf, type Resource } from '../../shared/api/discovery.ts'
import { kindNames, rankedByName } from '../editor/names.ts'
import type { Field, SchemaReader } from '../editor/schema.ts'

/** A kind, or one of its fields. */
export interface Entry {
  readonly resource: Resource
  /** Empty for the kind itself. */
  readonly path: readonly string[]
  /** What the list shows: the path below the query's finished parts. */
  readonly label: string
  readonly field?: Field
}

/** A Pod has about 1,400 fields, and a recursive schema has no end. */
const searchedFieldsMax = 3_000
const nestedEntriesMax = 40

/**
 * What a query such as `pod.spec.tol` lists: kinds until the first dot, and then fields. The last part also finds fields at
 * any depth. Of kinds with the same name, the first in `resources` counts.
 */
export async function entriesFor(
  query: string,
  resources: readonly Resource[],
  schemas: Pick<SchemaReader, 'fields'>,
): Promise<Entry[]> {
  const parts = query.trim().split('.')
  const word = parts.pop()!.toLowerCase()
  const [kind, ...parents] = parts
  if (kind === undefined) {
    const kinds = resources.map((resource) => ({ resource, path: [], label: resource.kind }))
    return rankedByName(kinds, ({ resource }) => kindNames(resource), word)
  }
  const resource = resources.find((each) => kindNames(each).includes(kind.toLowerCase()))
  if (!resource) return []
  const below = async (parent: readonly string[]): Promise<Entry[]> =>
    (await schemas.fields(apiVersionOf(resource), resource.kind, parent))
      .sort((a, b) => a.name.localeCompare(b.name))
      .map((field) => {
        const path = [...parent, field.name]
        return { resource, path, label: path.slice(parents.length).join('.'), field }
      })
  const matching = (entries: readonly Entry[]): Entry[] =>
    rankedByName(entries, ({ path }) => [path.at(-1)!.toLowerCase()], word)

  const own = await below(parents)
  if (word.length < 2) return matching(own)
  const all = [...own]
  // The list grows while it is read, level by level.
  for (const { field, path } of all) {
    if (field?.hasFields && all.length < searchedFieldsMax) all.push(...(await below(path)))
  }
  return [...matching(own), ...matching(all.slice(own.length)).slice(0, nestedEntriesMax)]
}

/** The query that lists an entry's fields, or that finds it if it has none. */
export function queryOf({ resource, path, field }: Entry): string {
  return [resource.kind.toLowerCase(), ...path, ...(field?.hasFields === false ? [] : [''])].join('.')
}

/** The query one level up. */
export function parentQuery(query: string): string {
  return query.replace(/[^.]*\.?$/, '')
}
