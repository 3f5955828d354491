<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { computed } from 'vue'
import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'
import { shortName } from './goals.ts'
import { actionText } from './reconcile-text.ts'

/** The reconciles that one command led to, in order. */
const props = defineProps<{ chain: readonly ObservedReconcile[]; chosen: number | undefined; max: number }>()
defineEmits<{ choose: [reconcile: ObservedReconcile] }>()
const start = computed(() => {
  const at = props.chain.findIndex(({ spanId }) => spanId === props.chosen)
  return Math.max(0, Math.min(at - Math.floor(props.max / 2), props.chain.length - props.max))
})
</script>

<template>
  <div v-if="chain[0]" class="chain small" role="group" aria-label="Reconciles in order" data-part="chain">
    <span class="heading">{{ chain[0].command ? `After ${chain[0].command.title}` : 'Each loop’s last work' }}</span>
    <button
      v-if="start > 0"
      class="icon-button"
      aria-label="Earlier reconcile"
      @click="$emit('choose', chain[start - 1]!)"
    >
      <ChevronLeft :size="14" />
    </button>
    <button
      v-for="each in chain.slice(start, start + max)"
      :key="each.spanId"
      class="tile clip"
      :class="each.spanId === chosen ? 'lit' : 'muted'"
      :aria-pressed="each.spanId === chosen"
      :title="`${each.controller} ${actionText(each)}`"
      @click="$emit('choose', each)"
    >
      <b>{{ shortName(each.controller) }}</b> {{ actionText(each, true) }}
    </button>
    <button
      v-if="start + max < chain.length"
      class="icon-button"
      aria-label="Later reconcile"
      @click="$emit('choose', chain[start + max]!)"
    >
      <ChevronRight :size="14" />
    </button>
  </div>
</template>

<style scoped>
.chain {
  display: flex;
  align-items: center;
  gap: 6px;
}
button {
  height: 24px;
}
.icon-button {
  flex: none;
}
@container picture (max-height: 230px) {
  .chain {
    display: none;
  }
}
</style>
