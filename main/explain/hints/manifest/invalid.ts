/** Says why the API server found an object invalid, from its kind's rules and the stored object. */
import type { LabelSelector, PodSpec } from '../../../api/generated/types.ts'
import { sortedJson } from '../../../api/machinery/codec/sorted-json.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { isObject, setOwn } from '../../../api/machinery/json-value.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, plain } from '../base/advice.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import { changeAtSource } from '../base/owners.ts'
import { anyShape, type Shape } from '../base/shape.ts'
import { servedKind, validate, validationErrors } from '../base/validation.ts'
import { acceptedSpelling, acceptedValues } from './accepted-values.ts'
import { celMistake } from './cel.ts'
import { shownField } from './field-names.ts'

export interface InvalidField {
  readonly field: string
  /** It starts with a marked name or a small letter, so that it can follow a line number. */
  readonly text: Prose
  readonly isImmutable?: boolean
  /** A value, and the one that was probably meant. */
  readonly typo?: readonly [from: string, to: string] | undefined
  /** The value is a number that was written as a string. */
  readonly isQuoted?: boolean
}

interface Workload {
  readonly spec?: PodSpec & {
    readonly selector?: LabelSelector
    readonly template?: { readonly metadata?: { readonly labels?: Record<string, string> }; readonly spec?: PodSpec }
  }
}

export const stepsOf = (field: string): string[] => field.match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? []
export const childOf = (value: unknown, step: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[step] : undefined
export const valueAt = (object: unknown, field: string): unknown => stepsOf(field).reduce(childOf, object)
/** Writes a field's path so that `stepsOf` can read it. */
export const fieldBelow = (field: string, step: string, isIndex = false): string =>
  isIndex || step.includes('.') ? `${field}[${step}]` : field ? `${field}.${step}` : step
const pairs = (labels: object | undefined): string =>
  Object.entries(labels ?? {})
    .map((pair) => pair.join('='))
    .join(',')
const shown = (value: unknown): Prose => code(typeof value === 'string' ? value : JSON.stringify(value))

/** Quotes a part of the API server's message as a sentence, without its full stop. */
export const serverSays = (message: string): string => `The API server says “${message.replace(/\.$/, '')}”`

/** Copies an object with another value in a field. The copy is unchanged if the field's parent is missing. */
function withField(object: KubeObject, field: string, value: unknown): KubeObject {
  const steps = stepsOf(field)
  const copy = structuredClone(object)
  const parent = steps.slice(0, -1).reduce(childOf, copy)
  const key = steps.at(-1) ?? ''
  if (isObject(parent) && value === undefined) delete parent[key]
  else if (isObject(parent)) setOwn(parent, key, value)
  return copy
}

function shapeAt(shape: Shape, step: string): Shape {
  if (shape.is === 'list') return shape.items
  return (shape.is === 'object' && shape.fields.get(step)?.()) || anyShape
}

/** Whether two lists can be compared item by item. A patch moves an item whose merge key has changed. */
function linesUp(before: readonly unknown[], after: readonly unknown[]): boolean {
  if (before.length !== after.length) return false
  const known = new Set(before.filter(isObject).map(sortedJson))
  return after.every((item, at) => jsonEqual(item, before[at]) || !known.has(sortedJson(item)))
}

/** Finds the deepest fields under `field` that differ. Skips the fields that `isFree` accepts. */
function* changes(
  before: unknown,
  after: unknown,
  field: string,
  isFree: (field: string) => boolean,
): Generator<string, undefined> {
  if (jsonEqual(before ?? null, after ?? null) || isFree(field)) return
  const isList = Array.isArray(before) && Array.isArray(after) && linesUp(before, after)
  if (!isList && !(isObject(before) && isObject(after))) return void (yield field)
  // A list item with another name is another item, whatever else differs.
  if (field.endsWith(']') && childOf(before, 'name') !== childOf(after, 'name')) return void (yield `${field}.name`)
  for (const key of new Set([...Object.keys(after as object), ...Object.keys(before as object)]))
    yield* changes(childOf(before, key), childOf(after, key), fieldBelow(field, key, isList), isFree)
}

/** Finds the changed fields behind an error that only an update has. It may name a whole `spec`. */
export function immutableFields(
  resource: DiscoveredResource,
  object: KubeObject,
  old: KubeObject,
  error: FieldError,
  countMax: number,
): string[] {
  const isAllowedAlone = (field: string): boolean =>
    isObject(stepsOf(field).slice(0, -1).reduce(childOf, old)) &&
    validationErrors(resource, withField(old, field, valueAt(object, field)), old).length === 0
  const root =
    valueAt(old, error.field) === undefined && valueAt(object, error.field) === undefined ? 'spec' : error.field
  const fields: string[] = []
  for (const field of changes(valueAt(old, root), valueAt(object, root), root, isAllowedAlone))
    if (fields.push(field) === countMax) break
  return fields
}

export function immutableText(
  cluster: ClusterState,
  { kind }: DiscoveredResource,
  object: KubeObject,
  old: KubeObject,
  field: string,
  replacement = `create a new ${plain(kind)}`,
): Prose {
  const [before, after] = [valueAt(old, field), valueAt(object, field)]
  const isShown = before !== undefined && typeof before !== 'object' && kind !== 'Secret'
  const remedy = changeAtSource(cluster, old) ?? `Keep the old value, or ${replacement}`
  const values = isShown && after !== undefined ? prose` from ${shown(before)} to ${shown(after)}` : ''
  return prose`${code(field)} cannot be changed${values} after ${plain(kind)} ${code(old.metadata.name)} has been created. ${remedy}`
}

/** Admission adds the volume for the ServiceAccount's token. */
const isOwnVolume = (name: string): boolean => !name.startsWith('kube-api-access-')

/** Explains two fields that must agree, but do not. */
function mismatch({ spec }: Workload, { field, type, badValue }: FieldError): Prose | undefined {
  const labels = spec?.template?.metadata?.labels
  if (field === 'spec.selector' && type === 'FieldValueRequired')
    return prose`${code('spec.selector.matchLabels')} is missing. Add it, with the same labels as the pod template${labels ? prose` (${code(pairs(labels))})` : ''}`
  if (field === 'spec.template.metadata.labels' && spec?.selector?.matchLabels)
    return prose`the pod template's labels ${labels ? prose`(${code(pairs(labels))}) ` : ''}do not match the selector ${code(pairs(spec.selector.matchLabels))}. Give the template every label that the selector has`
  if (!/volumeMounts\[\d+\]\.name$/.test(field) || type !== 'FieldValueNotFound') return undefined
  const volumes = (spec?.template?.spec ?? spec)?.volumes?.map(({ name }) => name).filter(isOwnVolume) ?? []
  const remedy =
    volumes.length > 0 ? prose`Mount ${listOf(volumes, 'or')} instead, or add the volume` : 'Add it under `volumes`'
  return prose`the container mounts ${shown(badValue)}, but the pod has no volume of that name. ${remedy}`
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
  const kind = servedKind(resource)
  if (!kind) return undefined
  const plainName = typed.toLowerCase().replace(/[_ ]/g, '-')
  const name = [plainName, plainName.replaceAll('.', '-')].find(
    (each) =>
      each !== typed &&
      /^[a-z\d](?:[a-z\d.-]*[a-z\d])?$/.test(each) &&
      !validate(kind, withField(object, field, each)).errors.some((error) => error.field === field),
  )
  if (name === undefined) return undefined
  const faults = nameFaults.filter(([pattern]) => pattern.test(typed) && !pattern.test(name)).map(([, noun]) => noun)
  const text = prose`the name ${code(typed)} cannot contain ${proseList(faults, faults.length, 'or')}. Use ${code(name)} instead`
  return { field, text, typo: [typed, name] }
}

const cronFields = 'Write the minute first, and then the hour, the day of the month, the month and the day of the week'

const detailLengthMax = 240
const ruleSubject = /^\S* in body |^a (?:lowercase RFC 1123 \w+|DNS-1035 label|valid [a-z ]+?) (?=must )/
/** The detail of a missing field's error that says no more than that. */
const emptinessRule = /^(?:can ?not|must not|may not) be empty$/

/** Finds the values that an error lists as the only ones allowed. */
function supportedValues({ detail }: FieldError): string[] | undefined {
  const list = /^(?:supported|valid) values: (".*")$/.exec(detail)?.[1]
  return list?.slice(1, -1).split('", "')
}

/** Words an error's detail as a sentence, without the examples, patterns and dumps that upstream adds. */
function ruleText(error: FieldError, allowed: readonly string[] | undefined): Prose {
  const values = allowed?.filter((each) => each !== '')
  if (values) return prose`It must be ${listOf(values, 'or', 8)}`
  if (error.type === 'FieldValueRequired' && emptinessRule.test(error.detail)) return ''
  const detail = error.detail.replace(ruleSubject, '')
  if (detail.startsWith("should match '"))
    return prose`It does not have the form that its CustomResourceDefinition requires. ${code('kubectl explain')} describes the field`
  const whole = detail.replace(/,? \(?(?:e\.g\.|regex used for validation).*|\n.*/s, '').replace(/[.:]$/, '')
  const rule = plain(whole.replaceAll('`', "'").slice(0, detailLengthMax)) + (whole.length > detailLengthMax ? '…' : '')
  return rule && (/^(?:must|may|should|cannot) /.test(rule) ? `It ${rule}` : serverSays(rule))
}

/** Says what is wrong with a field that holds `stored`. */
function faultText({ kind, builtIn }: DiscoveredResource, { type, badValue }: FieldError, stored: unknown): Prose {
  if (type === 'FieldValueTooLong' || type === 'FieldValueTooMany') return 'is too long'
  if (type === 'FieldValueForbidden') return 'is not allowed here'
  const isScalar = typeof badValue === 'string' || typeof badValue === 'number'
  // The error of a custom resource's CEL rule has the value's type in place of the value.
  if (!isScalar || kind === 'Secret' || (!builtIn && stored !== badValue)) return 'is not valid'
  if (typeof stored === 'object') return badValue === '' ? 'is not valid' : prose`cannot have ${shown(badValue)}`
  return badValue === '' ? 'cannot be empty' : prose`cannot be ${shown(badValue)}`
}

/** Explains one error that the object would also have if it were new. The text calls the error's field `field`. */
export function explainError(
  resource: DiscoveredResource,
  object: KubeObject,
  error: FieldError,
  field = error.field,
): InvalidField {
  const { type, badValue, detail } = error
  const related = mismatch(object as Workload, error) ?? celMistake(field, badValue, detail)
  if (related) return { field, text: related }
  const subject = field === '' ? `this ${plain(resource.kind)}` : shownField(field)
  if (typeof badValue === 'string' && /^\d+$/.test(badValue) && detail.startsWith('must contain at least one letter'))
    return {
      field,
      text: prose`${subject} is in quotes, so it is read as a port's name. Remove the quotes`,
      isQuoted: true,
    }
  const shape = stepsOf(field).reduce(shapeAt, resource.shape())
  const isUnlisted = type === 'FieldValueInvalid' && resource.kind !== 'Secret'
  const allowed = supportedValues(error) ?? (isUnlisted ? acceptedValues(resource, object, error) : undefined)
  const values = allowed ?? (shape.is === 'scalar' ? shape.values : undefined)
  const near = values && typeof badValue === 'string' ? only(nearestNames(badValue, values)) : undefined
  const meant = near ?? (isUnlisted ? acceptedSpelling(resource, object, error) : undefined)
  if (meant)
    return {
      field,
      text: prose`${subject} cannot be ${shown(badValue)}. ${didYouMean(meant)}`,
      typo: [String(badValue), meant],
    }
  const rule = ruleText(error, allowed)
  const why = rule && prose`. ${rule}`
  const stored = valueAt(object, field)
  if (type === 'FieldValueRequired' && rule && isObject(stored) && Object.keys(stored).length > 0)
    return { field, text: prose`${subject} is incomplete${why}` }
  if (type === 'FieldValueRequired') return { field, text: prose`${subject} is required${why || '. Add it'}` }
  if (type === 'FieldValueDuplicate') {
    const repeated = typeof badValue === 'object' ? 'an earlier entry' : shown(badValue)
    return { field, text: prose`${subject} repeats ${repeated}, which must be unique. Change or remove one of the two` }
  }
  const renamed =
    /(?:^|\.)name$/.test(error.field) &&
    typeof badValue === 'string' &&
    validName(resource, object, error.field, badValue)
  if (renamed) return renamed
  const isCron = field === 'spec.schedule' && resource.kind === 'CronJob' && !detail.includes('TZ')
  return {
    field,
    text: prose`${subject} ${faultText(resource, error, stored)}${why}${isCron ? `. ${cronFields}` : ''}`,
  }
}

/** Tells the errors that only an update has: what is valid in a new object, and invalid in an update, cannot change. */
export function updateOnlyTest(asNew: readonly FieldError[]): (error: FieldError) => boolean {
  const keyOf = ({ field, type }: FieldError): string => `${type} ${field}`
  const known = new Set(asNew.map(keyOf))
  return (error) => !known.has(keyOf(error))
}

/** Explains the main error of a refused write. */
export function invalidField(
  cluster: ClusterState,
  resource: DiscoveredResource,
  { errors, object, old }: RejectedWrite,
): InvalidField | undefined {
  const [error] = errors
  if (!error || !object) return undefined
  const change = old && resource.builtIn && errors.find(updateOnlyTest(validationErrors(resource, object)))
  if (!change) return explainError(resource, object, error)
  const field = immutableFields(resource, object, old, change, 1)[0] ?? change.field
  return { field, text: immutableText(cluster, resource, object, old, field), isImmutable: true }
}
