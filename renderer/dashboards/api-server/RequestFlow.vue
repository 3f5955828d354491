<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import type { GateName } from '../../../preload/contract/topics/api-server.ts'
import CountButton from '../now/CountButton.vue'
import { describeRequest } from './count-text.ts'
import type { RequestCounts } from './request-counts.ts'

/** The last minute's counts on the gates: refusals stay at theirs, and reads turn off after Authorization. */
const props = defineProps<{ counts: RequestCounts; gates: readonly GateName[] }>()
const refusals = computed(() => props.gates.map((name) => props.counts.gates.find(({ key }) => key === name)))
</script>

<template>
  <div class="flow" data-part="counts">
    <i v-if="counts.reads.count + counts.others.count > 0" class="branch" />
    <template v-for="(refused, index) in refusals" :key="index">
      <CountButton
        v-if="refused"
        class="refused error"
        :style="{ gridColumn: index + 1 }"
        :group="refused"
        :label="`Refused by ${refused.key}`"
        :text="`${countText(refused.count)} refused`"
        :describe="describeRequest"
      />
    </template>
    <p class="reads">
      <CountButton
        :group="counts.reads"
        label="Reads"
        :text="counted(counts.reads.count, 'read')"
        :describe="describeRequest"
      />
      <CountButton
        v-if="counts.failed.count > 0"
        class="error"
        :group="counts.failed"
        label="Server errors"
        :text="`${countText(counts.failed.count)} failed`"
        :describe="describeRequest"
      />
      <CountButton
        v-if="counts.others.count > 0"
        class="second"
        :group="counts.others"
        label="Other requests, such as access reviews, conflicts and unanswered writes"
        :text="counted(counts.others.count, 'other request')"
        :describe="describeRequest"
      />
    </p>
  </div>
</template>

<style scoped>
.flow {
  position: absolute;
  inset: var(--axis) 0 0;
  z-index: 1;
  display: grid;
  grid-template: calc(var(--track) / 2) 24px minmax(0, 1fr) / repeat(6, minmax(0, 1fr));
  pointer-events: none;
}
.count {
  pointer-events: auto;
}
.branch {
  position: absolute;
  inset: calc(var(--write-width) / 2) auto calc(var(--foot) / 2 - var(--read-width) / 2) calc(50% - var(--read-width));
  width: calc(var(--read-width) + 22px);
  border: solid var(--flow-colour);
  border-width: 0 0 var(--read-width) var(--read-width);
  border-bottom-left-radius: 22px;
}
.refused {
  grid-row: 2;
  place-self: center;
}
.reads {
  display: flex;
  flex-wrap: wrap;
  grid-area: 3 / 4 / auto / -1;
  align-content: center;
  gap: 0 var(--space-3);
  margin-inline: 30px 78px;
  line-height: 24px;
}
</style>
