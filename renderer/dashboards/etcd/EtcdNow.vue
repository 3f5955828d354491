<script setup lang="ts">
import { computed } from 'vue'
import { bytesText, counted, countText } from '../../../main/text/number.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import FittedName from '../../shared/design/FittedName.vue'
import CountButton from '../now/CountButton.vue'
import { groupOf } from '../now/counts.ts'
import TrendLine from '../now/TrendLine.vue'
import MeterBar from '../picture/MeterBar.vue'
import KindTable from './KindTable.vue'
import { describeWrite, isHeartbeatKind, storedKindName } from './write-counts.ts'
import type { WriteCounts, WriteGroup, WriteLabel } from './write-counts.ts'

/** The keys that were written most, the database that they went into, and how fast it grows. */
const props = defineProps<{
  view: TallyView<WriteLabel>
  /** Absent in a gap. */
  counts: WriteCounts | undefined
  /** The keys that fit, in a steady order. */
  busiest: readonly WriteGroup[]
  /** Absent for the past. */
  member: EtcdView | undefined
  kindRows: number
}>()
const emit = defineEmits<{ choose: [key: string] }>()
const rest = computed(() => {
  const shown = new Set(props.busiest.map(({ key }) => key))
  return groupOf(props.counts?.all.rows.filter(({ labels }) => !shown.has(labels.key)) ?? [])
})
const kindOf = ({ rows }: WriteGroup): string => rows[0]!.labels.kind

function nameOf(group: WriteGroup): { readonly name: string; readonly namespace?: string } {
  if (kindOf(group) === '') return { name: group.key }
  const [first = '', ...more] = group.key.slice(`/registry/${kindOf(group)}/`.length).split('/')
  return more.length > 0 ? { namespace: first, name: more.join('/') } : { name: first }
}
</script>

<template>
  <div class="now">
    <div class="busiest" role="group" aria-label="Keys written most" data-part="written">
      <h2 class="heading">Keys written most</h2>
      <div
        v-for="each in busiest"
        :key="each.key"
        class="tile key"
        :class="{ second: isHeartbeatKind(kindOf(each)) }"
        :data-anchor="`written ${each.key}`"
      >
        <button :title="each.key" :disabled="!member" @click="emit('choose', each.key)">
          <FittedName class="fact" v-bind="nameOf(each)" />
        </button>
        <CountButton :group="each" :label="`Writes to ${each.key}`" :describe="describeWrite" />
        <FittedName class="kind second" :name="storedKindName(kindOf(each))" />
      </div>
      <span v-if="!counts?.all.count" class="tile missing">{{ counts ? 'No write' : 'Not counted' }}</span>
      <p v-if="rest.count > 0" class="rest second">
        Other keys <CountButton :group="rest" label="Writes to the other keys" :describe="describeWrite" />
      </p>
    </div>
    <KindTable :held="member?.kinds" :written="counts?.kinds" :rows="kindRows" />
    <div class="growth" data-part="growth">
      <div class="sizes">
        <p>
          <b>Revision {{ member && countText(member.revision) }}</b>
          <CountButton
            v-if="counts"
            class="second"
            :group="counts.revisions"
            label="New revisions"
            :text="`${countText(counts.revisions.count)} new`"
            :describe="describeWrite"
          />
        </p>
        <p>
          <b>Database {{ member && bytesText(member.dbSizeBytes) }}</b>
          <CountButton
            v-if="counts"
            class="second"
            :group="counts.all"
            label="New versions"
            :text="`${bytesText(counts.all.sum)} written`"
            :describe="describeWrite"
          />
        </p>
        <template v-if="member">
          <MeterBar
            :label="`The database takes ${bytesText(member.dbSizeBytes)} of its quota of ${bytesText(member.quotaBytes)}`"
            :used="member.dbSizeBytes"
            :total="member.quotaBytes"
            :failed="member.alarms.includes('NOSPACE')"
          />
          <p class="second">
            It holds {{ counted(member.keys, 'key') }}, and may grow to {{ bytesText(member.quotaBytes) }}.
            <span class="rule" data-part="explanation">Old versions stay until a compaction frees their room.</span>
          </p>
        </template>
      </div>
      <TrendLine :view="view" heading="Revisions a second" />
    </div>
  </div>
</template>

<style scoped>
.now {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 5fr) minmax(330px, 8fr) minmax(0, 6fr);
  gap: var(--space-2) 20px;
}
.busiest,
.growth,
.sizes {
  display: flex;
  flex-direction: column;
  gap: 6px;
  min-width: 0;
}
/* The wires run here. */
.busiest {
  margin-right: 24px;
}
.key {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  column-gap: 6px;
}
.key > button {
  display: flex;
  min-width: 0;
  color: inherit;
}
.key > button:enabled:hover {
  color: var(--accent-text);
}
.kind {
  grid-column: span 2;
}
.rest,
.growth p:has(> b) {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  column-gap: var(--space-2);
  min-height: 24px;
  font-variant-numeric: tabular-nums;
}
.rest {
  padding-inline: 9px;
}
.meter {
  flex: none;
}
.trend {
  flex: 1;
}
@container picture (max-height: 320px) {
  .rule {
    display: none;
  }
}
@container picture (max-width: 900px) {
  .now {
    grid-template-columns: minmax(0, 2fr) minmax(330px, 3fr);
    column-gap: 0;
  }
  .growth {
    display: grid;
    grid-column: span 2;
    grid-template-columns: subgrid;
    column-gap: 0;
  }
  .sizes {
    margin-right: 24px;
  }
}
</style>
