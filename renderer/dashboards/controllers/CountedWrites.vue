<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import CountButton from '../now/CountButton.vue'
import { isGap, periodText } from '../now/counts.ts'
import { describeWrite } from './loop-figures.ts'
import type { LastMinute } from './use-last-minute.ts'

/** What one controller wrote in the last minute. */
const props = defineProps<{ minute: LastMinute; controller: string }>()
const period = computed(() =>
  props.minute.view && !isGap(props.minute.view) ? periodText(props.minute.view) : undefined,
)
const loop = computed(() => props.minute.loops.find(({ key }) => key === props.controller))
const failures = computed(() =>
  [
    { group: loop.value?.refused, word: 'refused', tone: 'error' },
    { group: loop.value?.outdated, word: 'out of date', tone: 'second' },
  ].filter(({ group }) => group?.count),
)
</script>

<template>
  <span v-if="!period" class="tile missing">Not counted</span>
  <span v-else-if="!loop?.accepted.count && failures.length === 0" class="tile missing">No write {{ period }}</span>
  <template v-else-if="loop">
    <CountButton
      :group="loop.accepted"
      :text="counted(loop.accepted.count, 'write')"
      :label="`Writes of ${controller}`"
      :describe="describeWrite"
    />
    <CountButton
      v-for="{ group, word, tone } in failures"
      :key="word"
      :class="tone"
      :group="group!"
      :text="`${countText(group!.count)} ${word}`"
      :label="`Writes of ${controller} that were ${word}`"
      :describe="describeWrite"
    />
    <span class="second">{{ period }}</span>
  </template>
</template>
