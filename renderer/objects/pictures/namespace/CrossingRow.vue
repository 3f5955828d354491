<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed } from 'vue'
import FittedName from '../../../shared/design/FittedName.vue'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { field } from '../frame/field.ts'
import { crossingText, stateTexts, type Crossing } from './crossing.ts'

/** An arrow between an end outside and one inside, which crosses the edge or stops at it. */
const props = defineProps<{ crossing: Crossing }>()
const navigation = useNavigation()
const ends = computed(() => ({ outside: props.crossing.outside, inside: props.crossing.inside }))
const tie = computed(() => props.crossing.source && field(props.crossing.source.path, props.crossing.source.object))
</script>

<template>
  <li
    class="crossing"
    :class="[crossing.state, crossing.direction]"
    :data-part="crossing.state === 'failing' ? undefined : 'explanation'"
    :title="crossingText(crossing)"
    v-bind="tie"
  >
    <div v-for="({ words, name, reference, note }, side) in ends" :key="side" class="end" :class="side">
      <component
        :is="reference ? 'button' : 'span'"
        v-if="words || name"
        class="clip"
        :class="{ named: name }"
        @click="reference && navigation.selectObject(reference)"
      >
        <span v-if="words" :class="{ second: name }">{{ words }}</span>
        {{ ' ' }}<b v-if="name" class="fact"><FittedName :name="name" /></b>
      </component>
      <span v-if="note" class="note clip">{{ note }}</span>
    </div>
    <span class="arrow" role="img" :aria-label="`${crossing.direction}: ${stateTexts[crossing.state]}`">
      <i class="outer" /><i class="inner" /><X v-if="crossing.state !== 'open'" :size="14" :stroke-width="3" />
    </span>
  </li>
</template>

<style scoped>
.crossing {
  --tone: var(--state-running);
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  line-height: 1.15;
}
.closed {
  --tone: var(--text-second);
}
.failing {
  --tone: var(--danger);
  border-radius: var(--radius);
  background: color-mix(in srgb, var(--danger) 12%, transparent);
}
.end {
  display: grid;
  grid-area: 1 / 3;
  grid-template-columns: minmax(0, 1fr);
}
.outside {
  grid-area: 1 / 1;
  text-align: right;
}
.named,
.named b {
  display: flex;
  gap: 0.3em;
  min-width: 0;
}
.outside .named {
  justify-content: end;
}
button {
  text-align: inherit;
}
button:hover b {
  color: var(--accent-text);
  text-decoration: underline;
}
b {
  font-weight: 600;
}
.note {
  color: var(--text-third);
}
.failing .note,
.failing .second {
  color: var(--text);
}
.arrow {
  position: relative;
  display: flex;
  grid-area: 1 / 2;
  align-items: center;
  margin-inline: 5px;
  color: var(--tone);
}
i {
  position: relative;
  flex: 1;
  border-top: 2px solid;
}
svg {
  position: absolute;
  left: calc(50% - 7px);
  border-radius: 50%;
  background: var(--depth-1);
}
.crossing:not(.open).in .inner,
.crossing:not(.open).out .outer {
  border-top: 1px dotted var(--text-third);
}
.open:not(.out) .inner::after,
.open:not(.in) .outer::after {
  content: '';
  position: absolute;
  top: -6px;
  border: 5px solid transparent;
}
.open:not(.out) .inner::after {
  right: -7px;
  border-left: 7px solid;
}
.open:not(.in) .outer::after {
  left: -7px;
  border-right: 7px solid;
}
</style>
