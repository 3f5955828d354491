<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { RequestDetail } from '../../../preload/contract/dashboards.ts'
import FittedName from '../../shared/design/FittedName.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import { counted } from '../../../main/text/number.ts'
import { fitting, useSize } from '../picture/use-size.ts'

/**
 * The clients that got a write as a watch event or, for a watch, the events that it sent. Without a request, it lists
 * the clients that watch pods, as an example.
 */
const props = defineProps<{ detail: RequestDetail | undefined; isReached: boolean; ofPods: readonly string[] }>()
const size = useSize(useTemplateRef('list'))
const lines = computed((): readonly string[] => {
  if (!props.detail) return props.ofPods
  if (!props.isReached) return []
  const { events, watchers } = props.detail
  return events?.last.toReversed() ?? watchers.map(({ name, count }) => (count > 1 ? `${name} ×${count}` : name))
})
const rows = computed(() => {
  const all = fitting(size.height - 18, 29)
  return lines.value.length > all ? fitting(size.height - 42, 29) : all
})
const emptyText = computed(() => {
  if (!props.detail?.events && !props.detail?.key) return 'No change to report'
  return props.isReached ? 'No event sent' : 'Not reached'
})
</script>

<template>
  <div ref="list" class="watchers" role="group" aria-label="Watching clients" data-part="watchers">
    <h2 class="heading">
      {{ !detail && lines.length > 0 ? 'Watchers of pods' : 'Watchers' }}
      <small v-if="detail?.events?.count && isReached">{{ counted(detail.events.count, 'event') }} sent</small>
    </h2>
    <span
      v-for="(line, index) in lines.slice(0, rows)"
      :key="index"
      class="tile line"
      :data-anchor="`watcher ${index}`"
      :title="line"
      ><FittedName :name="line"
    /></span>
    <MoreItems :count="lines.length - rows" label="The rest of the list" :items="lines.slice(rows)" />
    <span v-if="lines.length === 0" class="tile missing">{{ emptyText }}</span>
  </div>
</template>

<style scoped>
.watchers {
  display: flex;
  flex: 1;
  flex-direction: column;
  justify-content: center;
  gap: 3px;
  min-height: 71px;
  /* The room decides how many are listed. */
  contain: size;
}
.line {
  display: flex;
}
.watchers .heading {
  white-space: normal;
}
</style>
