<script setup lang="ts">
import { computed } from 'vue'
import type { Leads } from '../../../preload/contract/story.ts'
import { showField } from '../../shared/stores/shown-field.ts'
import CommandHint from '../../shared/components/CommandHint.vue'

/** The field that a hop read, and the command that shows the same. */
const props = defineProps<{ leads: Leads }>()
const object = computed(() => {
  const target = props.leads.field?.target
  return target && 'kind' in target ? target : undefined
})
</script>

<template>
  <div v-if="object ?? leads.command" class="leads">
    <p v-if="object && leads.field">
      <span class="second">{{ object.kind }} {{ object.name }} </span>
      <button class="fact" title="Show the field in the YAML" @click="showField(object, leads.field.field)">
        {{ leads.field.field ?? 'YAML' }}{{ leads.field.value === undefined ? '' : `: ${leads.field.value}` }}
      </button>
    </p>
    <template v-if="leads.command">
      <p class="second">On any cluster:</p>
      <CommandHint :command="leads.command" wrap />
    </template>
  </div>
</template>

<style scoped>
.leads {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
  overflow-wrap: anywhere;
}
p {
  margin: 0;
}
span {
  margin-right: 6px;
}
button {
  min-height: 24px;
  color: var(--accent-text);
  text-align: left;
  text-decoration: underline;
}
</style>
