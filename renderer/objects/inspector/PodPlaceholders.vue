<script setup lang="ts">
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useImages } from '../../shared/stores/images.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'

const props = defineProps<{ pods: readonly ApiObject[] }>()
const images = useImages()
const containers = computed(() => [
  ...new Map(props.pods.flatMap(images.placeholdersOf).map((each) => [each.container, each])).values(),
])
</script>

<template>
  <section v-if="containers.length > 0" class="placeholders" aria-label="Placeholder">
    <h2>Placeholder</h2>
    <div v-for="{ container, image, reason, chosen } in containers" :key="container">
      <p class="selectable">
        Container <span class="fact">{{ container }}</span> runs a placeholder for
        <span class="fact">{{ image }}</span>: {{ reason }}.
      </p>
      <button
        v-if="chosen && isAvailable('images.setPlaceholder')"
        class="button"
        @click="images.stopUsingPlaceholder(image)"
      >
        Stop using a placeholder
      </button>
    </div>
    <p class="second">A placeholder passes its probes and answers its Services, but runs no application.</p>
  </section>
</template>

<style scoped>
.placeholders {
  display: grid;
  gap: 6px;
  padding: 10px var(--space-3);
  border: 1px dashed var(--warning);
  border-radius: var(--radius-large);
  overflow-wrap: anywhere;
}
h2 {
  color: var(--warning);
  font-weight: 600;
}
.button {
  margin-top: 6px;
}
</style>
