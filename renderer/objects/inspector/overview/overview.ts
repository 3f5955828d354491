import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import type { ObjectReader, TypeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { Section } from '../../parts/section.ts'
import type { DiskUsage, Usage } from '../../parts/usage.ts'

export interface OverviewContext {
  readonly reader: ObjectReader
  /** False while a lesson hides diagnoses. */
  readonly verdicts: boolean
  /** Secret values never reach the window from a real cluster. */
  readonly redacted: boolean
  readonly usage?: Usage | undefined
  readonly disk?: DiskUsage | undefined
}

export interface Overview {
  readonly types: readonly TypeName[]
  /** How many sections come before the pods that the object selects. */
  readonly leadingCount: number
  /** By name, the selected pods for which the object does not work, and why. */
  podNotes?(object: ApiObject, reader: ObjectReader): ReadonlyMap<string, string>
  /** Conditions, relations and metadata are added for every kind. */
  sections(object: ApiObject, context: OverviewContext): Section[]
}

/** Declares a kind's Overview. Each file in `kinds/` exports one as `overview`. */
export function defineOverview<T = unknown>(
  types: TypeName | readonly TypeName[],
  sections: (object: ApiObject & T, context: OverviewContext) => Section[],
  leadingCount = 1,
): Overview {
  return {
    types: [types].flat(),
    leadingCount,
    sections: (object, context) => sections(object as ApiObject & T, context),
  }
}
