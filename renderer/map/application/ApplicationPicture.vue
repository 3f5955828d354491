<script setup lang="ts">
import { ChevronRight, FoldVertical, LayoutGrid, PencilLine, ShieldCheck, UnfoldVertical } from '@lucide/vue'
import { computed, defineAsyncComponent, shallowRef, useTemplateRef, watch } from 'vue'
import { callId, nameIn, type Call } from '../../../main/explain/application/application.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'
import { placeholdersSuffix } from '../../../main/text/placeholders.ts'
import { describeFailures } from '../../shared/api/watched-lists.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import SidePanel from '../canvas/SidePanel.vue'
import ApplicationCanvas from './ApplicationCanvas.vue'
import { placeholderCount } from './card-words.ts'
import { applicationPlace, applicationRouteOf, type ApplicationRoute } from './route.ts'
import TroubleList from './TroubleList.vue'
import { useApplication } from './use-application.ts'

const ObjectCloseUp = defineAsyncComponent(() => import('../closer/ObjectCloseUp.vue'))
const CallPanel = defineAsyncComponent(() => import('../calls/CallPanel.vue'))
const CorrectionPanel = defineAsyncComponent(() => import('../calls/CorrectionPanel.vue'))
const PolicyPanel = defineAsyncComponent(() => import('../calls/PolicyPanel.vue'))

/** The map's picture of what the application is made of, and who calls whom. */
defineProps<{ touched: readonly ObjectReference[] | undefined }>()
const lesson = useLesson()
const navigation = useNavigation()
const { application, snapshot, failures, error } = useApplication()
const canvas = useTemplateRef('canvas')

const route = computed(() => applicationRouteOf(navigation.place.path))
/** A panel opens over the part that was shown, and closes back to it. */
const partPlace = shallowRef(applicationPlace())
const part = computed(() => applicationRouteOf(partPlace.value.path))
const isPanel = ({ type }: ApplicationRoute): boolean => ['call', 'policies', 'corrections'].includes(type)
watch(
  route,
  (next, before) => {
    if (isPanel(next)) return
    if (before && isPanel(before) && navigation.place.path.length === 0) navigation.replace(partPlace.value)
    else partPlace.value = navigation.place
  },
  { immediate: true },
)
watch(route, (next) => isPanel(next) && canvas.value?.touch())
const scope = computed(() => (part.value.type === 'in' ? `in/${part.value.namespace}` : part.value.type))
const trail = computed(() => {
  const shown = part.value
  if (shown.type === 'in') return shown.namespace === '*' ? 'Beyond the cluster' : `Namespace ${shown.namespace}`
  return shown.type === 'of' ? `${shown.reference.kind} ${shown.reference.name}` : undefined
})
const call = computed(() => {
  const id = route.value.type === 'call' && callId(route.value.from, route.value.to)
  return application.value?.calls.find((each) => each.id === id)
})
const counts = computed(() => {
  const workloads = application.value?.cards.filter(({ type }) => type === 'workload') ?? []
  const pods = workloads.flatMap((card) => card.pods)
  const podCount = counted(pods.length, 'pod') + placeholdersSuffix(placeholderCount({ pods }))
  return [counted(workloads.length, 'workload'), podCount, ...(canvas.value?.leftOut ?? [])].join(' · ')
})
/** Without it, a picture of few lines would say that nothing calls anything. */
const unlinked = computed(() => {
  const own = application.value?.calls.filter(({ background }) => background !== 'shared') ?? []
  const linked = new Set(own.flatMap(({ from, to, background }) => (background ? to : [from, to])))
  return application.value?.cards.filter(({ id, services }) => services.length > 0 && !linked.has(id)).length ?? 0
})
const hasNamespaces = computed(() => new Set(application.value?.cards.flatMap((card) => card.namespace || [])).size > 1)

const openCall = ({ from, to }: Call): void => navigation.open(applicationPlace('call', from, to))
const draft = (): void =>
  navigation.open(applicationPlace('policies', ...(part.value.type === 'in' ? [part.value.namespace] : [])))
</script>

<template>
  <div class="application">
    <div class="heading">
      <slot name="switch" />
      <nav v-if="trail" class="trail" aria-label="Breadcrumb">
        <button class="out second" title="Move out (Esc)" @click="navigation.open(applicationPlace())">All</button>
        <ChevronRight class="third" :size="14" aria-hidden="true" />
        <b class="clip">{{ trail }}</b>
      </nav>
      <template v-if="application && canvas?.layout">
        <TroubleList
          :application="application"
          :card-width="canvas.layout.arrangement.grid.width"
          :lines="canvas.lines"
          :out-of-view="canvas.outOfView"
          @open="openCall"
          @reveal="canvas.reveal"
        />
        <span v-if="failures[0]" class="clip incomplete" role="status" :title="describeFailures(failures)"
          >May be incomplete or out of date</span
        >
        <span class="second counts clip" :title="counts">{{ counts }}</span>
        <span
          v-if="unlinked > 1"
          class="second clip"
          title="At most a list of all addresses names their Services, and no call has been seen. A program may have the address in its code."
          >· callers of {{ unlinked }} unknown</span
        >
        <button
          v-if="application.hidden?.length"
          class="out second"
          @click="navigation.open(applicationPlace('corrections'))"
        >
          {{ counted(application.hidden.length, 'call') }} hidden
        </button>
      </template>
      <div class="tools">
        <slot name="tools" />
        <template v-if="canvas?.layout && !touched">
          <button
            class="icon-button"
            aria-label="Correct the picture"
            title="Correct the picture: add a call, or take a correction back"
            @click="navigation.open(applicationPlace('corrections'))"
          >
            <PencilLine :size="15" />
          </button>
          <button
            v-if="application?.calls.length"
            class="icon-button"
            aria-label="Allow only these calls"
            title="Allow only these calls: draft NetworkPolicies"
            @click="draft"
          >
            <ShieldCheck :size="15" />
          </button>
          <button
            v-if="scope === 'namespaces'"
            class="icon-button"
            aria-label="Open the namespaces"
            title="Open the namespaces"
            @click="navigation.open(applicationPlace())"
          >
            <UnfoldVertical :size="15" />
          </button>
          <button
            v-else-if="hasNamespaces"
            class="icon-button"
            aria-label="Fold the namespaces"
            title="Fold the namespaces"
            @click="navigation.open(applicationPlace('namespaces'))"
          >
            <FoldVertical :size="15" />
          </button>
          <button
            class="icon-button"
            aria-label="Arrange"
            title="Arrange the cards by their calls"
            @click="canvas.rearrange()"
          >
            <LayoutGrid :size="15" />
          </button>
        </template>
      </div>
    </div>
    <ObjectCloseUp v-if="part.type === 'of'" :reference="part.reference" />
    <EmptyState v-else-if="error" title="The picture could not be built">{{ error.message }}</EmptyState>
    <EmptyState v-else-if="!application" title="Reading the application" busy />
    <ApplicationCanvas
      v-else-if="application.cards.length > 0"
      ref="canvas"
      :application="application"
      :scope="scope"
      :touched="touched"
      :chosen-call="call?.id"
      @open="openCall"
    />
    <EmptyState v-else-if="failures[0]" title="The application could not be read">{{
      describeFailures(failures)
    }}</EmptyState>
    <EmptyState v-else title="No application yet">
      Your workloads appear here with their Services, their data, and who calls whom.
      <template v-if="isOffered('terminal.open') && !lesson.isPractising" #actions>
        <CommandHint command="kubectl create deployment web --image=nginx --replicas=3" />
        <button v-if="!useLab().state?.example" class="button" @click="useAppCommands().run('lab.example')">
          Open the example shop
        </button>
      </template>
    </EmptyState>
    <template v-if="application">
      <CallPanel v-if="call" :call="call" :application="application" :snapshot="snapshot" />
      <SidePanel v-else-if="route.type === 'call'" :label="`${nameIn(route.from)} → ${nameIn(route.to)}`"
        ><EmptyState title="This call is not in the picture now"
      /></SidePanel>
      <CorrectionPanel v-else-if="route.type === 'corrections'" :application="application" />
      <PolicyPanel
        v-else-if="route.type === 'policies'"
        :application="application"
        :snapshot="snapshot"
        :namespace="route.namespace"
      />
    </template>
  </div>
</template>

<style scoped>
.application {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  min-height: 0;
  /* A card that scrolls out of view would otherwise touch the story's line. */
  padding-bottom: 6px;
}
.heading,
.trail,
.tools {
  display: flex;
  align-items: center;
  white-space: nowrap;
}
.heading {
  gap: var(--space-3);
  height: 38px;
  padding: 0 12px 0 16px;
}
.trail {
  gap: var(--space-1);
  min-width: 0;
  font-size: var(--size-lead);
}
.trail b {
  font-weight: 600;
}
.out:hover {
  color: var(--text);
  text-decoration: underline;
}
.counts + span {
  margin-left: -8px;
}
.incomplete {
  color: var(--warning);
}
.tools {
  gap: 2px;
  margin-left: auto;
}
</style>
