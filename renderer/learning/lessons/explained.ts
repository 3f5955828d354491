import { watch } from 'vue'
import { commandStepKey, outcomeKey } from '../../../preload/contract/story.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { placeOf, useNavigation, type Place } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { storyPictureAt } from '../../shared/stores/story-pictures.ts'

export const explainView = 'map/explain'
export const storyView = 'map/story'

/** There is no story before the first command, so its page starts on the map. */
export function startingPlace(view: string = 'map'): Place {
  const place = placeOf(`#/${view}`)
  return storyPictureAt(place) ? placeOf('#/map') : place
}

/** Opens the story of each command that the learner runs while `isWanted`. */
export function useExplained(isWanted: () => boolean): void {
  const commands = useCommands()
  const player = usePlayer()
  watch(
    () => (isWanted() ? commands.all[0]?.id : undefined),
    // The page is about the command's own step.
    (id) => id && player.openUnasked(id, commandStepKey, 'cluster'),
    { immediate: true, flush: 'post' },
  )
}

/** While `isWanted`, shows the whole picture of each change that the learner makes. It grows as the cluster works. */
export function useStoryPictures(isWanted: () => boolean): void {
  const commands = useCommands()
  const navigation = useNavigation()
  const player = usePlayer()
  const lesson = useLesson()
  let shown: string | undefined
  watch(
    () => lesson.state?.pageIndex,
    () => (shown = undefined),
  )
  watch(
    [() => commands.lastAct?.id, () => commands.isLoaded],
    ([id], [, wasLoaded]) => {
      if (!id || !wasLoaded || !isWanted()) return
      // A command that only failed does not take the picture of the last change.
      const { failed, wrote, origin, hasCalls } = commands.lastAct!
      if (origin !== 'command' || wrote || hasCalls || !failed) shown = id
      // A view that the learner opened stays.
      if (shown && navigation.place.view === 'map') player.openUnasked(shown, outcomeKey, 'story')
    },
    // After the caption has let go of the previous story.
    { flush: 'post' },
  )
}
