<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { TypedCommand } from '../../../preload/contract/moment.ts'
import { call } from '../../shared/bridge/bridge.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'
import { clockText } from '../../../main/text/time.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import { vFocus } from '../../shared/design/v-focus.ts'
import { useBranches, type BranchTarget } from '../../shared/stores/branches.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { goBackChoices } from './go-back-choices.ts'

/** Without `target`, the learner chooses among their commands. */
const props = defineProps<{ target?: BranchTarget }>()
defineEmits<{ close: [] }>()
const branches = useBranches()
const lesson = useLesson()
const { error, run } = useAction()

// Not reactive, so that the list does not move under the selection.
const { all: commands } = useCommands()
const typed = shallowRef<readonly TypedCommand[]>()
if (!props.target) void run(async () => (typed.value = await call('branch.commands', null)))
const choices = computed(() => typed.value && goBackChoices(typed.value, commands))
const lastChange = computed(() => Math.max(0, choices.value?.findIndex((choice) => choice.mayHaveChanged) ?? 0))
const index = ref(0)
watch(lastChange, (at) => (index.value = at))
const chosen = computed(() => props.target ?? choices.value?.[index.value])
const title = computed(() =>
  props.target ? `Go back to ${props.target.label || 'this moment'}?` : 'Go back to before a command',
)
</script>

<template>
  <ConfirmDialog
    :title="title"
    action="Go back"
    :way-back="lesson.wayBack"
    :disabled="!chosen"
    @confirm="(confirmed) => chosen && branches.goBack(chosen, confirmed)"
    @close="$emit('close')"
  >
    <p>
      The cluster, its files, the page and its checks return to that moment. What you did since is discarded, and the
      terminals start anew. Your hints, time and recorded progress stay.
    </p>
    <div v-if="choices?.length" class="choices" role="radiogroup" aria-label="Your commands, newest first">
      <label v-for="(choice, at) in choices" :key="at" :title="choice.text">
        <input v-if="at === lastChange" v-model="index" v-focus type="radio" name="command" :value="at" />
        <input v-else v-model="index" type="radio" name="command" :value="at" />
        <span class="fact command" :class="{ third: !choice.mayHaveChanged }"
          ><BreakableText :text="choice.text"
        /></span>
        <span class="second">{{ choice.where }} · {{ clockText(choice.time) }}</span>
      </label>
    </div>
    <p v-else-if="choices">You have run no command since this cluster started.</p>
    <p v-if="!target" class="second">For any other moment, drag the timeline and choose Go back to here.</p>
    <p v-if="branches.costsScore" class="unscored" role="alert">
      This attempt at the incident will then be unscored. Restart the lesson for a new score.
    </p>
    <p v-if="error" class="error selectable" role="alert">{{ error }}</p>
    <template #instead>
      <button
        class="button"
        title="Keeps the present cluster too, to compare the two"
        :disabled="!chosen"
        @click="chosen && branches.branchAt(chosen, true)"
      >
        Branch instead
      </button>
    </template>
  </ConfirmDialog>
</template>

<style scoped>
.error {
  color: var(--danger);
}
.choices {
  max-height: 280px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  overflow: auto;
}
.choices label {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) auto;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-1) var(--space-2);
}
.choices label:has(:checked) {
  background: var(--depth-chosen);
}
/* Commands often differ only at their ends. */
.command {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 4;
}
input {
  margin: 0;
  accent-color: var(--accent);
}
.unscored {
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--danger-quiet);
}
</style>
