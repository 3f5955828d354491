<script setup lang="ts">
import type { EditorState } from '@codemirror/state'
import { onBeforeUnmount, shallowRef } from 'vue'
import { coalesce } from '../../shared/api/shared.ts'
import { cursorContext } from './cursor-context.ts'
import type { Field, SchemaReader } from './schema.ts'

/** Describes the field at the cursor. The editor calls `follow` whenever the cursor moves. */
const props = defineProps<{ schemas: SchemaReader }>()
const help = shallowRef<Pick<Field, 'name' | 'type' | 'required' | 'description'>>()
const unknown = { type: '', required: false, description: 'Not in the schema.' }
let state: EditorState

async function update(): Promise<void> {
  const asked = state
  const { apiVersion, kind, parents, key } = cursorContext(asked.doc, asked.selection.main.head)
  const path = key ? [...parents, key] : [...parents]
  // Keys of a map, such as labels, have no schema, so this falls back to the map's description.
  for (; path.length > 0; path.pop()) {
    const fields = await props.schemas.fields(apiVersion, kind, path.slice(0, -1))
    // The cursor moved while the schema loaded.
    if (asked !== state) return
    if (fields.length === 0) continue
    help.value = { ...(fields.find(({ name }) => name === path.at(-1)) ?? unknown), name: path.join('.') }
    return
  }
  help.value = undefined
}
const updateSoon = coalesce(150, () => void update())

function follow(next: EditorState): void {
  state = next
  updateSoon.schedule()
}
onBeforeUnmount(updateSoon.cancel)
defineExpose({ follow })
</script>

<template>
  <section class="help selectable" aria-label="Field help" tabindex="0">
    <template v-if="help">
      <p>
        <strong class="fact"
          ><template v-for="(step, index) in help.name.split(/(?=[.])/)" :key="index">{{ step }}<wbr /></template
        ></strong>
        <span class="third">{{ help.type }}{{ help.required ? ', required' : '' }}</span>
      </p>
      <p class="second">{{ help.description.replaceAll('`', '') }}</p>
    </template>
    <p v-else class="third">
      Move the cursor to a field for help. <kbd>Ctrl</kbd> <kbd>Space</kbd> completes. <kbd>Esc</kbd> then
      <kbd>Tab</kbd> leaves the editor.
    </p>
  </section>
</template>

<style scoped>
.help {
  outline-offset: -2px;
  overflow: auto;
  overflow-wrap: anywhere;
}
strong {
  margin-right: 6px;
}
.second {
  white-space: pre-line;
}
</style>
