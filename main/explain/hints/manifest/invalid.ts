/** Says why the API server found an object invalid, from its kind's rules and the stored object. */
import type { LabelSelector, PodSpec } from '../../../api/generated/types.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { code, didYouMean, listOf, only, plain } from '../base/advice.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import { changeAtSource } from '../base/owners.ts'
import { anyShape, type Shape } from '../base/shape.ts'
import { validationErrors } from '../base/validation.ts'
import { celMistake } from './cel.ts'

export interface InvalidField {
  readonly field: string
  /** It starts with a marked name or a small letter, so that it can follow a line number. */
  readonly text: string
  readonly isImmutable?: boolean
  /** A value, and the one that was probably meant. */
  readonly typo?: readonly [from: string, to: string] | undefined
}

interface Workload {
  readonly spec?: PodSpec & {
    readonly selector?: LabelSelector
    readonly template?: { readonly metadata?: { readonly labels?: Record<string, string> }; readonly spec?: PodSpec }
  }
}

const stepsOf = (field: string): string[] => field.match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? []
const childOf = (value: unknown, step: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[step] : undefined
const valueAt = (object: unknown, field: string): unknown => stepsOf(field).reduce(childOf, object)
const pairs = (labels: object | undefined): string =>
  Object.entries(labels ?? {})
    .map((pair) => pair.join('='))
    .join(',')
const shown = (value: unknown): string => code(typeof value === 'string' ? value : JSON.stringify(value))

/** Quotes a part of the API server's message as a sentence, without its full stop. */
export const serverSays = (message: string): string => `The API server says “${message.replace(/\.$/, '')}”`

/** Copies an object with another value in a field. The copy is unchanged if the field's parent is missing. */
function withField(object: KubeObject, field: string, value: unknown): KubeObject {
  const steps = stepsOf(field)
  const copy = structuredClone(object)
  const parent = steps.slice(0, -1).reduce(childOf, copy)
  if (isObject(parent)) Object.assign(parent, { [steps.at(-1) ?? '']: value })
  return copy
}

function shapeAt(shape: Shape, step: string): Shape {
  if (shape.is === 'list') return shape.items
  return (shape.is === 'object' && shape.fields.get(step)?.()) || anyShape
}

/** Finds the deepest field under `field` that holds the first difference. Skips the fields that `isFree` accepts. */
function firstChange(
  before: unknown,
  after: unknown,
  field: string,
  isFree: (field: string) => boolean,
): string | undefined {
  if (jsonEqual(before ?? null, after ?? null) || isFree(field)) return undefined
  const isList = Array.isArray(before) && Array.isArray(after) && before.length === after.length
  if (!isList && !(isObject(before) && isObject(after))) return field
  for (const key of new Set([...Object.keys(after as object), ...Object.keys(before as object)])) {
    const found = firstChange(
      childOf(before, key),
      childOf(after, key),
      isList ? `${field}[${key}]` : `${field}.${key}`,
      isFree,
    )
    if (found) return found
  }
  return undefined
}

function immutable(
  cluster: ClusterState,
  resource: DiscoveredResource,
  object: KubeObject,
  old: KubeObject,
  error: FieldError,
): InvalidField {
  const isAllowedAlone = (field: string): boolean =>
    isObject(stepsOf(field).slice(0, -1).reduce(childOf, old)) &&
    validationErrors(resource, withField(old, field, valueAt(object, field)), old).length === 0
  const root =
    valueAt(old, error.field) === undefined && valueAt(object, error.field) === undefined ? 'spec' : error.field
  const field = firstChange(valueAt(old, root), valueAt(object, root), root, isAllowedAlone) ?? error.field
  const before = valueAt(old, field)
  const isShown = before !== undefined && typeof before !== 'object' && resource.kind !== 'Secret'
  const remedy = changeAtSource(cluster, old) ?? `Keep the old value, or create a new ${plain(resource.kind)}`
  const after = valueAt(object, field)
  const values = isShown && after !== undefined ? ` from ${shown(before)} to ${shown(after)}` : ''
  const text = `${code(field)} cannot be changed${values} after ${plain(resource.kind)} ${code(old.metadata.name)} has been created. ${remedy}`
  return { field, text, isImmutable: true }
}

/** Admission adds the volume for the ServiceAccount's token. */
const isOwnVolume = (name: string): boolean => !name.startsWith('kube-api-access-')

/** Explains two fields that must agree, but do not. */
function mismatch({ spec }: Workload, { field, type, badValue }: FieldError): string | undefined {
  const labels = spec?.template?.metadata?.labels
  if (field === 'spec.selector' && type === 'FieldValueRequired')
    return `${code('spec.selector.matchLabels')} is missing. Add it, with the same labels as the pod template${labels ? ` (${code(pairs(labels))})` : ''}`
  if (field === 'spec.template.metadata.labels' && spec?.selector?.matchLabels)
    return `the pod template's labels ${labels ? `(${code(pairs(labels))}) ` : ''}do not match the selector ${code(pairs(spec.selector.matchLabels))}. Give the template every label that the selector has`
  if (!/volumeMounts\[\d+\]\.name$/.test(field) || type !== 'FieldValueNotFound') return undefined
  const volumes = (spec?.template?.spec ?? spec)?.volumes?.map(({ name }) => name).filter(isOwnVolume) ?? []
  const remedy =
    volumes.length > 0 ? `Mount ${listOf(volumes, 'or')} instead, or add the volume` : 'Add it under `volumes`'
  return `the container mounts ${shown(badValue)}, but the pod has no volume of that name. ${remedy}`
}

const nameFaults: readonly (readonly [RegExp, string])[] = [
  [/[A-Z]/, 'capital letters'],
  [/_/, 'underscores'],
  [/ /, 'spaces'],
  [/\./, 'dots'],
]

/** Finds the closest name that the field accepts. Rules differ by kind and field, so the text names only what must go. */
function validName(
  resource: DiscoveredResource,
  object: KubeObject,
  field: string,
  typed: string,
): InvalidField | undefined {
  const plainName = typed.toLowerCase().replace(/[_ ]/g, '-')
  const name = [plainName, plainName.replaceAll('.', '-')].find(
    (each) =>
      each !== typed &&
      /^[a-z\d](?:[a-z\d.-]*[a-z\d])?$/.test(each) &&
      !validationErrors(resource, withField(object, field, each)).some((error) => error.field === field),
  )
  if (name === undefined) return undefined
  const faults = nameFaults.filter(([pattern]) => pattern.test(typed) && !pattern.test(name)).map(([, noun]) => noun)
  const text = `the name ${code(typed)} cannot contain ${proseList(faults, faults.length, 'or')}. Use ${code(name)} instead`
  return { field, text, typo: [typed, name] }
}

const cronFields = 'Write the minute first, and then the hour, the day of the month, the month and the day of the week'

export function invalidField(
  cluster: ClusterState,
  resource: DiscoveredResource,
  { errors, object, old }: RejectedWrite,
): InvalidField | undefined {
  const [error] = errors
  if (!error || !object) return undefined
  const { field, type, badValue, detail } = error
  if (old && resource.builtIn) {
    // What is valid in a new object, and invalid in an update, is a field that cannot change.
    const asNew = validationErrors(resource, object)
    const change = errors.find((each) => !asNew.some((other) => other.field === each.field && other.type === each.type))
    if (change) return immutable(cluster, resource, object, old, change)
  }
  const related = mismatch(object as Workload, error) ?? celMistake(field, badValue, detail)
  if (related) return { field, text: related }
  const shape = stepsOf(field).reduce(shapeAt, resource.shape())
  const values = shape.is === 'scalar' ? shape.values : undefined
  const meant = values && typeof badValue === 'string' ? only(nearestNames(badValue, values)) : undefined
  if (meant)
    return {
      field,
      text: `${code(field)} cannot be ${shown(badValue)}. ${didYouMean(meant)}`,
      typo: [String(badValue), meant],
    }
  const rule = plain(detail.replace(/ \(e\.g\..*|\n.*/s, '')).replace(/\.$/, '')
  const why = rule && `. ${/^(?:must|may|should|cannot) /.test(rule) ? `It ${rule}` : serverSays(rule)}`
  if (type === 'FieldValueRequired') return { field, text: `${code(field)} is required${why || '. Add it'}` }
  if (type === 'FieldValueDuplicate')
    return {
      field,
      text: `${code(field)} repeats ${shown(badValue)}, which must be unique. Change or remove one of the two`,
    }
  const renamed =
    /(?:^|\.)name$/.test(field) && typeof badValue === 'string' && validName(resource, object, field, badValue)
  if (renamed) return renamed
  const isShown =
    (typeof badValue === 'string' || typeof badValue === 'number') && badValue !== '' && resource.kind !== 'Secret'
  const form = field === 'spec.schedule' && resource.kind === 'CronJob' ? `. ${cronFields}` : ''
  return {
    field,
    text: `${code(field)} ${isShown ? `cannot be ${shown(badValue)}` : 'is not valid'}${why}${form}`,
  }
}
