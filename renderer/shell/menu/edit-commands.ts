import { onScopeDispose, ref } from 'vue'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { readClipboard } from '../../shared/design/clipboard.ts'
import { workFocus } from './work-focus.ts'

const editable = `[contenteditable=true], :is(textarea:not(.xterm *),
  input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=button])):not([readonly])`

/** The YAML editor keeps its own history, which the browser's commands do not reach. It listens for this event. */
function stepHistory(inputType: 'historyUndo' | 'historyRedo', command: 'undo' | 'redo'): void {
  const event = new InputEvent('beforeinput', { inputType, bubbles: true, cancelable: true })
  if (workFocus.value?.dispatchEvent(event)) document.execCommand(command)
}

/** The Edit menu, for text fields and selected text. A terminal provides its own Copy, Paste and Select all. */
export function provideEditCommands(): void {
  const failed = reportFailure('The clipboard could not be used')
  const hasSelection = ref(false)
  const onSelection = (): void => void (hasSelection.value = String(document.getSelection()) !== '')
  document.addEventListener('selectionchange', onSelection)
  onScopeDispose(() => document.removeEventListener('selectionchange', onSelection))
  const when = (): boolean => workFocus.value?.matches(editable) ?? false
  const paste = (text: string): boolean => document.execCommand('insertText', false, text)
  provideCommands({
    'edit.undo': { when, run: () => stepHistory('historyUndo', 'undo') },
    'edit.redo': { when, run: () => stepHistory('historyRedo', 'redo') },
    'edit.cut': { when, run: () => document.execCommand('cut') },
    'edit.copy': { when: () => when() || hasSelection.value, run: () => document.execCommand('copy') },
    'edit.paste': { when, run: () => readClipboard().then(paste, failed) },
    'edit.selectAll': { when, run: () => document.execCommand('selectAll') },
  })
}
