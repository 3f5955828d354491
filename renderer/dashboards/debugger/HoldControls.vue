<script setup lang="ts">
import { Play } from '@lucide/vue'
import { computed } from 'vue'
import type { TargetId } from '../../../preload/contract/debugger.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useMenuSection } from '../picture/menu-sections.ts'
import { debugActions } from './debug-actions.ts'

/** Offers the debugger in the dashboard's menu. Only a hold that is in force gets a button. */
const props = defineProps<{ target: TargetId }>()
const emit = defineEmits<{ hold: [] }>()
const debug = useDebugger()
const canHold = computed(() => debug.state.available && isAvailable('debugger.hold'))
useMenuSection('Debugger', () => (canHold.value ? debugActions(props.target, () => emit('hold')) : []))
</script>

<template>
  <button
    v-if="canHold && debug.holdOf(target)"
    class="button held"
    data-part="hold"
    title="Let it work through its queue"
    @click="debug.release(target)"
  >
    <Play :size="12" />Release
  </button>
</template>

<style scoped>
.held {
  flex: none;
  border-color: var(--held);
  color: var(--held);
  font-weight: 600;
}
</style>
