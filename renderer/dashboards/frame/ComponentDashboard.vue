<script setup lang="ts">
import { computed, provide, type Component } from 'vue'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { isPast } from '../../shared/bridge/past.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import StandbyNotice from '../../shared/design/StandbyNotice.vue'
import StateMark from '../../shared/design/StateMark.vue'
import TabRow from '../../shared/design/TabRow.vue'
import type { ViewTab } from '../../shared/design/view-content.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ConfigurationTab from '../health/ConfigurationTab.vue'
import { earlySuggestions } from '../health/early-suggestions.ts'
import FailurePanel from '../health/FailurePanel.vue'
import IdentityTab from '../health/IdentityTab.vue'
import LogTab from '../health/LogTab.vue'
import { lastKnownKey } from '../picture/last-known.ts'
import InstanceSwitch from './InstanceSwitch.vue'
import type { Suggestion } from './suggestion.ts'
import SuggestionMenu from './SuggestionMenu.vue'
import TabMenu from './TabMenu.vue'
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
  /** The machine whose instance worked on the subject. It shows its picture even if it is now a standby. */
  workedOn?: string | undefined
}>()
const components = useComponents()
const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const player = usePlayer()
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
/** One picture can show several steps, so the story's own words stand beside it. */
const step = computed(() => (player.step?.component === props.instance.component ? player.step : undefined))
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
const offered = computed(() => {
  const canTry = tab.value === overview && isHealthy.value && !lesson.isPractising && !isPast.value
  return canTry ? (early.value ?? props.suggestions) : []
})
// A replica that has restarted but cannot read its Lease still shows its predecessor's picture.
const election = useTopic(
  () => (declaration.value.electsLeader ? chosen.value?.processId : undefined),
  'leader-election',
)
provide(
  lastKnownKey,
  computed(() => chosen.value?.state === 'down' || election.value.value?.lease === null),
)
</script>

<template>
  <div class="dashboard">
    <div class="top">
      <header>
        <h1 :title="declaration.purpose">{{ declaration.title }}</h1>
        <span v-if="!components.isRecorded" class="state second" :title="unrecorded">
          <StateMark mark="unknown" :size="10" />health not recorded at this time
        </span>
        <span v-else-if="chosen" class="state second">
          <StateMark :mark="isHealthy ? 'running' : 'failed'" :size="10" />
          {{ isStandby ? 'standby' : chosen.summary }}
          <span v-if="chosen.machine" class="where"
            >on <span class="fact">{{ chosen.machine }}</span></span
          >
        </span>
      </header>
      <div class="bar">
        <TabRow
          v-if="tab !== overview"
          :tabs="allTabs.map(({ title }) => title)"
          :label="`${declaration.title} dashboard`"
          :model-value="tab.title"
          @update:model-value="(title) => navigation.adjust({ tab: allTabs.find((each) => each.title === title)!.id })"
        />
        <div class="tools">
          <slot name="tools" />
          <InstanceSwitch v-if="instance.all.length > 1" :instance="instance" />
          <SuggestionMenu v-if="offered.length > 0" :suggestions="offered" />
          <TabMenu v-if="tab === overview" :tabs="tabs" @choose="navigation.adjust({ tab: $event })" />
        </div>
      </div>
    </div>
    <div class="content" :role="tab === overview ? 'group' : 'tabpanel'" :aria-label="tab.title" tabindex="0">
      <FailurePanel
        v-if="chosen && !isHealthy"
        :component="instance.component"
        :instance="chosen"
        :holds-lease="declaration.electsLeader && chosen === instance.leader"
        :brief="tab !== overview"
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
      <StandbyNotice
        v-else-if="isStandby && (tab !== overview || workedOn !== chosen.machine)"
        :process="chosen.processId"
        :leader="instance.leader!.processId"
      />
      <template v-else-if="tab === overview">
        <slot />
        <p v-if="step" class="step selectable" role="status" aria-label="This step">
          <b>{{ step.title }}.</b> {{ step.sentence }}
        </p>
      </template>
      <slot v-else :name="tab.id" />
    </div>
  </div>
</template>

<style scoped>
.dashboard {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.top {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  min-height: 36px;
}
header {
  display: flex;
  flex: none;
  align-items: baseline;
  gap: var(--space-3);
  padding-left: var(--space-4);
}
h1 {
  white-space: nowrap;
}
.state {
  display: flex;
  align-items: center;
  align-self: center;
  gap: 5px;
  font-size: var(--size-text);
  white-space: nowrap;
}
.bar {
  display: flex;
  flex: auto;
  flex-wrap: wrap;
  align-items: center;
  padding: 0 var(--space-3) 0 var(--space-4);
}
.bar .tabs {
  flex: 0 1 auto;
  flex-wrap: wrap;
  row-gap: 0;
  padding: 0;
  border: 0;
}
.step {
  flex: none;
  /* Two lines, so that the picture keeps its size from step to step. */
  min-height: calc(2lh + 2px);
  padding: 1px var(--space-3);
  box-shadow: inset 3px 0 var(--accent);
  font-size: var(--size-text);
  line-height: 1.3;
  align-content: center;
}
.tools {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-left: auto;
}
.content {
  --above: var(--space-2);
  --below: var(--space-3);
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-3);
  min-height: 0;
  padding: var(--above) var(--space-3) var(--below);
  overflow: auto;
  outline-offset: -2px;
}
.content > :deep(.picture:only-child:not(.last-known)) {
  margin: calc(-1 * var(--above)) calc(-1 * var(--space-3)) calc(-1 * var(--below));
  border-width: 1px 0;
  border-radius: 0;
}
@container main (max-height: 560px) {
  .bar .tabs :deep(button) {
    height: 26px;
  }
  .content {
    --above: 4px;
    --below: 5px;
    gap: 5px;
  }
  .content:has(.report-columns) > .step {
    display: none;
  }
}
@container main (max-width: 860px) {
  .where {
    display: none;
  }
  .bar .tabs {
    column-gap: var(--space-3);
  }
}
</style>
