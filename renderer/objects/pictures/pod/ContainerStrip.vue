<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import MoreItems from '../../../shared/design/MoreItems.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { field } from '../frame/field.ts'
import { commandView } from './command.ts'
import type { ContainerView } from './containers.ts'
import type { PodModel } from './pod-model.ts'
import { graceSecondsOf, signalOf } from './termination.ts'

/** The containers in start order. An arrow means that the next one waits for this one. */
const props = defineProps<{ pod: Pod; model: PodModel }>()
defineEmits<{ open: [name: string] }>()
const shownMax = 5
const shown = computed(() => {
  const { containers, opened } = props.model
  const start = Math.max(0, containers.indexOf(opened) - shownMax + 1)
  return containers.slice(start, start + shownMax)
})
const others = computed(() => props.model.containers.filter((each) => !shown.value.includes(each)))
const holdsNext = ({ role }: ContainerView): boolean => role === 'init' || role === 'sidecar'
const roles = {
  init: 'Init container: it must succeed before the next one starts',
  sidecar: 'Sidecar: it must have started before the next one does, and keeps running',
  app: 'App container',
  ephemeral: 'Ephemeral container: added later, and never restarted',
}
</script>

<template>
  <div class="strip">
    <div class="containers" data-part="containers" role="group" aria-label="Containers in start order">
      <span class="heading">{{ model.containers.length > 1 ? 'Start order' : 'Container' }}</span>
      <span v-for="each in shown" :key="each.name" class="line">
        <button
          class="tile line"
          :class="{ lit: each === model.opened }"
          :aria-pressed="each === model.opened"
          :title="`${roles[each.role]}. ${each.name}: ${each.state}`"
          v-bind="field(each.path)"
          @click="$emit('open', each.name)"
        >
          <StateMark :mark="each.mark" :size="10" />
          <span v-if="each.role !== 'app'" class="second">{{ each.role }}</span>
          <b class="fact clip">{{ each.name }}</b>
          <span v-if="each === model.opened || shown.length < 4" class="second">{{ each.state }}</span>
          <span v-if="shown.length === 2" class="fact clip command">
            <span v-for="({ owner, text }, index) in commandView(each).result" :key="index" :class="`from-${owner}`">{{
              ` ${text}`
            }}</span>
          </span>
        </button>
        <i v-if="holdsNext(each)" class="arrow" />
      </span>
      <MoreItems v-slot="{ close }" :count="others.length" label="Other containers">
        <button
          v-for="{ name, mark, state } in others"
          :key="name"
          class="line"
          @click="($emit('open', name), close())"
        >
          <StateMark :mark="mark" :size="10" /><span class="fact">{{ name }}</span
          >{{ state }}
        </button>
      </MoreItems>
    </div>
    <p v-if="!model.termination" class="line third push" data-part="termination">
      When deleted:
      <template v-if="model.opened.spec.lifecycle?.preStop">
        <span v-bind="field([...model.opened.path, 'lifecycle', 'preStop'])">preStop</span><i class="arrow" />
      </template>
      {{ signalOf(model.opened) }}<i class="arrow" />
      <span v-bind="field(['spec', 'terminationGracePeriodSeconds'])">SIGKILL after {{ graceSecondsOf(pod) }}s</span>
    </p>
  </div>
</template>

<style scoped>
.strip,
.containers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 3px 5px;
  min-width: 0;
}
.strip button.tile {
  min-height: 24px;
  padding-block: 0;
}
.command {
  max-width: 16ch;
}
b {
  max-width: 22ch;
}
</style>
