<script setup lang="ts">
import { computed } from 'vue'
import type { OpenedFile } from '../../../preload/contract/files.ts'
import { call, callUnasked } from '../../shared/bridge/bridge.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import ReviewFrame from './ReviewFrame.vue'
import { useAttempt } from './use-attempt.ts'

const props = defineProps<{ file: OpenedFile & { type: 'lesson' | 'course' } }>()
const lesson = useLesson()
const navigation = useNavigation()
const { busy, error, attempt } = useAttempt()
const isCourse = computed(() => props.file.type === 'course')

const open = () =>
  attempt(`The ${props.file.type} was not opened`, async () => {
    // Adding a course leaves the open lesson alone.
    const course = await (isCourse.value ? callUnasked : call)('files.openLesson', { id: props.file.id })
    if (course === null) return
    overlay.value = undefined
    navigation.go('lessons', course)
  })
</script>

<template>
  <ReviewFrame :title="file.title" :error="error">
    <template #description>
      A {{ file.type }} in <b>{{ file.name }}</b>.
      <template v-if="isCourse">Adding it lists its lessons under Practise, and starts none.</template>
      <template v-else>
        Starting it runs its scripts in a simulated cluster of its own, not on this computer.
        {{ lesson.state ? 'You leave the open lesson.' : '' }}
      </template>
    </template>
    <p v-if="file.description" class="selectable">{{ file.description }}</p>
    <template #actions>
      <button class="button primary" :disabled="busy" @click="open">
        {{ isCourse ? 'Add course' : 'Start lesson' }}
      </button>
    </template>
  </ReviewFrame>
</template>
