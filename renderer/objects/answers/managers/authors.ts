import { listText } from '../../../dashboards/picture/words.ts'
import { managedFieldsOf } from '../../../../main/explain/objects/field-managers.ts'
import { pathText } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { instantText, sentences } from '../frame/effects.ts'
import type { ManagedLine } from './managed-lines.ts'
import { doubtOf, noManager, originOf, type Origin } from './origins.ts'

export interface AuthoredLine extends ManagedLine {
  /** The managers, or else what is known to have set it. Empty for the key of nested fields. */
  readonly authors: readonly string[]
  readonly origin?: Origin | undefined
  readonly doubt?: Origin | undefined
}

/** Testing for a default copies the object, so a long one is tested only as far as this. */
const testedLinesMax = 600

/** Without a reader, it says only what managedFields says. */
export function withAuthors(object: ApiObject, lines: readonly ManagedLine[], reader?: ObjectReader): AuthoredLine[] {
  const entries = managedFieldsOf(object)
  return lines.map((line, index) => {
    const own = line.managers.map((each) => entries[each]!)
    const authors = [...new Set(own.map(({ manager = '' }) => manager))]
    if (!line.value) return { ...line, authors }
    if (own.length > 0) {
      const isApplied = own.some(({ operation }) => operation === 'Apply')
      return {
        ...line,
        authors,
        doubt: index < testedLinesMax ? reader && doubtOf(object, line.steps, reader, isApplied) : undefined,
      }
    }
    const origin = reader && entries.length > 0 ? originOf(object, line.steps, reader) : undefined
    return { ...line, origin, authors: [origin?.label ?? noManager] }
  })
}

function controllerText({ metadata }: ApiObject): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller)
  return owner && owner.kind !== 'Node'
    ? `It belongs to ${owner.kind} ${owner.name}, so lasting changes are made there.`
    : undefined
}

export function fieldVerdict(object: ApiObject, line: AuthoredLine, now: number): string {
  const path = pathText(line.steps)
  if (line.origin) return `${path} ${line.origin.text}`
  const [entry] = line.managers.map((index) => managedFieldsOf(object)[index]!)
  const at = Date.parse(entry?.time ?? '')
  const through = entry?.subresource ? `, through the ${entry.subresource} subresource` : ''
  return sentences(
    `${path} was set by ${listText(line.authors)}${through}.`,
    line.doubt?.text,
    line.authors.length === 1 && at > 0 && `That manager last changed the object ${instantText(at, now)}.`,
    line.steps[0] === 'spec' && line.authors.includes('kube-controller-manager') && !through && controllerText(object),
  )
}

export function objectVerdict(object: ApiObject, lines: readonly AuthoredLine[]): string {
  if (managedFieldsOf(object).length === 0) return "This object has no record of its fields' managers."
  const set = lines.filter(({ value, steps }) => value && steps[0] !== 'status')
  const managers = [...new Set(set.flatMap(({ origin, authors }) => (origin ? [] : authors)))]
  const labels = new Set(set.flatMap(({ origin }) => origin?.label ?? []))
  const isBound = labels.delete('scheduler (Binding)')
  const isUnknown = labels.delete(noManager)
  return sentences(
    managers.length > 0 ? `${listText(managers)} set its fields.` : 'No client has set a field outside its status.',
    labels.size > 0 && 'The API server added others.',
    isBound && 'The scheduler set spec.nodeName, through a Binding.',
    isUnknown && 'Some have no recorded manager.',
    controllerText(object),
  )
}
