<script setup lang="ts">
import { ref } from 'vue'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { freeName, nameInput, vFocus } from './labs.ts'

const props = defineProps<{ file: File; labs: readonly LabSummary[] }>()
const emit = defineEmits<{ import: [name: string]; cancel: [] }>()

const words = props.file.name
  .toLowerCase()
  .replace(/\.orrery$/, '')
  .slice(0, 32)
  .match(/[a-z0-9]+/g)
const name = ref(freeName(words?.join('-') ?? 'imported', props.labs))
</script>

<template>
  <form @submit.prevent="emit('import', name)">
    <p>
      Creates a lab from <b class="fact">{{ file.name }}</b>. Its webhooks cannot reach this computer or your network
      until you allow that.
    </p>
    <label>Name <input v-model="name" v-focus class="field fact" v-bind="nameInput" /></label>
    <button class="button primary">Import</button>
    <button type="button" class="button" @click="emit('cancel')">Cancel</button>
  </form>
</template>

<style scoped>
form {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: var(--space-3) 6px;
}
p {
  width: 100%;
  overflow-wrap: anywhere;
}
input {
  width: 32ch;
}
</style>
