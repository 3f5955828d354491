import type {
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  FileKeySelector,
  ObjectFieldSelector,
  ResourceFieldSelector,
} from '../../../generated/types.ts'
import { fieldInvalid, fieldNotSupported, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import {
  isConfigMapKey,
  isDns1123Label,
  isDns1123Subdomain,
  isEnvVarName,
  isQualifiedName,
  maskTrailingDash,
} from '../../../machinery/names.ts'
import { upwardPathErrors } from '../fields/path-validation.ts'
import { canonical } from '../resources/resource-defaults.ts'

export function envErrors(env: readonly EnvVar[] | undefined, path: FieldPath): FieldError[] {
  if (!env) return []
  const errors: FieldError[] = []
  for (const [index, variable] of env.entries()) {
    const at = path.index(index)
    if (!variable.name) errors.push(fieldRequired(at.child('name')))
    else
      for (const message of isEnvVarName(variable.name))
        errors.push(fieldInvalid(at.child('name'), variable.name, message))
    if (variable.valueFrom) errors.push(...sourceErrors(variable.valueFrom, variable.value, at.child('valueFrom')))
  }
  return errors
}

function sourceErrors(source: EnvVarSource, value: string | undefined, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  let count = 0
  if (source.fieldRef) {
    count++
    errors.push(...fieldRefErrors(source.fieldRef, envFields, at.child('fieldRef')))
  }
  if (source.resourceFieldRef) {
    count++
    errors.push(...resourceFieldErrors(source.resourceFieldRef, false, at.child('resourceFieldRef')))
  }
  for (const field of ['configMapKeyRef', 'secretKeyRef'] as const) {
    const ref = source[field]
    if (!ref) continue
    count++
    for (const message of isDns1123Subdomain(ref.name ?? ''))
      errors.push(fieldInvalid(at.child(field, 'name'), ref.name ?? '', message))
    if (!ref.key) errors.push(fieldRequired(at.child(field, 'key')))
    else
      for (const message of isConfigMapKey(ref.key)) errors.push(fieldInvalid(at.child(field, 'key'), ref.key, message))
  }
  if (source.fileKeyRef) {
    count++
    errors.push(...fileKeyErrors(source.fileKeyRef, at.child('fileKeyRef')))
  }
  if (count === 0)
    errors.push(
      fieldInvalid(
        at,
        '',
        'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
      ),
    )
  else if (value) errors.push(fieldInvalid(at, '', 'may not be specified when `value` is not empty'))
  else if (count > 1) errors.push(fieldInvalid(at, '', 'may not have more than one field specified at a time'))
  return errors
}

/** Validates a fileKeyRef, which reads a variable from an env file. */
function fileKeyErrors({ key, volumeName, path }: FileKeySelector, at: FieldPath): FieldError[] {
  return [
    ...(key
      ? isEnvVarName(key).map((message) => fieldInvalid(at.child('key'), key, message))
      : [fieldRequired(at.child('key'))]),
    ...(volumeName
      ? isDns1123Label(volumeName).map((message) => fieldInvalid(at.child('volumeName'), volumeName, message))
      : [fieldRequired(at.child('volumeName'))]),
    ...(path ? upwardPathErrors(path, at.child('path')) : [fieldRequired(at.child('path'))]),
  ]
}

export function envFromErrors(sources: readonly EnvFromSource[] | undefined, path: FieldPath): FieldError[] {
  if (!sources) return []
  const errors: FieldError[] = []
  for (const [index, source] of sources.entries()) {
    const at = path.index(index)
    if (source.prefix)
      for (const message of isEnvVarName(source.prefix))
        errors.push(fieldInvalid(at.child('prefix'), source.prefix, message))
    let count = 0
    for (const field of ['configMapRef', 'secretRef'] as const) {
      const ref = source[field]
      if (!ref) continue
      count++
      if (!ref.name) errors.push(fieldRequired(at.child(field, 'name')))
      else
        // Upstream validates this name as a prefix.
        for (const message of isDns1123Subdomain(maskTrailingDash(ref.name)))
          errors.push(fieldInvalid(at.child(field, 'name'), ref.name, message))
    }
    if (count === 0) errors.push(fieldInvalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'))
    else if (count > 1) errors.push(fieldInvalid(path, '', 'may not have more than one field specified at a time'))
  }
  return errors
}

const envFields = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
]
export const volumeFields = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
]
const known = new Set([...envFields, ...volumeFields, 'spec.restartPolicy', 'spec.schedulerName', 'status.phase'])

/** Validates a fieldRef: `metadata.labels['app']` or one of `supported`. */
export function fieldRefErrors(ref: ObjectFieldSelector, supported: readonly string[], at: FieldPath): FieldError[] {
  if (!ref.apiVersion) return [fieldRequired(at.child('apiVersion'))]
  if (!ref.fieldPath) return [fieldRequired(at.child('fieldPath'))]
  const path = at.child('fieldPath')
  const subscripted = /^(.+?)\['(.*)'\]$/.exec(ref.fieldPath)
  const field = subscripted?.[1] ?? (ref.fieldPath === 'spec.host' ? 'spec.nodeName' : ref.fieldPath)
  const unconvertible = (why: string): FieldError[] => [
    fieldInvalid(path, ref.fieldPath, `error converting fieldPath: ${why}`),
  ]
  if (ref.apiVersion !== 'v1') return unconvertible(`unsupported pod version: ${ref.apiVersion}`)
  if (subscripted && field !== 'metadata.annotations' && field !== 'metadata.labels')
    return unconvertible(`field label does not support subscript: ${ref.fieldPath}`)
  if (!known.has(field)) return unconvertible(`field label not supported: ${field}`)
  if (subscripted) {
    const key = subscripted[2] as string
    return isQualifiedName(field === 'metadata.annotations' ? key.toLowerCase() : key).map((message) =>
      fieldInvalid(at, key, message),
    )
  }
  return supported.includes(field) ? [] : [fieldNotSupported(path, field, supported)]
}

const resourceFields = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
]
const byteDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei']

/** Validates a resourceFieldRef. In volumes, containerName is required. */
export function resourceFieldErrors(ref: ResourceFieldSelector, inVolume: boolean, at: FieldPath): FieldError[] {
  const { resource = '' } = ref
  const hugePages = /^(limits|requests)\.hugepages-/.test(resource)
  const isKnown = hugePages || resourceFields.includes(resource)
  const errors: FieldError[] = []
  if (inVolume && !ref.containerName) errors.push(fieldRequired(at.child('containerName')))
  else if (!resource) errors.push(fieldRequired(at.child('resource')))
  else if (!isKnown) errors.push(fieldNotSupported(at.child('resource'), resource, resourceFields))
  const divisor = canonical(ref.divisor ?? '0')
  if (divisor === '0' || !isKnown) return errors
  const [allowed, noun] = resource.endsWith('.cpu')
    ? [['1m', '1'], 'cpu']
    : [byteDivisors, resource.endsWith('.memory') ? 'memory' : hugePages ? 'hugepages' : 'local ephemeral storage']
  const detail = `only divisor's values ${allowed.join(noun === 'cpu' ? ' and ' : ', ')} are supported with the ${noun} resource`
  return allowed.includes(divisor) ? errors : [...errors, fieldInvalid(at.child('divisor'), resource, detail)]
}
