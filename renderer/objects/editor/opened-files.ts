import { useSessionStorage } from '@vueuse/core'
import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { draftKey, type DraftSource } from './drafts.ts'
import { sourceOf } from './file-source.ts'

const listedMax = 20

/** The nodes' files that the user has opened from a terminal. The list lasts as long as the window. */
export const useOpenedFiles = defineStore('opened-files', () => {
  const [lab, navigation] = [useLab(), useNavigation()]
  const stored = useSessionStorage<{ lab: string; file: EditedFile }[]>('orrery.opened-files', [], { shallow: true })
  /** Waits here until that file's editor takes it, with the focus. */
  const wanted = shallowRef<{ readonly key: string; readonly line: number | undefined }>()

  function remember(file: EditedFile): void {
    const source = sourceOf(file)
    if (source.type !== 'node-file' || file.isTemporary) return
    const isListed = stored.value.some((each) => each.lab === source.lab && sourceOf(each.file).name === source.name)
    if (!isListed) stored.value = [...stored.value, { lab: source.lab, file }].slice(-listedMax)
  }

  function open(file: EditedFile, line?: number): void {
    remember(file)
    const source = sourceOf(file)
    wanted.value = { key: draftKey(source), line }
    navigation.go('editor', source.type, source.name)
  }

  const sources = computed((): DraftSource[] =>
    stored.value.filter((each) => each.lab === lab.state?.name).map(({ file }) => sourceOf(file)),
  )
  return { sources, wanted, remember, open }
})
