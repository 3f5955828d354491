<script setup lang="ts">
import { FilePen } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { isReadable, readableCommandMax } from '../../../preload/contract/fixes.ts'
import type { OfferedCommand } from '../../../main/explain/diagnosis/offered-commands.ts'
import { chained } from '../../../main/text/shell-command.ts'
import { mayWrite } from '../../shared/bridge/availability.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { useToasts } from '../../shared/stores/toasts.ts'
import { editOf, type UndoEdit } from './undo-edit.ts'

/** A fix's commands. One that is hard to read is offered as an edit. */
const props = defineProps<{ commands: readonly OfferedCommand[] }>()
const toasts = useToasts()

const showsSecrets = ref(false)
const hasSecrets = computed(() => props.commands.some((each) => each.hasSecrets))
const isWithheld = computed(() => hasSecrets.value && !showsSecrets.value)
// The panel can be reused for another finding.
watch(
  () => props.commands[0]?.line,
  () => (showsSecrets.value = false),
)

/** Steps that follow each other are one command, so that one that fails stops the rest. */
const steps = computed(() => {
  const lines = props.commands.map(({ line }) => line)
  // The editor shows a Secret's values too.
  if (isWithheld.value) return [{ lines, edit: undefined }]
  const parts: { lines: string[]; edit: UndoEdit | undefined }[] = []
  for (const [index, { line, source }] of props.commands.entries()) {
    const later = lines.slice(index + 1)
    const edit = !isReadable(line) && source && mayWrite() ? editOf(source, later) : undefined
    const last = parts.at(-1)
    if (last && !last.edit && !edit) last.lines.push(line)
    else parts.push({ lines: [line], edit })
  }
  return parts
})

function open(edit: UndoEdit): void {
  edit.open().catch((error: unknown) => toasts.failure('The edit did not open', error))
}
</script>

<template>
  <div class="commands">
    <template v-for="({ lines, edit }, index) in steps" :key="index">
      <p v-if="edit" class="edit">
        <span>{{ edit.title }}</span>
        <button class="button" @click="open(edit)"><FilePen :size="13" aria-hidden="true" />Open in the editor</button>
      </p>
      <CommandHint
        v-else
        :command="chained(lines)"
        :withheld="isWithheld ? 'The command holds a secret value.' : undefined"
        :wrap="isWithheld || lines.every(({ length }) => length <= readableCommandMax)"
        class="command"
      />
    </template>
    <button v-if="hasSecrets" class="reveal" @click="showsSecrets = !showsSecrets">
      {{ showsSecrets ? 'Hide' : 'Show' }} secret values
    </button>
  </div>
</template>

<style scoped>
.commands {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  padding: 1px 3px 1px var(--space-2);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-0);
}
.commands .command {
  min-height: 26px;
  color: var(--text);
}
.command :deep(.icon-button) {
  margin: 2px 0;
}
.command :deep(code) {
  flex: 1;
}
.edit {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-1) var(--space-2);
  padding: 3px 0;
}
.reveal {
  justify-self: start;
  min-height: 24px;
  color: var(--accent-text);
}
.reveal:hover {
  text-decoration: underline;
}
</style>
