<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { Fix } from '../../../main/explain/diagnosis/brief.ts'
import { counted } from '../../../main/text/number.ts'
import { trialLimits } from '../../../preload/contract/fixes.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useTime } from '../../shared/stores/time.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ExperimentResult from './ExperimentResult.vue'
import { isRunning, type Trial } from './fix-trials.ts'

const props = defineProps<{ trial: Trial | undefined; fix: Fix }>()
defineEmits<{ apply: [] }>()
const time = useTime()
const problemsMax = 3

const minutes = (ms: number): string => `${counted(Math.round(ms / 60_000), 'minute')} of lab time`
const unchanged = 'Your lab has not changed.'

function wordsOf(trial: Trial): [mark: HealthMark, verdict: string, detail?: string] {
  switch (trial.state) {
    case 'replaying':
      return ['pending', 'Trying it in a hidden branch', `Replaying the lab: ${Math.round(trial.fraction * 100)} %`]
    case 'settling':
      return ['pending', 'Trying it in a hidden branch', `Running for up to ${minutes(trialLimits.settleMs)}`]
    case 'comparing':
      return ['pending', 'Trying it in a hidden branch', 'Comparing with a branch without the fix']
    case 'ended':
      return trial.newProblems.length > 0
        ? ['failed', 'The problem ends, but the fix causes another', unchanged]
        : ['running', 'The problem ends', `No new problem appeared in ${minutes(trial.elapsedMs)}. ${unchanged}`]
    case 'remains':
      return [
        'failed',
        `The problem remains${trial.newProblems.length > 0 ? ', and the fix causes another' : ''}`,
        `It is still there after ${minutes(trial.elapsedMs)}. ${unchanged}`,
      ]
    case 'failed':
      return trial.exitCode === undefined
        ? ['failed', `The command did not end in ${minutes(trialLimits.commandMs)}`, unchanged]
        : ['failed', `The command failed with exit code ${trial.exitCode}`, unchanged]
    case 'refused':
      return ['unknown', 'The fix cannot be tried', trial.message]
    case 'applying':
      return [
        'pending',
        'Applying the fix',
        time.paused ? 'The clock is paused. It waits until you resume.' : undefined,
      ]
    case 'applied':
      return ['running', 'Applied', 'The entry clears when the cluster has recovered.']
    case 'not-applied':
      return ['failed', 'The fix failed in your lab']
  }
}

const words = computed(() => props.trial && wordsOf(props.trial))
const newProblems = computed(() => (props.trial && 'newProblems' in props.trial ? props.trial.newProblems : []))
const output = computed(() => (props.trial && 'output' in props.trial ? props.trial.output : ''))
/** The API server quotes a request that it rejects. */
const mayQuoteSecrets = computed(() =>
  props.fix.commands.some(({ hasSecrets, source }) => hasSecrets || (source && 'pipedFrom' in source)),
)
const showsSecrets = ref(false)
watch(output, () => (showsSecrets.value = false))
</script>

<template>
  <ExperimentResult :mark="words?.[0]" :verdict="words?.[1]">
    <template v-if="trial && words">
      <ul v-if="newProblems.length" class="selectable" aria-label="New problems">
        <li v-for="cause in newProblems.slice(0, problemsMax)" :key="unmarked(cause)"><CauseText :text="cause" /></li>
        <li v-if="newProblems.length > problemsMax">And {{ newProblems.length - problemsMax }} more.</li>
      </ul>
      <button v-if="output && mayQuoteSecrets && !showsSecrets" class="reveal" @click="showsSecrets = true">
        Show the output, which may have secret values
      </button>
      <p v-else-if="output" class="fact output selectable">{{ output }}</p>
      <p v-if="words[2]" class="second" :class="{ clip: isRunning(trial) }">{{ words[2] }}</p>
      <button
        v-if="trial.state === 'ended'"
        class="button"
        :class="{ primary: !newProblems.length }"
        @click="$emit('apply')"
      >
        {{ newProblems.length ? 'Apply anyway' : 'Apply the fix' }}
      </button>
    </template>
  </ExperimentResult>
</template>

<style scoped>
ul {
  padding-left: var(--space-4);
  list-style: disc;
}
.output {
  white-space: pre-wrap;
}
button {
  justify-self: start;
}
.button {
  margin-top: 3px;
}
.reveal {
  color: var(--accent-text);
}
</style>
