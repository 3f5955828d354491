import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import { apiVersionOf, type Kind } from '../../api/kinds/kind.ts'
import { cacheKey } from '../../control-plane/apiserver/storage/keys.ts'
import type { ApiObject, ObjectReference } from '../objects/object.ts'
import type { Period, VersionReader } from './storyboard/version-reader.ts'
import { indexOfWrite } from '../observer/timeline/object-history.ts'
import type { Timeline } from '../observer/timeline/timeline.ts'

/** Parsing a version is costly, so an object that has more versions than this in a period is sampled. */
const versionsMax = 48
/** A sample has the last version of each interval of this length, and so every version that lasted as long. */
const sampleMs = 500
/** A sample also has this many of the first versions, which show how the object began. */
const firstVersionsKept = 3
const decoder = new TextDecoder()

/** A version without a value is a deletion. */
type StoredVersions = ReturnType<Timeline['objects']['versions']['of']>

/** Selects the versions of a period, after the one that held when it began, if the object existed then. */
function versionsIn(all: StoredVersions, { from, until }: Period): StoredVersions {
  const initial = all.findLastIndex(({ time }) => time < from)
  return all.filter(({ time, value }, index) => (index === initial ? value : index > initial && time <= until))
}

const intervalOf = (time: number): number => Math.floor(time / sampleMs)

const generationOf = ({ value }: StoredVersions[number]): string | undefined =>
  value && /"generation":(\d+)/.exec(decoder.decode(value.value))?.[1]

function sampleOf(versions: StoredVersions, wantedTimes: readonly number[]): StoredVersions {
  if (versions.length <= versionsMax) return versions
  // A status follows each edit of the spec, so the interval's last version alone would date the edit too late.
  const edits = versions.map(generationOf).flatMap((own, index, all) => (own === all[index - 1] ? [] : index))
  const lastEdits = new Map(edits.map((index) => [intervalOf(versions[index]!.time), index]))
  return versions.filter(({ time }, index) => {
    const next = versions[index + 1]
    const isLastOfInterval = !next || intervalOf(next.time) !== intervalOf(time)
    const isLastEdit = lastEdits.get(intervalOf(time)) === index
    return index < firstVersionsKept || isLastOfInterval || isLastEdit || wantedTimes.includes(time)
  })
}

export function versionReader(timeline: Timeline, objects: ServedObjects): VersionReader {
  const kinds = new Map<string, Kind | undefined>()
  function kindOf({ group, kind }: ObjectReference): Kind | undefined {
    const key = `${group}/${kind}`
    if (!kinds.get(key))
      kinds.set(
        key,
        objects.kinds().find((each) => each.group === group && each.kind === kind && each.storagePrefix),
      )
    return kinds.get(key)
  }
  const stored = (reference: ObjectReference): StoredVersions =>
    timeline.objects.versions.of(
      kindOf(reference)?.storagePrefix ?? '',
      cacheKey(reference.namespace || undefined, reference.name),
    )
  return {
    since: () => timeline.from,
    read(reference, period, wanted = []) {
      const kind = kindOf(reference)
      if (!kind) return []
      return sampleOf(versionsIn(stored(reference), period), wanted).map(({ time, value }) => ({
        time: time < period.from ? undefined : time,
        object: value && {
          ...(JSON.parse(decoder.decode(value.value)) as ApiObject),
          kind: kind.kind,
          apiVersion: apiVersionOf(kind),
        },
      }))
    },
    timeOf(reference, revision) {
      const all = stored(reference)
      return all[indexOfWrite(all, revision)]?.time
    },
    keys(reference, prefix, { from, until }) {
      const table = kindOf(reference)?.storagePrefix ?? ''
      const keys = [from, until].flatMap((time) => [...timeline.objects.versions.at(table, time).keys()])
      return [...new Set(keys)].filter((key) => key.startsWith(prefix))
    },
  }
}
