import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useNavigation } from './navigation.ts'
import { useToasts } from './toasts.ts'
import { useLatest } from '../bridge/stream.ts'
import { groupTraces, isRead, type TraceGroup } from './group-traces.ts'

/** The user's recent commands, and the actions that play one on the map. */
export const useExplain = defineStore('explain', () => {
  const navigation = useNavigation()
  const toasts = useToasts()
  const { value: traces } = useLatest('observe.traces', () => ({ limit: 300, userOnly: true }))
  /** Newest first. */
  const commands = computed(() => groupTraces(traces.value ?? []).filter(({ title }) => !title.includes('__complete')))

  const explain = (command: TraceGroup): void => {
    navigation.clear()
    navigation.go('map', 'explain', String(command.shown[0]!.root.id))
  }
  /** Plays the newest command whose name starts with `prefix`, preferring one that wrote something. */
  const explainLatest = (prefix = ''): void => {
    const matching = commands.value.filter(({ title }) => title.startsWith(prefix))
    const command = matching.find(({ shown }) => !shown.every(isRead)) ?? matching[0]
    if (command) explain(command)
    else toasts.note('Nothing to explain yet', `Run ${prefix || 'a kubectl command'} first.`)
  }
  const latestWrite = computed(() => commands.value.find(({ shown }) => !shown.every(isRead)))
  return { commands, latest: computed(() => commands.value[0]), latestWrite, explain, explainLatest }
})
