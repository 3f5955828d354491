<script setup lang="ts">
import type { FieldChange } from '../../../preload/contract/debugger.ts'

defineProps<{ changes: readonly FieldChange[] }>()
</script>

<template>
  <ul class="fact selectable">
    <li v-for="{ path, before, after } in changes" :key="path">
      <span class="second">{{ path }}</span>{{ ' ' }}<del v-if="before !== undefined">{{ before }}</del
      >{{ before !== undefined && after !== undefined ? ' → ' : '' }}<ins v-if="after !== undefined">{{ after }}</ins>
    </li>
  </ul>
</template>

<style scoped>
li {
  overflow-wrap: anywhere;
}
del,
ins {
  padding: 0 3px;
  border-radius: 3px;
}
del {
  background: var(--danger-quiet);
  color: var(--danger);
}
del:has(+ ins) {
  text-decoration: none;
}
ins {
  background: var(--added-quiet);
  color: var(--added);
  text-decoration: none;
}
</style>
