import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { Hint } from '../../../preload/contract/hints.ts'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { draftKey } from './drafts.ts'
import { sourceOf } from './file-source.ts'

function mistakeOf(hint: Hint, text: string): ManifestMistake[] {
  const lines = text.split('\n', hint.place!.line)
  const line = lines[hint.place!.line - 1]
  if (line === undefined || hint.topic === 'effect') return []
  const to = lines.join('\n').length
  const sentence = asSentence(hint.place!.mistake)
  const from = to - (line.trimStart() || line).length
  return [{ from, to, type: 'refused', severity: 'error', topic: hint.topic, rule: hint.rule, text: sentence }]
}

/** Puts the terminal's current hint on its line in the file, while the editor holds the text that was refused. */
export const useHintRefusal = defineStore('hint-refusal', () => {
  const hints = useHints()
  const refused = shallowRef<{ hintId: number; key: string; text: string; mistakes: ManifestMistake[] }>()

  return {
    /** Call with each text that is read from a file. The first since the hint is the one that the command read. */
    noteRead(key: string, text: string): void {
      const hint = hints.current
      if (hint?.place?.file && hint.id !== refused.value?.hintId && draftKey(sourceOf(hint.place.file)) === key)
        refused.value = { hintId: hint.id, key, text, mistakes: mistakeOf(hint, text) }
    },
    refusalsOf(key: string, text: string | undefined): readonly ManifestMistake[] | undefined {
      const found = refused.value
      return found?.key === key && found.hintId === hints.current?.id && found.text === text
        ? found.mistakes
        : undefined
    },
  }
})
