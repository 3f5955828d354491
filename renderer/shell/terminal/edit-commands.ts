import type { Terminal } from '@xterm/xterm'
import { ref } from 'vue'
import { copyText, readClipboard } from '../../shared/design/clipboard.ts'
import { onlyWhen, provideCommands } from '../../shared/stores/app-commands.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { workFocus } from '../menu/work-focus.ts'

/** Provides the Edit menu's commands while a terminal has the focus. One that only shows output has no `paste`. */
export function useEditCommands(terminal: Terminal, paste?: (text: string) => unknown): void {
  const failed = reportFailure('The clipboard could not be used')
  const hasSelection = ref(false)
  terminal.onSelectionChange(() => (hasSelection.value = terminal.hasSelection()))
  provideCommands(
    onlyWhen(() => workFocus.value !== undefined && (terminal.element?.contains(workFocus.value) ?? false), {
      'edit.copy': { when: () => hasSelection.value, run: () => copyText(terminal.getSelection()).catch(failed) },
      'edit.selectAll': { run: () => terminal.selectAll() },
      ...(paste && { 'edit.paste': { run: () => readClipboard('terminal').then(paste, failed) } }),
    }),
  )
}
