<script setup lang="ts">
import type { ObjectReference } from '../api/object.ts'
import { useNavigation } from '../stores/navigation.ts'

/** A link that opens an object in the inspector. */
defineProps<{ reference: ObjectReference; text?: string }>()
const navigation = useNavigation()
</script>

<template>
  <button
    class="link fact clip"
    :title="`${reference.kind} ${reference.namespace ? `${reference.namespace}/` : ''}${reference.name}`"
    @click="navigation.selectObject(reference)"
  >
    {{ text ?? reference.name }}
  </button>
</template>

<style scoped>
.link {
  max-width: 100%;
  color: var(--accent-text);
}
.link:hover {
  text-decoration: underline;
}
</style>
