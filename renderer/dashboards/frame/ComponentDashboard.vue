<script setup lang="ts">
import { computed, type Component } from 'vue'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { isPast } from '../../shared/bridge/past.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import StandbyNotice from '../../shared/design/StandbyNotice.vue'
import StateMark from '../../shared/design/StateMark.vue'
import type { ViewTab } from '../../shared/design/view-content.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import ConfigurationTab from '../health/ConfigurationTab.vue'
import { earlySuggestions } from '../health/early-suggestions.ts'
import FailurePanel from '../health/FailurePanel.vue'
import IdentityTab from '../health/IdentityTab.vue'
import LogTab from '../health/LogTab.vue'
import StoryControls from '../picture/StoryControls.vue'
import InstanceSwitch from './InstanceSwitch.vue'
import OtherWorker from './OtherWorker.vue'
import PictureView from './PictureView.vue'
import type { Suggestion } from './suggestion.ts'
import type { InstanceChoice } from './use-instance.ts'

/** The frame of a component's dashboard. The default slot is its picture, and each tab has a slot named by its id. */
const props = defineProps<{
  instance: InstanceChoice
  tabs: readonly ViewTab[]
  suggestions: readonly Suggestion[]
  /** The tab for a route that names none in its query. */
  routedTab?: string | undefined
  /** Tabs that need only API objects, so they also work in the past and without an instance. */
  objectTabs?: readonly string[]
}>()
const components = useComponents()
const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const parts = usePictureParts()
const subject = useSubject()
const terminals = useTerminals()
const overview: ViewTab = { id: 'overview', title: 'Overview' }
const commonTabs: Readonly<Record<string, Component>> = {
  log: LogTab,
  configuration: ConfigurationTab,
  identity: IdentityTab,
}
const unrecorded = 'Health is recorded while a window shows the lab.'
const declaration = computed(() => componentDeclarations[props.instance.component])
const chosen = computed(() => props.instance.chosen)
const allTabs = computed(() => [overview, ...props.tabs])
const tab = computed(() => allTabs.value.find(({ id }) => id === (navigation.place.tab ?? props.routedTab)) ?? overview)
const isHealthy = computed(() => chosen.value?.state === 'running')
const early = computed(
  () =>
    components.assembly &&
    earlySuggestions(props.instance.component, chosen.value?.machine ?? '', (name) => !!components.stateOf(name)),
)
const isStandby = computed(() => {
  const { leader } = props.instance
  return declaration.value.electsLeader && isHealthy.value && leader !== undefined && leader !== chosen.value
})
/** An instance shows the work that it did, even if it is now a standby. */
const showsStandby = computed(
  () => isStandby.value && (tab.value !== overview || props.instance.workedOn !== chosen.value?.machine),
)
const showsOtherWorker = computed(() => {
  const { workedOn } = props.instance
  return tab.value === overview && workedOn !== undefined && workedOn !== chosen.value?.machine
})
const offered = computed(() => {
  const canTry = tab.value === overview && isHealthy.value && !lesson.isPractising && !isPast.value
  const suggestions = canTry ? (early.value ?? props.suggestions) : []
  return suggestions.map(({ label, command }) => ({ title: label, command, run: () => terminals.type(command) }))
})
const sections = computed(() => [{ heading: 'Try it', actions: offered.value }])
</script>

<template>
  <PictureView
    :title="declaration.title"
    :purpose="subject.offered.isWithheld ? undefined : declaration.purpose"
    :tabs="allTabs.map(({ title }) => title)"
    :tab="tab.title"
    :sections="sections"
    @choose="(title) => navigation.adjust({ tab: allTabs.find((each) => each.title === title)!.id })"
  >
    <template #state>
      <span v-if="!components.isRecorded" class="state second" :title="unrecorded">
        <StateMark mark="unknown" :size="10" />health not recorded at this time
      </span>
      <span v-if="chosen" class="state second">
        <template v-if="components.isRecorded && (isHealthy || !instance.isAll)">
          <StateMark :mark="isHealthy ? 'running' : 'failed'" :size="10" />
          <span>{{ isStandby ? 'standby' : chosen.summary }}</span>
        </template>
        <template v-if="instance.all.length > 1"
          >{{ chosen.name === chosen.machine ? 'on' : 'in' }} <InstanceSwitch :instance="instance"
        /></template>
        <span v-else-if="chosen.machine"
          >on <span class="fact">{{ chosen.machine }}</span></span
        >
      </span>
    </template>
    <template #tools><slot name="tools" /></template>
    <FailurePanel
      v-if="chosen && !isHealthy"
      :component="instance.component"
      :instance="chosen"
      :holds-lease="declaration.electsLeader && chosen === instance.leader"
      :brief="tab !== overview || parts.shown !== undefined"
    />
    <slot v-if="objectTabs?.includes(tab.id)" :name="tab.id" />
    <EmptyState v-else-if="isPast && tab !== overview" :title="`${tab.title} shows only the present`"
      >The Overview follows the timeline.</EmptyState
    >
    <EmptyState v-else-if="!chosen && !lab.machineryKnown" title="Loading" busy />
    <EmptyState v-else-if="!chosen && isPast" :title="`${declaration.process} was not running at this time`" />
    <slot v-else-if="!chosen" name="absent">
      <EmptyState :title="`${declaration.process} has not been started`"
        >No machine in this lab runs it yet.</EmptyState
      >
    </slot>
    <component
      :is="commonTabs[tab.id]"
      v-else-if="commonTabs[tab.id]"
      :component="instance.component"
      :instance="chosen"
    />
    <template v-else-if="showsStandby || showsOtherWorker">
      <StoryControls v-if="subject.isOpen && tab === overview" class="story-controls" />
      <StandbyNotice v-if="showsStandby" :process="chosen.processId" :leader="instance.leader!.processId" />
      <OtherWorker v-else :instance="instance" />
    </template>
    <slot v-else-if="tab === overview" />
    <slot v-else :name="tab.id" />
  </PictureView>
</template>

<style scoped>
.story-controls {
  display: flex;
  flex: none;
  align-items: center;
  align-self: flex-end;
  gap: var(--space-2);
}
.state {
  display: flex;
  align-items: center;
  align-self: center;
  gap: 5px;
  white-space: nowrap;
}
</style>
