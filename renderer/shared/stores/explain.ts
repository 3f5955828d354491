import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useLesson } from './lessons.ts'
import { useNavigation } from './navigation.ts'
import { useToasts } from './toasts.ts'
import { useLatest } from '../bridge/stream.ts'
import { groupTraces, isRead, type TraceGroup } from './group-traces.ts'

/** The user's recent commands, and the actions that play one on the map. */
export const useExplain = defineStore('explain', () => {
  const navigation = useNavigation()
  const lesson = useLesson()
  const toasts = useToasts()
  const { value: traces } = useLatest('observe.traces', () => ({ limit: 300, userOnly: true }))
  /** Newest first. */
  const commands = computed(() => groupTraces(traces.value ?? []).filter(({ title }) => !title.includes('__complete')))

  const explain = (command: TraceGroup): void => {
    navigation.clear()
    navigation.go('map', 'explain', String(command.shown[0]!.root.id))
  }
  const latestWrite = computed(() => commands.value.find(({ shown }) => !shown.every(isRead)))
  /** A learner looks at the result of a change before asking about it, so in a lesson `get` and `describe` do not count. */
  const latest = computed(() => {
    const [newest] = commands.value
    return (lesson.state && /^kubectl (get|describe)/.test(newest?.title ?? '') && latestWrite.value) || newest
  })
  const explainLatest = (): void => {
    if (latest.value) explain(latest.value)
    else toasts.note('Nothing to explain yet', 'Run a kubectl command first.')
  }
  return { commands, latest, latestWrite, explain, explainLatest }
})
