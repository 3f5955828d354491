import { computed, ref, shallowReactive, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { readJson } from '../../../shared/api/client.ts'
import { resourcePath, useDiscovery } from '../../../shared/api/discovery.ts'
import { managedFieldsOf } from '../../../../main/explain/objects/field-managers.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { isAvailable } from '../../../shared/bridge/availability.ts'
import { countText } from '../../../../main/text/number.ts'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { SchemaReader } from '../../editor/schema.ts'
import { useLists } from '../../parts/use-lists.ts'
import { withAuthors, type AuthoredLine } from './authors.ts'
import { managedLines, managedLinesMax } from './managed-lines.ts'

interface Authors {
  /** The object with its managedFields. */
  readonly full: Readonly<Ref<ApiObject | undefined>>
  readonly lines: ComputedRef<readonly AuthoredLine[]>
  readonly gaps: ComputedRef<readonly string[]>
  readonly loading: ComputedRef<boolean>
}

/** While a lesson hides the diagnosis, the lines say no more than kubectl would. */
export function useAuthors(object: () => ApiObject): Authors {
  const resource = useDiscovery().forKind(referenceTo(object()))!
  const visibility = useDiagnosisVisibility()
  const { reader } = useLists()
  const full = shallowRef<ApiObject>()
  const failure = ref<string>()
  // The window lists pods and nodes without their managedFields.
  watch(
    object,
    async (listed) => {
      const { name, namespace } = listed.metadata
      const read =
        managedFieldsOf(listed).length > 0 || !isAvailable('api.request')
          ? listed
          : await readJson<ApiObject>(resourcePath(resource, namespace, name)).catch((error: Error) => error)
      if (listed !== object()) return
      failure.value = read instanceof Error ? read.message : undefined
      if (!(read instanceof Error)) full.value = read
    },
    { immediate: true },
  )

  const schemas = new SchemaReader()
  const asked = new Set<string>()
  const atomic = shallowReactive(new Set<string>())
  /** Until the schema has been read, the fields of an atomic map seem to have no manager. */
  const hasSchema = ref(false)
  const lookUps: Promise<unknown>[] = []
  function isAtomic(path: readonly string[]): boolean {
    const key = JSON.stringify(path)
    if (!asked.has(key))
      lookUps.push(schemas.isAtomic(object().apiVersion, object().kind, path).then((is) => is && atomic.add(key)))
    asked.add(key)
    return atomic.has(key)
  }

  const all = computed(() => (full.value ? managedLines(full.value, isAtomic) : []))
  watch([all, full], () => full.value && void Promise.allSettled(lookUps).then(() => (hasSchema.value = true)), {
    immediate: true,
  })
  return {
    full,
    lines: computed(() =>
      full.value ? withAuthors(full.value, all.value, visibility.visible ? reader : undefined) : [],
    ),
    gaps: computed(() => [
      ...(failure.value ? [failure.value] : []),
      ...(all.value.length < managedLinesMax ? [] : [`only the first ${countText(managedLinesMax)} lines were read.`]),
    ]),
    loading: computed(() => !hasSchema.value && !failure.value),
  }
}
