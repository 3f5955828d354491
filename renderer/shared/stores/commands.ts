import { defineStore } from 'pinia'
import { computed } from 'vue'
import { isRunOf } from '../../../preload/contract/invocation.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { soughtAt } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { useDiagnosisVisibility } from './diagnosis-visibility.ts'
import { useLesson } from './lessons.ts'

const isCommand = ({ origin }: CommandSummary): boolean => origin === 'command'

/** The user's recent commands, and the other beginnings of stories. Every list is newest first. */
export const useCommands = defineStore('commands', () => {
  const diagnosis = useDiagnosisVisibility()
  const lesson = useLesson()
  const { value: list } = useLatest('observe.commands', () => null)
  /** A fault, or what the cluster did by itself, would give a hidden diagnosis away. */
  const everything = computed((): readonly CommandSummary[] =>
    diagnosis.visible
      ? (list.value ?? [])
      : (list.value ?? []).filter(isCommand).map(({ happenings: _, ...rest }) => rest),
  )
  const all = computed(() => everything.value.filter(isCommand))
  const hasBegun = ({ startedAt }: CommandSummary): boolean => startedAt <= (soughtAt.value ?? Infinity)
  /** Lessons also experiment with writes that store nothing. */
  const isStory = ({ notable, wrote }: CommandSummary): boolean => notable || (wrote && Boolean(lesson.state))
  const latestWrite = computed(() => all.value.find(({ wrote }) => wrote))
  return {
    all,
    everything,
    /** False while a lesson leaves only the commands in `everything`. */
    isComplete: computed(() => diagnosis.visible),
    /** The commands that had begun at the viewed time. */
    begun: computed(() => all.value.filter(hasBegun)),
    /** What changed something or failed, and had begun at the viewed time. */
    stories: computed(() => everything.value.filter((each) => isStory(each) && hasBegun(each))),
    /** The last of those that the user began. */
    lastAct: computed(() => everything.value.find((each) => isStory(each) && each.origin !== 'cluster')),
    latestWrite,
    /**
     * The user's last command or fault at the viewed time. A learner looks at the result of a change before asking about
     * it, so in a lesson a look does not count.
     */
    latest: computed(() => {
      const newest = everything.value.find((each) => each.origin !== 'cluster' && hasBegun(each))
      const isLook = lesson.state && !newest?.failed && isRunOf(newest, 'kubectl', 'get', 'describe')
      return (isLook && all.value.find((each) => each.wrote && hasBegun(each))) || newest
    }),
    /** Call it before an action. Its result lists the writes since then, which may reach the window after the action's answer. */
    writesFromNow(): () => { actionId: string }[] {
      const earlier = new Set(all.value.map(({ id }) => id))
      return () => all.value.filter(({ id, wrote }) => wrote && !earlier.has(id)).map(({ id }) => ({ actionId: id }))
    },
    isLoaded: computed(() => list.value !== undefined),
    byId: (id: string): CommandSummary | undefined => everything.value.find((command) => command.id === id),
  }
})
