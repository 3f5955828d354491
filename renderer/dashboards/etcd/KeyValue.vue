<script setup lang="ts">
import { computed, ref } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { OpenedKey } from '../../../preload/contract/history.ts'
import { mainLines, valueLines } from './value-lines.ts'

/** One version of a key's value, with what it changed. */
const props = defineProps<{ opened: OpenedKey; max: number }>()
const notes = {
  plain: '',
  masked: 'A Secret’s values are masked here. etcd has them unencrypted.',
  encrypted: 'The API server encrypted this value before etcd got it.',
  deleted: 'This revision deleted the key.',
  compacted: 'etcd has dropped this old version to save space (compaction).',
} as const
const showsAll = ref(false)
const lines = computed(() => (props.opened.form === 'compacted' ? [] : valueLines(props.opened.value)))
const main = computed(() => mainLines(lines.value, props.max))
const allText = computed(() => {
  const hidden = lines.value.filter((line) => line.change && !main.value.includes(line)).length
  return `All ${counted(lines.value.length, 'line')}${hidden > 0 ? `, with ${counted(hidden, 'more change')}` : ''}`
})
</script>

<template>
  <div class="lines fact selectable" :class="{ whole: showsAll, deleted: opened.form === 'deleted' }" tabindex="0">
    <p
      v-for="({ text, depth, change }, at) in showsAll ? lines : main"
      :key="at"
      :class="{ changed: change, removed: change === 'removed' }"
      :style="{ paddingLeft: `${2 * depth + 1}ch` }"
    >
      <span class="text">{{ text }}</span>
      <span v-if="change" class="change clip">{{ change }}</span>
    </p>
  </div>
  <p class="foot">
    <span class="second">{{ notes[opened.form] }}</span>
    <button v-if="main.length < lines.length" class="link" @click="showsAll = !showsAll">
      {{ showsAll ? 'Main lines only' : allText }}
    </button>
  </p>
</template>

<style scoped>
.lines {
  flex: 1 1 0;
  min-height: 51px;
  overflow: auto;
  line-height: 17px;
}
.lines p {
  display: flex;
  gap: 2ch;
  border-radius: 3px;
}
.text {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.whole .text,
p:only-child .text {
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
.changed {
  background: var(--depth-chosen);
}
.change {
  min-width: 8ch;
  color: var(--accent-text);
}
.removed .text,
.deleted .text {
  color: var(--text-second);
  text-decoration: line-through;
}
.foot {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-3);
}
.foot button {
  flex: none;
}
</style>
