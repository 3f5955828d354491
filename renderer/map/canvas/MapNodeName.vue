<script setup lang="ts">
import { Server } from '@lucide/vue'
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useVersions } from '../../shared/stores/versions.ts'
import { goCloser, useNodeHealth } from './use-node-health.ts'
import VersionTag from './VersionTag.vue'

/** A machine's name and state. It moves close to the machine. */
const props = defineProps<{
  name: string
  node: ApiObject | undefined
  pods: readonly ApiObject[]
  off: boolean
  absent: readonly string[] | undefined
  quiet: boolean
}>()
const versions = useVersions()
const health = useNodeHealth(props)
const kubelet = computed(() => (props.quiet || !versions.differ ? undefined : versions.of('kubelet', props.name)))
</script>

<template>
  <button
    class="head"
    data-map-item
    tabindex="-1"
    :aria-label="health.label"
    :title="health.label"
    @click="goCloser(props)"
  >
    <Server v-if="health.isPlain" class="third" :size="13" aria-hidden="true" />
    <StateMark v-else :mark="health.mark" :size="11" />
    <span class="name clip">{{ name }}</span>
    <VersionTag v-if="kubelet" :of="kubelet" />
  </button>
</template>

<style scoped>
.head {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  height: 26px;
  padding: 0 6px;
  border-radius: var(--radius);
  cursor: pointer;
}
.head:hover {
  background: var(--depth-hover);
}
svg {
  flex: none;
}
</style>
