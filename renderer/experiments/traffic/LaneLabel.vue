<script setup lang="ts">
import { computed } from 'vue'
import { splitLaneName } from './lane-name.ts'

/** A lane's name, shortened so that it still differs from the other lanes' `names`. */
const props = defineProps<{ name: string; names: readonly string[] }>()
const parts = computed(() => splitLaneName(props.name, props.names))
</script>

<template>
  <span class="name"
    ><span v-if="parts[0]" class="before">{{ parts[0] }}</span
    >{{ parts[1] }}<span class="after">{{ parts[2] }}</span></span
  >
</template>

<style scoped>
.name {
  display: flex;
  white-space: pre;
}
.before,
.after {
  overflow: hidden;
  text-overflow: ellipsis;
}
.after {
  flex: 1 1 0;
}
</style>
