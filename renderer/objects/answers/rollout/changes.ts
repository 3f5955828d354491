import { changesBetween } from '../../../../main/api/machinery/object-changes.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { fieldAt, leavesOf, pathText, type FieldPath } from '../../../../main/explain/objects/field-path.ts'
import type { RolloutRevision } from './revisions.ts'

const restartKey = 'kubectl.kubernetes.io/restartedAt'

/** `spec.containers[0].env[2].value` becomes `env`, and `metadata.labels.app` becomes `labels`. */
const topicOf = (path: FieldPath): string =>
  pathText([(/ontainers$/.test(String(path[1])) ? path[3] : path[1]) ?? path[0] ?? ''])

/** What one revision changed in the pod template of another. */
export function changeText(from: RolloutRevision, to: RolloutRevision): string {
  // An added or removed part counts by its values, so that each has a topic.
  const changed = changesBetween(from.template, to.template).flatMap(({ path, before, after }) =>
    leavesOf(after ?? before, path).map((leaf) => leaf.path),
  )
  const [first] = changed
  if (!first) return `Revision ${to.number} has the same pod template as revision ${from.number}.`
  if (changed.every((path) => path.at(-1) === restartKey) && fieldAt(to.template, first) !== undefined)
    return `Revision ${to.number} restarts the pods, and changes nothing else.`
  const texts = changed.map((path) => {
    const [before, after] = [from, to].map(({ template }) => fieldAt(template, path))
    const isImage = path.at(-1) === 'image' && typeof before === 'string' && typeof after === 'string'
    return isImage ? `the image from ${before} to ${after}` : topicOf(path)
  })
  return `Revision ${to.number} changes ${listText([...new Set(texts)])}.`
}
