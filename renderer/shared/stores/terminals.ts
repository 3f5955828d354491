import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch, watchEffect } from 'vue'
import type {
  ButtonCommand,
  EnteredCommand,
  TerminalSession,
  TerminalTarget,
} from '../../../preload/contract/terminal.ts'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { call } from '../bridge/bridge.ts'
import { hashOf, useNavigation } from './navigation.ts'
import { reportFailure } from './report-failure.ts'
import { useSettings } from './settings.ts'
import { useShells } from './shells.ts'
import { loadLayout, saveLayout } from './terminal-layout.ts'
import { useToasts } from './toasts.ts'

/** A login on the first control-plane node. */
export const defaultTarget: TerminalTarget = { kind: 'node', machine: '' }
const panesMax = 4

/** What a button may say about where its command belongs. */
type Placement = Partial<Pick<ButtonCommand, 'activeId' | 'machine' | 'staysInActive' | 'lesson'>>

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
  const shells = useShells()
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
  /** The sessions in which an editor or a pager has the screen. */
  const fullScreen = ref(new Set<string>())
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
  /** What kubectl would find in the active terminal. */
  const kubeconfig = computed(() =>
    exited.value.has(activeId.value) ? undefined : shells.kubeconfigOf(activeId.value),
  )
  // A terminal without a kubeconfig, such as a worker's, leaves the tables where they are.
  watchEffect(() => {
    if (kubeconfig.value?.current) navigation.shellNamespace = kubeconfig.value.current.namespace
  })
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

  const add = (session: TerminalSession, tab = session.id): void => {
    tabOf.value[session.id] = tab
    exited.value.delete(session.id)
    sessions.value = [...sessions.value.filter((other) => other.id !== session.id), session]
  }

  const open = async (target: TerminalTarget, tab?: string): Promise<TerminalSession | undefined> => {
    try {
      const session = await call('terminal.open', { target, ...size })
      add(session, tab)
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
    shells.forget(id)
    if (activeId.value === id) {
      activeId.value = (sibling ?? sessions.value[index] ?? sessions.value[index - 1])?.id ?? ''
    }
    await call('terminal.close', { id }).catch(reportFailure('The terminal did not close', 'not-found'))
  }

  /** The sessions that wait for the user's consent to end their programs. */
  const closing = shallowRef<{ readonly ids: readonly string[]; readonly programs: readonly string[] }>()
  /** Closes sessions for the user, who is asked first if that ends a program on their computer. */
  const requestClose = async (ids: readonly string[]): Promise<void> => {
    const onHost = sessions.value.filter((session) => ids.includes(session.id) && isHost(session))
    const found = await Promise.all(onHost.map(({ id }) => call('terminal.programs', { id }).catch(() => [])))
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

  const write = (id: string, data: string): Promise<unknown> => call('terminal.write', { id, data })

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

  let lastEntry: Promise<unknown> = Promise.resolve()
  /** Gives a command to a free prompt, and shows that terminal. Each waits for the one before, which may change tabs. */
  const enter = (text: string, runs: boolean, placement: Placement): Promise<EnteredCommand> => {
    reveal()
    const entry = lastEntry.then(async () => {
      if (sessions.value.length === 0 || loading) await restore()
      const entered = await call('terminal.enter', { text, runs, activeId: activeId.value, ...size, ...placement })
      if (!sessions.value.some(({ id }) => id === entered.session.id)) add(entered.session)
      activeId.value = entered.session.id
      return entered
    })
    lastEntry = entry.catch(() => {})
    return entry
  }
  const enterClicked = async (text: string, runs: boolean, placement: Placement): Promise<void> => {
    if (!runs && /\p{Cc}/u.test(text)) return refuse(new Error('It contains control characters.'))
    focus()
    await enter(text, runs, placement).catch(refuse)
  }

  return {
    sessions,
    tabs,
    activeId,
    activeTab,
    canSplit,
    kubeconfig,
    exited,
    fullScreen,
    isEditing: computed(() => activeTab.value?.panes.some(({ id }) => fullScreen.value.has(id)) ?? false),
    /** Types a line that the user did not ask for. It leaves the focus alone, so that no stray Enter runs the line. */
    suggest: (line: string, staysInActive: boolean): Promise<EnteredCommand> => {
      focusRequests.value = 0
      return enter(line, false, { staysInActive })
    },
    reveal,
    focusRequests,
    focus,
    isShown: computed(() => settings.terminalOpen && !isYielding.value),
    isLeft,
    /** Whether the active terminal's prompt has text that has not been entered. */
    isMidLine: computed(() => Boolean(shells.prompts.get(activeId.value)?.line?.text)),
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
    /** Types a command, by default on the first control-plane node. The user presses Enter. */
    type: (command: string, placement: Placement = { machine: '' }) => enterClicked(command, false, placement),
    /** Runs lines, by default on the first control-plane node. */
    run: (lines: string, placement: Placement = { machine: '' }) => enterClicked(lines, true, placement),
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
