<script setup lang="ts">
import { X } from '@lucide/vue'
import { ref, watchEffect } from 'vue'
import StateMark from '../design/StateMark.vue'
import { useNotice } from '../stores/notices.ts'
import type { Toast } from '../stores/toasts.ts'

const props = defineProps<{ toast: Toast }>()
defineEmits<{ dismiss: [] }>()
const isRepeat = useNotice('toast', () => props.toast.about?.() ?? [])
/** A toast does not come back when the other place closes. Screen readers still hear it, as that place may be silent. */
const wasTold = ref(false)
watchEffect(() => (wasTold.value ||= isRepeat.value))
</script>

<template>
  <li v-if="wasTold" class="visually-hidden">{{ toast.title }} {{ toast.detail }}</li>
  <li v-else class="toast" :class="toast.tone">
    <StateMark :mark="toast.tone === 'failure' ? 'failed' : 'completed'" :size="13" />
    <div>
      <p class="title">{{ toast.title }}</p>
      <p v-if="toast.detail" class="second selectable detail">{{ toast.detail }}</p>
      <slot />
    </div>
    <button class="icon-button" aria-label="Dismiss" @click="$emit('dismiss')"><X :size="14" /></button>
  </li>
</template>

<style scoped>
.toast {
  display: grid;
  grid-template-columns: auto 1fr auto;
  gap: 10px;
  padding: 9px 6px 10px 12px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  pointer-events: auto;
}
.toast :deep(.mark) {
  margin-top: 4px;
}
.toast > button {
  margin-block: -4px;
}
.title {
  font-weight: 600;
}
.detail {
  max-height: 120px;
  overflow: auto;
  overflow-wrap: anywhere;
}
</style>
