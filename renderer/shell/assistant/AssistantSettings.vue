<script setup lang="ts">
import { ref } from 'vue'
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
const configuration = ref('')
if (hostHas('assistant'))
  call('assistant.configuration', null)
    .then((text) => (configuration.value = text))
    .catch(reportFailure('The assistant’s configuration was not read'))
</script>

<template>
  <Panel title="Assistant">
    <p v-if="!hostHas('assistant')" class="body second">{{ whyMissing('assistant') }}</p>
    <div v-else class="body">
      <p class="second">Your own AI assistant can see the lab and explain it. It cannot change the lab.</p>
      <AssistantAccess />
      <template v-if="assistant.access !== 'off'">
        <p>Add this to your assistant’s MCP servers:</p>
        <pre class="fact selectable">{{ configuration }}</pre>
      </template>
      <div class="buttons">
        <button
          v-if="assistant.access !== 'off'"
          class="button"
          @click="toasts.copy(configuration, 'The configuration')"
        >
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
.buttons {
  display: flex;
  gap: 6px;
}
</style>
