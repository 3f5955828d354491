<script setup lang="ts">
import { computed, ref } from 'vue'
import type { PathEnd, Paths } from '../../../main/explain/application/policies-effect.ts'

/** Ports with their callers. Names outside `namespace` carry theirs. */
const props = defineProps<{ paths: readonly Paths[]; namespace: string | undefined }>()
const rowsMax = 8
const callersMax = 6
const showsAll = ref(false)
const shown = computed(() => (showsAll.value ? props.paths : props.paths.slice(0, rowsMax)))
const isCut = computed(() => props.paths.length > rowsMax || props.paths.some(({ from }) => from.length > callersMax))

const nameOf = ({ name, namespace }: PathEnd, near = props.namespace): string =>
  namespace && namespace !== near ? `${namespace}/${name}` : name

function callersText({ from, to }: Paths): string {
  const names = (showsAll.value ? from : from.slice(0, callersMax)).map((end) =>
    nameOf(end, props.namespace ?? to.namespace),
  )
  return names.join(', ') + (from.length > names.length ? ` and ${from.length - names.length} more` : '')
}
</script>

<template>
  <ul>
    <li v-for="each in shown" :key="`${nameOf(each.to)} ${each.port}`">
      <span class="fact">{{ nameOf(each.to) }} {{ each.port }}</span>
      <span class="second"> from {{ callersText(each) }}</span>
    </li>
  </ul>
  <button v-if="isCut" class="more" :aria-expanded="showsAll" @click="showsAll = !showsAll">
    {{ showsAll ? 'Show fewer' : paths.length > rowsMax ? `Show all ${paths.length} ports` : 'Show every caller' }}
  </button>
</template>

<style scoped>
ul {
  display: grid;
  gap: 4px;
  margin: 0;
  padding: 0;
  list-style: none;
  overflow-wrap: anywhere;
}
.more {
  justify-self: start;
  color: var(--accent-text);
}
.more:hover {
  text-decoration: underline;
}
</style>
