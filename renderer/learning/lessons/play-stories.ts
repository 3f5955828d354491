import { computed, watch } from 'vue'
import { useCommands } from '../../shared/stores/commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'

/** Plays the story of each of the learner's commands and faults, and at its end returns to the live map. A story's own picture stays. */
export function usePlayedStories(): void {
  const commands = useCommands()
  const navigation = useNavigation()
  const player = usePlayer()
  const subject = useSubject()
  const last = computed(() =>
    commands.everything.find(
      ({ origin, rootIds }) => origin === 'fault' || (origin === 'command' && rootIds.length > 0),
    ),
  )
  watch(
    [() => last.value?.id, () => commands.isLoaded, () => commands.lastAct?.id === last.value?.id],
    ([id], [, wasLoaded]) => {
      // A failed command has its hint, and a view that the learner opened stays.
      if (!id || !wasLoaded || last.value!.failed || navigation.place.view !== 'map') return
      // A look does not interrupt a story. A change has closed it by now.
      if (!subject.isOpen) player.openUnasked(id)
    },
    // After the caption has let go of the previous story.
    { flush: 'post' },
  )
  watch(
    () => subject.picture === 'cluster' && player.chapters.length > 0 && !player.step,
    (hasEnded) => hasEnded && player.close(),
  )
}
