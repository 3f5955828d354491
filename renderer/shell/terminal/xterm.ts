import { Unicode11Addon } from '@xterm/addon-unicode11'
import { Terminal, type ITerminalInitOnlyOptions, type ITerminalOptions } from '@xterm/xterm'
import { computed, nextTick, onBeforeUnmount, watch } from 'vue'
import { isPresenting, presentationScale } from '../../shared/stores/presenting.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { terminalTheme } from './theme.ts'

export type XtermOptions = ITerminalOptions & ITerminalInitOnlyOptions

/** Creates an xterm.js terminal that gives characters the widths that the lab does. */
export function createXterm(options: XtermOptions): Terminal {
  const terminal = new Terminal({ ...options, allowProposedApi: true })
  terminal.loadAddon(new Unicode11Addon())
  terminal.unicode.activeVersion = '11'
  return terminal
}

/** Creates a terminal that follows the user's settings, for as long as the calling component lasts. */
export function useXterm(options: XtermOptions, onFontSize: () => void): Terminal {
  const settings = useSettings()
  const chosen = computed(() => ({
    fontSize: Math.round(settings.terminalFontSize * (isPresenting.value ? presentationScale : 1)),
    macOptionIsMeta: settings.all.terminalOptionIsMeta === true,
    screenReaderMode: settings.all.terminalScreenReader === true,
  }))
  const terminal = createXterm({
    cursorBlink: false,
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--face-facts') || 'monospace',
    minimumContrastRatio: 4.5,
    theme: terminalTheme(),
    ...chosen.value,
    ...options,
  })
  watch(chosen, (now, before) => {
    terminal.options = now
    if (now.fontSize !== before.fontSize) onFontSize()
  })
  watch(
    () => settings.theme,
    () => nextTick(() => (terminal.options.theme = terminalTheme())),
  )
  onBeforeUnmount(() => terminal.dispose())
  return terminal
}
