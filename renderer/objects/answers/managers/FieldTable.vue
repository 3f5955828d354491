<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import { countText } from '../../../../main/text/number.ts'
import { table } from '../../parts/section.ts'
import SectionList from '../../parts/SectionList.vue'
import { age } from '../../parts/value.ts'
import { wordFor } from '../../../shared/api/resource-word.ts'
import type { AuthoredLine } from './authors.ts'
import { managedFieldsOf } from '../../../../main/explain/objects/field-managers.ts'

const props = defineProps<{ object: ApiObject; lines: readonly AuthoredLine[] }>()
const emit = defineEmits<{ find: [line: AuthoredLine | undefined] }>()
const resource = useDiscovery().forKind(referenceTo(props.object))!
const { name, namespace } = props.object.metadata
const command = buildCommand('kubectl get', [wordFor(resource), name], {
  '-n': namespace,
  '-o': 'yaml',
  '--show-managed-fields': true,
})

const colours = ['read', 'write', 'watch', 'storage', 'node', 'user']
const colourOf = (manager: number | undefined): string =>
  manager === undefined ? 'transparent' : `var(--traffic-${colours[manager % colours.length]})`
const managers = computed(() => managedFieldsOf(props.object))
const authors = computed(() => new Set(props.lines.flatMap((line) => line.authors)))
const search = ref('')
const only = ref<string>()
const limit = ref(400)

const wanted = computed(() => search.value.trim().toLowerCase())
const rows = computed(() => {
  if (!wanted.value && !only.value) return props.lines
  return props.lines
    .filter((line) => line.value && (!only.value || line.authors.includes(only.value)))
    .map((line) => ({ ...line, text: `${line.path}: ${line.value}` }))
    .filter(({ text }) => text.toLowerCase().includes(wanted.value))
})
watch([wanted, only], () => {
  const exact = rows.value.find(({ path }) => `.${path.toLowerCase()}`.endsWith(`.${wanted.value}`))
  emit('find', wanted.value ? (exact ?? rows.value[0]) : undefined)
})
/** Consecutive lines of the same managers. A key without a manager goes with the fields under it. */
const blocks = computed(() => {
  const result: { label: string; colour: string; lines: AuthoredLine[] }[] = []
  const pending: AuthoredLine[] = []
  for (const row of rows.value.slice(0, limit.value)) {
    pending.push(row)
    if (!row.value && row.authors.length === 0) continue
    const label = row.authors.join(', ')
    if (result.at(-1)?.label !== label) result.push({ label, colour: colourOf(row.managers[0]), lines: [] })
    result.at(-1)!.lines.push(...pending.splice(0))
  }
  return result
})
const writes = computed(() => [
  table(
    'Managers',
    managers.value,
    {
      Manager: 'manager',
      Operation: ['operation', ({ operation, subresource }) => [operation, subresource].filter(Boolean).join(' /')],
      'Last change': ['time', (entry) => age(entry.time)],
    },
    {
      field: 'metadata.managedFields',
      note: 'A create or an update is also credited with the defaults that the API server filled in.',
    },
  ),
])
</script>

<template>
  <template v-if="managers.length">
    <div class="filters">
      <input v-model="search" type="search" class="field" placeholder="Find a field" aria-label="Find a field" />
      <select v-model="only" class="field" aria-label="Manager">
        <option :value="undefined">All managers</option>
        <option v-for="each in authors" :key="each" :value="each">
          {{ each }}
        </option>
      </select>
    </div>
    <table v-if="blocks.length" class="selectable" aria-label="Fields by manager">
      <tbody>
        <tr v-for="(block, index) in blocks" :key="index" :style="{ '--manager': block.colour }">
          <th scope="row">
            <span :class="{ second: block.colour === 'transparent' }">{{ block.label }}</span>
          </th>
          <td class="fact">
            <div v-for="(line, at) in block.lines" :key="at" :style="{ '--indent': `${line.text.search(/\S/)}ch` }">
              {{ line.text.trimStart()
              }}<span v-if="line.doubt" class="third" :title="line.doubt.text"> # {{ line.doubt.label }}</span>
            </div>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-else class="second">No field matches.</p>
    <button v-if="rows.length > limit" class="button" @click="limit += 1_000">
      Show more ({{ countText(rows.length - limit) }} left)
    </button>
    <SectionList :sections="writes" />
  </template>
  <CommandHint wrap :command="command" />
</template>

<style scoped>
.filters {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 240px));
  gap: var(--space-2);
}
table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
  overflow-wrap: anywhere;
}
tr {
  border-block: 1px solid var(--hairline);
}
th {
  width: clamp(90px, 22cqw, 180px);
  padding: 2px 6px;
  border-right: 3px solid var(--manager);
  background: color-mix(in srgb, var(--manager) 10%, transparent);
  font-weight: 400;
  text-align: left;
  vertical-align: top;
}
th span {
  position: sticky;
  top: 0;
  display: block;
}
td.fact {
  padding: 2px 0 2px 6px;
  font-size: inherit;
  vertical-align: top;
}
td div {
  padding-left: calc(var(--indent) + 2ch);
  text-indent: -2ch;
}
</style>
