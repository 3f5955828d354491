import { computed, watch } from 'vue'
import { isRunOf } from '../../../preload/contract/invocation.ts'
import { failureIn, lineOf } from '../../../main/explain/story/share/typed-line.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLeftDocument } from '../../shared/stores/left-document.ts'
import { hashOf, useNavigation } from '../../shared/stores/navigation.ts'
import { draftKey, drafts, type DraftSource } from './drafts.ts'
import { editorIn, savePosition } from './editor-view.ts'

/** The next command of a line starts within this time, and may be the one that is refused. */
const nextCommandMs = 400

/** Other changes, such as creating a namespace, only prepare for what is being written. */
function sendsFiles(command: CommandSummary): boolean {
  if (isRunOf(command, 'helm', 'install', 'upgrade')) return true
  const namesFiles = (command.argv ?? []).some((word) => /^(-f|-k|--filename|--kustomize)/.test(word))
  return namesFiles && isRunOf(command, 'kubectl', 'apply', 'create', 'replace')
}

/** Tells whether a typed line has changed the cluster from files, and nothing in it was refused or still may be. */
export function hasApplied(line: readonly CommandSummary[]): boolean {
  const isWriting = line.some(({ wrote, exitCode }) => wrote && exitCode === undefined)
  return !isWriting && !failureIn(line) && line.some((command) => command.changed && sendsFiles(command))
}

/** It outlives the Editor, which is unmounted while the picture has its turn. */
let left: { readonly route: string; readonly restore: ReturnType<typeof savePosition> } | undefined

/**
 * Gives the picture its turn when a command has applied files while `source` is open, unless the user has more to save
 * or is writing again. Returns a listener for `focusin`, which continues where the user left off.
 */
export function usePictureTurn(source: () => DraftSource | undefined, root: () => HTMLElement | null): () => void {
  const commands = useCommands()
  const leftDocument = useLeftDocument()
  const navigation = useNavigation()

  /** The commands that had begun when the document was opened. */
  let earlier: ReadonlySet<string> = new Set()
  watch(
    [() => navigation.visits, () => commands.isLoaded],
    () => (earlier = new Set(commands.all.map(({ id }) => id))),
    { immediate: true, flush: 'sync' },
  )
  const appliedId = computed(() => {
    const typed = commands.all.find(({ argv }) => argv)
    const line = typed ? lineOf(typed, commands.all) : []
    return hasApplied(line) ? line[0]!.id : undefined
  })

  function turn(id: string): void {
    const open = source()
    const view = editorIn(root())
    if (!open || !view || earlier.has(id) || navigation.filled) return
    if (drafts.has(draftKey(open)) || root()?.contains(document.activeElement)) return
    left = { route: hashOf(navigation.place), restore: savePosition(view) }
    leftDocument.leave(open.name.split('/').at(-1)!)
  }
  watch(appliedId, (id, _, onCleanup) => {
    if (id === undefined) return
    const timer = setTimeout(() => turn(id), nextCommandMs)
    onCleanup(() => clearTimeout(timer))
  })

  return () => {
    const view = editorIn(root())
    if (!left || !view?.dom.contains(document.activeElement)) return
    // A click has chosen its own place.
    if (left.route === hashOf(navigation.place) && !view.dom.matches(':active')) left.restore(view)
    left = undefined
  }
}
