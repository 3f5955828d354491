<script setup lang="ts">
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { usePictureParts } from '../../../shared/stores/picture-parts.ts'
import WorkloadLife from '../../life/WorkloadLife.vue'

/** The part `time`, for a lesson that names it. Otherwise the History tab has the workload's life. */
defineProps<{ object: ApiObject }>()
const lessonParts = usePictureParts()
</script>

<template>
  <WorkloadLife v-if="lessonParts.explained?.split(' ').includes('time')" :object="object" data-part="time" />
</template>
