<script setup lang="ts">
import { ArrowLeft, ChevronRight, X } from '@lucide/vue'
import { computed, nextTick, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { apiVersionOf, useDiscovery, type Resource } from '../../shared/api/discovery.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useFieldReference } from '../../shared/stores/field-reference.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { SchemaReader } from '../editor/schema.ts'
import { explainCommand } from '../inspector/field-help.ts'
import { entriesFor, parentQuery, queryOf, type Entry } from './entries.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

/** The API server's schema, as `kubectl explain` reads it, in the window's panel. */
const discovery = useDiscovery()
const reference = useFieldReference()
const terminals = useTerminals()
const panel = useTemplateRef('panel')
const input = useTemplateRef('input')

const schemas = shallowRef(new SchemaReader())
/** It wins over another kind of the same name. */
const chosenKind = shallowRef<Resource>()
const entries = shallowRef<readonly Entry[]>()
const index = ref(0)
const selected = computed(() => entries.value?.[index.value])
let listedQuery: string | undefined
let listing: Promise<void> | undefined

async function list(isStale: () => boolean): Promise<void> {
  const { query } = reference
  const kinds = discovery.resources.toSorted((a, b) => a.kind.localeCompare(b.kind))
  const preferred = chosenKind.value && query.includes('.') ? [chosenKind.value] : []
  const found = await entriesFor(query, [...preferred, ...kinds], schemas.value)
  if (isStale()) return
  if (query !== listedQuery || index.value >= found.length) index.value = 0
  entries.value = found
  listedQuery = query
}
watch(
  [() => reference.query, () => discovery.resources, schemas],
  (_, __, onCleanup) => {
    let isStale = false
    onCleanup(() => (isStale = true))
    listing = list(() => isStale)
  },
  { immediate: true },
)
watch(selected, () => panel.value?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
})

/** A CustomResourceDefinition may have been added or changed meanwhile. */
function arrive(): void {
  input.value?.focus()
  schemas.value = new SchemaReader()
  void discovery.refresh()
}
onMounted(arrive)
watch(() => reference.focusRequests, arrive, { flush: 'post' })

function go(query: string): void {
  reference.query = query
  input.value?.focus()
  // The end of a long path is the part that matters.
  void nextTick(() => input.value?.scrollTo({ left: input.value.scrollWidth }))
}

function enter(entry: Entry | undefined): void {
  if (!entry) return
  chosenKind.value = entry.resource
  go(queryOf(entry))
}

/** The schema may still be on its way. */
async function enterSelected(): Promise<void> {
  await nextTick()
  await listing
  enter(selected.value)
}

function move(step: number): void {
  index.value = Math.max(0, Math.min((entries.value?.length ?? 0) - 1, index.value + step))
}

function leave(): void {
  if (isOffered('terminal.open')) terminals.focus()
  else document.querySelector('main')?.focus()
}

function close(): void {
  reference.close()
  if (!usePanel().shown) leave()
}

provideCommands({ 'help.fields': { when: () => panel.value?.contains(document.activeElement) === true, run: leave } })

const typeOf = ({ resource, field }: Entry): string =>
  !field ? apiVersionOf(resource) : field.type === 'object' && !field.hasFields ? 'map' : field.type
</script>

<template>
  <section
    ref="panel"
    class="panel-part reference"
    tabindex="-1"
    aria-label="Field reference"
    @keydown.esc.prevent="close"
  >
    <header>
      <h2>Field reference</h2>
      <button class="icon-button" aria-label="Close the field reference" title="Close (Esc)" @click="close">
        <X :size="15" />
      </button>
    </header>
    <div class="query">
      <button
        class="icon-button"
        aria-label="Up one level"
        title="Up one level (Shift+Enter)"
        :disabled="!reference.query"
        @click="go(parentQuery(reference.query))"
      >
        <ArrowLeft :size="15" />
      </button>
      <input
        ref="input"
        v-model="reference.query"
        class="field fact"
        role="combobox"
        aria-label="Kind and field"
        aria-controls="field-entries"
        :aria-expanded="Boolean(selected)"
        :aria-activedescendant="selected && `field-entry-${index}`"
        placeholder="pod.spec, or pod.toleration"
        spellcheck="false"
        autocomplete="off"
        @keydown.down.prevent="move(1)"
        @keydown.up.prevent="move(-1)"
        @keydown.enter.exact.prevent="enterSelected"
        @keydown.enter.shift.exact.prevent="go(parentQuery(reference.query))"
      />
    </div>
    <ul v-show="selected" id="field-entries" role="listbox" aria-label="Kinds and fields" tabindex="-1">
      <li
        v-for="(entry, place) in entries"
        :id="`field-entry-${place}`"
        :key="`${entry.resource.group}/${entry.label}`"
        role="option"
        :aria-selected="place === index"
        @mousedown.prevent
        @click="entry.field?.hasFields === false ? (index = place) : enter(entry)"
      >
        <span class="fact name">
          <template v-for="(part, at) in entry.label.split(/(?<=\.)/)" :key="at">{{ part }}<wbr /></template>
        </span>
        <span v-if="entry.field?.required" class="required">required</span>
        <span class="fact second type clip">{{ typeOf(entry) }}</span>
        <ChevronRight :size="14" :class="{ leaf: entry.field?.hasFields === false }" aria-hidden="true" />
      </li>
    </ul>
    <div v-if="selected?.field" class="about selectable" role="group" aria-label="Description" tabindex="0">
      <p v-if="selected.field.values.length > 0" class="fact">{{ selected.field.values.join(' | ') }}</p>
      <p>{{ selected.field.description.replaceAll('`', '') || 'The server gave no description of this field.' }}</p>
      <p class="fact second">{{ explainCommand(selected.resource, selected.path.join('.')) }}</p>
    </div>
    <p v-else-if="!selected" class="none second" role="status">
      <template v-if="!entries || !discovery.loaded">Waiting for the API server…</template>
      <template v-else>The API server’s schema has no such kind or field. Start with a kind and a dot.</template>
    </p>
    <footer class="second">
      <span><kbd>Enter</kbd> opens</span>
      <span v-if="isOffered('terminal.open')"
        ><kbd>{{ commandKeyText('help.fields') }}</kbd> to the terminal</span
      >
    </footer>
  </section>
</template>

<style scoped>
.reference {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 0;
  outline: none;
  border-left: 1px solid var(--hairline);
}
header,
.query,
footer {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
}
header {
  justify-content: space-between;
  height: 40px;
  padding: 0 6px 0 var(--space-4);
}
h2 {
  font-size: var(--size-lead);
}
.query {
  gap: var(--space-1);
  padding: 0 var(--space-3) var(--space-2) var(--space-2);
}
input {
  flex: 1;
  min-width: 0;
  height: 30px;
  font-family: var(--face-facts);
}
ul {
  flex: 3 1 0;
  padding: 0 var(--space-2);
  overflow: hidden auto;
}
li {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  padding: 3px var(--space-1) 3px var(--space-2);
  border-radius: var(--radius);
}
li:hover {
  background: var(--depth-hover);
}
li[aria-selected='true'] {
  background: var(--depth-chosen);
}
.name {
  min-width: 0;
  overflow-wrap: anywhere;
}
.required {
  flex: none;
  color: var(--accent-text);
}
.type {
  flex: 1 1000 auto;
  min-width: 8ch;
  text-align: right;
}
li svg {
  flex: none;
  color: var(--text-third);
}
.leaf {
  visibility: hidden;
}
.about,
.none {
  flex: 2 1 0;
  padding: var(--space-3) var(--space-4);
}
.about {
  display: grid;
  align-content: start;
  gap: var(--space-2);
  border-top: 1px solid var(--hairline);
  outline-offset: -2px;
  overflow: hidden auto;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
footer {
  flex-wrap: wrap;
  column-gap: var(--space-4);
  padding: var(--space-2) var(--space-4);
  border-top: 1px solid var(--hairline);
}
</style>
