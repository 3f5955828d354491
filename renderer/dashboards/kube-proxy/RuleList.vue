<script setup lang="ts">
import { computed } from 'vue'
import type { NodeRulesView, ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { isSystemNamespace } from '../../shared/api/workloads.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'
import { firstWith } from '../node/use-choice.ts'
import { addressOf, keyOfRule } from './proxy-story.ts'

/** The rules that match Service addresses. `missing` stands where a connection found none. */
const props = defineProps<{
  view: NodeRulesView
  chosen: ServiceRule | undefined
  lit: boolean
  missing: string | undefined
  rooms: number
}>()
const emit = defineEmits<{ choose: [key: string] }>()
const navigation = useNavigation()
const isSystem = ({ name }: ServiceRule): boolean =>
  isSystemNamespace(name.split('/')[0]!) || name === 'default/kubernetes:https'
const shown = computed(() => {
  const ordered = [...props.view.rules].sort((a, b) => Number(isSystem(a)) - Number(isSystem(b)))
  const rooms = props.rooms - (props.missing ? 1 : 0)
  return firstWith(ordered, Math.max(1, ordered.length > rooms ? rooms - 1 : rooms), props.chosen)
})

function choose(rule: ServiceRule): void {
  if (rule === props.chosen) navigation.selectObject(coreReference('Service', rule.name))
  else emit('choose', keyOfRule(rule))
}
</script>

<template>
  <div class="rules" role="group" aria-label="Rules" data-part="rules">
    <button
      v-for="rule in shown"
      :key="keyOfRule(rule)"
      class="tile small"
      :class="{ lit: lit && rule === chosen, muted: isSystem(rule) }"
      :data-anchor="rule === chosen ? 'rule' : undefined"
      :aria-current="rule === chosen || undefined"
      :title="`${rule.name}, ${addressOf(rule)}/${rule.protocol}${rule.nodePort ? `, node port ${rule.nodePort}` : ''}`"
      @click="choose(rule)"
    >
      <b class="clip">{{ rule.name.split('/')[1] }}</b> <span class="fact">{{ addressOf(rule) }}</span>
    </button>
    <button v-if="view.total > shown.length" class="small second more" @click="navigation.adjust({ tab: 'rules' })">
      and {{ view.total - shown.length }} more
    </button>
    <span v-if="missing" class="tile broken small" data-anchor="rule">{{ missing }}</span>
  </div>
</template>

<style scoped>
.rules {
  display: grid;
  align-content: center;
  gap: 3px;
}
.tile,
.more {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
  min-height: 24px;
}
.more {
  padding-left: 9px;
  text-decoration: underline dotted;
}
b {
  font-weight: 600;
}
.muted:not(.lit) b {
  font-weight: 400;
}
@container picture (max-width: 860px) {
  .fact {
    display: none;
  }
}
</style>
