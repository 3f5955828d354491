<script setup lang="ts">
import { CircleDot, X } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { targetId, type ChangeType } from '../../../preload/contract/debugger.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { call } from '../../shared/bridge/bridge.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'
import { counted } from '../../../main/text/number.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { fieldPaths } from './field-paths.ts'

const debug = useDebugger()
const discovery = useDiscovery()
const { error, run } = useAction()
const { reference, object } = debug.draft

/** `this`, `GROUP/KIND`, or '' for any object. */
const subject = ref(reference ? 'this' : debug.draft.writer ? '' : '/Pod')
const change = ref<ChangeType | 'field' | ''>('')
const field = ref('')
const writer = ref(debug.draft.writer ?? '')
watch(subject, () => !subject.value && change.value === 'field' && (change.value = ''))

const kinds = computed(() =>
  reference ? [reference] : discovery.listable.toSorted((a, b) => a.kind.localeCompare(b.kind)),
)
const isAmbiguous = (kind: string): boolean => kinds.value.filter((each) => each.kind === kind).length > 1
const writers = computed(() => {
  const { controllers, cloud, kubelet } = debug.state.targets
  const named = [...controllers, ...cloud, ...kubelet.slice(0, 20).map((node) => targetId('kubelet', node))].sort()
  return [...new Set([debug.draft.writer ?? [], 'scheduler', 'controllers', 'kubelet', named].flat())]
})
const paths = object ? fieldPaths(object) : []

async function add(): Promise<void> {
  const [group = '', kind] = subject.value.split('/')
  await call('debugger.addBreakpoint', {
    ...(subject.value === 'this' && reference),
    ...(kind && { group, kind }),
    ...(change.value === 'field' ? { field: field.value } : change.value && { on: [change.value] }),
    ...(writer.value && { writer: writer.value }),
  })
  overlay.value = undefined
}
</script>

<template>
  <OverlayDialog title="Breakpoints" :error="error">
    <template #description>
      A breakpoint pauses the whole lab at one write, and shows who made it and why. It changes no outcome.
    </template>
    <form @submit.prevent="run(add)">
      <span>Pause when</span>
      <select v-model="subject" class="field" aria-label="Object">
        <option v-if="reference" value="this">{{ reference.kind }} {{ reference.name }}</option>
        <option v-else value="">any object</option>
        <option v-for="{ group, kind } in kinds" :key="`${group}/${kind}`" :value="`${group}/${kind}`">
          any {{ kind }}{{ group && isAmbiguous(kind) ? ` (${group})` : '' }}
        </option>
      </select>
      <span>is</span>
      <select v-model="change" class="field" aria-label="Change">
        <option value="">created, changed or deleted</option>
        <option>created</option>
        <option>changed</option>
        <option>deleted</option>
        <option v-if="subject" value="field">changed in one field</option>
      </select>
      <template v-if="change === 'field'">
        <span>namely</span>
        <input
          v-model.trim="field"
          class="field fact"
          aria-label="Field"
          list="breakpoint-fields"
          placeholder="spec.replicas"
          required
        />
        <datalist id="breakpoint-fields"><option v-for="path in paths" :key="path" :value="path" /></datalist>
      </template>
      <span>by</span>
      <select v-model="writer" class="field" aria-label="Writer">
        <option value="">any client</option>
        <option v-for="each in writers" :key="each">{{ each }}</option>
      </select>
      <button class="button primary">Set breakpoint</button>
    </form>
    <ul v-if="debug.state.breakpoints.length > 0" aria-label="Breakpoints that are set">
      <li v-for="{ id, title, hits } in debug.state.breakpoints" :key="id">
        <CircleDot class="dot" :size="13" />
        <p>When {{ title }}</p>
        <span class="third">{{ counted(hits, 'hit') }}</span>
        <button class="icon-button" :aria-label="`Remove: ${title}`" @click="debug.removeBreakpoint(id)">
          <X :size="14" />
        </button>
      </li>
    </ul>
  </OverlayDialog>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: var(--space-2) var(--space-3);
}
form span,
form button {
  justify-self: end;
}
form button {
  grid-column: 2;
}
ul {
  padding-top: var(--space-2);
  border-top: 1px solid var(--hairline);
  overflow: auto;
}
li {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) auto auto;
  align-items: center;
  gap: var(--space-2);
}
.dot {
  color: var(--held);
}
</style>
