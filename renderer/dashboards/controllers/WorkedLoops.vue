<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import FittedName from '../../shared/design/FittedName.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CountButton from '../now/CountButton.vue'
import { useSteadyOrder } from '../now/steady-order.ts'
import { goalOf, shortName } from './goals.ts'
import { describeReconcile, describeWrite, type LoopFigures } from './loop-figures.ts'

/** The controllers that worked, each from its queue to its writes. One that only checked is grey. */
const props = defineProps<{
  loops: readonly LoopFigures[]
  idle: readonly string[]
  /** How many fit. */
  rows: number
  hasQueues: boolean
  /** What each wrote goes on a second line. */
  isTight: boolean
}>()
const navigation = useNavigation()
const ordered = useSteadyOrder(() => props.loops)
const shown = computed(() => ordered.value.slice(0, props.rows))
const rest = computed(() => ordered.value.slice(props.rows))
const choose = (name: string): void => navigation.adjust({ path: [name] })
</script>

<template>
  <div class="worked" :class="{ tight: isTight }">
    <div v-if="shown.length > 0" class="row headings">
      <span class="heading">Controller</span><span class="heading">Queue</span><span class="heading">Reconciles</span>
      <span class="heading">Writes</span>
    </div>
    <div
      v-for="loop in shown"
      :key="loop.key"
      class="tile row"
      :class="{ muted: loop.count === loop.reconciles.count }"
      role="group"
      :aria-label="loop.key"
      :data-anchor="loop.key"
    >
      <button class="name" :title="`${loop.key}. ${goalOf(loop.key)}`" @click="choose(loop.key)">
        <FittedName class="fact" :name="shortName(loop.key)" />
      </button>
      <span v-if="!hasQueues" class="third">not kept</span>
      <button v-else class="tray" :class="{ third: !loop.queued }" title="Open its queue" @click="choose(loop.key)">
        {{ loop.queued ? countText(loop.queued) : 'empty' }}
      </button>
      <span class="counts">
        <CountButton :group="loop.reconciles" :label="`Reconciles of ${loop.key}`" :describe="describeReconcile" />
        <CountButton
          v-if="loop.failures.count > 0"
          class="error"
          :group="loop.failures"
          :text="`${countText(loop.failures.count)} failed`"
          :label="`Failed reconciles of ${loop.key}`"
          :describe="describeReconcile"
        />
      </span>
      <CountButton :group="loop.accepted" :label="`Writes of ${loop.key}`" :describe="describeWrite" />
      <span v-if="loop.actions.length > 0" class="actions second" :title="loop.actions.join(', ')">
        <span v-for="action in loop.actions" :key="action" class="clip">{{ action }}</span>
      </span>
    </div>
    <p class="others">
      <MoreItems
        :count="rest.length"
        :text="`${countText(rest.length)} more worked`"
        label="Other controllers that worked"
      >
        <button v-for="loop in rest" :key="loop.key" class="other" @click="choose(loop.key)">
          <span class="fact">{{ shortName(loop.key) }}</span>
          <span class="second">
            {{ counted(loop.reconciles.count, 'reconcile') }}, {{ counted(loop.accepted.count, 'write') }}</span
          >
        </button>
      </MoreItems>
      <MoreItems :count="idle.length" :text="counted(idle.length, 'idle controller')" label="Idle controllers">
        <button v-for="name in idle" :key="name" class="other" @click="choose(name)">
          <span class="fact">{{ shortName(name) }}</span> <span class="second">{{ goalOf(name) }}</span>
        </button>
      </MoreItems>
    </p>
  </div>
</template>

<style scoped>
.worked {
  display: grid;
  grid-template-columns: fit-content(36%) 56px max-content max-content minmax(0, 1fr);
  align-content: start;
  gap: 4px var(--space-3);
}
.row {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  white-space: nowrap;
}
.headings {
  padding: 0 9px;
}
.picture .tile.row {
  row-gap: 0;
  padding-block: 2px;
}
.name,
.counts {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  min-width: 0;
  min-height: 24px;
}
.counts > .count {
  flex: none;
  min-width: 24px;
}
.name:hover,
.other:hover {
  text-decoration: underline;
}
.other {
  min-height: 24px;
  text-align: left;
}
.tray {
  min-height: 24px;
  border: 1px solid var(--hairline-strong);
  border-right-style: dotted;
  border-radius: 7px 2px 2px 7px;
  background: var(--depth-0);
  text-align: center;
}
/* A further action that does not fit whole wraps out of sight. */
.actions {
  display: flex;
  flex-wrap: wrap;
  min-width: 0;
  height: 1lh;
  overflow: clip;
}

.actions > * + *::before {
  content: ', ';
}
.tight {
  grid-template-columns: minmax(0, 1fr) 56px max-content max-content;
}
.tight .actions {
  grid-column: 1 / -1;
}
.others {
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  gap: var(--space-4);
  min-height: 24px;
  padding: 0 9px;
}
</style>
