/** Names the part of an object that an update changed, for a heading. */
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import { changesOf } from '../../../objects/change-words.ts'
import type { FieldPath } from '../../../objects/field-path.ts'
import { perObject } from '../../../objects/memo.ts'
import type { WriteFacts } from '../../../observer/history/write-facts.ts'

const partsMax = 2
/** The parts that have a plain name, by the start of their path. Any other part is named by its field. */
const partNames: readonly (readonly [path: string, name: string])[] = [
  ['metadata.labels', 'the labels'],
  ['metadata.annotations', 'the annotations'],
  ['metadata.finalizers', 'the finalizers'],
  ['data', 'the data'],
  ['binaryData', 'the data'],
  ['rules', 'the rules'],
  ['subjects', 'the subjects'],
  ['status', 'the status'],
  ['spec.template', 'the pod template'],
  ['spec.jobTemplate', 'the Job template'],
  ['spec.selector', 'the selector'],
  ['spec.ports', 'the ports'],
  ['spec.rules', 'the rules'],
  ['spec.schedule', 'the schedule'],
  ['spec.strategy', 'the update strategy'],
  ['spec.updateStrategy', 'the update strategy'],
  ['spec.resources.requests.storage', 'the requested size'],
  ['spec.ephemeralContainers', 'the ephemeral containers'],
  ['spec.persistentVolumeReclaimPolicy', 'the reclaim policy'],
]
/** The API server and kubectl maintain these, so they are not what the user changed. */
const bookkeeping = [
  'metadata.generation',
  'metadata.managedFields',
  'metadata.resourceVersion',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
]

const startsWith = (path: FieldPath, prefix: string): boolean => `${path.join('.')}.`.startsWith(`${prefix}.`)

function partName(path: FieldPath): Prose {
  const known = partNames.find(([prefix]) => startsWith(path, prefix))
  if (known) return known[1]
  if (startsWith(path, 'spec.containers') && path[3] === 'image') return 'the image'
  if (startsWith(path, 'spec.containers') && path[3] === 'resources') return 'the resources'
  const depth = path[0] === 'spec' || path[0] === 'metadata' ? 2 : 1
  return prose`the field ${code(path.slice(0, depth).join('.'))}`
}

/**
 * Writes "the labels", or "the selector and the ports". The text is kept, because the history drops a write's versions
 * before its story.
 */
export const changedPartsText = perObject(({ change, sentFields }: WriteFacts): Prose | undefined => {
  if (!change?.before || !change.after) return undefined
  const paths = changesOf(change.before, change.after, sentFields).map(({ path }) => path)
  const parts = new Set(paths.filter((path) => !bookkeeping.some((prefix) => startsWith(path, prefix))).map(partName))
  if (parts.size === 0) return undefined
  return parts.size > partsMax ? 'several fields' : proseList([...parts])
})
