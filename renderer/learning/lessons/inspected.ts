import { computed, nextTick, watch } from 'vue'
import type { PagePicture } from '../../../preload/contract/lessons.ts'
import { answers } from '../../objects/answers/answers.ts'
import { useCollection } from '../../shared/api/collection.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { keyOf, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { matchInspected, parseInspected } from './inspected-name.ts'

/**
 * Fills the view with the picture or answer that a page names, as soon as its object exists. After that it follows
 * the newest match, unless the learner has chosen something else. A new `key` starts afresh.
 */
export function useInspected(picture: () => PagePicture, key: () => string) {
  const navigation = useNavigation()
  const discovery = useDiscovery()
  const subject = useSubject()
  const wanted = computed(() => {
    const { inspect } = picture()
    return inspect ? parseInspected(inspect) : undefined
  })
  const { items } = useCollection(
    () => wanted.value && discovery.forKind(wanted.value),
    () => wanted.value?.namespace ?? '',
  )
  const object = computed(() => wanted.value && matchInspected(wanted.value, items.value))
  const target = computed(() => wanted.value && object.value && { ...wanted.value, name: object.value.metadata.name })
  /** A repaired pod is no longer Pending, so its picture takes the place of that answer. */
  const question = computed(() => {
    const answer = answers.find(({ id }) => id === picture().ask)
    return object.value && answer?.appliesTo(object.value) ? answer.id : undefined
  })

  let shown: { readonly key: string; readonly reference: ObjectReference } | undefined
  function show(): void {
    const reference = target.value
    if (!reference) return
    shown = { key: key(), reference }
    navigation.selectObject(reference)
    navigation.question = question.value
    navigation.filled = question.value ? 'inspector' : picture().ask === 'files' ? 'files' : 'picture'
    // A selection is followed, but what a setup made has no story to tell.
    void nextTick(subject.release)
  }

  watch(
    [key, () => target.value && keyOf(target.value), question],
    () => {
      const isSelected = shown !== undefined && navigation.isSelected(shown.reference)
      if (shown?.key === key()) {
        if (isSelected && navigation.filled && !navigation.showsEditor) show()
        return
      }
      if (isSelected && !target.value) navigation.clear()
      shown = undefined
      // Switching between a branch and its original mounts the window again.
      if (navigation.place.view !== 'compare') show()
    },
    { immediate: true, flush: 'post' },
  )

  const isAway = computed(() => {
    if (!target.value) return false
    if (navigation.showsEditor) return true
    if ((picture().ask === 'files') !== (navigation.filled === 'files')) return true
    return !navigation.isSelected(target.value) || !navigation.filled || navigation.question !== question.value
  })
  return { isAway, isShown: computed(() => target.value !== undefined && !isAway.value), show }
}
