import type { Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { nextTick, shallowRef, watch, type ShallowRef } from 'vue'
import type { ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { call } from '../../../shared/bridge/bridge.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { Checker } from './checker.ts'
import { currentMark, showRefusals } from './commands.ts'
import { shownMarks, type Mark } from './mistakes.ts'
import { underlines } from './underlines.ts'

interface MarkSources {
  readonly namespace?: string | undefined
  readonly base?: string | undefined
  readonly syntaxOnly: boolean
  readonly refusals?: readonly ManifestMistake[] | undefined
}

export interface EditorMarks {
  /** Until the view has this, nothing is checked or marked. */
  readonly extension: Extension
  readonly all: Readonly<ShallowRef<readonly Mark[]>>
  readonly current: Readonly<ShallowRef<Mark | undefined>>
}

/** Marks the mistakes that the lab finds in a view's text, and the refusals. `sources` is reactive. */
export function useMarks(view: Readonly<ShallowRef<EditorView | undefined>>, sources: MarkSources): EditorMarks {
  const lab = useLab()
  const all = shallowRef<readonly Mark[]>([])
  const current = shallowRef<Mark>()

  async function check(text: string): Promise<readonly ManifestMistake[]> {
    const { namespace = 'default', base, syntaxOnly } = sources
    return /\S/.test(text) ? call('manifest.check', { text, namespace, base, syntaxOnly }) : []
  }
  const checker = ViewPlugin.define((created) => new Checker(created, check))
  watch(
    [() => sources.namespace, () => sources.base, () => sources.syntaxOnly, () => lab.connected && lab.state?.phase],
    () => view.value?.plugin(checker)?.askAgain(),
  )

  // After the render, the view has the text that the offsets refer to.
  watch(
    [view, () => sources.refusals],
    ([shown, refusals = []], [shownBefore, before = []]) => {
      if (shown?.plugin(checker)) showRefusals(shown, refusals, shownBefore ? before : [])
    },
    { flush: 'post' },
  )

  // In a narrow editor the note takes its room from the text, and must not cover the line that it explains.
  watch(
    () => current.value?.text,
    async () => {
      const shown = view.value!
      if (!shown.hasFocus || !showsCursor(shown)) return
      await nextTick()
      if (!showsCursor(shown)) shown.dispatch({ scrollIntoView: true })
    },
  )

  const listener = EditorView.updateListener.of(({ state }) => {
    all.value = shownMarks(state)
    current.value = currentMark(state)
  })
  return { extension: [underlines, checker, listener], all, current }
}

function showsCursor(view: EditorView): boolean {
  const { top, bottom } = view.lineBlockAt(view.state.selection.main.head)
  const { scrollTop, clientHeight } = view.scrollDOM
  return top >= scrollTop && bottom <= scrollTop + clientHeight
}
