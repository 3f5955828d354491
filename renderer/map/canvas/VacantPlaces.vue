<script setup lang="ts">
import { Server } from '@lucide/vue'
import { computed } from 'vue'
import { useComponents } from '../../shared/stores/components.ts'
import { place, type MachineBox } from './layout.ts'
import { componentOfProcess } from './open-dashboard.ts'

/** What a machine lacks: everything, or outlines where the remaining components will appear. */
const props = defineProps<{ box: MachineBox; empty: boolean }>()
const components = useComponents()
const outlines = computed(() =>
  [
    ...props.box.components.filter(
      ({ name }) => !components.assembly?.byHand || components.instancesOf(componentOfProcess(name)!).length === 0,
    ),
    ...props.box.agents,
  ].filter(({ name }) => props.box.absent?.includes(name)),
)
</script>

<template>
  <div v-if="empty" class="note" :style="place(box.rect)">
    <p class="third"><Server :size="20" :stroke-width="1.4" aria-hidden="true" />Empty machine</p>
  </div>
  <div v-for="{ name, rect } in outlines" v-else :key="name" class="outline" :style="place(rect)" />
</template>

<style scoped>
.note,
.outline {
  position: absolute;
  pointer-events: none;
}
.note {
  display: grid;
  place-items: center;
}
.note::before,
.outline {
  background: radial-gradient(var(--hairline-strong) 0.9px, transparent 1.1px) center / 12px 12px;
}
.note::before {
  content: '';
  position: absolute;
  inset: 28px 12px;
}
p {
  position: relative;
  display: flex;
  align-items: center;
  gap: 9px;
  padding: 8px 14px;
  background: var(--depth-1);
}
.outline {
  border: 1px dashed var(--hairline-strong);
  border-radius: 6px;
}
</style>
