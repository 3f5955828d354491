<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import { counted } from '../../../../main/text/number.ts'
import { containersOf } from '../containers.ts'
import type { LogLine } from './log-buffer.ts'
import { logSources, usePodsOf, type LogSource } from './log-sources.ts'
import LogLines from './LogLines.vue'
import { useLogSearch } from './use-log-search.ts'
import { useLogs } from './use-logs.ts'
import type { WantedLog } from './wanted-log.ts'

/** The merged logs of a pod's containers, or of all pods of a workload or Service. It opens on `start`. */
const props = defineProps<{ object: ApiObject; start?: WantedLog | undefined }>()

interface Displayed {
  readonly words: string
  readonly lines: readonly LogLine[]
  readonly isSearching: boolean
}

const streamsMax = 50
const container = ref(props.start?.container ?? '')
const search = ref('')
const follow = ref(true)
const previous = ref(props.start?.previous ?? false)
const timestamps = ref(false)

const pods = usePodsOf(() => props.object)
const containers = computed(() => [...new Set(pods.value.flatMap(containersOf))])
const sources = computed(() =>
  pods.value
    .flatMap((pod) => logSources(pod, previous.value))
    .filter((source) => !container.value || source.container === container.value),
)
const selection = (): string => `${container.value} ${previous.value}`
const streamed = (): LogSource[] => sources.value.slice(0, streamsMax)
const logs = useLogs(streamed, selection)
const found = useLogSearch(search, { sources: streamed, selection, logs, prefix })
const { pattern, errors } = found
watch(selection, () => (follow.value = true))
watch(containers, (names) => names.includes(container.value) || (container.value = ''))

/** Without Follow, the lines stand still once the search has its answer. */
const displayed = computed((before?: Displayed): Displayed => {
  if (before && !follow.value && before.words === search.value && !before.isSearching) return before
  return { words: search.value, lines: found.matches.value, isSearching: found.isSearching.value }
})

function prefix(line: LogLine): string {
  const pod = props.object.kind === 'Pod' ? '' : (/-([a-z0-9]{5})$/.exec(line.pod)?.[1] ?? line.pod)
  return [pod, containers.value.length > 1 && !container.value && line.container].filter(Boolean).join('/')
}

const isAllRead = computed(() => errors.value.size === 0 && sources.value.length <= streamsMax)
const summary = computed(() => {
  const { words, lines, isSearching } = displayed.value
  if (isSearching) return 'Searching the whole log…'
  if (!words) return `${logs.loaded.value.hasOlderLines ? 'Last ' : ''}${counted(lines.length, 'line')}`
  const matches = counted(lines.length, 'match', 'matches')
  if (found.hasOlderMatches.value) return `Last ${matches}`
  return isAllRead.value ? `${matches} in the whole log` : matches
})
const emptyText = computed(() => {
  if (displayed.value.isSearching) return ''
  if (search.value && logs.loaded.value.lines.length > 0)
    return isAllRead.value ? 'No line matches.' : 'No line matches in the logs that were read.'
  if (pods.value.length === 0) return `This ${props.object.kind} has no pods.`
  if (sources.value.length > 0) return 'No output yet.'
  return previous.value ? 'No container has restarted.' : 'No container has started yet.'
})
const command = computed(() => {
  // kubectl cannot read a CronJob's logs, only those of its pods.
  const target = props.object.kind === 'CronJob' ? pods.value.at(-1) : props.object
  if (!target) return undefined
  const { name, namespace } = target.metadata
  const isPod = target.kind === 'Pod'
  const follows = follow.value && !previous.value
  return buildCommand('kubectl logs', [isPod ? name : `${target.kind.toLowerCase()}/${name}`], {
    '-n': namespace,
    '-c': container.value,
    '--all-pods': !isPod,
    '--all-containers': !container.value && containers.value.length > 1,
    '-f': follows,
    '--max-log-requests=': follows && sources.value.length > 5 && sources.value.length,
    '--previous': previous.value,
    '--timestamps': timestamps.value,
  })
})
</script>

<template>
  <div class="logs">
    <div class="tools">
      <input
        v-model="search"
        class="field"
        type="search"
        placeholder="Search the whole log"
        aria-label="Search the log"
        maxlength="500"
        spellcheck="false"
      />
      <select v-if="containers.length > 1" v-model="container" class="field" aria-label="Container">
        <option value="">All containers</option>
        <option v-for="name in containers" :key="name">{{ name }}</option>
      </select>
    </div>
    <div class="tools second">
      <label><input v-model="follow" type="checkbox" />Follow</label>
      <label title="The log before the last restart"><input v-model="previous" type="checkbox" />Previous</label>
      <label><input v-model="timestamps" type="checkbox" />Timestamps</label>
      <span class="third summary">{{ summary }}</span>
    </div>
    <LogLines
      v-model:follow="follow"
      :lines="displayed.lines"
      :pattern="pattern"
      :timestamps="timestamps"
      :prefix="prefix"
      >{{ emptyText }}</LogLines
    >
    <p v-if="sources.length > streamsMax" class="warning">
      Reading {{ streamsMax }} of {{ sources.length }} containers.
    </p>
    <p v-if="errors.size" class="warning selectable" role="status">
      {{ counted(errors.size, 'log') }} cannot be read. {{ [...errors.values()][0] }}
    </p>
    <CommandHint v-if="command" wrap :command="command" />
  </div>
</template>

<style scoped>
.logs {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 6px;
  min-height: 0;
  padding: var(--space-2) var(--space-4);
}
.tools,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px var(--space-2);
}
label {
  gap: 4px;
}
label input {
  margin: 0;
  accent-color: var(--accent);
}
.field {
  flex: 1;
  min-width: 0;
}
.summary {
  margin-left: auto;
}
.warning {
  color: var(--warning);
  overflow-wrap: anywhere;
}
</style>
