<script setup lang="ts">
import { computed, watch } from 'vue'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { scenarioTitles } from '../../../preload/contract/rehearsal.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { clockText } from '../../../main/text/time.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTraffic } from '../traffic/store.ts'
import { arrangedReplay, dismissedReplay } from './memory.ts'
import { useReplay } from '../../shared/stores/replay.ts'
import { askFirst, waysBack } from '../../shared/stores/confirmation.ts'

const store = useReplay()
const branches = useBranches()
const navigation = useNavigation()
const panel = usePanel()
const time = useTime()
const traffic = useTraffic()

/** A branch that is shown has controls of its own, and a lesson hides both. */
const replay = computed(() => (branches.allowsReplays && !branches.branch?.shown ? store.replay : undefined))
const isAtMoment = computed(() => time.paused && time.present <= (replay.value?.moment.time ?? 0))
const warning = computed(() => [replay.value?.moment.difference, replay.value?.warning].join(' ').trim())

watch(
  () => replay.value?.shown && replay.value.id,
  (id) => {
    if (!id || id === arrangedReplay.value) return
    arrangedReplay.value = id
    navigation.clear()
    traffic.show()
    showWorkload()
  },
  { immediate: true },
)
// With several workloads, the results start with the requests that this replay is about.
watch(
  () => replay.value?.shown && traffic.runs,
  (runs) => {
    if (!runs) return
    const { namespace, name } = replay.value!.workload
    const isOwn = (pod: { namespace: string; name: string; version: string }): boolean =>
      pod.namespace === namespace && (pod.name === name || pod.version.startsWith(`${name} `))
    traffic.chosenId ??= runs.find(({ total }) => total.pods.some(isOwn))?.run.id
  },
  { immediate: true },
)

function showWorkload(): void {
  const { namespace } = replay.value!.workload
  navigation.go('map', 'application', 'in', namespace)
}

function show(shown: boolean): void {
  if (replay.value?.shown === shown) return
  if (shown) showWorkload()
  else navigation.go('rehearse')
  call('replay.show', { shown }).catch(reportFailure('The lab was not shown'))
}

async function close(): Promise<void> {
  const question = {
    title: 'Close the replay with its branch?',
    action: 'Close',
    text: 'You can open the replay again. Its branch is deleted, with what you did there.',
    wayBack: waysBack.none,
  }
  const confirmed = replay.value?.branched ? await askFirst(question) : { call }
  if (!confirmed) return
  if (replay.value?.shown) navigation.go('rehearse')
  await confirmed.call('replay.close', null).catch(reportFailure('The replay was not closed'))
}

const cancel = (): void => void call('replay.cancel', null).catch(reportFailure('The replay was not cancelled'))
</script>

<template>
  <section v-if="store.opening" class="panel-part panel-card" aria-label="Opening a replay">
    <h2><span role="status">Opening the replay</span></h2>
    <progress v-if="store.opening.fraction === undefined" aria-label="Progress" />
    <progress v-else aria-label="Progress" :value="store.opening.fraction" />
    <p class="second">{{ store.opening.fraction === undefined ? 'Preparing the run' : 'Running up to the moment' }}</p>
    <div class="actions"><button class="button" @click="cancel">Cancel</button></div>
  </section>
  <div v-else-if="store.failure" class="panel-part panel-card warning" role="alert">
    <p class="selectable"><strong>The replay was not opened.</strong> {{ asSentence(store.failure) }}</p>
    <div class="actions"><button class="button" @click="cancel">Dismiss</button></div>
  </div>
  <!-- The traffic is what a replay shows, so this is its heading. -->
  <section
    v-if="replay && !store.opening && (!panel.shown || traffic.isShown)"
    class="panel-part"
    aria-label="Rehearsal replay"
  >
    <div class="panel-card" :class="{ shown: replay.shown }">
      <div class="actions">
        <div class="lab-switch" role="group" aria-label="Lab in the window">
          <button class="button" :aria-pressed="replay.shown" @click="show(true)">Replay</button>
          <button class="button" :aria-pressed="!replay.shown" @click="show(false)">Your lab</button>
        </div>
        <button v-if="replay.shown && time.paused" class="button" title="Resume (Space)" @click="time.toggle()">
          Play
        </button>
        <button class="button" title="Discard the replay" @click="close">Close</button>
      </div>
      <p :title="replay.finding?.cause">
        <strong>{{ scenarioTitles[replay.scenario] }}:</strong> {{ replay.workload.kind }}
        <span class="fact">{{ replay.workload.name }}</span>, seed {{ replay.seed }}.
        <span v-if="replay.finding" class="second">Reported over all seeds: {{ replay.finding.title }}</span>
      </p>
      <p v-if="replay.shown" class="selectable" role="status">
        <span v-if="!isAtMoment" class="second">At {{ clockText(replay.moment.time) }}:</span>
        {{ replay.moment.text }}
      </p>
    </div>
    <div v-if="replay.shown && warning && dismissedReplay !== replay.id" class="panel-card warning" role="alert">
      <p class="selectable">{{ warning }}</p>
      <div class="actions"><button class="button" @click="dismissedReplay = replay.id">Dismiss</button></div>
    </div>
  </section>
</template>

<style scoped>
.panel-card {
  gap: var(--space-2);
  padding: var(--space-3) var(--space-4);
}
.lab-switch {
  margin-right: auto;
}
.shown {
  background: color-mix(in srgb, var(--traffic-storage) 14%, var(--depth-1));
}
.warning {
  background: color-mix(in srgb, var(--warning) 14%, var(--depth-1));
}
progress {
  width: 100%;
  accent-color: var(--accent);
}
</style>
