import { isAvailable } from '../machinery/feature-gates/gates.ts'
import type { KubeObject } from '../machinery/object.ts'
import { defaultRelease, type Release } from '../machinery/releases.ts'
import { columnOf } from './columns.ts'
import type { Kind } from './kind.ts'
import { underRelease } from './serving-release.ts'

/** A kind as the API server of a release serves it. */
export function kindIn<T extends KubeObject>(declared: Kind<T>, release: Release): Kind<T> {
  let kind = declared
  for (const { since, until, gate, strategy, ...change } of declared.changes ?? [])
    if (isAvailable({ since, until, gate }, release))
      kind = { ...kind, ...change, strategy: { ...kind.strategy, ...strategy } }
  if (release === defaultRelease) return kind
  const { strategy, subresources, storedAs, columns } = kind
  const bound = <H extends object>(hooks: H): H =>
    Object.fromEntries(
      Object.entries(hooks).map(([name, hook]: [string, unknown]) => [
        name,
        typeof hook === 'function' ? underRelease(release, hook as () => unknown) : hook,
      ]),
    ) as H
  return {
    ...kind,
    release,
    strategy: bound(strategy),
    subresources: subresources.map((each) =>
      each.type === 'named' && each.strategy ? { ...each, strategy: bound(each.strategy) } : bound(each),
    ),
    ...(storedAs?.rules ? { storedAs: { ...storedAs, rules: bound(storedAs.rules) } } : {}),
    columns: columns.map((column) =>
      Object.assign(
        columnOf(column, (object: T) => object),
        { cell: underRelease(release, (object: T, now: number) => column.cell(object, now)) },
      ),
    ),
  }
}
