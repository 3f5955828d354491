/** Which sessions share a tab. Kept for the life of the window, so that a reload restores its splits. */
export interface TerminalLayout {
  /** Maps a split pane's session ID to its tab ID. Any other session has its own tab. */
  readonly tabOf: Record<string, string>
  readonly activeId: string
}

const key = 'orrery.terminals'

export function loadLayout(): TerminalLayout {
  try {
    const { tabOf, activeId } = JSON.parse(sessionStorage.getItem(key) ?? '{}') as Partial<TerminalLayout>
    return { tabOf: { ...tabOf }, activeId: activeId ?? '' }
  } catch {
    return { tabOf: {}, activeId: '' }
  }
}

export function saveLayout(layout: TerminalLayout): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(layout))
  } catch {
    // Without storage, a reload shows each pane as a tab.
  }
}
