import { defineStore } from 'pinia'
import { computed, watch } from 'vue'
import type { EditorWait, Moment } from '../../../preload/contract/terminal-marks.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useNavigation, type Place } from '../../shared/stores/navigation.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { freeName } from '../../shell/labs/labs.ts'
import { draftKey, drafts, setDraft, type DraftSource } from './drafts.ts'
import { useFileContents } from './file-contents.ts'
import { fileName, fileOf, sourceOf } from './file-source.ts'
import { useOpenedFiles } from './opened-files.ts'

/** Where the user was when `code` ran. */
interface Origin {
  readonly sessionId: string
  readonly place: Place
}

const keyOf = ({ file }: Pick<EditorWait, 'file'>): string => draftKey(sourceOf(file))

/** The window's side of a node's `code`: it opens the files, and ends the waits of `code --wait`. */
export const useCodeCommand = defineStore('code-command', () => {
  const [navigation, terminals, toasts] = [useNavigation(), useTerminals(), useToasts()]
  const [opened, contents] = [useOpenedFiles(), useFileContents()]
  const { value: latest } = useLatest('nodeFile.waits', () => null)
  const waits = computed(() => latest.value ?? [])
  const waitsFor = (source: DraftSource): EditorWait[] => waits.value.filter((wait) => keyOf(wait) === draftKey(source))
  /** By draft key. A reload forgets them, and then the active terminal gets the focus. */
  const origins = new Map<string, Origin>()
  /** The draft keys of the files that were saved and handed back to their command. */
  const returned = new Set<string>()
  const retiring = new Set<string>()

  function take(sessionId: string, moment: Moment): void {
    if (moment.type !== 'edit') return
    const origin = { sessionId, place: navigation.place }
    for (const each of moment.files) {
      origins.set(keyOf(each), origin)
      returned.delete(keyOf(each))
      opened.remember(each.file)
    }
    const [first] = moment.files
    if (first) opened.open(first.file, first.line)
    else navigation.go('editor')
  }

  async function end(source: DraftSource, isCancelled: boolean): Promise<void> {
    const key = draftKey(source)
    if (!isCancelled) returned.add(key)
    const origin = origins.get(key)
    const next = origin && waits.value.find((wait) => keyOf(wait) !== key && origins.get(keyOf(wait)) === origin)
    // Before the command goes on, since kubectl may reopen the editor at once.
    if (next) opened.open(next.file)
    else {
      if (terminals.sessions.some(({ id }) => id === origin?.sessionId)) terminals.activeId = origin!.sessionId
      terminals.focus()
    }
    await Promise.all(waitsFor(source).map(({ id }) => call('nodeFile.endWait', { id, isCancelled })))
  }

  /** Moves an abandoned edit to Recently deleted. It returns from there as a manifest, because its file is gone. */
  async function retire(source: DraftSource, text: string): Promise<void> {
    const key = draftKey(source)
    if (retiring.has(key)) return
    retiring.add(key)
    const kept: DraftSource = { type: 'new', lab: '', name: freeName(fileName(fileOf(source)!), [...drafts.values()]) }
    try {
      await call('drafts.write', { ...kept, base: '', text })
      await call('drafts.discard', kept)
      setDraft(source)
      toasts.note('The edit was not used', 'Your text is in Recently deleted.')
    } catch (error) {
      toasts.failure('The edit was not used, and stays a draft', error)
    } finally {
      retiring.delete(key)
    }
  }

  // Also finds the draft of a wait that ended while no window was open.
  const orphans = computed(() =>
    latest.value ? [...drafts.values()].filter((each) => fileOf(each)?.isTemporary && !waitsFor(each).length) : [],
  )
  watch(orphans, (all) => all.forEach((draft) => void retire(draft, draft.text)))

  watch(waits, (now, before) => {
    for (const { id, file, liveObject } of before) {
      if (!file.isTemporary || now.some((wait) => wait.id === id)) continue
      const [source, key] = [sourceOf(file), keyOf({ file })]
      const text = contents.texts.get(key)
      // The file itself holds an edit after a save, and when kubectl has reopened a refused one.
      const isEdited = liveObject === undefined ? contents.wasSaved(key) : text !== liveObject
      if (text && isEdited && !returned.has(key) && !drafts.has(key)) void retire(source, text)
      const { view, path } = navigation.place
      if (view === 'editor' && path[1] === source.name) navigation.open(origins.get(key)?.place ?? { view, path: [] })
    }
  })

  return { waits, waitsFor, take, end }
})
