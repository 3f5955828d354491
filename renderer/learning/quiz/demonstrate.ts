import { until } from '@vueuse/core'
import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { demonstratedStory, type Demonstration } from '../../../preload/contract/quiz.ts'
import { outcomeKey } from '../../../preload/contract/story.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** The learner sees the cluster as it was before. */
const lookFirstMs = 1_500
/** A command that runs for longer than this does not end, so the look takes another terminal. */
const endWaitMs = 60_000

/** Once its cluster is ready, runs a demonstration in the terminal and opens its picture. The result is true until then. */
export function useDemonstration(state: () => LessonState, steps: () => Demonstration | undefined): Ref<boolean> {
  const commands = useCommands()
  const lesson = useLesson()
  const navigation = useNavigation()
  const player = usePlayer()
  const shells = useShells()
  const subject = useSubject()
  const terminals = useTerminals()
  const isRunning = ref(state().pageIndex === 0)
  const ran = shallowRef<{ readonly earlier: ReadonlySet<string>; readonly lines: string }>()
  let isLeft = false
  onScopeDispose(() => (isLeft = true))

  async function demonstrate({ run, wait, look }: Demonstration): Promise<void> {
    let earlier = new Set<string>()
    const actions = [
      () => new Promise((resolve) => setTimeout(resolve, lookFirstMs)),
      terminals.restore,
      // A window that is reloaded then finds the second page, and does not run the commands again.
      () => lesson.goTo(1),
      () => (earlier = new Set(commands.everything.map(({ id }) => id))),
      () => terminals.run(run),
      () => lesson.skipTime(wait),
      () => look && until(() => shells.running.has(terminals.activeId)).toBe(false, { timeout: endWaitMs }),
      () => look && terminals.run(look),
    ]
    for (const action of actions) {
      // The terminal would now be that of the user's own lab.
      if (isLeft || lesson.state?.presentation !== 'demonstration') return
      await action()
    }
    ran.value = { earlier, lines: `${run}\n${look ?? ''}` }
    isRunning.value = false
  }

  let hasBegun = false
  watch(
    () => state().phase === 'ready' && state().pageIndex === 0 && commands.isLoaded && steps(),
    (ready) => {
      if (!ready || hasBegun) return
      hasBegun = true
      void demonstrate(ready)
    },
    { immediate: true },
  )

  const story = computed(
    () => ran.value && demonstratedStory(commands.everything.filter(({ id }) => !ran.value?.earlier.has(id))),
  )
  watch(
    // The look at the result may be a story too, which closes this one. The learner's own commands may do so.
    [() => story.value?.id, () => commands.lastAct?.id],
    ([id]) => {
      const hasRunOwn = !ran.value?.lines.includes(shells.lastRun?.text ?? '')
      if (!id || hasRunOwn || navigation.place.view !== 'map') return
      const picture = steps()?.picture
      if (picture === 'story') return player.openUnasked(id, outcomeKey, 'story')
      if (picture === 'api-server') navigation.go('api-server', 'commands')
      subject.followCommand(id)
    },
    { flush: 'post' },
  )
  return isRunning
}
