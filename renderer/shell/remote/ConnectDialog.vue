<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { ContextList } from '../../../preload/contract/remote.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { call } from '../../shared/bridge/bridge.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'

const { busy, error, run } = useAction()
const path = ref(useLab().remote?.kubeconfig ?? '')
const filter = ref('')
const list = shallowRef<ContextList & { readonly kubeconfig: string }>()
const shown = computed(() =>
  list.value?.contexts.filter(({ name }) => name.toLowerCase().includes(filter.value.toLowerCase())),
)

const load = (): Promise<void> =>
  run(async () => {
    const kubeconfig = path.value
    list.value = undefined
    filter.value = ''
    list.value = { ...(await call('remote.contexts', { kubeconfig })), kubeconfig }
  })
const connect = (context: string): Promise<void> =>
  run(() => call('remote.connect', { context, kubeconfig: list.value!.kubeconfig }))
void load()
</script>

<template>
  <OverlayDialog title="Connect to a cluster" :error="error">
    <template #description>Opens a real cluster, read-only. Nothing is contacted until you choose Connect.</template>
    <form class="row" @submit.prevent="load">
      <label
        >Kubeconfig<input v-model.trim="path" class="field" :placeholder="list?.files.join(', ')" spellcheck="false"
      /></label>
      <button class="button">List contexts</button>
    </form>
    <input
      v-if="list && list.contexts.length > 6"
      v-model.trim="filter"
      class="field"
      type="search"
      placeholder="Find a context"
      aria-label="Find a context"
    />
    <ul v-if="shown?.length" aria-label="Contexts">
      <li v-for="context in shown" :key="context.name">
        <div>
          <p>
            <b class="fact">{{ context.name }}</b><span v-if="context.current" class="second"> · current context</span>
          </p>
          <p v-if="context.problem" class="second">Cannot be used: {{ context.problem }}.</p>
          <p v-else class="second">
            {{ context.server }}<template v-if="context.user"> · user {{ context.user }}</template
            ><template v-if="context.namespace"> · namespace {{ context.namespace }}</template>
          </p>
          <p v-if="context.plugin" class="plugin">
            Connecting runs <code class="fact">{{ context.plugin }}</code> on this computer.
          </p>
        </div>
        <button
          class="button"
          :aria-label="`Connect to ${context.name}`"
          :disabled="busy || !!context.problem"
          @click="connect(context.name)"
        >
          Connect
        </button>
      </li>
    </ul>
    <p v-else-if="list" class="second" role="status">
      {{ filter ? 'No context matches.' : `No contexts in ${list.files.join(', ')}. Enter the path of a kubeconfig.` }}
    </p>
  </OverlayDialog>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--space-2);
  overflow: auto;
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-3);
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
}
.plugin {
  color: var(--warning);
}
</style>
