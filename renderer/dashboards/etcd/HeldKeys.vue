<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { KeyFolder } from '../../../preload/contract/history.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import ShortName from '../picture/ShortName.vue'
import AllKeysLink from './AllKeysLink.vue'

/** The keys that etcd holds, by folder. The system's folders fill the room that the user's leave. */
const props = defineProps<{ folders: readonly KeyFolder[]; opened: string | undefined; max: number; width: number }>()
const emit = defineEmits<{ choose: [key: string] }>()
const isOpened = ({ prefix }: KeyFolder): boolean =>
  props.opened?.slice(0, props.opened.lastIndexOf('/') + 1) === prefix
const shown = computed(() => {
  const first = props.folders.slice(0, props.max)
  const opened = props.folders.find(isOpened)
  return !opened || first.includes(opened) ? first : [...first.slice(0, -1), opened]
})
const usersRest = computed(() => props.folders.filter((each) => !each.isSystem && !shown.value.includes(each)))
const firstKey = ({ prefix, names }: KeyFolder): string => prefix + names[0]!.name

/** Lists the names that fit on a line. A long name can be shortened. */
function namesOf({ names }: KeyFolder): KeyFolder['names'] {
  let room = props.width - 40
  return names.filter(({ name }, index) => (room -= Math.min(name.length, 15) * 8 + 12) > 0 || index === 0)
}
</script>

<template>
  <div class="keys" role="group" aria-label="Keys" data-part="keys">
    <div
      v-for="folder in shown"
      :key="folder.prefix"
      class="tile folder"
      :class="{ lit: isOpened(folder), muted: folder.isSystem && !isOpened(folder) }"
      :data-anchor="isOpened(folder) ? 'key' : undefined"
    >
      <span class="fact clip prefix" :title="folder.prefix">{{ folder.prefix || 'No prefix' }}</span>
      <span class="count">{{ counted(folder.count, 'key') }}</span>
      <span class="names">
        <button
          v-for="{ name, isSystem } in namesOf(folder)"
          :key="name"
          :class="isSystem ? 'third' : 'second'"
          :aria-pressed="folder.prefix + name === opened"
          :title="folder.prefix + name"
          @click="emit('choose', folder.prefix + name)"
        >
          <ShortName :name="name" />
        </button>
        <span v-if="namesOf(folder).length < folder.count" class="third">…</span>
      </span>
    </div>
    <p v-if="folders.length === 0" class="tile missing">No key</p>
    <p class="others">
      <MoreItems v-slot="{ close }" :count="usersRest.length" text="More of your keys" label="Your other keys">
        <button
          v-for="each in usersRest"
          :key="each.prefix"
          class="fact other"
          @click="(emit('choose', firstKey(each)), close())"
        >
          {{ each.prefix }}
        </button>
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
.folder {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  column-gap: var(--space-2);
}
.names {
  display: flex;
  grid-column: span 2;
  gap: 12px;
  overflow: hidden;
}
.names button {
  display: flex;
  min-width: 0;
}
.names button:hover,
.names [aria-pressed='true'],
.other:hover {
  color: var(--accent-text);
}
.other {
  min-height: 24px;
  text-align: left;
}
.others {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-3);
}
</style>
