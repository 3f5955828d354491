<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { computed, useTemplateRef, watch } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { defaultTarget, useTerminals } from '../../shared/stores/terminals.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import HangNotice from '../../shell/labs/HangNotice.vue'
import DownloadPrompt from '../../shell/downloads/DownloadPrompt.vue'
import TerminalPanel from '../../shell/terminal/TerminalPanel.vue'
import { useTyping } from '../../shell/terminal/typing.ts'
import Notepad from './Notepad.vue'
import { saveNotes, useNotes } from './notes.ts'
import { useExam } from './store.ts'
import TaskList from './TaskList.vue'
import TaskPane from './TaskPane.vue'

/** The task list, the open task and its terminal. */
const props = defineProps<{ session: ExamSession }>()
const exam = useExam()
const lab = useLab()
const settings = useSettings()
const terminals = useTerminals()
const root = useTemplateRef('root')
const notes = useNotes(() => props.session)
const failed = computed(() => props.session.phase === 'failed' || lab.state?.phase === 'failed')

function focusTerminal(): void {
  if (exam.taskReady) terminals.focus()
}

function open(number: number): void {
  if (number !== props.session.taskNumber) void exam.open(number)
  else focusTerminal()
}

const focusOn = (selector: string) => root.value?.querySelector<HTMLElement>(selector)?.focus()
const toggleFocus = () => (document.activeElement?.closest('.xterm') ? focusOn('.question') : focusTerminal())
provideCommands({
  'exam.tasks': { run: () => focusOn('nav [aria-current]') },
  'exam.question': { run: toggleFocus },
  'terminal.new': { when: () => exam.taskReady, run: () => terminals.openAndFocus(defaultTarget) },
})
useTyping(() => (exam.taskReady ? 'shown' : 'none'))

watch(
  () => exam.taskReady,
  (ready) => {
    const busyElsewhere = document.activeElement?.closest('textarea, .question, [role=alertdialog]')
    // Until the task is ready, these may be the stores of the user's own lab.
    if (ready) settings.openTerminalTemporarily()
    if (!busyElsewhere) focusTerminal()
  },
  { immediate: true },
)
watch(
  () => lab.connected,
  (connected) => connected && void saveNotes(),
)
useEventListener('pagehide', () => void saveNotes())
</script>

<template>
  <div ref="root" class="desk">
    <TaskList :session="session" @open="open" />
    <main :style="{ width: `${settings.examTaskWidth}px` }" aria-label="Task">
      <TaskPane :session="session" @open="open"><Notepad v-model="notes" /></TaskPane>
      <Splitter v-model="settings.examTaskWidth" label="Width of the task" side="left" :min="340" :max="720" />
      <p class="visually-hidden" role="status">{{ exam.taskReady ? `Task ${session.taskNumber} is ready` : '' }}</p>
    </main>
    <section class="terminal" aria-label="Terminal">
      <p v-if="session.error && !failed" class="error selectable" role="alert">{{ session.error }}</p>
      <HangNotice v-if="lab.state?.unresponsive" can-restart />
      <DownloadPrompt />
      <EmptyState v-if="!lab.connected" title="The lab cannot be reached" busy>
        Your work is saved. If Orrery has stopped, start it again and choose Resume the exam.
      </EmptyState>
      <EmptyState v-else-if="failed" title="The task's cluster is not running">
        <span class="fact selectable">{{ session.error ?? lab.state?.failure }}</span>
        <template #actions>
          <button class="button primary" @click="exam.open(session.taskNumber)">Try again</button>
        </template>
      </EmptyState>
      <TerminalPanel v-else-if="exam.taskReady" exam />
      <EmptyState v-else-if="exam.isLeaving" title="Saving the exam" busy>The clock is stopped.</EmptyState>
      <EmptyState v-else :title="`Preparing task ${session.taskNumber}`" busy>The clock is stopped.</EmptyState>
      <p class="keys second">
        <span
          ><kbd>{{ commandKeyText('exam.tasks') }}</kbd> Task list</span
        >
        <span
          ><kbd>{{ commandKeyText('exam.question') }}</kbd> Question or terminal</span
        >
        <span
          ><kbd>{{ commandKeyText('edit.paste', 'terminal') }}</kbd> Paste</span
        >
      </p>
    </section>
  </div>
</template>

<style scoped>
.desk {
  display: flex;
  flex: 1;
  min-height: 0;
}
main,
.terminal {
  position: relative;
  display: flex;
  flex-direction: column;
  background: var(--depth-1);
}
main {
  flex: none;
  max-width: 50%;
}
.terminal {
  flex: 1;
  min-width: 0;
  padding-top: var(--space-1);
}
.error {
  padding: var(--space-2) var(--space-4);
  background: var(--danger-quiet);
}
.keys {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-4);
  padding: var(--space-1) 14px;
}
</style>
