import { draftKey, type Draft } from '../../../preload/contract/drafts.ts'

/** Up to 0.11.0, the window kept each draft in localStorage, under this prefix and its key. */
const prefix = 'orrery.draft.'

export interface OldDraft {
  readonly draft: Draft
  /** Call once the lab has the draft. */
  readonly forget: () => void
}

/** Reads the drafts in localStorage. One whose key has another text in `kept` becomes a new manifest, so both stay. */
export function oldDrafts(kept: ReadonlyMap<string, Draft>): OldDraft[] {
  return storedKeys().flatMap((key) => {
    const old = read(key)
    if (!old) return []
    let draft = old
    for (let number = 2; (kept.get(draftKey(draft)) ?? old).text !== old.text; number++)
      draft = { type: 'new', lab: '', name: `${old.name} (${number})`, base: '', text: old.text }
    return [{ draft, forget: () => localStorage.removeItem(key) }]
  })
}

function storedKeys(): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix))
  } catch {
    // localStorage is blocked, so it holds nothing.
    return []
  }
}

function read(key: string): Draft | undefined {
  try {
    const draft = JSON.parse(localStorage.getItem(key) ?? 'null') as Draft | null
    return typeof draft?.text === 'string' ? draft : undefined
  } catch {
    // A damaged entry must not hide the other drafts.
    return undefined
  }
}
