import { useEventListener } from '@vueuse/core'
import { computed, ref, watch, type Ref } from 'vue'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { draftKey, drafts, type DraftSource } from './drafts.ts'
import { useFileContents } from './file-contents.ts'
import { isKustomizePatch, kindOf, type FileKind } from './file-kind.ts'
import { fileOf } from './file-source.ts'
import { useHintRefusal } from './hint-refusal.ts'

export interface FollowedFile {
  /** Null if the file does not exist. Undefined until it has been read, and for a source that is no file. */
  readonly content: Readonly<Ref<string | null | undefined>>
  readonly readError: Readonly<Ref<string>>
  readonly wasDeleted: Readonly<Ref<boolean>>
  readonly kind: Readonly<Ref<FileKind>>
  readonly refusals: Readonly<Ref<readonly ManifestMistake[] | undefined>>
  /** Never rejects. */
  read(): Promise<void>
}

/** Reads an open document's file again whenever something may have changed it. */
export function useFollowedFile(source: DraftSource): FollowedFile {
  const [contents, hinted, hints] = [useFileContents(), useHintRefusal(), useHints()]
  const [lab, lesson, shells] = [useLab(), useLesson(), useShells()]
  const [key, file] = [draftKey(source), fileOf(source)]
  // What an earlier visit has read may be out of date.
  const isRead = ref(false)
  const content = computed(() => (isRead.value ? contents.texts.get(key) : undefined))
  const readError = ref('')
  const wasDeleted = ref(false)
  watch(content, (now, before) => (wasDeleted.value = now === null && before !== undefined))

  async function read(): Promise<void> {
    if (!file) return
    try {
      await contents.read(source)
      isRead.value = true
      readError.value = ''
      hinted.noteRead(key, content.value ?? '')
    } catch (error) {
      readError.value = (error as Error).message
    }
  }
  useEventListener('focus', read)
  // A lesson's step changes files in its setup, which a new state of the page follows.
  watch([() => shells.endedLines, () => hints.current?.id, () => lesson.state?.page, () => lab.state?.phase], read)

  const isPatch = ref(false)
  const kind = computed((): FileKind => {
    if (!source.type.endsWith('file')) return 'manifest'
    const text = content.value ?? drafts.get(key)?.base ?? ''
    // Another lab's draft has no file here, but its path still tells what it is.
    return isPatch.value ? 'yaml' : kindOf(file ?? { machine: '', path: fileOf({ ...source, lab: '' })!.path }, text)
  })
  if (file && kind.value === 'manifest') void isKustomizePatch(file).then((found) => (isPatch.value = found))

  const refusals = computed(() => hinted.refusalsOf(key, drafts.get(key)?.text ?? content.value ?? undefined))
  return { content, readError, wasDeleted, kind, refusals, read }
}
