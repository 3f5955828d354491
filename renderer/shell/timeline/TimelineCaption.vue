<script setup lang="ts">
import { StepBack, StepForward, X } from '@lucide/vue'
import { computed } from 'vue'
import { appCommands } from '../../../preload/contract/app-commands.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useBranches, viewedInstant } from '../../shared/stores/branches.ts'
import { ageText, clockText } from '../../../main/text/time.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useTimeline } from './store.ts'
import TimelineSlider from './TimelineSlider.vue'

/** The timeline under the picture. Its size is the same in the past, so that the slider stays under the pointer. */
const commands = useAppCommands()
const time = useTime()
const timeline = useTimeline()
const branches = useBranches()
const steps = [
  { id: 'time.previous', icon: StepBack },
  { id: 'time.next', icon: StepForward },
] as const

const idleText = computed(() =>
  time.paused
    ? 'Reads return the state at this instant. Step to run to the next change.'
    : `Drag to look back, as far as ${clockText(timeline.from)}.`,
)
</script>

<template>
  <section
    class="caption-card timeline-caption"
    :class="{ past: isPast }"
    :aria-label="isPast ? 'Past state' : 'Timeline'"
  >
    <div class="row">
      <button
        v-for="{ id, icon } in steps"
        :key="id"
        class="icon-button"
        :disabled="!commands.isEnabled(id)"
        :aria-label="appCommands[id].title"
        :title="`${appCommands[id].title} (${commandKeyText(id)})`"
        data-repeats
        @click="commands.run(id)"
      >
        <component :is="icon" :size="15" :stroke-width="1.75" />
      </button>
      <TimelineSlider />
      <div class="end">
        <button v-if="isPast" class="button primary" @click="timeline.seek(undefined)">Back to now</button>
        <button v-else class="icon-button" aria-label="Hide the timeline" title="Hide" @click="timeline.toggle()">
          <X :size="15" />
        </button>
      </div>
    </div>
    <div class="row">
      <strong v-if="isPast">{{ ageText(Math.max(0, time.present - time.now)) }} ago, read-only</strong>
      <p role="status" :title="timeline.caption">
        <template v-if="timeline.caption"
          ><span class="fact clip">{{ timeline.caption }}</span>
          <MoreItems :count="timeline.moreChanges.length" label="Other changes" :items="timeline.moreChanges"
        /></template>
        <span v-else-if="!isPast" class="second clip">{{ idleText }}</span>
      </p>
      <button
        v-if="branches.inLesson && isPast"
        class="button"
        title="Return the lesson and its cluster to this moment"
        :disabled="branches.replay !== undefined"
        @click="branches.askToGoBack(timeline.act?.before ?? viewedInstant())"
      >
        {{ timeline.act ? 'Go back to before it' : 'Go back to here' }}
      </button>
      <button
        v-if="branches.allowed"
        class="button"
        title="Continue from this moment in a temporary copy of the lab"
        :disabled="branches.replay !== undefined"
        @click="branches.branchAt(timeline.act?.before ?? viewedInstant())"
      >
        {{ timeline.act ? `Branch before this ${timeline.act.type}` : 'Branch from here' }}
      </button>
    </div>
  </section>
</template>

<style scoped>
.caption-card.timeline-caption {
  display: block;
  padding: 6px var(--space-2) var(--space-1);
}
.caption-card.past {
  background: color-mix(in srgb, var(--state-pending) 16%, var(--depth-1));
}
.row {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  height: 30px;
}
.row + .row {
  padding-left: var(--space-2);
}
.end {
  display: flex;
  justify-content: end;
  min-width: 104px;
}
strong {
  white-space: nowrap;
}
p {
  display: flex;
  flex: 1;
  gap: var(--space-1);
  min-width: 0;
}
</style>
