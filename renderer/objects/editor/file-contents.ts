import { defineStore } from 'pinia'
import { shallowReactive } from 'vue'
import { call } from '../../shared/bridge/bridge.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { draftKey, drafts, setDraft, type DraftSource } from './drafts.ts'
import { fileOf } from './file-source.ts'

/** Reads a file's text, or null if it does not exist. The workspace is on this computer, so it needs no running node. */
export function readFile(source: DraftSource): Promise<string | null> {
  return source.type === 'file' ? call('workspace.read', { path: source.name }) : call('nodeFile.read', fileOf(source)!)
}

function writeFile(source: DraftSource, text: string, base: string): Promise<null> {
  return source.type === 'file'
    ? call('workspace.write', { path: source.name, text, base })
    : call('nodeFile.write', { ...fileOf(source)!, text, base })
}

/** What the lab's files held when the window last read or saved them. */
export const useFileContents = defineStore('file-contents', () => {
  const labSignal = useLabSignal()
  /** By draft key. A file that does not exist is null. */
  const texts = shallowReactive(new Map<string, string | null>())
  /** The draft keys of the files that this window has saved. */
  const written = new Set<string>()
  const turns = new Map<string, Promise<unknown>>()

  /** Runs a file's reads and saves in order, so that a read never reports the time before a save. */
  function inTurn(source: DraftSource, work: (key: string) => Promise<void>): Promise<void> {
    const key = draftKey(source)
    const done = Promise.resolve(turns.get(key)).then(() => {
      // The next lab may have a file of that name.
      labSignal.throwIfAborted()
      return work(key)
    })
    turns.set(
      key,
      done.catch(() => {}),
    )
    return done
  }

  const read = (source: DraftSource): Promise<void> =>
    inTurn(source, async (key) => {
      const text = await readFile(source)
      texts.set(key, text)
      if (drafts.get(key)?.text === text) setDraft(source)
    })

  /** Rejects if the file has changed since the edit began, unless `overwrites` is the text that it has now. */
  const save = (source: DraftSource, overwrites?: string): Promise<void> =>
    inTurn(source, async (key) => {
      const draft = drafts.get(key)
      // Without a draft, only a new file has anything to save.
      if (!draft && texts.get(key) !== null) return
      const text = draft?.text ?? ''
      await writeFile(source, text, overwrites ?? draft?.base ?? '')
      texts.set(key, text)
      written.add(key)
      // Keeps any edits typed while the save was in progress.
      const typed = drafts.get(key)?.text ?? draft?.base ?? text
      setDraft(source, typed === text ? undefined : { base: text, text: typed })
    })

  return { texts, read, save, wasSaved: (key: string): boolean => written.has(key) }
})
