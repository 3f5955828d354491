<script setup lang="ts">
import { computed } from 'vue'
import { field } from '../frame/field.ts'
import { commandView, type CommandRow } from './command.ts'
import type { ContainerView } from './containers.ts'

const props = defineProps<{ container: ContainerView }>()
const command = computed(() => commandView(props.container))
const fieldOf = ({ owner, list }: CommandRow): ReturnType<typeof field> =>
  field([...props.container.path, owner === 'pod' ? list : 'image'])
const verbs = { running: 'Runs', ended: 'Ran', planned: 'Would run' }
function effectIfSet({ list }: CommandRow): string {
  if (list === 'command') return '; would replace both'
  return list === 'args' && !props.container.spec.command?.length ? '; would replace CMD' : ''
}
const result = computed(() => command.value.result.map(({ text }) => text).join(' '))
</script>

<template>
  <div role="group" class="part" data-part="command" aria-label="Command">
    <p class="heading">Command<small data-part="explanation">the container ends when it does</small></p>
    <div class="lists">
      <p v-for="row in command.rows" :key="row.list" class="list" v-bind="fieldOf(row)">
        <span :class="`from-${row.owner}`"
          ><span class="third">{{ row.owner }}</span> {{ row.label }}</span
        >
        <span class="line">
          <span v-if="row.text === undefined" class="third clip">not known</span>
          <span v-else-if="!row.text" class="third clip"
            >not set<span data-part="explanation">{{ effectIfSet(row) }}</span></span
          >
          <s v-else-if="row.overriddenBy" class="fact third clip" :title="row.text">{{ row.text }}</s>
          <span v-else class="fact clip" :class="`from-${row.owner}`" :title="row.text">{{ row.text }}</span>
          <span
            v-if="row.overriddenBy && row.text !== ''"
            class="second push"
            :title="`Overridden by ${row.overriddenBy}`"
            >overridden</span
          >
        </span>
      </p>
    </div>
    <p class="result two-lines selectable" :title="result">
      <b>{{ verbs[container.interior?.basis ?? 'running'] }}</b>
      <span v-for="({ owner, text }, index) in command.result" :key="index" class="fact" :class="`from-${owner}`">{{
        ` ${text}`
      }}</span>
      <span v-if="!result" class="error"> nothing: no command is set</span>
    </p>
    <p v-if="command.expansions.length" class="second clip" :title="command.expansions.join('\n')">
      {{ command.expansions.join('; ') }}
    </p>
    <p v-if="container.interior?.command.isPlaceholder" class="third">
      Not simulated: a placeholder runs in its place.
    </p>
    <p v-if="container.interior?.startError" class="error two-lines selectable" :title="container.interior.startError">
      {{ container.interior.startError.split(': ').slice(-3).join(': ') }}
    </p>
  </div>
</template>

<style scoped>
.lists {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  column-gap: 6px;
}
.list {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
}
.result {
  padding: 0 5px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-2);
}
</style>
