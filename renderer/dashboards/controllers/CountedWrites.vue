<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import CountButton from '../now/CountButton.vue'
import { isGap, periodText } from '../now/counts.ts'
import { describeWrite } from './loop-figures.ts'
import type { LastMinute } from './use-last-minute.ts'

/** What one controller wrote in the last minute. `rows` is how many lines fit. */
const props = defineProps<{ minute: LastMinute; controller: string; rows: number }>()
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
const actions = computed(() => loop.value?.actions.slice(0, Math.max(0, props.rows - 1 - failures.value.length)) ?? [])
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
    <span v-for="action in actions" :key="action" class="tile clip" :title="action">{{ action }}</span>
  </template>
</template>
