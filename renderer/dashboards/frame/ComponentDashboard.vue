<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import { computed, type Component } from 'vue'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { isPast } from '../../shared/bridge/past.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import StandbyNotice from '../../shared/design/StandbyNotice.vue'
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
import '../picture/picture.css'
import StoryControls from '../picture/StoryControls.vue'
import InstanceState from './InstanceState.vue'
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
const overview: ViewTab = { id: 'overview', title: 'Picture' }
const commonTabs: Readonly<Record<string, Component>> = {
  log: LogTab,
  configuration: ConfigurationTab,
  identity: IdentityTab,
}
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
  const canTry = isHealthy.value && !lesson.isPractising && !isPast.value
  const suggestions = canTry ? (early.value ?? props.suggestions) : []
  return suggestions.map(({ label, command }) => ({ title: label, command, run: () => terminals.type(command) }))
})
</script>

<template>
  <PictureView
    :title="declaration.title"
    :purpose="subject.offered.isWithheld ? undefined : declaration.purpose"
    :tabs="allTabs.filter(({ isExpert }) => !isExpert).map(({ title }) => title)"
    :expert-tabs="tabs.filter(({ isExpert }) => isExpert).map(({ title }) => title)"
    :tab="tab.title"
    @choose="(title) => navigation.adjust({ tab: allTabs.find((each) => each.title === title)!.id })"
  >
    <template #state>
      <InstanceState :instance="instance" :is-standby="isStandby" />
      <ActionMenu
        v-if="offered.length > 0"
        class="menu-button"
        data-part="commands"
        description="Each command gives it something to do. It is typed for you, and Enter runs it."
        :groups="[offered]"
        >Try it<ChevronDown :size="12" aria-hidden="true"
      /></ActionMenu>
    </template>
    <FailurePanel
      v-if="chosen && !isHealthy"
      :component="instance.component"
      :instance="chosen"
      :holds-lease="declaration.electsLeader && chosen === instance.leader"
      :brief="tab !== overview || parts.shown !== undefined"
    />
    <slot v-if="objectTabs?.includes(tab.id)" :name="tab.id" />
    <EmptyState v-else-if="isPast && tab !== overview" :title="`${tab.title} shows only the present`"
      >The picture follows the timeline.</EmptyState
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
</style>
