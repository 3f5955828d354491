import type { Directive } from 'vue'
import { keyOf, referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'

type Drawable = ObjectReference | ApiObject | undefined
/** The objects that an element draws, or a test for them. */
export type Drawn = Drawable | readonly Drawable[] | ((reference: ObjectReference) => boolean)

const elements = new Map<Element, Drawn>()
let lit: ReadonlyMap<string, ObjectReference> = new Map()

function isLit(drawn: Drawn): boolean {
  if (lit.size === 0) return false
  if (typeof drawn === 'function') return [...lit.values()].some((reference) => drawn(reference))
  return [drawn].flat().some((each) => each && lit.has(keyOf('metadata' in each ? referenceTo(each) : each)))
}

function register(element: Element, { value }: { value: Drawn }): void {
  elements.set(element, value)
  if (lit.size > 0) element.toggleAttribute('data-lit-object', isLit(value))
}

/** `v-draws` says which objects an element draws, so that `lightObjects` can light it in whichever view is open. */
export const vDraws: Directive<Element, Drawn> = {
  mounted: register,
  updated: register,
  unmounted: (element) => void elements.delete(element),
}

/** Lights these objects, and no others. It only sets an attribute, so no view is rendered or laid out again. */
export function lightObjects(references: readonly ObjectReference[]): void {
  if (lit.size === 0 && references.length === 0) return
  lit = new Map(references.map((reference) => [keyOf(reference), reference]))
  for (const [element, drawn] of elements) element.toggleAttribute('data-lit-object', isLit(drawn))
}
