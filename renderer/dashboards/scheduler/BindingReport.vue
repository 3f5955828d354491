<script setup lang="ts">
import { computed } from 'vue'
import { healthOf } from '../../shared/api/kinds.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useTime } from '../../shared/stores/time.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ReportColumn from '../debugger/ReportColumn.vue'
import { alternativeText } from './decision-text.ts'
import type { ManualBinding } from './use-placement.ts'

/** The user's Binding, beside the scheduler's own choice and what became of the pod. */
const props = defineProps<{ binding: ManualBinding }>()
const cluster = useCluster()
const time = useTime()
const pod = computed(() => cluster.pods.find(({ metadata }) => metadata.uid === props.binding.preview.uid))
const health = computed(() => pod.value && cluster.health(pod.value, healthOf(pod.value, time.moment())))
const command = computed(() => `${buildCommand('echo', [JSON.stringify(props.binding.body)])} | kubectl create -f -`)
</script>

<template>
  <div class="report-columns" role="group" aria-label="Your Binding" aria-live="polite">
    <ReportColumn title="You sent" note="the same request as the scheduler" :share="6" tone="lit">
      <p class="fact clip" :title="binding.path">POST {{ binding.path.replace(/.*(?=\/pods\/)/, '…') }}</p>
      <p class="fact">
        kind: Binding, target: {kind: Node, name: <b>{{ binding.node }}</b>}
      </p>
      <CommandHint class="command" wrap :command="command" />
    </ReportColumn>
    <ReportColumn title="The pod now" :share="5" :tone="health?.mark === 'failed' ? 'broken' : undefined">
      <p v-if="health" class="health"><StateMark :mark="health.mark" :size="11" />{{ health.sentence }}</p>
      <p v-else>It has been deleted.</p>
    </ReportColumn>
    <ReportColumn class="aside" title="The scheduler" :share="5"
      ><CauseText :text="alternativeText(binding.preview, binding.node)"
    /></ReportColumn>
  </div>
</template>

<style scoped>
.health {
  display: flex;
  align-items: baseline;
  gap: 6px;
}
.command {
  margin-top: var(--space-2);
}
.aside::before,
.step-panel:not(.expanded) .command {
  display: none;
}
</style>
