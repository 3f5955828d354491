<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ObjectDelta } from '../../../preload/contract/object-delta.ts'
import BreakableText from '../design/BreakableText.vue'
import { deltaLines } from './delta-lines.ts'

const props = defineProps<{ delta: ObjectDelta }>()
const pageSize = 300
const limit = ref(pageSize)
const lines = computed(() => deltaLines(props.delta))
</script>

<template>
  <div class="diff fact">
    <p v-for="({ sign, text }, index) in lines.slice(0, limit)" :key="index" :data-sign="sign">
      <BreakableText :text="`${sign} ${text}`" />
    </p>
    <button v-if="lines.length > limit" class="button" @click="limit += pageSize">
      {{ lines.length - limit }} more lines
    </button>
    <p v-if="lines.length === 0">No net change in the fields shown.</p>
  </div>
</template>

<style scoped>
.diff p {
  padding: 0 8px 0 40px;
  color: var(--text-second);
  text-indent: -26px;
  white-space: pre-wrap;
}
.diff [data-sign='+'] {
  background: var(--added-quiet);
  color: var(--added);
}
.diff [data-sign='-'] {
  background: var(--danger-quiet);
  color: var(--danger);
}
</style>
