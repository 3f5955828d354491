<script setup lang="ts">
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import AssistantAccess from './AssistantAccess.vue'
import { useAssistant } from './store.ts'

const assistant = useAssistant()
const stateTexts = { running: 'running', answered: 'answered', failed: 'not answered' } as const
</script>

<template>
  <OverlayDialog title="Assistant" error="">
    <template #description>
      {{ assistant.clients.length > 0 ? `Connected: ${assistant.clients.join(', ')}` : 'None is connected now.' }}
    </template>
    <AssistantAccess />
    <ol class="selectable" aria-label="What it asked, newest first" tabindex="0">
      <li v-for="{ id, time, title, detail, state, error } in assistant.log" :key="id">
        <p class="head">
          {{ title }} <span class="third">{{ stateTexts[state] }} · {{ new Date(time).toLocaleTimeString() }}</span>
        </p>
        <p v-if="detail" class="fact detail">{{ detail }}</p>
        <p v-if="error" class="second">{{ error }}</p>
      </li>
    </ol>
  </OverlayDialog>
</template>

<style scoped>
ol {
  margin: 0;
  padding: 0;
  overflow-y: auto;
  list-style: none;
}
li {
  padding: var(--space-2) 0;
  border-top: 1px solid var(--hairline);
}
.head {
  display: flex;
  justify-content: space-between;
}
.detail {
  white-space: pre-wrap;
}
</style>
