<script setup lang="ts">
import { computed } from 'vue'
import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'
import type { Hold } from '../../../preload/contract/debugger.ts'
import type { ControllerView } from '../../../preload/contract/topics/controllers.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { countText } from '../../../main/text/number.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import QueueTray from '../picture/QueueTray.vue'
import ShortName from '../picture/ShortName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { goalOf } from './goals.ts'
import { actionText, decisiveCounts, mainWrites } from './reconcile-text.ts'
import ReplicaSlots from './ReplicaSlots.vue'
import WrittenObject from './WrittenObject.vue'

/** The inside of one controller: watch, queue, compare and write. */
const props = defineProps<{
  view: ControllerView | undefined
  reconcile: ObservedReconcile | undefined
  /** The pod that stands for the subject. */
  pod: ObjectKey | undefined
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
const writes = computed(() => props.reconcile && mainWrites(props.reconcile, props.pod))
const written = computed(() =>
  (writes.value?.objects ?? []).toSorted((a, b) => Number(b === props.pod) - Number(a === props.pod)),
)
const counts = computed(() => props.reconcile && decisiveCounts(props.reconcile, writes.value))
const found = computed(() => {
  if (writes.value) return writes.value.reason
  return props.reconcile?.error ? 'Not corrected' : 'Nothing to correct'
})
const lastPart = (key: string): string => key.slice(key.lastIndexOf('/') + 1)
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
        <i class="step">2</i>Queue <small v-if="depth">{{ depth }} now</small>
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
          :title="`${reconcile.key}: open the trace`"
          @click="openTraceOf(reconcile.spanId)"
        >
          <ShortName :name="lastPart(reconcile.key)" />
        </button>
        <span v-for="key in queued" :key="key" class="tile key" :title="key"><ShortName :name="lastPart(key)" /></span>
        <template #rest>
          <span v-for="key in waiting.slice(queued.length)" :key="key" class="fact">{{ key }}</span>
          <span v-if="depth > waiting.length" class="second"
            >{{ countText(depth - waiting.length) }} others follow.</span
          >
        </template>
      </QueueTray>
    </div>
    <div class="stage" data-part="compare">
      <h3 class="heading">
        <i class="step">3</i>Compare
        <small v-if="reconcile">{{ counts ? `${counts.unit}s, ` : '' }}before it acted</small>
      </h3>
      <div class="body tile compare" data-anchor="compare">
        <div :class="{ later: !playback.reached(2) }">
          <ReplicaSlots
            v-if="reconcile && counts"
            :comparison="counts"
            :namespace="reconcile.key.split('/')[0]!"
            :slots-max="slotsMax"
          />
          <dl v-else-if="reconcile">
            <dt class="second">Desired</dt>
            <dd>{{ goalOf(reconcile.controller) }}</dd>
            <template v-if="found">
              <dt class="second">Actual</dt>
              <dd>
                <b>{{ found }}</b>
              </dd>
            </template>
          </dl>
          <span v-else class="third">Nothing to compare yet</span>
        </div>
      </div>
    </div>
    <div class="stage" data-part="write">
      <h3 class="heading"><i class="step">4</i>Write</h3>
      <div class="body" :class="{ later: !playback.reached(3) }" data-anchor="write">
        <p v-if="reconcile?.error" class="tile broken selectable failure" tabindex="0">{{ reconcile.error }}</p>
        <span v-else-if="!writes" class="tile missing">No write</span>
        <template v-else>
          <b>{{ actionText(writes, true) }}</b>
          <WrittenObject
            v-for="object in written.slice(0, rows)"
            :key="object"
            :object="object"
            :group="writes.group"
            :deleted="writes.action === 'delete'"
            :lit="object === pod"
          />
          <MoreItems :count="writes.count - Math.min(rows, written.length)" label="Other objects that it wrote">
            <WrittenObject
              v-for="object in written.slice(rows)"
              :key="object"
              :object="object"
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
  grid-template-columns: minmax(0, 4fr) minmax(0, 4.6fr) minmax(0, 12fr) minmax(0, 6.2fr);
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
