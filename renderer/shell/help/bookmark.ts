/** A place in the manual. */
export interface ReadingPlace {
  readonly page: string
  /** The number of blocks above the top edge, with a fraction. Unlike pixels, it holds at any width. */
  readonly position: number
}

export interface Bookmark extends ReadingPlace {
  /** Where F1 shows the page. `closed` is the panel, after the user has closed it. */
  readonly shownIn: 'view' | 'panel' | 'closed'
}

const key = 'orrery.manual'
const start: Bookmark = { page: 'index', position: 0, shownIn: 'view' }

export function loadBookmark(): Bookmark {
  try {
    const { page, position, shownIn } = JSON.parse(localStorage.getItem(key) ?? '{}') as Bookmark
    const isValid = typeof page === 'string' && Number.isFinite(position) && position >= 0
    return isValid && ['view', 'panel', 'closed'].includes(shownIn) ? { page, position, shownIn } : start
  } catch {
    return start
  }
}

export function saveBookmark(bookmark: Bookmark): void {
  try {
    localStorage.setItem(key, JSON.stringify(bookmark))
  } catch {
    // Storage is blocked or full, so the place lasts only until the next lab switch.
  }
}
