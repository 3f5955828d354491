<script setup lang="ts">
import { computed } from 'vue'
import { secondsText } from '../../../preload/contract/shutdown-text.ts'
import type { PodLane, PodShutdown } from '../../../preload/contract/topics/pod-lanes.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { clockText } from '../../../main/text/time.ts'
import PodChip from '../picture/PodChip.vue'
import type { Playback } from '../picture/use-playback.ts'
import {
  aftermathText,
  byInterest,
  containerText,
  endpointsText,
  originOf,
  shutdownStages,
  type Endpoints,
} from './shutdown-story.ts'
import StopRow from './StopRow.vue'

/** A pod's shutdown as two branches that run in parallel: the kubelet's, and the EndpointSlice controller's. */
const props = defineProps<{
  lane: PodLane
  shutdown: PodShutdown
  endpoints: Endpoints
  playback: Playback
  /** How many containers fit. */
  rooms: number
}>()
const ranked = computed(() => byInterest(props.shutdown.containers))
const shown = computed(() => props.shutdown.containers.filter((stop) => ranked.value.indexOf(stop) < props.rooms))
const others = computed(() => ranked.value.slice(props.rooms).map((stop) => containerText(stop, props.shutdown)))
const period = computed(
  () => props.shutdown.grace && secondsText(props.shutdown.grace.until - props.shutdown.grace.from),
)
const aftermath = computed(() => aftermathText(props.lane, props.shutdown))
/** A pod that stays is normally still an endpoint. */
const isWrong = computed(() => props.endpoints.state === 'listed' && props.lane.action === 'stop')
</script>

<template>
  <div class="shutdown" role="group" aria-label="Shutdown">
    <div class="origin">
      <span class="heading">Shutdown of</span>
      <PodChip :pod="`${lane.namespace}/${lane.name}`" lit />
      <span class="second">from {{ clockText(originOf(shutdown)) }}</span>
      <slot />
    </div>
    <div class="branch containers">
      <span class="heading">kubelet</span>
      <span class="heading stage">preStop hook</span>
      <span class="heading stage">Stop signal</span>
      <span class="heading clip"
        >Grace period<small v-if="period">{{ period }}</small></span
      >
      <span class="heading stage">SIGKILL</span>
      <span class="heading end">Exit</span>
      <StopRow v-for="stop in shown" :key="stop.name" :stop="stop" :shutdown="shutdown" :playback="playback" />
      <span v-if="shown.length === 0" class="whole second">{{
        shutdown.cleanedAt === undefined && !shutdown.grace ? 'The kubelet had not begun.' : 'No container was running.'
      }}</span>
      <span v-if="aftermath || others.length > 0" class="whole after second">
        <MoreItems :count="others.length" label="Other containers" :items="others" />
        <span v-if="aftermath" :class="{ later: !playback.reached(shutdownStages.aftermath) }">{{ aftermath }}.</span>
      </span>
    </div>
    <div class="branch endpoints" data-part="endpoints">
      <span class="heading">Endpoints<small>in parallel</small></span>
      <span
        class="tile"
        :class="{
          lit: endpoints.state === 'withdrawn',
          broken: isWrong,
          muted: endpoints.state !== 'withdrawn' && !isWrong,
          later: !playback.reached(shutdownStages.endpoints),
        }"
        >{{ endpointsText(endpoints, shutdown) }}</span
      >
      <span class="third note">The EndpointSlice controller does this. The kubelet does not wait for it.</span>
    </div>
  </div>
</template>

<style scoped>
.shutdown {
  display: grid;
  grid-template-columns: fit-content(20%) minmax(0, 1fr);
  align-content: center;
  gap: 6px 0;
}
.origin {
  display: grid;
  grid-row: 1 / 3;
  grid-template-columns: minmax(0, 1fr);
  align-content: center;
  justify-items: start;
  gap: 2px;
  margin-block: 14px;
  padding-right: 10px;
  border-right: 2px solid var(--accent);
}
.branch {
  position: relative;
  margin-left: 14px;
  padding: 3px 10px;
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.branch::before {
  position: absolute;
  top: 14px;
  right: 100%;
  width: 14px;
  border-top: 2px solid var(--accent);
  content: '';
}
.endpoints::before {
  inset-block: auto 14px;
}
.containers {
  display: grid;
  grid-template-columns: minmax(60px, 1fr) auto auto minmax(80px, 2.4fr) auto auto;
}
.stage {
  padding-inline: 1.5cqw;
  text-align: center;
}
.end {
  min-width: 72px;
  padding-left: 5px;
}
.whole {
  grid-column: 1 / -1;
}
.after {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.endpoints {
  display: flex;
  align-items: center;
  gap: var(--space-3);
}
@container picture (max-width: 960px) {
  .note {
    display: none;
  }
  .stage {
    padding-inline: 4px;
  }
}
</style>
