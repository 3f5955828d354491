import { defineStore } from 'pinia'
import { computed, markRaw, ref, shallowRef, watch, watchEffect } from 'vue'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { TerminalSession, TerminalTarget } from '../../../preload/contract/terminal.ts'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { call } from '../bridge/bridge.ts'
import { hashOf, useNavigation } from './navigation.ts'
import { reportFailure } from './report-failure.ts'
import { useSettings } from './settings.ts'
import { loadLayout, saveLayout } from './terminal-layout.ts'
import { useToasts } from './toasts.ts'
import { hasFlag, setFlag } from './tab-flags.ts'

/** A login on the first control-plane node. */
export const defaultTarget: TerminalTarget = { kind: 'node', machine: '' }
const panesMax = 4
/** After Ctrl-C, a program such as `watch` gets this long to leave the screen. */
const interruptWaitsMs = [100, 300, 600]

/** Whether Ctrl-C precedes a command. With `typed`, it does only if the command would join a half-typed line. */
type Interruption = boolean | 'typed'

/** Panes side by side. All have one target, so a tab is never part host and part simulation. */
export interface TerminalTab {
  readonly id: string
  readonly panes: [TerminalSession, ...TerminalSession[]]
}

export const isHost = (session: TerminalSession): boolean => session.target.kind === 'shell'
export const labelOf = (session: TerminalSession): string => (isHost(session) ? 'This computer' : session.title)

/** The open terminals, as tabs. Sessions run in the lab, so a reloaded window can reattach to them. */
export const useTerminals = defineStore('terminals', () => {
  const settings = useSettings()
  const toasts = useToasts()
  const layout = loadLayout()
  const sessions = shallowRef<readonly TerminalSession[]>([])
  const activeId = ref(layout.activeId)
  const tabOf = ref(layout.tabOf)
  const exited = ref(new Set<string>())
  /** Incremented to request keyboard focus for the terminal. */
  const focusRequests = ref(0)
  /** The user moves through the window by keyboard, so single keys are shortcuts and not text for the terminal. */
  const isLeft = ref(false)
  /** The sessions with text that has been typed but not entered. */
  const midLine = ref(new Set<string>())
  /** A new object for each line that is entered, with its session. */
  const lastLine = shallowRef<{ readonly id: string }>()
  /** The sessions in which an editor or a pager has the screen. */
  const fullScreen = ref(new Set<string>())
  /** The height that the active screen needs, in px. The dock grows to give it. */
  const neededHeight = ref(0)
  let size = { columns: 100, rows: 14 }
  watchEffect(() => saveLayout({ tabOf: tabOf.value, activeId: activeId.value }))

  const tabs = computed(() => {
    const byId = new Map<string, TerminalTab>()
    for (const session of sessions.value) {
      const id = tabOf.value[session.id] ?? session.id
      const key = `${id} ${session.target.kind}`
      if (byId.has(key)) byId.get(key)!.panes.push(session)
      else byId.set(key, { id, panes: [session] })
    }
    return [...byId.values()]
  })
  const activeTab = computed(() => tabs.value.find(({ panes }) => panes.some(({ id }) => id === activeId.value)))
  const canSplit = computed(() => (activeTab.value?.panes.length ?? panesMax) < panesMax)

  const navigation = useNavigation()
  const isReading = (): boolean =>
    viewDeclarations.some(({ name, isReading }) => isReading && name === navigation.place.view)
  /** The terminal makes room for a reading view, until it is asked for. */
  const isYielding = ref(isReading())
  watch(isReading, (next) => (isYielding.value = next), { flush: 'sync' })

  const reveal = (): void => {
    settings.terminalOpen = true
    isYielding.value = false
  }
  const focus = (): void => {
    reveal()
    focusRequests.value++
  }

  const maximised = ref(false)
  /** A maximised terminal takes the place of the main view and the inspector. */
  const setMaximised = (next: boolean): void => {
    maximised.value = next
    if (next || settings.terminalOpen) focus()
  }
  // Any navigation restores the terminal, even to the view that it currently covers.
  navigation.$onAction(({ name }) => {
    if (name === 'go' || name === 'open' || name === 'selectObject' || name === 'selectProcess') maximised.value = false
  })
  watch(
    () => navigation.place,
    (place, before) => hashOf(place) === hashOf(before) || (maximised.value = false),
    { flush: 'sync' },
  )
  watch(
    () => settings.terminalOpen,
    (open) => open || (maximised.value = false),
  )

  const open = async (target: TerminalTarget, tab?: string): Promise<TerminalSession | undefined> => {
    try {
      const session = await call('terminal.open', { target, ...size })
      tabOf.value[session.id] = tab ?? session.id
      exited.value.delete(session.id)
      sessions.value = [...sessions.value.filter((other) => other.id !== session.id), session]
      activeId.value = session.id
      return session
    } catch (error) {
      toasts.failure('No terminal could be opened', error)
      return undefined
    }
  }

  const close = async (id: string): Promise<void> => {
    const index = sessions.value.findIndex((session) => session.id === id)
    const sibling = activeTab.value?.panes.find((session) => session.id !== id)
    sessions.value = sessions.value.filter((session) => session.id !== id)
    delete tabOf.value[id]
    if (activeId.value === id) {
      activeId.value = (sibling ?? sessions.value[index] ?? sessions.value[index - 1])?.id ?? ''
    }
    await call('terminal.close', { id }).catch(reportFailure('The terminal did not close', 'not-found'))
  }

  /** The sessions that wait for the user's consent to end their programs. */
  const closing = shallowRef<{ readonly ids: readonly string[]; readonly programs: readonly string[] }>()
  /** Closes sessions for the user, who is asked first if that ends a program on their computer. */
  const requestClose = async (ids: readonly string[]): Promise<void> => {
    const shells = sessions.value.filter((session) => ids.includes(session.id) && isHost(session))
    const found = await Promise.all(shells.map(({ id }) => call('terminal.programs', { id }).catch(() => [])))
    const programs = [...new Set(found.flat())]
    if (programs.length > 0) closing.value = { ids, programs }
    else await Promise.all(ids.map(close))
  }

  const load = async (): Promise<void> => {
    const listed = await call('terminal.list', null).catch(reportFailure('The terminals were not listed'))
    sessions.value = [...(listed ?? [])]
    if (sessions.value.length === 0) await open(defaultTarget)
    else if (!activeTab.value) activeId.value = sessions.value[0]!.id
  }
  let loading: Promise<void> | undefined
  /** Reattaches to the lab's sessions, or opens the default tab if there are none. */
  const restore = (): Promise<void> => (loading ??= load().finally(() => (loading = undefined)))

  const openAndFocus = async (target: TerminalTarget, tab?: string): Promise<void> => {
    if (await open(target, tab)) focus()
  }

  const refuse = (error: unknown): void => void toasts.failure('The command was not sent to the terminal', error)

  const write = async (id: string, data: string, isCommand = false): Promise<void> => {
    if (data.endsWith('\r') && (data.length > 1 || midLine.value.has(id))) lastLine.value = { id }
    if (['\r', '\x03', '\x15'].includes(data.slice(-1))) midLine.value.delete(id)
    else midLine.value.add(id)
    if (data.endsWith('\r') || data.endsWith('\x03')) setFlag(`suggested.${id}`, false)
    await call('terminal.write', { id, data, ...(isCommand && { isCommand }) })
  }

  const notTyped = reportFailure('The terminal is not responding', 'not-found', 'unsupported')
  /** Gives the active terminal keys that were typed elsewhere, and the focus for those that follow. */
  const forward = (data: string): void => {
    focus()
    const deliver = (): void => {
      if (activeTab.value && !exited.value.has(activeId.value)) write(activeId.value, data).catch(notTyped)
    }
    if (activeTab.value && !loading) deliver()
    else void restore().then(deliver)
  }

  /** Text that the active terminal has yet to paste. */
  const pasted = ref<string>()
  const paste = (text: string): void => {
    pasted.value = text
    focus()
  }

  /** Writes to a control-plane login, never the host's shell. */
  const send = async (data: string, interruption: Interruption = false): Promise<void> => {
    if (sessions.value.length === 0) await restore()
    const logins = sessions.value.filter(
      ({ id, target }) => target.kind === 'node' && target.machine === '' && !exited.value.has(id),
    )
    const login = logins.find(({ id }) => id === activeId.value) ?? logins[0] ?? (await open(defaultTarget))
    if (!login) return
    activeId.value = login.id
    focus()
    const interrupt =
      hasFlag(`suggested.${login.id}`) || (interruption === 'typed' ? midLine.value.has(login.id) : interruption)
    if (interrupt) await write(login.id, '\x03').catch(refuse)
    const waitsMs = interrupt ? [...interruptWaitsMs] : []
    for (;;) {
      try {
        return await write(login.id, data, true)
      } catch (error) {
        const waitMs = error instanceof BridgeError && error.code === 'unavailable' ? waitsMs.shift() : undefined
        if (waitMs === undefined) return refuse(error)
        await new Promise((resolve) => setTimeout(resolve, waitMs))
      }
    }
  }

  /** Types a command. The user presses Enter. */
  const type = async (command: string): Promise<void> =>
    /\p{Cc}/u.test(command) ? refuse(new Error('It contains control characters.')) : send(command)

  /** Runs lines of a lesson or of the manual. */
  const run = async (lines: string, interrupt: Interruption): Promise<void> => {
    // Replaces control characters, because a tab would trigger completion.
    await send(`${lines.replace(/[^\P{Cc}\n]/gu, ' ').replaceAll('\n', '\r')}\r`, interrupt)
  }

  return {
    sessions,
    tabs,
    activeId,
    activeTab,
    canSplit,
    exited,
    fullScreen,
    neededHeight,
    isEditing: computed(() => activeTab.value?.panes.some(({ id }) => fullScreen.value.has(id)) ?? false),
    /** For each drawn session, the machine that its prompt names, while it is a node's and waits for a command. */
    emptyNodePrompts: markRaw(new Map<string, () => string | undefined>()),
    /** Types a line that only the user's Enter may run, so a clicked command drops it. */
    suggest: (id: string, line: string): Promise<void> => {
      setFlag(`suggested.${id}`, true)
      return write(id, line, true)
    },
    reveal,
    focusRequests,
    focus,
    isShown: computed(() => settings.terminalOpen && !isYielding.value),
    toggleDock: (): void => {
      settings.terminalBeside = !settings.terminalBeside
      setMaximised(false)
      focus()
    },
    isLeft,
    isMidLine: computed(() => midLine.value.has(activeId.value)),
    lastLine,
    write,
    forward,
    pasted,
    paste,
    maximised: computed(() => maximised.value),
    setMaximised,
    /** Restores a maximised terminal without giving it the focus. */
    uncover: () => void (maximised.value = false),
    open,
    openAndFocus,
    close,
    requestClose,
    closing,
    restore,
    type,
    run,
    markExited: (id: string) => exited.value.add(id),
    setSize: (columns: number, rows: number) => (size = { columns, rows }),
    split: async (): Promise<void> => {
      const tab = activeTab.value
      if (tab && canSplit.value) await openAndFocus(tab.panes[0].target, tab.id)
    },
    /** Replaces an ended session with a new one in the same tab. */
    reopen: async ({ id, target }: TerminalSession): Promise<void> => {
      if (!exited.value.delete(id)) return
      if (await open(target, tabOf.value[id] ?? id)) await close(id)
      else exited.value.add(id)
      focus()
    },
  }
})
