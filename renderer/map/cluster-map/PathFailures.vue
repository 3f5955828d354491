<script setup lang="ts">
import { computed } from 'vue'
import CauseText from '../../shared/design/CauseText.vue'
import CommandHint from '../../shared/components/CommandHint.vue'
import { clockText } from '../../../main/text/time.ts'
import { useComponents } from '../../shared/stores/components.ts'
import type { PathId } from '../canvas/paths.ts'

/** Why the connections of one kind fail, with the errors that their clients got. */
const props = defineProps<{ id: PathId }>()
const components = useComponents()
const failures = computed(() =>
  (components.links ?? []).flatMap(({ path, failure }) => (path === props.id && failure) || []),
)
</script>

<template>
  <div v-for="({ reason, cause, error, since, next }, index) in failures" :key="index" class="failure selectable">
    <h3>
      {{ reason }} <span class="label">since {{ clockText(since) }}</span>
    </h3>
    <p><CauseText :text="cause" /></p>
    <p class="fact second error">{{ error }}</p>
    <p class="label"><CauseText :text="next.purpose" /></p>
    <CommandHint :command="next.command" wrap />
  </div>
</template>

<style scoped>
.failure {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 5px;
  padding-left: 10px;
  border-left: 2px solid var(--danger);
}
h3 {
  color: var(--danger);
  font-size: var(--size-text);
}
</style>
