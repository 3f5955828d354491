import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef, watch, watchEffect } from 'vue'
import {
  changedSettings,
  combinedChange,
  type Settings,
  type SettingsChange,
} from '../../../preload/contract/settings.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { reportFailure } from './report-failure.ts'

const saveAfterMs = 400

/** The user's settings. Changes apply immediately, and the lab saves them shortly after. */
export const useSettings = defineStore('settings', () => {
  const { value: saved } = useLatest('settings.state', () => null)
  const changes = shallowRef<SettingsChange>({})
  const all = computed<Settings>(() => changedSettings(saved.value ?? {}, changes.value))
  const systemDark = useMedia('(prefers-color-scheme: dark)')
  const systemReduced = useMedia('(prefers-reduced-motion: reduce)')
  const notSaved = reportFailure('Settings were not saved')
  let timer: ReturnType<typeof setTimeout> | undefined
  onScopeDispose(() => clearTimeout(timer))

  const set = (change: SettingsChange): void => {
    changes.value = combinedChange(changes.value, change)
    clearTimeout(timer)
    // Only layout changes are debounced, because dragging produces many. Others are saved immediately, in case the user
    // quits.
    const delayMs = change.layout ? saveAfterMs : 0
    timer = setTimeout(() => {
      const sent = changes.value
      call('settings.set', sent).then(() => {
        if (changes.value === sent) changes.value = {}
      }, notSaved)
    }, delayMs)
  }

  const theme = computed<'dark' | 'light'>(() => {
    const chosen = all.value.theme
    return chosen === 'dark' || chosen === 'light' ? chosen : systemDark.value ? 'dark' : 'light'
  })
  const reducedMotion = computed(() =>
    all.value.motion === 'full' ? false : all.value.motion === 'reduced' || systemReduced.value,
  )
  watchEffect(() => {
    document.documentElement.dataset['theme'] = theme.value
    document.documentElement.dataset['motion'] = reducedMotion.value ? 'reduced' : 'full'
  })

  /** A persisted layout value, such as a panel's size or open state. */
  const layout = <T extends number | boolean | string>(key: string, initial: T) => {
    const value = ref(initial) as { value: T }
    watch(
      () => saved.value?.layout?.[key],
      (known) => {
        if (typeof known === typeof initial && changes.value.layout?.[key] === undefined) value.value = known as T
      },
      { immediate: true },
    )
    return computed<T>({
      get: () => value.value,
      set: (next) => {
        value.value = next
        set({ layout: { [key]: next } })
      },
    })
  }

  /** An open state that a lesson can override. It is then not saved until the next lab switch. */
  const overridable = (key: string) => {
    const saved = layout<boolean>(key, true)
    const unsaved = ref<boolean>()
    const isOpen = computed({
      get: () => unsaved.value ?? saved.value,
      set: (open) => ((unsaved.value === undefined ? saved : unsaved).value = open),
    })
    return { isOpen, override: (open: boolean): void => void (unsaved.value = open) }
  }
  const [terminal, traffic] = [overridable('terminalOpen'), overridable('trafficOpen')]

  /** Undefined until the user docks the terminal. */
  const terminalBeside = computed({
    get: () => {
      const chosen = all.value.layout?.['terminalBeside']
      return typeof chosen === 'boolean' ? chosen : undefined
    },
    set: (next) => set({ layout: { terminalBeside: next ?? null } }),
  })
  // 0 until the user drags them.
  const [terminalHeight, terminalWidth] = [layout<number>('terminalHeight', 0), layout<number>('terminalWidth', 0)]

  return {
    all,
    loaded: computed(() => saved.value !== undefined),
    theme,
    reducedMotion,
    terminalFontSize: computed(() => all.value.terminalFontSize ?? 13),
    set,
    railOpen: layout<boolean>('railOpen', true),
    inspectorWidth: layout<number>('inspectorWidth', 330),
    examTaskWidth: layout<number>('examTaskWidth', 400),
    lessonWidth: layout<number>('lessonWidth', 360),
    terminalOpen: terminal.isOpen,
    openTerminalTemporarily: () => terminal.override(true),
    trafficOpen: traffic.isOpen,
    closeTrafficTemporarily: () => traffic.override(false),
    /** Empty until one is chosen. */
    mapPicture: layout<string>('mapPicture', ''),
    terminalBeside,
    terminalHeight,
    terminalWidth,
    /** The user has chosen the terminal's size or place. */
    isTerminalArranged: computed(
      () => terminalBeside.value !== undefined || terminalHeight.value > 0 || terminalWidth.value > 0,
    ),
    resetTerminalLayout(): void {
      terminalBeside.value = undefined
      terminalHeight.value = terminalWidth.value = 0
    },
  }
})

function useMedia(query: string) {
  const media = window.matchMedia(query)
  const matches = ref(media.matches)
  const update = (event: MediaQueryListEvent): void => void (matches.value = event.matches)
  media.addEventListener('change', update)
  onScopeDispose(() => media.removeEventListener('change', update))
  return matches
}
