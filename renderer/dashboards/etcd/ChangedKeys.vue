<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import type { ChangedKey, KeyList } from '../../../preload/contract/history.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { WriteRecord } from './log-entries.ts'
import { writerOf } from './write-text.ts'

/** The keys that the subject changed, with the system's folded. */
const props = defineProps<{
  list: KeyList
  title: string
  opened: string | undefined
  /** Of the whole store. Unknown in the past. */
  keyCount: number | undefined
  max: number
}>()
const emit = defineEmits<{ choose: [record: WriteRecord] }>()
const navigation = useNavigation()
const keyOf = ({ record }: ChangedKey): string => record.facts.key
const shown = computed(() => {
  const { changed } = props.list
  const hasOwn = changed.some(({ isSystem }) => !isSystem)
  const first = changed.filter(({ isSystem }) => !isSystem || !hasOwn).slice(0, props.max)
  const opened = changed.find((each) => keyOf(each) === props.opened)
  return !opened || first.includes(opened) ? first : [...first.slice(0, props.max - 1), opened]
})
const rest = computed(() => props.list.changed.filter((each) => !shown.value.includes(each)))
const unlisted = computed(() => props.list.changedCount - props.list.changed.length)
const restText = computed(() =>
  unlisted.value === 0 && rest.value.every(({ isSystem }) => isSystem)
    ? `+ ${counted(rest.value.length, 'system key')}`
    : undefined,
)

function lineOf({ change, record, writeCount }: ChangedKey): string {
  return `${change}, by ${writerOf(record.facts)}${writeCount > 1 ? ` (1 of ${countText(writeCount)} writes)` : ''}`
}
</script>

<template>
  <div class="keys" role="group" aria-label="Changed keys" data-part="keys">
    <h2 class="heading clip">{{ title }}</h2>
    <button
      v-for="each in shown"
      :key="keyOf(each)"
      class="tile"
      :class="{ lit: keyOf(each) === opened }"
      :aria-pressed="keyOf(each) === opened"
      :data-anchor="keyOf(each) === opened ? 'key' : undefined"
      :title="keyOf(each)"
      @click="emit('choose', each.record)"
    >
      <span class="fact clip path"
        ><bdi>{{ keyOf(each) }}</bdi></span
      >
      <span class="second clip">{{ lineOf(each) }}</span>
    </button>
    <p class="others">
      <MoreItems v-slot="{ close }" :count="rest.length + unlisted" :text="restText" label="Other changed keys">
        <button v-for="each in rest" :key="keyOf(each)" class="other" @click="(emit('choose', each.record), close())">
          <span class="fact">{{ keyOf(each) }}</span> <span class="second">{{ lineOf(each) }}</span>
        </button>
        <span v-if="unlisted > 0" class="second">The Keys tab has the other {{ countText(unlisted) }}.</span>
      </MoreItems>
      <button v-if="keyCount" class="link" data-part="detail" @click="navigation.adjust({ tab: 'keys', path: [] })">
        All {{ counted(keyCount, 'key') }}, with Events and leases
      </button>
    </p>
  </div>
</template>

<style scoped>
.keys {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
}
.tile,
.other {
  display: grid;
  text-align: left;
}
.other:hover {
  background: var(--depth-hover);
}
/* A key's end tells it apart, so its start is cut. */
.path {
  direction: rtl;
}
.others {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-3);
}
</style>
