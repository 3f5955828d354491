import type { IMarker, Terminal } from '@xterm/xterm'
import { shallowRef, watch, type Ref } from 'vue'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** The row in which the session's last command was entered. Its marker is disposed when the screen is cleared. */
export function useCommandStart(terminal: Terminal, sessionId: string): Readonly<Ref<IMarker | undefined>> {
  const terminals = useTerminals()
  const start = shallowRef<IMarker>()
  watch(
    () => terminals.lastLine,
    (line) => {
      if (line?.id !== sessionId) return
      start.value?.dispose()
      const { normal } = terminal.buffer
      let offset = 0
      while (normal.getLine(normal.baseY + normal.cursorY + offset)?.isWrapped) offset--
      start.value = terminal.registerMarker(offset)
    },
    { flush: 'sync' },
  )
  return start
}
