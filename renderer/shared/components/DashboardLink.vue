<script setup lang="ts">
import type { InstanceKey } from '../../../preload/contract/component-health.ts'
import { componentDeclarations, viewOfComponent } from '../../../preload/contract/components.ts'
import { useNavigation } from '../stores/navigation.ts'

/** Opens the dashboard of a component's instance. */
defineProps<{ to: InstanceKey }>()
const navigation = useNavigation()
</script>

<template>
  <button @click="navigation.open({ view: viewOfComponent(to.component), path: [], on: to.name })">
    Open the {{ componentDeclarations[to.component].title }} dashboard
  </button>
</template>

<style scoped>
button {
  color: var(--accent-text);
  white-space: nowrap;
}
button:hover {
  text-decoration: underline;
}
</style>
