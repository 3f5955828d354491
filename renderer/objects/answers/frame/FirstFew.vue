<script setup lang="ts" generic="T">
import { ref } from 'vue'
import { countText } from '../../../../main/text/number.ts'

/** Passes the first items to its slot, and more on request. */
defineProps<{ items: readonly T[]; count: number }>()
const extra = ref(0)
const step = 50
</script>

<template>
  <slot :shown="items.slice(0, count + extra)" />
  <button v-if="items.length > count + extra" class="more" @click="extra += step">
    Show more ({{ countText(items.length - count - extra) }})
  </button>
</template>
