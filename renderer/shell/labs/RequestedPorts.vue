<script setup lang="ts">
import { computed } from 'vue'
import HostPortList from '../../shared/components/HostPortList.vue'
import { useLatest } from '../../shared/bridge/stream.ts'

/** The ports that an untrusted lab wants on this computer. */
const { value: all } = useLatest('forward.ports', () => null)
const requested = computed(() => (all.value ?? []).filter(({ neededClick }) => neededClick))
</script>

<template>
  <section v-if="requested.length > 0" aria-label="Requested ports">
    <p v-if="requested.some(({ port }) => !port)" class="second">
      The open lab is untrusted, so it opens a port on this computer only when you ask.
    </p>
    <HostPortList :ports="requested" :label="({ what }) => what" />
  </section>
</template>

<style scoped>
section {
  margin-bottom: var(--space-3);
}
</style>
