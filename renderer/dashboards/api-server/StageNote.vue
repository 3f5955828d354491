<script setup lang="ts">
import { computed } from 'vue'
import type { RequestStage } from '../../../preload/contract/dashboards.ts'
import { refusals, stages } from './stages.ts'

/** What one stage found, or the error that the client received. */
const props = defineProps<{ stage: RequestStage; error: string }>()
/** An error that no gate caused, such as a 404. */
const isAnswer = computed(() => props.error !== '' && props.stage.outcome !== 'failed')
const facts = computed((): RequestStage['facts'] => {
  const { facts: found, deltas, name } = props.stage
  if (isAnswer.value) return []
  const changes = deltas.map(({ label }) => label).join(', ')
  return changes ? [[name === 'etcd' ? 'Write' : 'Changed by', changes], ...found] : found
})
</script>

<template>
  <section
    class="note selectable"
    :class="{ refused: error }"
    :aria-label="isAnswer ? 'The answer' : stage.name"
    tabindex="0"
    data-part="reason"
  >
    <p v-if="error">
      <b v-if="!isAnswer && refusals[stage.name]">{{ refusals[stage.name] }}&ensp;</b
      ><span class="fact">{{ error }}</span>
    </p>
    <p v-else>
      <b>{{ stage.name }}&nbsp;</b>
      <span class="second"
        >{{ stages[stage.name].action
        }}<template v-if="stages[stage.name].refusal"
          >. A refusal here would be {{ stages[stage.name].refusal }}</template
        >.</span
      >
    </p>
    <dl v-if="facts.length > 0" data-part="detail">
      <template v-for="([name, value], index) in facts" :key="index"
        ><dt class="second">{{ name }}</dt>
        <dd>{{ value }}</dd></template
      >
    </dl>
  </section>
</template>

<style scoped>
.note {
  padding: 6px var(--space-2);
  border-radius: var(--radius);
  background: var(--depth-hover);
  overflow: auto;
  overflow-wrap: anywhere;
  contain: size;
}
.refused {
  background: var(--danger-quiet);
}
.refused .fact {
  font-size: inherit;
}
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px var(--space-3);
  margin-top: 4px;
}
</style>
