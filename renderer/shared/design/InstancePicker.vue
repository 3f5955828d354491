<script setup lang="ts">
import { ref, watch } from 'vue'

/** Selects one replica of a component. Follows the leader until the user chooses. Hidden when there is only one. */
const props = defineProps<{
  instances: readonly { readonly id: string; readonly machine: string }[]
  label: string
  leader?: string | undefined
}>()
const chosen = defineModel<string | undefined>({ required: true })
const chosenByUser = ref(false)
watch(
  () => `${props.instances.map((instance) => instance.id).join()} ${props.leader ?? ''}`,
  () => {
    const there = props.instances.some((instance) => instance.id === chosen.value)
    if (there && (chosenByUser.value || props.leader === undefined)) return
    chosenByUser.value = false
    chosen.value = props.leader ?? props.instances[0]?.id
  },
  { immediate: true },
)
</script>

<template>
  <select v-if="instances.length > 1" v-model="chosen" class="field" :aria-label="label" @change="chosenByUser = true">
    <option v-for="instance in instances" :key="instance.id" :value="instance.id">
      {{ instance.machine }}{{ instance.id === leader ? ' · leader' : '' }}
    </option>
  </select>
</template>
