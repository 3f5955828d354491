/** Reduces an object's errors to their causes. One wrong value often fails several rules. */
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import type { Document } from './document.ts'
import { unspacedKeys } from './fields.ts'
import { isWithin, textOf, type EntryPlace, type Places } from './validate-place.ts'

export interface ErrorCause extends EntryPlace {
  readonly error: FieldError
  /** Set if the error is about a change to the live object: the field that has changed. */
  readonly changed?: string
}

const isMismatch = ({ error }: ErrorCause): boolean =>
  /^spec\.template\.metadata\.labels$/.test(error.field) && error.detail.includes('does not match template')

const isLostMount = ({ error }: ErrorCause): boolean =>
  /\.volume(?:Mount|Device)s\[\d+\]\.name$/.test(error.field) && error.type === 'FieldValueNotFound'

/** Whether it stands on one written value or key. */
const isExact = ({ entry, part }: EntryPlace): boolean =>
  entry !== undefined && (part === 'key' || (part === 'value' && textOf(entry) !== undefined))

function followsFrom(cause: ErrorCause, other: ErrorCause): boolean {
  if (isMismatch(cause))
    return !isMismatch(other) && /^spec\.(?:selector|template\.(?:metadata\.)?labels)/.test(other.error.field)
  // Validation leaves an invalid volume out of those that can be mounted.
  if (isLostMount(cause)) return /\.volumes\[/.test(other.error.field)
  if (cause.error.detail.startsWith('some validation rules were not checked')) return true
  if (isMismatch(other) || isLostMount(other)) return false
  if (/ limit of \S+$/.test(cause.error.detail))
    return other.field === cause.field.replace(/\.requests(?=[.[])/, '.limits')
  const isVague = cause.part === 'value' && !isExact(cause) && cause.error.type === 'FieldValueInvalid'
  const [path, below] = [cause.entry?.path ?? '', other.entry?.path ?? '']
  // A default has copied the other's value.
  if (cause.part === 'missing' && cause.error.type === 'FieldValueInvalid')
    return isExact(other) && other.entry?.parent === path && other.error.detail === cause.error.detail
  return isVague && isWithin(below, path) && (below !== path || other.part === 'missing')
}

/** Moves a mismatch of selector and template to the label that differs, on the side that the object's labels oppose. */
function atDifferingLabel(places: Places, cause: ErrorCause): ErrorCause {
  const selector = places.at('spec.selector.matchLabels') ?? places.at('spec.selector')
  for (const wanted of selector ? places.childrenOf(selector) : []) {
    const [given, own] = ['spec.template.metadata', 'metadata'].map((at) => places.at(`${at}.labels.${wanted.key}`))
    if (textOf(wanted) === undefined || (given && textOf(given) === textOf(wanted))) continue
    if (!given) {
      const labels = places.at('spec.template.metadata.labels')
      const keys = labels ? places.childrenOf(labels) : []
      const near = places.at(
        `${labels?.path}.${nearestName(
          wanted.key,
          keys.map(({ key }) => key),
        )}`,
      )
      const isSelectorWrong = near && !own && (places.at(`metadata.labels.${near.key}`) || /[A-Z]/.test(wanted.key))
      return near ? { ...cause, entry: isSelectorWrong ? wanted : near, part: 'key' } : cause
    }
    const name = places.at('metadata.name')
    const isTemplateRight = [own, name].some((each) => each && textOf(each) === textOf(given))
    return { ...cause, entry: isTemplateRight ? wanted : given, part: 'value' }
  }
  return cause
}

export function rootCauses(document: Document, places: Places, all: readonly ErrorCause[]): ErrorCause[] {
  // A field that is unknown or lacks its space is dropped, which can break any rule but one about another written value.
  const isWhole = unspacedKeys(document).length === 0
  const refused = document.problems.filter(({ type }) => type !== 'repeated')
  const stands = (cause: ErrorCause): boolean =>
    (isWhole && refused.length === 0) ||
    (isExact(cause) &&
      (isWhole || cause.entry?.node.text !== '') &&
      !isLostMount(cause) &&
      !refused.some(({ path }) => isWithin(cause.entry?.path ?? '', path)))
  const seen = new Set<string>()
  return all
    .filter((cause) => stands(cause) && !all.some((other) => other !== cause && followsFrom(cause, other)))
    .map((cause) => (isMismatch(cause) ? atDifferingLabel(places, cause) : cause))
    .filter(({ entry, part, error, changed }) => {
      const key = `${entry?.path} ${part === 'missing' ? (changed ?? error.field) : ''}`
      return !seen.has(key) && seen.add(key)
    })
}
