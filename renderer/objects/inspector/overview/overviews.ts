import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf, type TypeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { Section } from '../../parts/section.ts'
import { isBuiltInType } from '../../relations/ownership.ts'
import type { Overview, OverviewContext } from './overview.ts'
import { genericSections } from './sections/generic.ts'

const declared = import.meta.glob<Overview>('./kinds/*/*.ts', { eager: true, import: 'overview' })

export const overviews: ReadonlyMap<TypeName, Overview> = new Map(
  Object.values(declared).flatMap((overview) => overview.types.map((type) => [type, overview] as const)),
)

export function kindSections(object: ApiObject, context: OverviewContext): Section[] {
  try {
    return overviews.get(typeOf(object))?.sections(object, context) ?? genericSections(object)
  } catch (error) {
    // A custom resource's definition decides its shape, which need not be the usual one.
    if (isBuiltInType(typeOf(object))) throw error
    return genericSections(object)
  }
}
