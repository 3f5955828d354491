/** The parts that headings share, and the headings about releases, nodes and static pods. */
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import { dialedName } from '../../../../../preload/contract/network-wording.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import type { Pod } from '../../../../api/generated/types.ts'
import { code, prose, unmarked, type Prose } from '../../../../text/marked-text.ts'
import { gone } from '../../../observer/history/standing.ts'
import { isHelmRecord, isOf, isUsers, type StoryEvent } from '../../acts/event.ts'
import { objectsText, titleOf } from '../../acts/phrases.ts'
import { wordsOfOne } from '../../acts/table.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'

const headingLengthMax = 80

export const nameOf = (object: ObjectKey): Prose => capitalized(objectsText([object]))

/** Joins two clauses. Returns undefined if one is missing, or if the heading would be too long. */
export function joinedClauses(
  first: Prose | undefined,
  word: 'and' | 'but',
  second: Prose | undefined,
): Prose | undefined {
  if (!first || !second) return undefined
  const heading = prose`${first}, ${word} ${second}`
  return unmarked(heading).length <= headingLengthMax ? heading : undefined
}

/** Describes a Helm release, from the last write to the Secret that records its revision. */
export function releaseHeading({ events }: StoryOutcome): Prose | undefined {
  const last = events.findLast((event) => event.write && isHelmRecord(event))?.write
  const { after, before } = last?.change ?? {}
  const { name, version, status } = (after ?? before)?.metadata.labels ?? {}
  if (!name) return undefined
  if (!after || status === 'uninstalled') return prose`Release ${code(name)} was uninstalled`
  // helm test creates no revision. It only adds its result to the last one.
  const isNewRevision = events.some((event) => event.act.type === 'created' && isHelmRecord(event))
  if (status !== 'deployed' || !isNewRevision) return undefined
  return prose`Release ${code(name)} ${version === '1' ? 'was installed' : `is now at revision ${version}`}`
}

/** Describes the last change of a node's condition, or its deletion. */
export function nodeHeading(node: ObjectKey, { events }: StoryOutcome): Prose | undefined {
  const last = events.findLast(
    ({ act, write }) => write?.object === node && (act.type === 'node' || act.type === 'deleted'),
  )
  if (!last) return undefined
  if (last.act.type === 'deleted') return prose`${nameOf(node)} is gone`
  return prose`${nameOf(node)} is ${wordsOfOne(last).title}`
}

/** Returns the image tags of a static pod's first container, before and after the story. */
function tagsOf(pod: ObjectKey, events: readonly StoryEvent[]): Record<'before' | 'after', string | undefined> {
  const changes = events.flatMap(({ write }) => (write?.object === pod && write.isMirror ? (write.change ?? []) : []))
  const tagOf = (version: unknown): string | undefined =>
    (version as Pod | undefined)?.spec?.containers[0]?.image?.split(':').at(-1)
  return {
    before: tagOf(changes.find(({ before }) => before)?.before),
    after: tagOf(changes.findLast(({ after }) => after)?.after),
  }
}

/** Describes the static pods that the kubelet started again because their manifests changed. */
export function staticPodsHeading({ events, results }: StoryOutcome): Prose | undefined {
  const restarted = new Set(
    events.flatMap(({ act, about }) => (act.type === 'shut down' && act.shutdown.cause === 'manifest' ? about : [])),
  )
  const running = results
    .filter(({ object, standing }) => restarted.has(object) && standing !== gone)
    .map(({ object }) => object)
  if (running.length === 0) return undefined
  const upgraded = running.filter((pod) => {
    const { before, after } = tagsOf(pod, events)
    return before && before !== after
  })
  const [tag, ...otherTags] = new Set(upgraded.map((pod) => tagsOf(pod, events).after))
  if (tag && otherTags.length === 0)
    return prose`${objectsText(upgraded, 1)} ${upgraded.length > 1 ? 'are' : 'is'} now at version ${code(tag)}`
  return prose`${objectsText(running, 1)} ${running.length > 1 ? 'were restarted with their new manifests' : 'was restarted with its new manifest'}`
}

/** Describes a story that changed no object of the user's. */
export function fallbackHeading({ events, command }: StoryOutcome): Prose {
  const exec = events.find(({ act }) => act.type === 'called' && act.call.method === 'Exec')
  if (exec) return prose`The command ran in ${objectsText(exec.about)}`
  const work = events.filter((event) => event.weight === 'main' && !isUsers(event))
  const last = work.findLast(({ actor }) => actor === command?.start?.argv[0]) ?? work.at(-1)
  if (last?.act.type === 'connected') return prose`A connection reached ${dialedName(last.act.connection)}`
  if (last) return events.findLast(isOf('noted'))?.act.result || titleOf(wordsOfOne(last))
  if (command?.origin !== 'command' || command.changed) return 'Done'
  // Nobody expects a read to change anything.
  if (command.wrote) return 'Nothing in the cluster changed'
  return command.rootIds.length > 0 ? 'The API server answered' : 'Done'
}
