<script setup lang="ts">
import { computed } from 'vue'
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import { componentDeclarations, viewOfComponent } from '../../../preload/contract/components.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useComponents } from '../../shared/stores/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { progressText } from './assembly-progress.ts'

/** One line about a hand-built cluster: what fails, or else what works and what is missing. */
const components = useComponents()
const navigation = useNavigation()

const fault = computed(() => {
  const [problem] = components.problems
  const link = components.links?.find(({ failure }) => failure && (!problem || failure.cause === problem.fault.cause))
  if (link)
    return {
      title: link.failure!.reason,
      cause: link.failure!.cause,
      open: () => navigation.go('map', 'path', link.path),
    }
  return (
    problem && {
      title: `${componentDeclarations[problem.component].title}: ${problem.fault.summary}`,
      cause: problem.fault.cause,
      open: () => navigation.open({ view: viewOfComponent(problem.component), path: [], on: problem.name }),
    }
  )
})
useNotice('view', () => components.problems.slice(0, 1).map(({ fault }) => ({ findingId: findingId(fault) })))
const progress = computed(() =>
  progressText((name) => components.instancesOf(name).some(({ summary }) => summary === 'running')),
)
</script>

<template>
  <div class="caption" :class="{ failing: fault }" data-part="caption">
    <p v-if="fault" class="selectable" role="status">
      <b>{{ fault.title }}.</b> <CauseText :text="fault.cause" />
    </p>
    <p v-else role="status">
      <b>{{ progress[0] }}</b> <span class="second">{{ progress[1] }}</span>
    </p>
    <button v-if="fault" class="button" @click="fault.open()">Look closer</button>
  </div>
</template>

<style scoped>
.caption {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: var(--space-3);
  min-height: 36px;
  margin: 5px 14px 0;
  padding: 0 5px 0 10px;
  border-radius: var(--radius);
  font-size: var(--size-lead);
  line-height: 17px;
  overflow-wrap: anywhere;
}
.failing {
  background: var(--danger-quiet);
  font-size: var(--size-text);
}
.failing b {
  color: var(--danger);
}
.button {
  flex: none;
}
</style>
