<script setup lang="ts">
import { Folder, FolderOpen, KeyRound } from '@lucide/vue'
import type { Component } from 'vue'
import type { EtcdOperation } from '../../../preload/contract/topics/etcd.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from '../picture/ShortName.vue'
import type { KeyRow } from './key-rows.ts'
import { effectOf } from './write-text.ts'

/** Keys as a tree. A click opens the key or folder in the key browser. */
const props = defineProps<{ rows: readonly KeyRow[]; lit: EtcdOperation | undefined }>()
const navigation = useNavigation()

function iconOf({ path, isOnPath }: KeyRow): Component {
  if (!path.endsWith('/')) return KeyRound
  return isOnPath ? FolderOpen : Folder
}

function amountOf({ path, keys, revision }: KeyRow): string {
  const { lit } = props
  if (path === lit?.key) {
    if (lit.changedKeys === 0) return 'unchanged'
    // The key's name needs the room, and the log beside it has both facts.
    return effectOf(lit) === 'deleted' ? 'deleted' : `rev ${lit.revision}`
  }
  if (keys !== undefined) return counted(keys, 'key')
  if (revision === undefined) return ''
  return revision > 0 ? `rev ${revision}` : 'deleted'
}
</script>

<template>
  <div class="tree" role="group" aria-label="Key tree" data-part="keys">
    <h2 class="heading">
      Keys
      <small>{{ isAvailable('observe.topic') ? 'with current counts' : 'the past has only the entry’s own' }}</small>
    </h2>
    <div v-for="row in rows" :key="row.path" class="level" :style="{ '--indent': `${row.depth * 12}px` }">
      <button
        :class="{ 'tile lit': row.path === lit?.key, third: !row.isOnPath }"
        :data-anchor="row.path === lit?.key ? 'key' : undefined"
        :title="row.path"
        @click="navigation.adjust({ tab: 'keys', path: [row.path] })"
      >
        <component :is="iconOf(row)" :size="13" />
        <ShortName :name="row.name" />
        <span class="second amount">{{ amountOf(row) }}</span>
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
