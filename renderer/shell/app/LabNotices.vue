<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import CommandHint from '../../shared/components/CommandHint.vue'
import { keptAs, lostBecause, useBranches } from '../../shared/stores/branches.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { showLabs } from '../labs/labs.ts'
import HangNotice from '../labs/HangNotice.vue'
import { restartLab } from '../labs/restart-lab.ts'

// It needs the diagnoses, which a new window should not wait for.
const DegradedCause = defineAsyncComponent(() => import('./DegradedCause.vue'))

/** Problems of a running lab. Unlike ConnectionNotice, it does not cover the view. */
const lab = useLab()
const branches = useBranches()
const cluster = useCluster()
const lesson = useLesson()
const state = computed(() => (lab.connected ? lab.state : undefined))
const dismissed = ref<string[]>([])
const warnings = computed(() => state.value?.warnings?.filter((warning) => !dismissed.value.includes(warning)))
</script>

<template>
  <HangNotice
    v-if="state?.unresponsive"
    :can-restart="!state.ephemeral || Boolean(lesson.state) || lesson.isPractising"
  >
    <button v-if="!state.ephemeral" class="button" @click="restartLab('lab.safeStart')">
      Restart with workloads stopped
    </button>
  </HangNotice>
  <div v-else-if="state?.blocked" class="caption-card warning" role="alert">
    <p>
      <strong>The lab cannot save its changes.</strong> Commands continue once it can.<br />
      <span class="fact selectable">{{ state.blocked }}</span>
    </p>
  </div>
  <!-- A continued lesson starts with its fault, which the learner has to find. -->
  <div
    v-else-if="state?.phase === 'degraded' && lesson.state === null && !lesson.isPractising"
    class="caption-card warning"
    role="alert"
  >
    <p>
      <strong>The lab is degraded.</strong> Repair it in the terminal, or reset it in Settings.
      <DegradedCause :state="state" />
    </p>
  </div>
  <div v-else-if="state?.safe && state.phase === 'ready'" class="caption-card warning" role="status">
    <p><strong>Safe start: workloads are stopped.</strong> Delete or fix what caused the problem, then restart.</p>
    <button class="button" @click="restartLab('lab.restart')">Restart normally</button>
  </div>
  <div
    v-else-if="state?.initCommand && state.phase === 'ready' && cluster.nodes.length === 0 && !lesson.state"
    class="caption-card install"
    role="status"
  >
    <strong>There is no cluster yet. Create one:</strong>
    <CommandHint :command="state.initCommand" wrap />
  </div>
  <div v-for="warning in warnings" :key="warning" class="caption-card warning" role="alert">
    <p class="selectable">{{ warning }}</p>
    <button class="button" @click="dismissed.push(warning)">Dismiss</button>
  </div>
  <div v-if="lostBecause" class="caption-card warning" role="alert">
    <p class="selectable">Your branch was not saved when Orrery last quit: {{ lostBecause }}</p>
    <button class="button" @click="lostBecause = undefined">Dismiss</button>
  </div>
  <section
    v-if="keptAs && branches.allowed && !branches.inLesson && !branches.branch"
    class="caption-card"
    aria-label="Kept branch"
  >
    <p role="status">The branch was saved as the lab “{{ keptAs }}”. This is the original.</p>
    <button class="button" @click="((keptAs = undefined), showLabs())">Show labs</button>
    <button class="button" @click="keptAs = undefined">Dismiss</button>
  </section>
</template>

<style scoped>
.install {
  flex-wrap: wrap;
  row-gap: 0;
}
.install > * {
  max-width: 100%;
}
p {
  flex: 1;
  overflow-wrap: anywhere;
}
</style>
