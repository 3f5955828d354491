<script setup lang="ts">
import { computed } from 'vue'
import { hasFailed, obstacleTexts, replyText } from '../../../preload/contract/network-wording.ts'
import type { DnsAttempt } from '../../../preload/contract/topics/node-network.ts'
import FittedName from '../../shared/design/FittedName.vue'

/** One name of the search list, on its way through the name server's address and the plugins to where it ended. */
const props = defineProps<{
  /** Its place in the search list, if it was looked up. */
  position: number | undefined
  typed: string
  name: string
  attempt: DnsAttempt | undefined
  plugins: readonly string[]
  current: boolean
  note?: string
  /** A record that is ready to be served, and not a query that was made. */
  standing?: boolean
}>()
/** Column 0 is the name server's address. */
const end = computed(() =>
  props.attempt
    ? Math.max(props.attempt.server ? 1 : 0, props.plugins.indexOf(props.attempt.plugins.at(-1) ?? '') + 1)
    : -1,
)
const tone = computed(() =>
  !props.attempt
    ? 'untried'
    : props.attempt.answers.length > 0
      ? 'found'
      : hasFailed(props.attempt)
        ? 'failed'
        : 'missed',
)
const reply = computed(() =>
  props.attempt?.obstacle ? obstacleTexts[props.attempt.obstacle.type][0] : replyText(props.attempt),
)
const stem = computed(() => (props.name.startsWith(props.typed) ? props.typed : props.name))
</script>

<template>
  <button class="query" :class="[standing ? 'standing' : tone, { current }]" :title="name" :disabled="!attempt">
    <span class="name">
      <span class="third">{{ position }}</span>
      <span class="tile fact"
        ><b class="stem"><FittedName :name="stem" /></b
        ><span class="clip suffix">{{ name.slice(stem.length) }}</span></span
      >
      <span v-if="note" class="third note">{{ note }}</span>
    </span>
    <span
      v-for="(_, column) in Math.max(1, plugins.length) + 1"
      :key="column"
      class="stop"
      :class="{ passed: column < end, end: column === end }"
    >
      <span v-if="column === end" class="reply fact clip" :data-anchor="`reply ${name}`">{{
        reply === 'NXDOMAIN' ? 'no such name' : reply
      }}</span>
      <i v-else-if="column < end && (column === 0 || attempt!.plugins.includes(plugins[column - 1]!))" />
      <span v-if="column === end && reply === 'NXDOMAIN'" class="gloss third">NXDOMAIN</span>
    </span>
  </button>
</template>

<style scoped>
.query {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  align-self: center;
  min-height: 24px;
  --track: var(--text-third);
}
.found {
  --track: var(--accent);
}
.failed {
  --track: var(--danger);
}
.name,
.stop {
  display: flex;
  align-items: center;
  min-width: 0;
}
.gloss {
  position: absolute;
  top: 100%;
  white-space: nowrap;
}
.stop {
  position: relative;
  justify-content: center;
}
.name > .third {
  margin-right: 6px;
}
.note {
  margin-left: 6px;
  white-space: nowrap;
}
.query .name .tile {
  flex-wrap: wrap;
  display: flex;
  border-color: var(--track);
}
.query.found .name .tile,
.found .reply {
  background: var(--depth-chosen);
}
.query.untried .name .tile {
  border: 1px dashed var(--hairline-strong);
  background: none;
  color: var(--text-third);
}
.stem {
  display: flex;
  flex: none;
  max-width: 100%;
}
.suffix {
  color: var(--text-second);
}
.untried .suffix {
  color: inherit;
}
.name::after,
.stop::before,
.stop::after {
  flex: 1;
  border-top: 2px solid transparent;
  content: '';
}
.name::after,
.passed::before,
.passed::after,
.end::before {
  border-color: var(--track);
}
.untried .name::after,
.untried .stop::before,
.untried .stop::after {
  border-top: 2px dotted var(--hairline-strong);
}
i {
  width: 9px;
  height: 9px;
  border: 2px solid var(--track);
  border-radius: 50%;
}
.reply {
  flex: none;
  max-width: 150%;
  padding: 0 7px;
  border: 1.5px solid var(--track);
  border-radius: 11px;
  background: var(--depth-2);
  line-height: 19px;
}
.found .reply {
  font-weight: 600;
}
.failed .reply {
  background: var(--danger-quiet);
}
.query:enabled:hover .reply,
.current .reply {
  outline: 3px solid var(--accent-quiet);
}
.current .reply {
  animation: arrive calc(var(--motion) * 6) ease-out;
}
@keyframes arrive {
  from {
    translate: -120px;
    opacity: 0;
  }
}
@container picture (max-width: 960px) {
  .name + .end {
    justify-content: start;
  }
  .note {
    display: none;
  }
}
@container picture (max-height: 250px) {
  .gloss {
    display: none;
  }
  .query .name .tile {
    flex-wrap: nowrap;
  }
}
</style>
