/** Validation of the annotations that Kubernetes interprets on pods and pod templates. */
import type { Pod, PodSpec, Toleration } from '../../../generated/types.ts'
import { DecodeError, parseJson } from '../../../machinery/codec/json.ts'
import { fieldForbidden, fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isObject } from '../../../machinery/json-value.ts'
import { mirrorAnnotation } from '../../../machinery/pod.ts'
import { appArmorPrefix, profileAnnotationErrors } from './profile-annotations.ts'
import { validateTolerations } from './toleration-validation.ts'

const deletionCostKey = 'controller.kubernetes.io/pod-deletion-cost'
const tolerationsKey = 'scheduler.alpha.kubernetes.io/tolerations'

export function podAnnotationErrors(
  annotations: Readonly<Record<string, string>> | undefined,
  spec: PodSpec,
  at: FieldPath,
): FieldError[] {
  if (!annotations) return []
  const errors: FieldError[] = []
  const { [mirrorAnnotation]: mirror, [tolerationsKey]: tolerations, [deletionCostKey]: cost } = annotations
  if (mirror !== undefined && !spec.nodeName)
    errors.push(
      fieldInvalid(at.key(mirrorAnnotation), mirror, 'must set spec.nodeName if mirror pod annotation is set'),
    )
  if (tolerations) errors.push(...tolerationsErrors(tolerations, at))
  if (cost !== undefined && (!/^(?:0|-\d+|[1-9]\d*)$/.test(cost) || Number(cost) !== (Number(cost) | 0)))
    errors.push(fieldInvalid(at.key(deletionCostKey), cost, 'must be a 32bit integer'))
  return [...errors, ...profileAnnotationErrors(annotations, spec, at)]
}

function tolerationsErrors(text: string, at: FieldPath): FieldError[] {
  try {
    return validateTolerations(parseTolerations(text), at.child(tolerationsKey))
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return [fieldInvalid(at, tolerationsKey, error.message)]
  }
}

const tolerationFields = { key: 'string', operator: 'string', value: 'string', effect: 'string' }

function parseTolerations(text: string): Toleration[] {
  const list = parseJson(text) ?? []
  const mismatch = (value: unknown, goType: string): DecodeError => {
    const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
    return new DecodeError(`json: cannot unmarshal ${kind} into Go value of type ${goType}`)
  }
  if (!Array.isArray(list)) throw mismatch(list, '[]core.Toleration')
  return list.map((item: unknown): Toleration => {
    const toleration = item ?? {}
    if (!isObject(toleration)) throw mismatch(toleration, 'core.Toleration')
    for (const [field, type] of Object.entries({ ...tolerationFields, tolerationSeconds: 'number' }))
      if (toleration[field] != null && typeof toleration[field] !== type)
        throw mismatch(toleration[field], type === 'number' ? 'int64' : type)
    return toleration
  })
}

/** The AppArmor and mirror annotations are immutable, through every subresource too. */
export function podAnnotationUpdateErrors(pod: Pod, old: Pod): FieldError[] {
  const at = fieldPath('metadata', 'annotations')
  const [is = {}, was = {}] = [pod.metadata.annotations, old.metadata.annotations]
  const errors: FieldError[] = []
  const refuse = (key: string, change: string): void => {
    if (key.startsWith(appArmorPrefix))
      errors.push(fieldForbidden(at.key(key), `may not ${change} AppArmor annotations`))
    if (key === mirrorAnnotation) errors.push(fieldForbidden(at.key(key), `may not ${change} mirror pod annotation`))
  }
  for (const key in was) if (is[key] !== was[key]) refuse(key, 'remove or update')
  for (const key in is) if (was[key] === undefined) refuse(key, 'add')
  return [...errors, ...podAnnotationErrors(pod.metadata.annotations, pod.spec ?? { containers: [] }, at)]
}
