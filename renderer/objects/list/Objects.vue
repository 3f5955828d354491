<script setup lang="ts">
import { Plus, Search } from '@lucide/vue'
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { everything, matchesSelector, nothing, parseSelector } from '../../../main/api/machinery/labels.ts'
import { useCollection } from '../../shared/api/collection.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { cellPrinter } from '../../shared/api/kinds.ts'
import { identityOf, referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { rowIdentity, type TableRow } from '../../shared/api/table.ts'
import { useSize } from '../../dashboards/picture/use-size.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { showRehearseMenu } from '../../shared/stores/rehearsal.ts'
import { useTime } from '../../shared/stores/time.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { counted } from '../../../main/text/number.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { useNewManifest } from '../editor/new-manifest.ts'
import ForwardList from '../inspector/ports/ForwardList.vue'
import { isAvailable, mayWrite } from '../../shared/bridge/availability.ts'
import BulkActions from './BulkActions.vue'
import KindList from './KindList.vue'
import KindSelect from './KindSelect.vue'
import NamespaceFilter from './NamespaceFilter.vue'
import { matchesRow, tableColumns } from './table-columns.ts'
import { useRows } from './use-rows.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { ApiError } from '../../shared/api/client.ts'

const cluster = useCluster()
const lab = useLab()
const discovery = useDiscovery()
const navigation = useNavigation()
const time = useTime()
const openNewManifest = useNewManifest()
const labels = ref('')
const checked = shallowRef<ReadonlySet<string>>(new Set())
const search = ref('')
const wide = ref(false)
const searchBox = useTemplateRef('searchBox')
const size = useSize(useTemplateRef('root'))
const narrowPx = 460
const isNarrow = computed(() => size.width < narrowPx)
const frame = useTemplateRef('frame')

const name = computed(() => navigation.place.path[0] ?? 'pods')
const resource = computed(() => discovery.named(name.value))
const scope = computed(() => (lab.scope ? [lab.scope] : navigation.namespaces))
const namespaces = computed(() => (resource.value?.namespaced ? scope.value : []))
const table = useRows(() => resource.value)
const definitions = useCollection(() => discovery.named('customresourcedefinitions.apiextensions.k8s.io'))
watch(definitions.items, () => discovery.refresh())

const printer = computed(() => resource.value && cellPrinter(resource.value.group, resource.value.kind))
const columns = computed(() =>
  tableColumns(table.columns.value, {
    namespaced: resource.value?.namespaced === true && namespaces.value.length !== 1,
    wide: wide.value,
    now: () => time.second,
    print: printer.value && ((column, row, now) => printer.value?.(column, row.object, now)),
    health: (row) => cluster.health(row.object),
  }),
)
const labelFilter = computed(() => {
  try {
    return { selector: labels.value ? parseSelector(labels.value) : everything }
  } catch (error) {
    return { selector: nothing, error: (error as Error).message }
  }
})
const inNamespaces = computed(() => {
  const wanted = new Set(namespaces.value)
  return table.rows.value.filter((row) => wanted.size === 0 || wanted.has(row.object.metadata.namespace ?? ''))
})
const rows = computed<readonly TableRow[]>(() => {
  const text = search.value.trim().toLowerCase()
  const { selector } = labelFilter.value
  return inNamespaces.value.filter(
    (row) => matchesSelector(selector, row.object.metadata.labels) && (!text || matchesRow(row, text)),
  )
})
/** Rows hidden by a filter are excluded from bulk actions. */
const targets = computed(() => rows.value.filter((row) => checked.value.has(rowIdentity(row))).map((row) => row.object))
const chosen = computed(() => {
  if (!navigation.selection) return undefined
  const row = table.rows.value.find(
    (candidate) => candidate.object.metadata.name && navigation.isSelected(referenceOf(candidate)),
  )
  return row && rowIdentity(row)
})
const sentence = computed(() => {
  if (!resource.value) return ''
  const where = resource.value.namespaced ? ` in ${namespaces.value.join(', ') || 'all namespaces'}` : ''
  const total = inNamespaces.value.length
  return `${rows.value.length === total ? '' : `${rows.value.length} of `}${counted(total, 'object')}${where}`
})
const command = computed(() =>
  (namespaces.value.length > 0 ? namespaces.value : [''])
    .map((namespace) =>
      buildCommand('kubectl get', [name.value], {
        '-n': namespace,
        '-A': resource.value?.namespaced && !namespace,
        '-l': labels.value,
        '-o': wide.value && 'wide',
      }),
    )
    .join('; '),
)
const isRefused = computed(() => table.error.value instanceof ApiError && [403, 413].includes(table.error.value.code))
const hasWide = computed(() => table.columns.value.some((column) => column.priority > 0))

/** A Table row may carry only partial metadata, so the kind and group come from the resource. */
function referenceOf(row: TableRow) {
  return {
    ...referenceTo(row.object),
    kind: resource.value?.kind ?? row.object.kind,
    group: resource.value?.group ?? '',
  }
}

function keepChecked(objects: readonly ApiObject[]): void {
  checked.value = new Set(objects.map(identityOf))
  const focusIsHere = document.activeElement === document.body || frame.value?.contains(document.activeElement)
  if (focusIsHere) frame.value?.querySelector<HTMLElement>('[role=grid]')?.focus()
}

watch(name, () => {
  search.value = ''
  checked.value = new Set()
})
provideCommands({ 'table.search': { run: () => searchBox.value?.focus() } })
</script>

<template>
  <div ref="root" class="objects" :class="{ narrow: isNarrow }">
    <KindList v-if="!isNarrow" :chosen="name" @choose="(next) => navigation.go('objects', next)" />
    <Dashboard :title="resource?.kind ?? name">
      <template #badge
        ><span v-if="resource" class="third fact badge">{{
          resource.group ? `${resource.group}/${resource.version}` : resource.version
        }}</span></template
      >
      <template v-if="!isRefused" #sentence>
        {{ table.state.value === 'loading' && table.columns.value.length === 0 ? 'Reading' : sentence }}
        <span v-if="table.state.value === 'stale'" class="stale"> · not live: trying to reach the server</span>
      </template>
      <template #tools>
        <KindSelect
          v-if="isNarrow"
          class="kind"
          :model-value="name"
          @update:model-value="navigation.go('objects', $event)"
        />
        <label v-if="hasWide" class="check"><input v-model="wide" type="checkbox" /> wide</label>
        <button
          v-if="resource?.verbs.includes('create') && mayWrite()"
          class="button primary"
          title="Opens a manifest for kubectl apply"
          @click="openNewManifest(resource, namespaces)"
        >
          <Plus :size="13" />Create
        </button>
      </template>
      <div class="filters">
        <NamespaceFilter v-if="resource?.namespaced && !lab.scope" v-model="navigation.namespaces" />
        <input
          v-model.trim="labels"
          class="field"
          type="search"
          placeholder="Labels: app=web"
          aria-label="Label selector"
          :aria-invalid="!!labelFilter.error"
          maxlength="2000"
          spellcheck="false"
        />
        <label class="search">
          <Search :size="13" aria-hidden="true" />
          <input
            ref="searchBox"
            v-model="search"
            class="field"
            type="search"
            placeholder="Search"
            aria-label="Search in this table"
            spellcheck="false"
            @keydown.esc.stop="search ? (search = '') : searchBox?.blur()"
          />
        </label>
      </div>
      <section ref="frame" class="frame">
        <EmptyState v-if="discovery.loaded && !resource" :title="`The server has no resource ${name}`"
          >Choose a kind on the left. The list comes from API discovery.</EmptyState
        >
        <EmptyState v-else-if="table.error.value && rows.length === 0" title="The list could not be read"
          ><span class="fact selectable">{{ table.error.value.message }}</span></EmptyState
        >
        <EmptyState
          v-else-if="table.state.value === 'loading' && table.columns.value.length === 0"
          title="Reading the list"
          busy
        />
        <DataTable
          v-else
          :checked="mayWrite() ? checked : undefined"
          :label="`${resource?.kind ?? ''} objects`"
          :columns="columns"
          :rows="rows"
          :row-key="rowIdentity"
          :object-of="referenceOf"
          :chosen="chosen"
          @update:checked="checked = $event!"
          @choose="(row) => navigation.selectObject(referenceOf(row))"
          @menu="(row, event) => showRehearseMenu(event, referenceOf(row))"
        >
          <template #empty>
            <EmptyState v-if="labelFilter.error" title="The label selector is not valid">{{
              labelFilter.error
            }}</EmptyState>
            <EmptyState v-else-if="search || labels" title="Nothing matches"
              >Change or clear the search and the label selector.</EmptyState
            >
            <EmptyState v-else-if="table.state.value === 'loading'" title="Reading the list" busy />
            <EmptyState
              v-else-if="namespaces.length > 0 && !lab.scope"
              :title="`No ${resource?.plural ?? 'objects'} in ${namespaces.join(', ')}`"
            >
              New objects appear here automatically.
              <template #actions>
                <button class="button" @click="navigation.namespaces = []">Show all namespaces</button>
              </template>
            </EmptyState>
            <EmptyState v-else :title="`No ${resource?.plural ?? 'objects'} here`"
              >New objects appear here automatically.</EmptyState
            >
          </template>
        </DataTable>
        <BulkActions v-if="resource && mayWrite()" :resource="resource" :objects="targets" @done="keepChecked" />
      </section>
      <ForwardList v-if="isAvailable('forward.start')" />
      <CommandHint v-if="resource" :command="command" />
    </Dashboard>
  </div>
</template>

<style scoped>
.objects {
  display: grid;
  grid-template-columns: 184px minmax(0, 1fr);
  height: 100%;
}
@container main (max-width: 820px) {
  .objects {
    grid-template-columns: 140px minmax(0, 1fr);
  }
}
.badge {
  font-size: var(--size-text);
  font-weight: 400;
}
.frame {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 86px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
.filters {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  padding-top: 3px;
}
.filters > .field,
.search {
  flex: 1 1 120px;
  min-width: 0;
  max-width: 320px;
}
.search {
  position: relative;
}
.search svg {
  position: absolute;
  top: 7px;
  left: 8px;
  color: var(--text-third);
}
.search input {
  width: 100%;
  padding-left: 26px;
}
.check {
  display: flex;
  align-items: center;
  gap: 5px;
  color: var(--text-second);
}
.check input {
  accent-color: var(--accent);
}
.stale {
  color: var(--warning);
}
.objects.narrow {
  grid-template-columns: minmax(0, 1fr);
}
.kind {
  width: 92px;
  text-overflow: ellipsis;
}
@container main (max-height: 330px) and (max-width: 820px) {
  .filters {
    flex-wrap: nowrap;
    gap: 4px;
  }
  .filters > .field,
  .search {
    flex-basis: 0;
  }
  .narrow .filters :deep(.title) {
    max-width: 56px;
  }
  .narrow .badge {
    display: none;
  }
}
</style>
