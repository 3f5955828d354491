<script setup lang="ts">
import { Info } from '@lucide/vue'
import { computed } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { openDashboard } from './open-dashboard.ts'

/** A process on the map. The card opens its dashboard, and the icon in its corner opens the inspector. */
const props = defineProps<{
  name: string
  label: string
  machine: string
  problem: string | undefined
  hold?: string | undefined
}>()
const navigation = useNavigation()
const id = computed(() => `${props.name}@${props.machine}`)
const chosen = computed(() => navigation.selection?.type === 'process' && navigation.selection.processId === id.value)
</script>

<template>
  <div class="process" :class="{ chosen, down: problem, held: hold }">
    <button
      class="open"
      data-map-item
      tabindex="-1"
      :aria-label="`Open the ${label} dashboard for ${machine}`"
      :title="hold ?? `Open the ${label} dashboard`"
      @click="openDashboard(name, machine)"
    >
      <slot />
    </button>
    <button
      class="inspect"
      data-map-item
      tabindex="-1"
      :aria-label="`${label} on ${machine}${problem || hold ? `, ${problem ?? hold}` : ''}`"
      title="Inspect the process"
      @click="navigation.selectProcess(id)"
    >
      <Info :size="12" aria-hidden="true" />
    </button>
  </div>
</template>

<style scoped>
.process {
  position: absolute;
  z-index: 2;
  border: 1px solid var(--edge, var(--hairline-strong));
  border-radius: 6px;
  background: var(--depth-2);
  container-type: inline-size;
}
.process:hover,
.chosen {
  border-color: var(--accent);
}
.held {
  border-color: var(--held);
  background: var(--held-quiet);
}
.down {
  border: 1px dashed var(--danger);
}
.joined {
  animation: join calc(var(--motion) * 36) ease-out;
}
@keyframes join {
  0% {
    opacity: 0;
    scale: 0.9;
  }
  7% {
    opacity: 1;
    scale: 1;
  }
  7%,
  70% {
    box-shadow:
      0 0 0 1px var(--accent),
      0 0 22px color-mix(in srgb, var(--accent) 45%, transparent);
  }
}
.open {
  display: flex;
  flex-direction: column;
  align-items: stretch;
  width: 100%;
  height: 100%;
  border-radius: 5px;
  overflow: hidden;
  cursor: pointer;
}
.inspect {
  position: absolute;
  top: 0;
  right: 0;
  display: grid;
  place-items: center;
  width: min(24px, 25%);
  height: min(24px, 100%);
  border-radius: 5px;
  background: var(--depth-2);
  color: var(--text-second);
  opacity: 0;
}
.process:is(:hover, :focus-within, .chosen) .inspect {
  opacity: 1;
}
.inspect:hover {
  color: var(--accent-text);
}
</style>
