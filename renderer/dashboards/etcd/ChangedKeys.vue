<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { ChangedKey, KeyList } from '../../../preload/contract/history.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import AllKeysLink from './AllKeysLink.vue'
import { writerOf } from './write-text.ts'

/** The keys that the subject changed, in the order of their first writes. */
const props = defineProps<{ list: KeyList; opened: string | undefined; max: number }>()
const emit = defineEmits<{ choose: [key: ChangedKey] }>()
const keyOf = ({ record }: ChangedKey): string => record.facts.key

/** Where not all fit, the user's own writes stay, and the system's keys go first. */
function rankOf(key: ChangedKey): number {
  if (keyOf(key) === props.opened) return 0
  if (key.isSystem) return 3
  return key.record.facts.isUsers ? 1 : 2
}
const shown = computed(() => {
  const { changed } = props.list
  const kept = changed.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, props.max)
  return changed.filter((each) => kept.includes(each))
})
const rest = computed(() => props.list.changed.filter((each) => !shown.value.includes(each)))
const unlisted = computed(() => props.list.changedCount - props.list.changed.length)

function lineOf({ change, record, last, isSystem }: ChangedKey): string {
  // The API server writes some keys on its own account while it serves the user, such as a Service's address.
  const writer = isSystem && record.facts.isUsers ? 'the API server' : writerOf(record.facts)
  const isDeletedLater = last.facts.version === 0 && last.key !== record.key
  return `${change}, by ${writer}${isDeletedLater ? ', then deleted' : ''}`
}
</script>

<template>
  <div class="keys" role="group" aria-label="Changed keys" data-part="keys">
    <button
      v-for="each in shown"
      :key="keyOf(each)"
      class="tile"
      :class="{ lit: keyOf(each) === opened, muted: each.isSystem && keyOf(each) !== opened }"
      :aria-pressed="keyOf(each) === opened"
      :data-anchor="keyOf(each) === opened ? 'key' : undefined"
      :title="keyOf(each)"
      @click="emit('choose', each)"
    >
      <span class="fact clip path"
        ><bdi>{{ keyOf(each) }}</bdi></span
      >
      <span class="second clip">{{ lineOf(each) }}</span>
    </button>
    <p class="others">
      <MoreItems v-slot="{ close }" :count="rest.length + unlisted" label="Other changed keys">
        <button v-for="each in rest" :key="keyOf(each)" class="other" @click="(emit('choose', each), close())">
          <span class="fact">{{ keyOf(each) }}</span> <span class="second">{{ lineOf(each) }}</span>
        </button>
        <span v-if="unlisted > 0" class="second">The Keys tab has the other {{ countText(unlisted) }}.</span>
      </MoreItems>
      <AllKeysLink />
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
