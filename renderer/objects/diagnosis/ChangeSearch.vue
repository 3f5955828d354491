<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { bisectText, progressText, testedUndo } from '../../../main/explain/diagnosis/bisect-text.ts'
import { offered } from '../../../main/explain/diagnosis/offered-commands.ts'
import { clockText } from '../../../main/text/time.ts'
import { prose, type Prose } from '../../../main/text/marked-text.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { isSearching, useChangeSearches, type Search } from './change-searches.ts'
import ChangeDiff from './ChangeDiff.vue'
import ExperimentResult from './ExperimentResult.vue'
import FixCommands from './FixCommands.vue'
import SuspectText from './SuspectText.vue'

const props = defineProps<{ search: Search | undefined }>()
const [navigation, player, searches, toasts] = [useNavigation(), usePlayer(), useChangeSearches(), useToasts()]

const { writesFromNow } = useCommands()

const result = computed(() => (props.search && !isSearching(props.search) ? props.search : undefined))
const words = computed((): { mark: HealthMark; verdict: string; detail: Prose } | undefined => {
  const { search } = props
  if (!search) return undefined
  if (!isSearching(search)) return { mark: search.state === 'found' ? 'running' : 'unknown', ...bisectText(search) }
  const { verdict, detail } = progressText(search)
  return { mark: 'pending', verdict, detail: prose`${detail}. Your lab does not change.` }
})
const change = computed(() => (result.value && 'change' in result.value ? result.value.change : undefined))
const other = computed(() => (result.value?.state === 'found' ? result.value.other : undefined))
const undo = computed(() => result.value && testedUndo(result.value))
const noun = computed(() => (result.value?.state === 'found' ? 'undo' : 'repair'))
const commands = computed(() => (undo.value?.commands ?? []).map(offered))

const showsUndo = ref(false)
const isApplying = ref(false)
watch(result, () => (showsUndo.value = false))

function openStory(id: string): void {
  navigation.clear()
  player.open(id)
}

async function apply(): Promise<void> {
  const [{ recoveries }, lines, what] = [undo.value!, commands.value.map(({ line }) => line), noun.value]
  const writes = writesFromNow()
  isApplying.value = true
  try {
    for (const recovery of recoveries) await call(recovery.call, recovery.argument)
    if (lines.length > 0 && (await call('fix.apply', { commands: lines })))
      throw new Error('One of its commands failed.')
    toasts.note(`Applied the ${what}`, '', writes)
    searches.cancel()
  } catch (error) {
    toasts.failure(`The ${what} was not applied`, error)
  } finally {
    isApplying.value = false
  }
}
</script>

<template>
  <ExperimentResult :mark="words?.mark" :verdict="words?.verdict" class="search">
    <p v-if="words" class="selectable" :class="{ second: !change }"><CauseText :text="words.detail" /></p>
    <template v-for="(effect, index) in change?.effects" :key="index">
      <p class="second"><SuspectText :suspect="effect" :linked="effect.verb !== 'deleted'" /> was {{ effect.verb }}.</p>
      <ChangeDiff v-if="effect.fields.length" :change="effect" />
    </template>
    <p v-for="(effect, index) in other?.effects" :key="index" class="second">
      At {{ clockText(other!.time) }}, <SuspectText :suspect="effect" :linked="effect.verb !== 'deleted'" /> was
      {{ effect.verb }}.
    </p>
    <div v-if="undo || change?.story" class="actions">
      <button v-if="undo" class="button primary" :disabled="isApplying" @click="apply">Apply the {{ noun }}</button>
      <button v-if="undo" class="button" :aria-expanded="showsUndo" @click="showsUndo = !showsUndo">
        Show the {{ noun }}
      </button>
      <button v-if="change?.story" class="button" @click="openStory(change.story)">Open its story</button>
    </div>
    <template v-if="undo && showsUndo">
      <p v-for="{ title } in undo.recoveries" :key="title">{{ title }}</p>
      <FixCommands v-if="commands.length" :commands="commands" role="group" :aria-label="`The tested ${noun}`" />
    </template>
  </ExperimentResult>
</template>

<style scoped>
.search {
  gap: 6px;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
.button[aria-expanded='true'] {
  background: var(--depth-chosen);
}
</style>
