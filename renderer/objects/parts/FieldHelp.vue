<script setup lang="ts">
import { inject, ref } from 'vue'
import CommandHint from '../../shared/components/CommandHint.vue'
import { fieldHelpKey } from './context.ts'
import LongText from './LongText.vue'

const props = defineProps<{ field: string }>()
const help = inject(fieldHelpKey)!
const description = ref('Reading the schema…')
void help.describe(props.field).then((text) => (description.value = text))
</script>

<template>
  <div class="help" role="note">
    <p><LongText :text="description" /></p>
    <CommandHint wrap :command="help.command(field)" />
  </div>
</template>

<style scoped>
.help {
  margin: 3px 0;
  padding: 6px var(--space-2) 2px;
  border-left: 2px solid var(--accent);
  background: var(--depth-2);
}
p {
  white-space: pre-line;
}
</style>
