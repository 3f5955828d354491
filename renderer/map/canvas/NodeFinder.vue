<script setup lang="ts">
import { computed, ref } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { healthMarks } from '../../../main/explain/objects/health.ts'
import PopoverButton from '../../shared/design/PopoverButton.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { countText } from '../../../main/text/number.ts'

/** Finds one of many nodes, by name or by state. */
const props = defineProps<{ marks: ReadonlyMap<string, HealthMark> }>()
defineEmits<{ choose: [name: string] }>()
const text = ref('')
const names = computed(() => [...props.marks.keys()])
const matches = computed(() => names.value.filter((name) => name.includes(text.value.toLowerCase())))
const troubles = computed(() =>
  healthMarks
    .map((mark) => ({ mark, nodes: names.value.filter((name) => props.marks.get(name) === mark) }))
    .filter(({ mark, nodes }) => mark !== 'running' && nodes.length > 0),
)
const listedMax = 100
const best = computed(() => (props.marks.has(text.value) ? text.value : matches.value[0]))
</script>

<template>
  <div class="finder" role="group" aria-label="Nodes">
    <input
      v-model.trim="text"
      class="field"
      type="search"
      placeholder="Find a node"
      aria-label="Find a node"
      spellcheck="false"
      :aria-invalid="matches.length === 0"
      @keydown.enter="best && $emit('choose', best)"
    />
    <span v-if="text" class="second clip" role="status"
      >{{ countText(matches.length) }} found<template v-if="best">. Enter opens {{ best }}</template></span
    >
    <span v-for="{ mark, nodes } in troubles" :key="mark" class="trouble">
      <StateMark :mark="mark" :size="10" />
      <PopoverButton :text="`${countText(nodes.length)} ${mark}`" :label="`The first ${mark} nodes`">
        <button v-for="name in nodes.slice(0, listedMax)" :key="name" class="fact" @click="$emit('choose', name)">
          {{ name }}
        </button>
      </PopoverButton>
    </span>
  </div>
</template>

<style scoped>
.finder,
.trouble {
  display: flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}
.finder {
  position: absolute;
  z-index: 2;
  gap: var(--space-3);
}
input {
  width: 170px;
}
</style>
