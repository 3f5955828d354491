<script setup lang="ts">
import { computed, ref } from 'vue'
import type { AssistantConfiguration } from '../../../preload/contract/assistant.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import Panel from '../../shared/design/Panel.vue'
import { overlay } from '../../shared/stores/overlay.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import AssistantAccess from './AssistantAccess.vue'
import { useAssistant } from './store.ts'

const assistant = useAssistant()
const toasts = useToasts()
const configuration = ref<AssistantConfiguration>()
const chosen = ref(0)
const client = computed(() => (assistant.access === 'off' ? undefined : configuration.value?.clients[chosen.value]))
if (hostHas('assistant'))
  call('assistant.configuration', null)
    .then((read) => (configuration.value = read))
    .catch(reportFailure('The assistant’s configuration was not read'))
</script>

<template>
  <Panel title="Assistant">
    <p v-if="!hostHas('assistant')" class="body second">{{ whyMissing('assistant') }}</p>
    <div v-else class="body">
      <p class="second">Your own AI assistant can see the lab and explain it. It cannot change the lab.</p>
      <AssistantAccess />
      <template v-if="configuration && client">
        <p v-if="configuration.isTranslocated" role="alert">
          <strong>This configuration will stop working.</strong> macOS is running Orrery from a temporary path. Quit
          Orrery, move it to Applications in the Finder, and open it there before you copy this.
        </p>
        <p class="client">
          <select v-model="chosen" class="field" aria-label="MCP client">
            <option v-for="({ name }, index) in configuration.clients" :key="name" :value="index">{{ name }}</option>
          </select>
          <span v-if="client.file"
            >Add this to <code class="selectable">{{ client.file }}</code></span
          >
          <span v-else>Add this to its MCP servers</span>
        </p>
        <pre class="fact selectable">{{ client.text }}</pre>
      </template>
      <div class="buttons">
        <button v-if="client" class="button" @click="toasts.copy(client.text, 'The configuration')">
          Copy configuration
        </button>
        <button v-if="assistant.log.length > 0" class="button" @click="overlay = 'assistant'">What it asked</button>
        <a class="button" href="#/manual/assistant">What it can see</a>
      </div>
    </div>
  </Panel>
</template>

<style scoped>
.body {
  display: grid;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-3) var(--space-3);
}
pre {
  margin: 0;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
.client {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
.buttons {
  display: flex;
  gap: 6px;
}
</style>
