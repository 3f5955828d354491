<script setup lang="ts">
import { computed } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import FittedName from '../design/FittedName.vue'
import { useNavigation } from '../stores/navigation.ts'
import { vDraws } from '../design/v-draws.ts'

/** A link that opens an object in the inspector. */
const props = defineProps<{
  reference: ObjectReference
  text?: string
  /** Shows a namespace other than the current one. */ qualified?: boolean
}>()
const navigation = useNavigation()
/** A shorter name fits wherever links are used. */
const plainMax = 20
const namespace = computed(() => (props.qualified ? navigation.foreign(props.reference.namespace) : undefined))
const isFitted = computed(
  () => props.text === undefined && (!!namespace.value || props.reference.name.length > plainMax),
)
</script>

<template>
  <button
    v-draws="reference"
    class="link fact clip"
    :title="`${reference.kind} ${reference.namespace ? `${reference.namespace}/` : ''}${reference.name}`"
    @click="navigation.selectObject(reference)"
  >
    <FittedName v-if="isFitted" :name="reference.name" :namespace="namespace" />
    <template v-else>{{ text ?? reference.name }}</template>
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
