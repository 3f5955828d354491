import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import { referenceTo, type ApiObject, type ObjectReference } from '../../../../main/explain/objects/object.ts'

/** One end of a crossing, read as "`words` `name`", with a `note` under it. */
export interface End {
  readonly words?: string
  /** From the cluster, or what a client would type. */
  readonly name?: string
  readonly reference?: ObjectReference | undefined
  readonly note?: string
}

/** A name, right or connection that reaches the namespace's edge. */
export interface Crossing {
  readonly direction: 'in' | 'out' | 'both'
  /** `closed` is how it should be, and `failing` stops something that tries to cross. */
  readonly state: 'open' | 'closed' | 'failing'
  readonly outside: End
  readonly inside: End
  /** The field that decides it. */
  readonly source?: { readonly object: ApiObject; readonly path: FieldPath } | undefined
  /** What the verdict says of it. */
  readonly sentence?: string
}

export const endOf = (object: ApiObject, note = ''): End => ({
  words: object.kind,
  name: object.metadata.name,
  reference: referenceTo(object),
  note,
})

/** `a`, `a, b`, or `a, b +3`. */
export function namesText(names: readonly string[], max = 2): string {
  return names.slice(0, max).join(', ') + (names.length > max ? ` +${names.length - max}` : '')
}

const endText = ({ words, name, note }: End): string => [words, name, note && `(${note})`].filter(Boolean).join(' ')

export const stateTexts: Readonly<Record<Crossing['state'], string>> = {
  open: 'crosses the edge',
  closed: 'stops at the edge',
  failing: 'fails at the edge',
}

export function crossingText({ direction, state, outside, inside }: Crossing): string {
  const [from, to] = direction === 'out' ? [inside, outside] : [outside, inside]
  return `${endText(from)} ${direction === 'both' ? 'and' : 'to'} ${endText(to)}: ${stateTexts[state]}`
}
