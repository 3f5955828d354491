<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { vDraws } from '../../shared/design/v-draws.ts'
import { coreReference } from '../node/story.ts'
import { rowsOf } from '../node/traffic.ts'
import TrafficTile from '../node/TrafficTile.vue'
import CountButton from '../now/CountButton.vue'
import { groupOf } from '../now/counts.ts'
import OtherRules from './OtherRules.vue'
import { describeConnection, failureWord, type RuleLine } from './proxy-figures.ts'
import { addressOf } from './proxy-story.ts'
import RuleName from './RuleName.vue'

/** A tile for each rule that is shown, and one line for the others. Its parent sets `--pitch`. */
const props = defineProps<{
  view: NodeRulesView
  lines: readonly RuleLine[]
  shown: readonly RuleLine[]
  chosen: RuleLine | undefined
  isCounted: boolean
  /** The playback has come to the rules. */
  isReached: boolean
}>()
defineEmits<{ choose: [line: RuleLine]; chooseOther: [key: string] }>()
const hidden = computed(() => props.lines.filter((line) => !props.shown.includes(line)))
const rest = computed(() => groupOf(hidden.value.flatMap(rowsOf)))
</script>

<template>
  <div role="group" aria-label="Rules" data-part="rules">
    <TrafficTile
      v-for="line in shown"
      :key="line.key"
      v-draws="coreReference('Service', line.name)"
      :class="{
        rule: line.rule,
        missing: !line.rule,
        lit: line === chosen && isReached,
        muted: line.isSystem,
      }"
      :aria-current="line === chosen || undefined"
      :title="line.rule ? `${line.name}, ${addressOf(line.rule)}/${line.rule.protocol}` : line.name"
      :line="line"
      :label="`Connections to ${line.name}`"
      :failure="failureWord(line.failed.rows)"
      :is-counted="isCounted"
      :describe="describeConnection"
      :on-choose="line.rule && (() => $emit('choose', line))"
    >
      <RuleName :name="line.name" :cluster-ip="line.rule?.clusterIp" :among="view.rules" />
      <span v-if="line.rule" class="fact second address">{{ addressOf(line.rule) }}</span>
    </TrafficTile>
    <span v-if="shown.length === 0" class="tile missing">No rules</span>
    <p class="rest second">
      <OtherRules
        :rules="hidden.flatMap(({ rule }) => rule ?? [])"
        :count="view.total - shown.filter(({ rule }) => rule).length"
        :system-count="hidden.filter((line) => line.rule && line.isSystem).length"
        @choose="$emit('chooseOther', $event)"
      />
      <CountButton
        v-if="rest.count > 0"
        data-part="detail"
        :group="rest"
        :text="countText(rest.count)"
        label="Connections through the other rules"
        :describe="describeConnection"
      />
    </p>
  </div>
</template>

<style scoped>
.rest {
  display: flex;
  justify-content: space-between;
  padding-inline: 9px;
}
</style>
