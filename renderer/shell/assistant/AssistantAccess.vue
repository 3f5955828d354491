<script setup lang="ts">
import { useId } from 'vue'
import { useSettings } from '../../shared/stores/settings.ts'
import { useAssistant } from './store.ts'

const assistant = useAssistant()
const settings = useSettings()
const group = useId()
const choices = [
  ['off', 'Off'],
  ['read', 'Read the lab'],
  ['try', 'Read, and try commands on a copy'],
] as const
</script>

<template>
  <div class="choices" role="radiogroup" aria-label="What an assistant may do">
    <label v-for="[value, title] in choices" :key="value">
      <input
        type="radio"
        :name="group"
        :checked="assistant.access === value"
        @change="settings.set({ assistant: value })"
      />
      {{ title }}
    </label>
  </div>
  <p class="second">
    What an assistant reads goes to its provider. Secrets’ values are masked, but commands on a copy can get around
    that.
  </p>
</template>

<style scoped>
.choices {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-4);
}
.choices label {
  display: flex;
  flex: none;
  align-items: center;
  gap: 5px;
}
input {
  margin: 0;
  accent-color: var(--accent);
}
</style>
