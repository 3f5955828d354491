<script setup lang="ts">
import { computed, ref } from 'vue'
import { decodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { counted } from '../../../main/text/number.ts'
import { exerciseLimits, type ExerciseProposal } from '../../../preload/contract/exercise.ts'
import { lessonExtension } from '../../../preload/contract/files.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useExercise } from '../../shared/stores/exercise.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { saveFile } from '../../shell/files/save.ts'
import OmissionList from './OmissionList.vue'

const props = defineProps<{ proposal: ExerciseProposal }>()
const emit = defineEmits<{ back: []; saved: [] }>()
const { form } = useExercise()
const toasts = useToasts()
const checks = props.proposal.checks.map((check, index) => ({ ...check, index }))
const [recommended, others] = [true, false].map((wanted) => checks.filter((each) => each.isRecommended === wanted))
const chosen = ref(recommended!.map(({ index }) => index))
const savedAs = ref('')
const secrets = computed(() => {
  const { start, solution } = props.proposal.secrets
  return [...new Set([...start, ...(form.withSolution ? solution : [])])]
})
const copies = computed(() => props.proposal.secrets.copies.filter((copy) => form.withSolution || !copy.isInSolution))

async function save(): Promise<void> {
  const title = form.title.trim() || props.proposal.title
  const name = (title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['exercise']).join('-').slice(0, 60)
  try {
    const data = await call('exercise.pack', { ...form, title, checks: [...chosen.value] })
    const file = await saveFile(new Blob([decodeBase64(data)]), {
      title: 'Save the exercise',
      fileName: name + lessonExtension,
      type: { name: 'Orrery lesson', extensions: [lessonExtension.slice(1)] },
      isPrivate: false,
    })
    if (file === null) return
    savedAs.value = file
    emit('saved')
  } catch (error) {
    toasts.failure('The exercise was not saved', error)
  }
}
</script>

<template>
  <form id="exercise-form" class="content" @submit.prevent="save">
    <p class="tested" role="status">Tested: the start fails, and the solution passes.</p>
    <label class="text">
      <b>Title</b>
      <input v-model="form.title" class="field" :placeholder="proposal.title" :maxlength="exerciseLimits.titleLength" />
    </label>
    <label class="text">
      <b>Task</b>
      <textarea
        v-model="form.task"
        class="field"
        rows="3"
        placeholder="What is wrong, as a user would report it. Markdown works."
        :maxlength="exerciseLimits.taskLength"
      />
    </label>
    <section aria-label="Checks">
      <h3>Checks</h3>
      <label v-for="{ text, index } in recommended" :key="index" class="choice">
        <input v-model="chosen" type="checkbox" :value="index" />{{ text }}
      </label>
      <details v-if="others?.length">
        <summary>{{ counted(others.length, 'further check') }}</summary>
        <p class="second">Another correct repair might not pass these.</p>
        <label v-for="{ text, index } in others" :key="index" class="choice">
          <input v-model="chosen" type="checkbox" :value="index" />{{ text }}
        </label>
      </details>
      <details v-if="proposal.guards.length > 0">
        <summary>{{ counted(proposal.guards.length, 'thing') }} that must stay true</summary>
        <p v-for="guard in proposal.guards" :key="guard" class="second">{{ guard }}.</p>
      </details>
    </section>
    <section aria-label="What goes in">
      <h3>What goes in</h3>
      <p class="selectable">
        {{ counted(proposal.objectCount, 'object') }} of yours<template v-if="proposal.nodeFiles.length > 0"
          >, and <span class="fact">{{ proposal.nodeFiles.join(', ') }}</span></template
        >.
        <template v-if="secrets.length + copies.length === 0">No Secret, and no value of one was found.</template>
      </p>
      <p v-if="secrets.length > 0" class="secrets selectable">
        Anyone with the file can read {{ secrets.length === 1 ? 'the Secret' : 'the Secrets' }}
        <span class="fact">{{ secrets.join(', ') }}</span>.
      </p>
      <p v-for="{ secret, place } in copies" :key="secret + place" class="secrets selectable">
        Anyone with the file can read a value of the Secret <span class="fact">{{ secret }}</span> in {{ place }}.
      </p>
      <label class="choice"
        ><input v-model="form.withSolution" type="checkbox" />The solution, which students can show</label
      >
      <template v-if="form.withSolution">
        <p v-if="proposal.rewritten" class="second">{{ proposal.rewritten }} This script makes the same changes.</p>
        <pre class="fact selectable">{{ proposal.solution }}</pre>
      </template>
    </section>
    <OmissionList :omissions="proposal.omissions" />
  </form>
  <footer>
    <p v-if="savedAs" class="saved selectable" role="status">
      Saved as <span class="fact">{{ savedAs }}</span>. Students open it in Orrery.
    </p>
    <button class="button" @click="emit('back')">Back to the repair</button>
    <button class="button primary" form="exercise-form" :disabled="chosen.length === 0">Save as a file…</button>
  </footer>
</template>

<style scoped>
.tested {
  color: var(--added);
}
.text {
  display: grid;
  gap: var(--space-1);
}
.text b {
  font-weight: 600;
}
textarea.field {
  padding-block: 4px;
  resize: vertical;
}
.choice {
  display: flex;
  align-items: start;
  gap: var(--space-2);
}
.choice input {
  flex: none;
  margin: 2px 0 0;
  accent-color: var(--accent);
}
summary {
  color: var(--text-second);
}
details > :not(summary) {
  margin-top: var(--space-1);
}
.secrets {
  padding: 4px var(--space-2);
  border-radius: var(--radius);
  background: color-mix(in srgb, var(--warning) 14%, var(--depth-1));
}
.saved {
  flex-basis: 100%;
}
</style>
