import type { InjectionKey } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'

export interface FieldHelpSource {
  describe(field: string): Promise<string>
  command(field: string): string
}

/** Explains the fields of the inspected object's kind. Without it, labels are plain text. */
export const fieldHelpKey: InjectionKey<FieldHelpSource> = Symbol('field help')

/** Tells links that their target does not exist, and whether the object can do without it. */
export const absenceKey: InjectionKey<(reference: ObjectReference) => 'required' | 'optional' | undefined> =
  Symbol('absence')

/** Opens the inspector's History tab. */
export const openHistoryKey: InjectionKey<() => void> = Symbol('openHistory')
