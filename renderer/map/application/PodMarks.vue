<script setup lang="ts">
import { computed } from 'vue'
import type { CardPod } from '../../../main/explain/application/application.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import StateMark from '../../shared/design/StateMark.vue'

/** A mark for each pod, or for each state with its count if there are more than `max`. */
const props = defineProps<{ pods: readonly CardPod[]; max: number }>()
const groups = computed(() => [...groupBy(props.pods, ({ mark }) => [mark]).values()])
</script>

<template>
  <span class="marks">
    <template v-if="pods.length <= max">
      <StateMark v-for="{ name, mark } in pods" :key="name" :mark="mark" :size="13" />
    </template>
    <span v-for="all in groups" v-else :key="all[0]!.mark" class="group">
      <StateMark :mark="all[0]!.mark" :size="13" />{{ all.length > 1 ? all.length : '' }}
    </span>
  </span>
</template>

<style scoped>
.marks,
.group {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
}
.group + .group {
  margin-left: 3px;
}
</style>
