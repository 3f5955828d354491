import type { Life, LifeQuery } from '../../../preload/contract/life.ts'
import { apiVersionOf, type Kind } from '../../api/kinds/kind.ts'
import type { ApiObject } from '../objects/object.ts'
import { typeName, type TypeName } from '../objects/relations/object-reader.ts'
import { lifeOf } from './storyboard/life/life.ts'
import { trailKey, trailsIn, type LifeSource, type Table } from './storyboard/life/source.ts'
import type { Timeline } from '../observer/timeline/timeline.ts'

const decoder = new TextDecoder()

/** Reads objects' versions up to `at` from the timeline. */
export function readPast(timeline: Timeline, kinds: readonly Kind[], at: number): LifeSource {
  const { versions } = timeline.objects
  function tableOf(type: TypeName): Table<{ readonly value: Uint8Array }> | undefined {
    const kind = kinds.find((each) => each.storagePrefix && typeName(each) === type)
    return (
      kind && {
        name: kind.storagePrefix!,
        parse: ({ value }) => ({
          ...(JSON.parse(decoder.decode(value)) as ApiObject),
          kind: kind.kind,
          apiVersion: apiVersionOf(kind),
        }),
      }
    )
  }
  return {
    trails: trailsIn(versions, tableOf, at),
    since: timeline.from,
    named(type, namespace, prefix) {
      const table = tableOf(type)
      return (table ? versions.under(table.name, trailKey(namespace, prefix)) : []).flatMap((all) => {
        const stored = all.findLast(({ time }) => time <= at)?.value
        return stored ? table!.parse(stored) : []
      })
    },
  }
}

/** An object's life up to `at`, from the timeline. */
export const pastLife = (timeline: Timeline, kinds: readonly Kind[], query: LifeQuery, at: number): Life | null =>
  lifeOf(query, readPast(timeline, kinds, at))
