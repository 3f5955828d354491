<script setup lang="ts">
import PopoverButton from '../../shared/design/PopoverButton.vue'
import { trafficGroups, type TrafficGroup } from '../../shared/stores/traffic-groups.ts'

/** The colours of the map's messages, and the choice of those that are drawn. */
const hidden = defineModel<ReadonlySet<TrafficGroup>>('hidden', { required: true })

function toggle(group: TrafficGroup): void {
  const next = new Set(hidden.value)
  if (!next.delete(group)) next.add(group)
  hidden.value = next
}
</script>

<template>
  <PopoverButton class="filter" text="Messages" label="Kinds of message to draw">
    <label v-for="{ group, title, description } in trafficGroups" :key="group">
      <input type="checkbox" :checked="!hidden.has(group)" @change="toggle(group)" />
      <i :style="{ background: `var(--traffic-${group})` }" />{{ title }}
      <span class="second">{{ description }}</span>
    </label>
  </PopoverButton>
</template>

<style scoped>
.filter {
  padding: 0 6px;
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
  min-height: 24px;
}
input {
  margin: 0;
  accent-color: var(--accent);
}
i {
  flex: none;
  width: 8px;
  height: 8px;
  border-radius: 50%;
}
</style>
