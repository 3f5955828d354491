<script setup lang="ts">
import { computed } from 'vue'
import { splitKey } from '../../../main/api/machinery/object.ts'
import { counted } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { PodPlacement } from '../../../preload/contract/topics/scheduler.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useSubject } from '../../shared/stores/subject.ts'
import CountButton from '../now/CountButton.vue'
import { periodText } from '../now/counts.ts'
import PodChip from '../picture/PodChip.vue'
import ShortName from '../picture/ShortName.vue'
import { describeAttempt, describePlacement, failedText, takenText } from './placement-figures.ts'
import type { LastMinute } from './use-last-minute.ts'

/** The last minute's attempts, and the last pods that got a node, with the time that each took. */
const props = defineProps<{ minute: LastMinute; rows: number }>()
const subject = useSubject()
const last = computed(() => props.minute.last ?? [])
const shown = computed(() => last.value.slice(0, props.rows))

function follow({ pod }: PodPlacement): void {
  const { namespace = '', name } = splitKey(pod)
  subject.followObject({ kind: 'Pod', namespace, name })
}
const whenText = ({ at, attempts }: PodPlacement): string =>
  `bound at ${clockText(at)}, after ${counted(attempts, 'attempt')}`
</script>

<template>
  <section class="placements" aria-label="Last placements" data-part="placements">
    <p class="top">
      <span class="heading">Last placements</span>
      <MoreItems v-slot="{ close }" :count="last.length - shown.length" text="earlier" label="Earlier placements">
        <PodChip
          v-for="each in last.slice(shown.length)"
          :key="each.uid"
          :pod="each.pod"
          @choose="(follow(each), close())"
        >
          <span class="second">→ {{ each.node }}, {{ takenText(each.seconds) }}, at {{ clockText(each.at) }}</span>
        </PodChip>
      </MoreItems>
      <span class="heading took" title="From entering the queue until the API server confirmed the binding"
        >Duration</span
      >
    </p>
    <ul v-if="shown.length > 0">
      <li
        v-for="each in shown"
        :key="each.uid"
        :class="{ old: minute.view && each.at < minute.view.from }"
        :title="`${each.pod} → ${each.node}, ${whenText(each)}`"
      >
        <PodChip :pod="each.pod" @choose="follow(each)" />
        <span class="node second">→ <ShortName :name="each.node" /></span>
        <span class="took">{{ takenText(each.seconds) }}</span>
      </li>
    </ul>
    <p v-else class="third">
      {{
        !isAvailable('observe.topic') ? 'Not kept for the past' : minute.last ? 'None since it started' : 'Not known'
      }}
    </p>
    <p v-if="minute.figures" class="second">
      <CountButton
        :group="minute.figures.placed"
        :text="`${minute.figures.placed.count > 0 ? counted(minute.figures.placed.count, 'pod') : 'No pod'} placed`"
        label="Placed pods"
        :describe="describePlacement"
      />
      {{ periodText(minute.view!)
      }}<template v-if="minute.figures.meanSeconds !== undefined"
        >, in {{ takenText(minute.figures.meanSeconds) }} on average</template
      >.
      <CountButton
        v-if="minute.figures.failed.count > 0"
        class="error"
        :group="minute.figures.failed"
        :text="failedText(minute.figures.failed)"
        label="Attempts that found no node"
        :describe="describeAttempt"
      />
    </p>
    <p v-else-if="minute.view" class="third">Nothing was counted in this minute.</p>
  </section>
</template>

<style scoped>
.placements {
  display: flex;
  flex: none;
  flex-direction: column;
  gap: 4px;
}
.top {
  display: flex;
  gap: var(--space-2);
}
ul {
  display: grid;
  grid-template-columns: minmax(0, 1fr) fit-content(39%) max-content;
  gap: 4px 6px;
}
li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  place-items: center start;
  white-space: nowrap;
}
.node {
  display: flex;
  gap: 4px;
  min-width: 0;
  max-width: 100%;
}
.took {
  margin-left: auto;
  font-variant-numeric: tabular-nums;
}
/* It was placed before the counted minute. */
.old {
  color: var(--text-third);
}
.old > .pod-chip {
  border-color: var(--hairline-strong);
  background: none;
  color: var(--text-second);
}
</style>
