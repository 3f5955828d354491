<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { Reconcile } from '../../../preload/contract/topics/controllers.ts'
import type { ReconcileWrite } from '../../../preload/contract/dashboards.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useEvents } from '../../shared/bridge/stream.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { clockText, durationText } from '../../../main/text/time.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import FittedName from '../../shared/design/FittedName.vue'
import { keyText } from './queue-key.ts'

const props = defineProps<{ reconciles: readonly Reconcile[] }>()
const navigation = useNavigation()
const writesMax = 12
const known = shallowRef<ReadonlyMap<number, readonly ReconcileWrite[] | undefined>>(new Map())
const spanIds = computed(() => props.reconciles.map(({ span }) => span))
useEvents(
  'observe.reconcileWrites',
  () => ({ spanIds: spanIds.value }),
  (writes) => (known.value = new Map(spanIds.value.map((id) => [id, writes[id]]))),
)

/** Reconciles that succeeded without a write are one line for each key, with the facts of the newest. */
const lines = computed(() => {
  const byKey = new Map<string | number, Reconcile & { count: number }>()
  for (const each of props.reconciles) {
    const key = !each.error && known.value.get(each.span)?.length === 0 ? each.key : each.span
    const line = byKey.get(key) ?? byKey.set(key, { ...each, count: 0 }).get(key)!
    line.count++
  }
  return [...byKey.values()]
})

function remark(span: number): string {
  const writes = known.value.get(span)
  if (!writes) return known.value.has(span) ? 'Details expired' : ''
  return writes.length === 0 ? 'No writes' : ''
}
</script>

<template>
  <EmptyState v-if="reconciles.length === 0" title="No reconciles yet"
    >The controller runs when an object that it watches changes.</EmptyState
  >
  <ul v-else aria-label="Reconciles">
    <li v-for="{ span, at, key, error, durationMs, count } in lines" :key="span">
      <StateMark :mark="error ? 'failed' : 'completed'" :size="10" :label="error ? 'Failed' : 'Completed'" />
      <span class="fact third">{{ clockText(at) }}</span>
      <button class="fact key" title="Open the trace" @click="openTraceOf(span)">
        <FittedName :name="keyText(key)" />
      </button>
      <span class="writes">
        <button
          v-for="write in known.get(span)?.slice(0, writesMax)"
          :key="write.spanId"
          class="button fact"
          :class="{ danger: write.error }"
          :title="write.error || 'Open the request and its diff'"
          @click="navigation.go('api-server', String(write.spanId))"
        >
          <span><BreakableText :text="write.title" />{{ write.error && ' (failed)' }}</span>
        </button>
        <MoreItems :count="(known.get(span)?.length ?? 0) - writesMax" label="Other writes">
          <button
            v-for="write in known.get(span)?.slice(writesMax)"
            :key="write.spanId"
            class="button fact"
            @click="navigation.go('api-server', String(write.spanId))"
          >
            {{ write.title }}{{ write.error && ' (failed)' }}
          </button>
        </MoreItems>
        <span class="third">{{ remark(span) }}{{ count > 1 ? `, ${count} times` : '' }}</span>
      </span>
      <span class="fact third duration">{{ durationText(durationMs) }}</span>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 10px auto minmax(0, 1fr) 56px;
  row-gap: 0;
  align-items: baseline;
  column-gap: var(--space-2);
  padding: 4px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.key {
  display: flex;
  min-width: 0;
}
.key:hover {
  text-decoration: underline;
}
.writes {
  grid-area: 2 / 3 / auto / -1;
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
}
.button {
  min-height: 20px;
  padding: 0 6px;
  white-space: normal;
}
.duration {
  text-align: right;
}
</style>
