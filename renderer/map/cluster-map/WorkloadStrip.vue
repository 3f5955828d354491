<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import type { Health } from '../../../main/api/kinds/kind.ts'
import ShortName from '../../dashboards/picture/ShortName.vue'
import { usePath } from '../../shared/api/collection.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { showRehearseMenu } from '../../shared/stores/rehearsal.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import ScrollRow from '../../shared/design/ScrollRow.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useLesson } from '../../shared/stores/lessons.ts'
import { isSystem, selects, summaryOf } from '../../../main/explain/objects/workloads.ts'
import { behindText, differingReadyCount, followsPods, inPastOnly, readyCount } from '../canvas/past-counts.ts'
import { podColour } from '../canvas/pod-colour.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { chapterAt } from '../../shared/bridge/past.ts'
import { vDraws } from '../../shared/design/v-draws.ts'
import type { StoryStep } from '../../../preload/contract/story.ts'
import { besideOwners, isTold, useUnfolded } from './folded-workloads.ts'

/** The user's workloads, and the Services that the map has no room to draw. Hovering over one highlights its pods. */
const props = defineProps<{ drawn: ReadonlySet<ApiObject> | undefined; steps: readonly StoryStep[] }>()
const emit = defineEmits<{ point: [owner: ApiObject | undefined] }>()
const cluster = useCluster()
const commands = useAppCommands()
const lab = useLab()
const components = useComponents()
const lesson = useLesson()
const navigation = useNavigation()
const player = usePlayer()
const shownMax = 20
const collections = [
  '/apis/apps/v1/deployments',
  '/apis/apps/v1/statefulsets',
  '/apis/apps/v1/daemonsets',
  '/apis/batch/v1/jobs',
  '/api/v1/services',
].map((path) => usePath(() => path))
const all = computed(() => collections.flatMap(({ items }) => items.value.filter((item) => !isSystem(item))))
const workloads = computed(() => all.value.filter((item) => !props.drawn?.has(item)))
/** A workload that is broken, or that the story is about, is not among those that are only counted. */
const split = computed(() => {
  const steps = props.steps.length > 0 ? player.steps : []
  const first = workloads.value.filter((item) => isTold(item, steps))
  const broken = workloads.value.filter((item) => cluster.health(item).mark === 'failed')
  const kept = new Set([...new Set([...first, ...broken, ...workloads.value])].slice(0, shownMax))
  return {
    shown: workloads.value.filter((item) => kept.has(item)),
    others: workloads.value.filter((item) => !kept.has(item)),
  }
})
const unfolded = useUnfolded(() => props.steps)
const userPods = computed(() => cluster.pods.filter((pod) => !isSystem(pod)))
const empty = computed(
  () => all.value.length + userPods.value.length === 0 && collections.every(({ state }) => state.value === 'live'),
)

interface Entry extends Health {
  readonly item: ApiObject
  readonly count: string
  readonly isBehind?: boolean
}

function entryOf(item: ApiObject): Entry {
  if (unfolded.value.includes(item)) return countedEntry(item, readyCount(item, userPods.value))
  const own = { ...cluster.health(item), item, count: summaryOf(item) }
  const ready = inPastOnly(() => differingReadyCount(item, userPods.value))
  if (ready === undefined) return own
  const isChapter = chapterAt.value !== undefined && !player.inner
  if (!isChapter || !followsPods(item, player.steps)) return { ...own, mark: 'pending', isBehind: true }
  return countedEntry(item, ready)
}

/** Shows the count of the pods in place of the workload's status. */
function countedEntry(item: ApiObject, ready: number): Entry {
  const count = summaryOf(item).replace(/^\d+/, String(ready))
  return {
    item,
    count,
    mark: count === `${ready}/${ready}` ? 'running' : 'pending',
    sentence: `${count} pods are ready`,
  }
}
const entries = computed(() => besideOwners(split.value.shown, unfolded.value).map(entryOf))

const row = useTemplateRef('row')
/** The chapter's own workload, or else the story's. */
const told = computed(() => {
  if (props.steps.length === 0) return undefined
  const find = (steps: readonly StoryStep[]): Entry | undefined => entries.value.find(({ item }) => isTold(item, steps))
  return (find(props.steps) ?? find(player.steps))?.item.metadata.uid
})
watch(
  [told, row, () => unfolded.value.map(({ metadata }) => metadata.uid).join()],
  () => {
    const strip = row.value?.$el as Element | undefined
    if (strip) row.value!.reveal(...strip.querySelectorAll('[data-told]'), ...strip.querySelectorAll('.unfolded'))
  },
  { flush: 'post' },
)

/** The strip is the legend of the pods' colours. */
function swatchOf(item: ApiObject): string | undefined {
  const pod = item.kind === 'Service' ? undefined : userPods.value.find((each) => selects(item, each))
  return pod && `inset 4px 0 ${podColour(pod)}`
}
</script>

<template>
  <ScrollRow ref="row" class="strip" role="group" aria-label="Your workloads">
    <template v-if="empty && !lesson.isPractising && isOffered('terminal.open') && !components.assembly?.byHand">
      <span class="second">Start a workload:</span>
      <CommandHint command="kubectl create deployment web --image=nginx --replicas=3" />
      <button v-if="!lab.state?.example" class="button" @click="commands.run('lab.example')">
        Open the example shop
      </button>
    </template>
    <button
      v-for="{ item, count, mark, sentence, isBehind } in entries"
      :key="item.metadata.uid"
      v-draws="item"
      class="button"
      :data-told="item.metadata.uid === told || undefined"
      :class="{ unfolded: unfolded.includes(item) }"
      :style="{ boxShadow: swatchOf(item) }"
      :title="`${item.metadata.namespace}/${item.metadata.name}: ${sentence}`"
      @click="navigation.selectObject(referenceTo(item))"
      @contextmenu="showRehearseMenu($event, referenceTo(item))"
      @pointerenter="emit('point', item)"
      @focus="emit('point', item)"
      @pointerleave="emit('point', undefined)"
      @blur="emit('point', undefined)"
    >
      <StateMark :mark="mark" :size="10" />
      <span class="third">{{ item.kind }}</span>
      <ShortName class="name" :name="item.metadata.name" :namespace="item.metadata.namespace" />
      <span class="fact second">{{ count }}</span>
      <span v-if="isBehind" class="second">status {{ behindText }}</span>
    </button>
    <MoreItems :count="split.others.length" label="Your other workloads">
      <span v-for="item in split.others" :key="item.metadata.uid">
        <span class="third">{{ item.kind }}</span> <ObjectLink :reference="referenceTo(item)" qualified />
      </span>
    </MoreItems>
  </ScrollRow>
</template>

<style scoped>
.strip {
  flex: 1;
  align-self: stretch;
  white-space: nowrap;
}
.strip .button {
  border-color: transparent;
}
.strip .unfolded {
  border-color: var(--accent);
  outline: 1px solid var(--accent);
}
.strip .name {
  max-width: 260px;
  font-weight: 700;
}
</style>
