import { shallowRef } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { useNavigation } from './navigation.ts'

/** Waits here until that object's inspector takes it. */
export const wantedField = shallowRef<{ readonly reference: ObjectReference; readonly field: string }>()

/** Opens an object's YAML in the picture's place. */
export function showYaml(reference: ObjectReference): void {
  const navigation = useNavigation()
  // Another object's picture is not one to return to.
  if (!navigation.isSelected(reference)) navigation.filled = undefined
  navigation.selectObject(reference)
  navigation.fillWithYaml()
}

/** Opens an object's YAML with a field selected. */
export function showField(reference: ObjectReference, field = 'metadata.name'): void {
  wantedField.value = { reference, field }
  showYaml(reference)
}
