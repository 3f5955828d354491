<script setup lang="ts">
import { Folder, FolderOpen, KeyRound } from '@lucide/vue'
import { counted } from '../../shared/format/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from '../picture/ShortName.vue'
import type { KeyRow } from './key-rows.ts'

/** Keys as a tree. A click opens the key or folder in the key browser. */
defineProps<{ rows: readonly KeyRow[]; litKey: string | undefined }>()
const navigation = useNavigation()
</script>

<template>
  <div class="tree" role="group" aria-label="Key tree" data-part="keys">
    <h2 class="heading">Keys <small>as they are now</small></h2>
    <div v-for="row in rows" :key="row.path" class="level" :style="{ '--indent': `${row.depth * 12}px` }">
      <button
        :class="{ 'tile lit': row.path === litKey, third: !row.isOnPath }"
        :data-anchor="row.path === litKey ? 'key' : undefined"
        :title="row.path"
        @click="navigation.adjust({ tab: 'keys', path: [row.path] })"
      >
        <component :is="row.keys === undefined ? KeyRound : row.isOnPath ? FolderOpen : Folder" :size="13" />
        <ShortName :name="row.name" />
        <span class="small second amount">{{
          row.keys !== undefined ? counted(row.keys, 'key') : row.revision ? `now at rev ${row.revision}` : 'deleted'
        }}</span>
      </button>
    </div>
  </div>
</template>

<style scoped>
.tree {
  min-width: 0;
}
h2 {
  margin-bottom: 4px;
}
.level {
  padding-left: var(--indent);
  background: repeating-linear-gradient(to right, transparent 0 10px, var(--hairline) 10px 11px, transparent 11px 12px)
    0 0 / var(--indent) 100% no-repeat;
}
.tree .level button {
  display: flex;
  align-items: center;
  gap: 5px;
  width: 100%;
  height: 24px;
  padding: 0 5px;
  border-radius: var(--radius);
}
button:hover {
  background: var(--depth-hover);
}
svg {
  flex: none;
}
.amount {
  margin-left: auto;
  white-space: nowrap;
}
</style>
