<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { NodeRulesView, ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { isSystemService } from '../../shared/api/system-names.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'
import { firstWith } from '../node/use-choice.ts'
import { useRows } from '../node/use-rows.ts'
import OtherRules from './OtherRules.vue'
import { addressOf, keyOfRule } from './proxy-story.ts'
import RuleName from './RuleName.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** The rules that match Service addresses. `missing` stands where there is none, which may be a fault. */
const props = defineProps<{
  view: NodeRulesView
  chosen: ServiceRule | undefined
  lit: boolean
  missing: string | undefined
  isFault: boolean
}>()
const emit = defineEmits<{ choose: [key: string] }>()
const navigation = useNavigation()
const rows = useRows(useTemplateRef('list'))
const ordered = computed(() => {
  const byKey = new Map(props.view.rules.map((rule) => [keyOfRule(rule), rule]))
  if (props.chosen) byKey.set(keyOfRule(props.chosen), props.chosen)
  return [...byKey.values()].sort((a, b) => Number(isSystemService(a.name)) - Number(isSystemService(b.name)))
})
const shown = computed(() => {
  const free = rows.value - (props.missing ? 1 : 0)
  const own = ordered.value.filter((rule) => rule === props.chosen || !isSystemService(rule.name))
  const hasRest = own.length > free || own.length < ordered.value.length
  return firstWith(own, Math.max(1, Math.floor(hasRest ? free - 0.7 : free)), props.chosen)
})
const restCount = computed(() => Math.max(props.view.total, ordered.value.length) - shown.value.length)

function choose(rule: ServiceRule): void {
  if (rule === props.chosen && props.lit) navigation.selectObject(coreReference('Service', rule.name))
  else emit('choose', keyOfRule(rule))
}
</script>

<template>
  <div
    ref="list"
    class="rules"
    :class="{ roomy: rows > 1.5 * shown.length + 3 }"
    role="group"
    aria-label="Rules"
    data-part="rules"
  >
    <button
      v-for="rule in shown"
      :key="keyOfRule(rule)"
      v-draws="coreReference('Service', rule.name)"
      class="tile rule"
      :class="{ lit: lit && rule === chosen, muted: isSystemService(rule.name) }"
      :data-anchor="rule === chosen ? 'rule' : undefined"
      :aria-current="rule === chosen || undefined"
      :title="`${rule.name}, ${addressOf(rule)}/${rule.protocol}${rule.nodePort ? `, node port ${rule.nodePort}` : ''}`"
      @click="choose(rule)"
    >
      <span class="one-line">
        <RuleName :name="rule.name" :cluster-ip="rule.clusterIp" :among="ordered" />
        <span class="fact second address">{{ addressOf(rule) }}</span>
      </span>
    </button>
    <span v-if="missing" class="tile" :class="isFault ? 'broken' : 'missing'" data-anchor="rule">{{ missing }}</span>
    <OtherRules
      class="more"
      :rules="ordered.filter((rule) => !shown.includes(rule))"
      :count="restCount"
      :system-count="ordered.filter((rule) => isSystemService(rule.name) && !shown.includes(rule)).length"
      @choose="$emit('choose', $event)"
    />
  </div>
</template>

<style scoped>
.rules {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: center;
  gap: 3px;
  min-height: 0;
}
.tile {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
  min-height: 24px;
}
.one-line {
  flex: 1;
}
.roomy .tile {
  min-height: 36px;
}
/* The address is what a rule matches, so it takes a second line where there is room for one. */
.roomy .tile .one-line {
  height: auto;
  max-height: 2lh;
}
/* It takes no room, so that a single rule is level with the client and the pick. */
.roomy > :deep(.more) {
  height: 0;
  margin-bottom: -3px;
}
.more {
  padding-left: 9px;
}
</style>
