import { computed } from 'vue'
import { usePath } from '../../shared/api/collection.ts'
import { resourcePath, type Resource } from '../../shared/api/discovery.ts'
import { withFieldSelector } from '../../shared/api/field-selector.ts'
import { cellPrinter, kindsLoading } from '../../shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useTable, type TableRow } from '../../shared/api/table.ts'
import { useTime } from '../../shared/stores/time.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { useLab } from '../../shared/stores/lab.ts'

/** A resource's table. The window already watches every pod, so for pods only the columns come from the server. */
export function useRows(resource: () => Resource | undefined): ReturnType<typeof useTable> {
  const time = useTime()
  const path = computed(() => resource() && resourcePath(resource()!))
  const isPods = computed(() => path.value === '/api/v1/pods')
  const print = computed(() => (isPods.value ? cellPrinter('', 'Pod') : undefined))
  const lab = useLab()
  const noPods = (): string =>
    withFieldSelector(`/api/v1/namespaces/${lab.scope ?? 'default'}/pods`, { 'metadata.name': '-' })
  // Waits for the Pod printer to load, to avoid fetching the whole pod list a second time.
  const table = useTable(() => (print.value ? noPods() : isPods.value && kindsLoading.value ? undefined : path.value))
  const pods = usePath(() => print.value && path.value)

  const rows = new WeakMap<ApiObject, TableRow>()
  function rowOf(object: ApiObject): TableRow {
    let cells: unknown[] | undefined
    const row = rows.get(object) ?? {
      object,
      get cells() {
        return (cells ??= table.columns.value.map(({ name }) => print.value?.(name, object, time.moment())))
      },
    }
    rows.set(object, row)
    return row
  }
  // User pods are listed first, because system pods alone would fill a small window.
  const ordered = computed(() => [
    ...pods.items.value.filter((pod) => !isSystem(pod)),
    ...pods.items.value.filter(isSystem),
  ])
  const shared = computed(() => print.value !== undefined && table.columns.value.length > 0)
  return {
    ...table,
    rows: computed(() => (shared.value ? ordered.value.map(rowOf) : table.rows.value)),
    state: computed(() => (shared.value ? pods : table).state.value),
    error: computed(() => (shared.value ? pods : table).error.value),
  }
}
