<script setup lang="ts">
import { computed } from 'vue'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { objectOf } from '../../shared/stores/story.ts'
import WorkedPod from '../picture/WorkedPod.vue'
import ShortName from '../picture/ShortName.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** An object that a reconcile wrote. */
const props = defineProps<{
  object: ObjectKey
  uid: string | undefined
  group: string
  deleted: boolean
  lit?: boolean
}>()
const navigation = useNavigation()
const reference = computed(() => ({ ...objectOf(props.object), group: props.group }))
</script>

<template>
  <WorkedPod
    v-if="reference.kind === 'Pod'"
    :pod="`${reference.namespace}/${reference.name}`"
    :uid="uid"
    :mark="deleted ? 'terminating' : undefined"
    :lit="lit"
  />
  <button
    v-else
    v-draws="reference"
    class="tile lit written"
    :title="`${reference.kind} ${reference.name}`"
    @click="navigation.selectObject(reference)"
  >
    <ShortName :name="reference.name" :namespace="reference.namespace" />
  </button>
</template>

<style scoped>
.written {
  display: flex;
  align-items: center;
  min-height: 24px;
}
</style>
