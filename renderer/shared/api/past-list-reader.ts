import type { ApiObject } from '../../../preload/contract/api-object.ts'
import { versionId } from '../../../preload/contract/time.ts'
import { call } from '../bridge/bridge.ts'
import { viewedBounds } from '../bridge/past.ts'
import type { ListPage } from './read-pages.ts'

const idOf = ({ metadata: { namespace, name, resourceVersion = '' } }: ApiObject): string =>
  versionId(namespace ? `${namespace}/${name}` : name, resourceVersion)

/** Reads a list at one instant after another. Only the items that differ from the last reading cross the bridge. */
export function pastListReader<List extends ListPage>(
  path: string,
  table: boolean,
  mayReadAgain: () => boolean,
): (at: number) => Promise<List> {
  let held: ReadonlyMap<string, ApiObject> = new Map()
  return async (at) => {
    const body = await call('time.listAt', { at, path, table, bounds: viewedBounds.value, held: [...held.keys()] })
    const list = JSON.parse(body) as List
    const sent = list.items as readonly (ApiObject | string)[] | undefined
    if (!sent) return list
    const items = sent.map((item) => (typeof item === 'string' ? held.get(item)! : item))
    held = new Map(mayReadAgain() ? items.map((item) => [idOf(item), item]) : [])
    return { ...list, items }
  }
}
