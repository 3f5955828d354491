<script setup lang="ts">
import { ref } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { chooseAndOpen } from '../../shell/files/open.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { useStudyPlan } from './plan.ts'

/** `movedFrom` is the course that this folder replaces. */
const props = defineProps<{ movedFrom?: string }>()
const study = useStudyPlan()
const navigation = useNavigation()
const folder = ref('')
const error = ref('')

async function open(path: Promise<string | null> | string): Promise<void> {
  error.value = ''
  try {
    const chosen = await path
    if (chosen === null) return
    folder.value = chosen
    const course = await call('lesson.addCourse', { folder: chosen, movedFrom: props.movedFrom })
    if (course === null && props.movedFrom) throw new Error(`${chosen} does not contain a course`)
    if (course === null) return void (await call('lesson.open', { folder: chosen }))
    await study.refresh()
    navigation.go('lessons', course)
  } catch (failure) {
    error.value = (failure as Error).message
  }
}
</script>

<template>
  <form @submit.prevent="open(folder)">
    <input
      v-model="folder"
      v-focus
      class="field"
      aria-label="Lesson folder"
      :placeholder="
        movedFrom
          ? 'Where the course is now'
          : 'Folder of a Killercoda scenario (index.json) or course (structure.json)'
      "
      spellcheck="false"
      required
    />
    <button
      v-if="!movedFrom || hostHas('nativeWindow')"
      type="button"
      class="button"
      @click="movedFrom ? open(call('lesson.chooseFolder', null)) : chooseAndOpen('folder')"
    >
      Browse…
    </button>
    <button class="button primary">Open</button>
    <p v-if="error" class="fact selectable" role="alert">{{ error }}</p>
  </form>
</template>

<style scoped>
form {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  padding-top: 1px;
}
input {
  flex: 1;
}
p {
  width: 100%;
  color: var(--danger);
  overflow-wrap: anywhere;
}
</style>
