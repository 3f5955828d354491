<script setup lang="ts">
import { computed } from 'vue'
import type { ObservedReconcile, WriteGroup } from '../../../preload/contract/dashboards.ts'
import type { Hold } from '../../../preload/contract/debugger.ts'
import type { Comparison, ControllerView } from '../../../preload/contract/topics/controllers.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { countText } from '../../../main/text/number.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import QueueTray from '../picture/QueueTray.vue'
import ShortName from '../picture/ShortName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { tense } from '../picture/tense.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import CountedWrites from './CountedWrites.vue'
import EndSlots from './EndSlots.vue'
import { goalOf } from './goals.ts'
import { actionText, decisiveCounts, mainWrites } from './reconcile-text.ts'
import { keyName, keyText } from './queue-key.ts'
import ReplicaSlots from './ReplicaSlots.vue'
import type { LastMinute } from './use-last-minute.ts'
import type { Workload } from './workloads.ts'
import WorkloadTable from './WorkloadTable.vue'
import WrittenObject from './WrittenObject.vue'

/** The inside of one controller: watch, queue, compare and write. */
const props = defineProps<{
  view: ControllerView | undefined
  reconcile: ObservedReconcile | undefined
  controller: string
  /** The object that the sentence is about. */
  object: string | undefined
  /** The writes of all the reconciles that the sentence counts. */
  allWrites: WriteGroup | undefined
  /** The reconciled workload as it stands, if the picture shows where the work has led. */
  workload: Workload | undefined
  /** The same for earlier work, from its last reconcile. */
  ending: Comparison | undefined
  /** The controller's workloads, for the present. */
  workloads: readonly Workload[]
  /** Its counts, for the present. */
  minute: LastMinute | undefined
  /** The kind whose change woke it. */
  changedKind: string | undefined
  hold: Hold | undefined
  playback: Playback
  rows: number
  slotsMax: number
}>()
const kinds = computed(() => [...new Set([props.changedKind ?? [], props.view?.watches ?? []].flat())])
const depth = computed(() => props.hold?.length ?? props.view?.queue.depth ?? 0)
const taken = computed(() => Number(props.reconcile !== undefined && !props.hold))
const waiting = computed(() => props.hold?.items.map(({ key }) => key) ?? props.view?.queued ?? [])
const queued = computed(() => waiting.value.slice(0, props.rows - taken.value))
const writes = computed(() => props.allWrites ?? (props.reconcile && mainWrites(props.reconcile, props.object)))
const written = computed(() =>
  (writes.value?.objects ?? []).toSorted((a, b) => Number(b === props.object) - Number(a === props.object)),
)
const counts = computed(() => props.reconcile && decisiveCounts(props.reconcile, writes.value))
const found = computed(() => {
  if (writes.value) return writes.value.reason
  return props.reconcile?.error ? 'Not corrected' : 'Nothing to correct'
})
const created = computed(() => (writes.value?.action === 'create' ? written.value.map(keyName) : []))
const moment = computed(() => {
  if (props.workload || !props.reconcile) return tense('now', 'then')
  return props.ending && counts.value ? 'after its work' : 'before it acted'
})
</script>

<template>
  <div class="stages">
    <div class="stage" data-part="watch">
      <h3 class="heading"><i class="step">1</i>Watch</h3>
      <div class="body kinds">
        <span
          v-for="kind in kinds.slice(0, rows + 1)"
          :key="kind"
          class="tile clip"
          :class="kind === changedKind ? 'lit' : 'muted'"
          :title="kind"
          :data-anchor="kind === kinds[0] ? 'watch' : undefined"
          >{{ kind }}</span
        >
        <MoreItems :count="kinds.length - rows - 1" label="Other kinds" :items="kinds.slice(rows + 1)" />
      </div>
    </div>
    <div class="stage" data-part="queue">
      <h3 class="heading">
        <i class="step">2</i>Queue <small v-if="depth || (view && taken)">{{ depth || 'none' }} waiting</small>
      </h3>
      <QueueTray
        class="body"
        label="Work queue"
        :count="depth + taken"
        :shown="queued.length + taken"
        :held="!!hold"
        :empty="isAvailable('observe.topic') ? 'Empty' : 'Not kept for the past'"
        data-anchor="queue"
      >
        <button
          v-if="reconcile && taken"
          class="tile lit key"
          :class="{ later: !playback.reached(1) }"
          :title="`${keyText(reconcile.key)}: open the trace`"
          @click="openTraceOf(reconcile.spanId)"
        >
          <ShortName :name="keyName(reconcile.key)" />
        </button>
        <span v-for="key in queued" :key="key" class="tile key" :title="keyText(key)"
          ><ShortName :name="keyName(key)"
        /></span>
        <template #rest>
          <span v-for="key in waiting.slice(queued.length)" :key="key" class="fact">{{ keyText(key) }}</span>
          <span v-if="depth > waiting.length" class="second"
            >{{ countText(depth - waiting.length) }} others follow.</span
          >
        </template>
      </QueueTray>
    </div>
    <div class="stage" data-part="compare">
      <h3 class="heading">
        <i class="step">3</i>Compare
        <small>{{ counts && !workload ? `${counts.unit}s, ` : '' }}{{ moment }}</small>
      </h3>
      <div class="body tile compare" data-anchor="compare">
        <div :class="{ later: !playback.reached(2) }">
          <EndSlots v-if="workload" :workload="workload" :created="created" :slots-max="slotsMax" />
          <ReplicaSlots
            v-else-if="reconcile && counts"
            :comparison="ending ?? counts"
            :namespace="reconcile.key.split('/')[0]!"
            :slots-max="slotsMax"
          />
          <dl v-else-if="reconcile">
            <dt class="second">Desired</dt>
            <dd>{{ goalOf(reconcile.controller) }}</dd>
            <template v-if="found">
              <dt class="second">It found</dt>
              <dd>
                <b>{{ unmarked(found) }}</b>
              </dd>
            </template>
          </dl>
          <WorkloadTable
            v-else-if="workloads.length > 0"
            :workloads="workloads"
            :rows="Math.max(1, rows)"
            :slots-max="Math.max(1, Math.floor(slotsMax / 2))"
            is-brief
          />
          <dl v-else-if="goalOf(controller)">
            <dt class="second">Desired</dt>
            <dd>{{ goalOf(controller) }}</dd>
          </dl>
        </div>
      </div>
    </div>
    <div class="stage" data-part="write">
      <h3 class="heading"><i class="step">4</i>Write</h3>
      <div class="body" :class="{ later: !playback.reached(3) }" data-anchor="write">
        <p v-if="reconcile?.error" class="tile broken selectable failure" tabindex="0">{{ reconcile.error }}</p>
        <CountedWrites v-else-if="minute" :minute="minute" :controller="controller" />
        <span v-else-if="!writes" class="tile missing">{{
          reconcile || hold ? 'No write' : 'No reconcile shown'
        }}</span>
        <template v-else>
          <b>{{ actionText(writes) }}</b>
          <WrittenObject
            v-for="each in written.slice(0, rows)"
            :key="each"
            :object="each"
            :uid="writes.podUids?.[each]"
            :group="writes.group"
            :deleted="writes.action === 'delete'"
            :lit="writes.action !== 'delete' && (each === object || workload !== undefined)"
          />
          <MoreItems :count="writes.count - Math.min(rows, written.length)" label="Other objects that it wrote">
            <WrittenObject
              v-for="each in written.slice(rows)"
              :key="each"
              :object="each"
              :uid="writes.podUids?.[each]"
              :group="writes.group"
              :deleted="writes.action === 'delete'"
            />
            <span v-if="writes.count > written.length" class="second">The other names were not kept.</span>
          </MoreItems>
        </template>
      </div>
    </div>
  </div>
</template>

<style scoped>
.stages {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 4fr) minmax(min(146px, 25%), 4.6fr) minmax(0, 12fr) minmax(min(138px, 24%), 6.2fr);
  gap: 22px;
}
.stage,
.body {
  display: flex;
  flex-direction: column;
  gap: 3px;
}
.stage {
  margin-inline: -6px;
  padding: 4px 6px;
  border-radius: var(--radius);
  background: color-mix(in srgb, var(--text) 3%, transparent);
}
/* A remark that does not fit wraps out of sight. */
.stage > .heading {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: baseline;
  max-height: 1lh;
  overflow: clip;
}
.body {
  margin-block: auto;
}
.stages .compare {
  flex: 1;
  justify-content: center;
  padding: 6px 10px;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 3px 8px;
  overflow-wrap: anywhere;
}
.kinds {
  flex-direction: column-reverse;
}
.key {
  display: flex;
  align-items: center;
  min-height: 24px;
}
.failure {
  max-height: 36cqh;
  overflow: auto;
  overflow-wrap: anywhere;
}
@container picture (min-width: 961px) and (min-height: 300px) {
  dl {
    gap: var(--space-4) var(--space-3);
    font-size: var(--size-lead);
  }
}
@container picture (max-width: 960px) {
  .stages {
    gap: 16px;
  }
  small {
    display: none;
  }
}
</style>
