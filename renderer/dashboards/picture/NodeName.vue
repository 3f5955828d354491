<script setup lang="ts">
import { Server } from '@lucide/vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from './ShortName.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** A node, which a click opens in the inspector. */
defineProps<{ name: string }>()
const navigation = useNavigation()
</script>

<template>
  <button
    v-draws="nodeReference(name)"
    class="node-name"
    :title="`Node ${name}`"
    @click="navigation.selectObject(nodeReference(name))"
  >
    <Server :size="14" /><ShortName :name="name" />
  </button>
</template>

<style scoped>
.node-name {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  max-width: 100%;
  min-height: 24px;
  font-weight: 600;
}
.node-name:hover {
  color: var(--accent-text);
}
svg {
  flex: none;
  color: var(--text-third);
}
</style>
