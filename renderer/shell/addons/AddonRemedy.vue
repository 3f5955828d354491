<script setup lang="ts">
import { computed } from 'vue'
import type { AddonName } from '../../../preload/contract/addons.ts'
import { useAddons } from './use-addons.ts'

const props = defineProps<{ name: AddonName }>()
const { addons, busy, change, command } = useAddons()
const addon = computed(() => addons.value.find(({ name }) => name === props.name))
</script>

<template>
  <div v-if="addon?.status === 'disabled'" class="remedy">
    <button class="button" :disabled="!!busy" :title="command('enable', name)" @click="change('enable', addon)">
      Enable the {{ addon.title }} add-on
    </button>
    <p class="second">{{ addon.summary }}</p>
  </div>
  <p v-else-if="addon?.status === 'starting'" class="remedy second" role="status">
    The {{ addon.title }} add-on is starting.
  </p>
</template>

<style scoped>
.remedy {
  margin-bottom: var(--space-3);
}
.remedy p {
  margin-top: 3px;
}
</style>
