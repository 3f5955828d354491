<script setup lang="ts">
import StateMark from '../../shared/design/StateMark.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { InstanceChoice } from './use-instance.ts'

/** Chooses one of a component's instances, and shows which lead and which are unhealthy. */
defineProps<{ instance: InstanceChoice }>()
const navigation = useNavigation()
const buttonsMax = 4
const choose = (on: string): void => navigation.adjust({ on, path: [] })
</script>

<template>
  <div v-if="instance.all.length <= buttonsMax" class="switch" role="group" aria-label="Instance">
    <button
      v-for="each in instance.all"
      :key="each.name"
      :aria-pressed="each === instance.chosen"
      :title="each.summary"
      @click="choose(each.name)"
    >
      <StateMark v-if="each.state !== 'running'" mark="failed" :size="10" :label="each.summary" />
      <span class="fact">{{ each.name }}</span>
      <span v-if="each === instance.leader" class="leader">leader</span>
    </button>
  </div>
  <select
    class="field"
    aria-label="Instance"
    :value="instance.chosen?.name"
    @change="choose(($event.target as HTMLSelectElement).value)"
  >
    <option v-for="each in instance.all" :key="each.name" :value="each.name">
      {{ each.name }}{{ each === instance.leader ? ' · leader' : ''
      }}{{ each.state === 'running' ? '' : ` · ${each.summary}` }}
    </option>
  </select>
</template>

<style scoped>
.switch {
  display: flex;
  padding: 1px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-1);
  font-size: var(--size-text);
}
.switch button {
  display: flex;
  align-items: center;
  gap: 5px;
  height: 20px;
  padding: 0 7px;
  border-radius: 4px;
  color: var(--text-second);
  white-space: nowrap;
}
.switch button:hover {
  color: var(--text);
}
.switch [aria-pressed='true'] {
  background: var(--accent-quiet);
  color: var(--text);
}
.leader {
  font-size: var(--size-text);
  font-weight: 600;
}
select {
  max-width: 190px;
  min-height: 24px;
}
.switch + select {
  display: none;
}
@container main (max-width: 1000px) {
  .switch {
    display: none;
  }
  .switch + select {
    display: block;
  }
}
</style>
