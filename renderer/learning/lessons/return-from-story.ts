import { watch } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'

/**
 * Calls `show` when a story closes, if the story took the place of a page's picture. A story closes onto the plain map,
 * and the learner's next command closes it too, so the picture would otherwise be lost without their asking.
 */
export function useReturnFromStory(isShown: () => boolean, pageIndex: () => number, show: () => void): void {
  const navigation = useNavigation()
  const subject = useSubject()
  let coveredPage: number | undefined
  watch([() => subject.isOpen, isShown], ([isOpen], [wasOpen, wasShown]) => {
    if (isOpen === wasOpen) return
    const { view, path } = navigation.place
    // A view that the learner opened from the story stays.
    if (!isOpen && coveredPage === pageIndex() && view === 'map' && path.length === 0) show()
    coveredPage = isOpen && wasShown ? pageIndex() : undefined
  })
}
