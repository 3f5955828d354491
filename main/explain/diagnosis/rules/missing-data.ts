/** Finds where a pod names a ConfigMap, a Secret, a claim or a key that does not exist. */
import type { MissingData } from '../../../../preload/contract/object-failure.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { fieldAt, leavesOf, type FieldPath } from '../../objects/field-path.ts'
import { code, listStep, type Finding } from '../diagnosis.ts'
import type { Dependency } from '../../objects/relations/references.ts'
import { isKindName, type Snapshot, type Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import {
  alternativesText,
  checkNameText,
  correctTypoText,
  fixStep,
  namesOf,
  suggestionText,
  withoutValue,
} from './advice.ts'

type Pod = Stored<'Pod'>
type Advice = Pick<Finding, 'cause' | 'suspects' | 'next'>

/** The ends of the paths at which a pod names an object. */
const nameFields: Readonly<Record<Dependency['kind'], RegExp>> = {
  ConfigMap: /\.configMap(Ref|KeyRef)?\.name$/,
  Secret: /\.secret(Ref|KeyRef)?\.(name|secretName)$/,
  PersistentVolumeClaim: /\.persistentVolumeClaim\.claimName$/,
}

/** Lists the references to a kind that are not optional. `path` leads to the name. */
function referencesTo(pod: Pod, kind: Dependency['kind']): { path: FieldPath; name: string }[] {
  return leavesOf(pod.spec, ['spec'])
    .filter(({ path }) => nameFields[kind].test(path.join('.')) && !fieldAt(pod, [...path.slice(0, -1), 'optional']))
    .map(({ path, value }) => ({ path, name: String(value) }))
}

/** Says which namespace has an object that its own lacks. Empty if none does. */
export function namesakeText(kind: string, name: string, snapshot: Snapshot): Prose {
  const other = isKindName(kind) ? snapshot.list(kind).find(({ metadata }) => metadata.name === name) : undefined
  return other ? prose` Namespace ${code(other.metadata.namespace)} has a ${kind} with that name.` : ''
}

export function missingObject(pod: Pod, kind: Dependency['kind'], name: string, snapshot: Snapshot): Advice {
  const { namespace = '' } = pod.metadata
  const names = namesOf(snapshot, kind, namespace)
  const near = nearestName(name, names)
  const hint = (!near && namesakeText(kind, name, snapshot)) || suggestionText(name, names)
  const reference = referencesTo(pod, kind).find((each) => each.name === name)
  const suspect = reference && podField(pod, reference.path, snapshot)
  return {
    cause: prose`The pod needs ${kind} ${code(name)}, which does not exist in namespace ${code(namespace)}.${hint}`,
    suspects: [...(suspect ? [suspect] : []), ...(near ? [] : [{ target: { group: '', kind, namespace, name } }])],
    next:
      suspect && near
        ? fixStep(suspect, correctTypoText(name, near), pod, snapshot)
        : listStep(`${kind.toLowerCase()}s`, namespace, checkNameText(kind)),
  }
}

/** Explains a missing object or key. `opening` is a clause that says what fails. */
export function missingData(pod: Pod, missing: MissingData, opening: Prose, snapshot: Snapshot): Advice | undefined {
  const { namespace } = pod.metadata
  const { kind } = missing
  if (missing.reason === 'missing-object')
    return snapshot.get(kind, missing.name, namespace) ? undefined : missingObject(pod, kind, missing.name, snapshot)
  const { key } = missing
  for (const { path, name } of referencesTo(pod, kind)) {
    const parent = path.slice(0, -1)
    const use = leavesOf(fieldAt(pod, parent), parent).find((leaf) => leaf.path.at(-1) === 'key' && leaf.value === key)
    const source = snapshot.get(kind, name, namespace)
    const keys = Object.keys(source?.data ?? {})
    if (!use || keys.includes(key)) continue
    const suspect = podField(pod, use.path, snapshot)
    const near = nearestName(key, keys)
    const otherEnd = source && withoutValue(fieldOf(source, near ? ['data', near] : ['data']))
    const correction = near ? correctTypoText(key, near) : "Correct the key's name"
    return {
      cause: prose`${opening}, because ${kind} ${code(name)} has no key ${code(key)}.${alternativesText(key, keys, 'key')}`,
      suspects: otherEnd ? [suspect, otherEnd] : [suspect],
      next:
        near || !otherEnd
          ? fixStep(suspect, correction, pod, snapshot)
          : fixStep(otherEnd, prose`Add key ${code(key)} to the ${kind}`, pod, snapshot),
    }
  }
  return undefined
}
