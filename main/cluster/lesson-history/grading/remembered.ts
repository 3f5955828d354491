import { keyOf, type KubeObject } from '../../../api/machinery/object.ts'
import { changedFields, valueAt, type FieldChange } from './fields.ts'
import { restored, type Harm } from './harm.ts'
import { inOrderOf } from './list-order.ts'

/** One more of these has no effect on the others. One more policy, or one more of a workload's pods, may have. */
const scratchKinds = new Set(
  'ConfigMap CronJob DaemonSet Deployment Job Namespace Secret Service StatefulSet'.split(' '),
)
const restartKeys = ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt']
const appliedKeys = ['metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration']

/** An object, or a list as kubectl prints it. */
export type Remembered = KubeObject & { readonly items?: readonly KubeObject[] }

/**
 * What `now` would be without the harmless changes since `before`, for the lesson helper `unchanged`. A field that the
 * helper's JSONPath names is read by the check, so its change stays.
 */
export function withoutHarmless(before: Remembered, now: Remembered, jsonPath: string, harm: Harm): Remembered {
  if (before.items && now.items) {
    const id = (object: KubeObject): string => `${object.kind} ${keyOf(object)}`
    const known = new Map(before.items.map((item) => [id(item), item]))
    const items = now.items.flatMap((item) => {
      const old = known.get(id(item))
      if (old) return [withoutHarmless(old, item, jsonPath, harm)]
      return isScratch(item) ? [] : [item]
    })
    return { ...now, items }
  }
  const named = jsonPath.replaceAll('\\', '')
  const changes = changedFields(before, now)
  const harmless = changes.filter(
    (it) => !named.includes(it.keys.slice(-2).join('.')) && harm.isHarmless(it, before, now),
  )
  const traces = [restartKeys, appliedKeys].flatMap((keys) => changeAt(keys, before, now))
  // For a workload, a restart or an annotation counts as a generation too.
  const isSameWorkload = valueAt(now, ['spec', 'template']) !== undefined && harmless.length === changes.length
  const generation = isSameWorkload ? changeAt(['metadata', 'generation'], before, now) : []
  return inOrderOf(before, withoutEmptyMaps(restored([...harmless, ...traces, ...generation], before, now)))
}

function isScratch({ kind = '', metadata }: KubeObject): boolean {
  return kind === 'Pod' ? !metadata.ownerReferences : scratchKinds.has(kind)
}

function changeAt(keys: readonly string[], old: KubeObject, now: KubeObject): FieldChange[] {
  const [before, after] = [valueAt(old, keys), valueAt(now, keys)]
  return before === after ? [] : [{ path: keys.join('.'), keys, before, after }]
}

/** The API server leaves these out once they are empty. */
function withoutEmptyMaps(object: KubeObject): KubeObject {
  const text = JSON.stringify(object, (key, value: unknown) =>
    /^(labels|annotations|data|binaryData)$/.test(key) && JSON.stringify(value) === '{}' ? undefined : value,
  )
  return JSON.parse(text) as KubeObject
}
