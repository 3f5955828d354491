<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { ConnectionLabel } from '../../../preload/contract/topics/network-tallies.ts'
import { useComponents } from '../../shared/stores/components.ts'
import CountButton from '../now/CountButton.vue'
import { isGap } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import { describeConnection, nodeCounts, type RuleLine } from './proxy-figures.ts'

/** Whose rules the connections of these lines met, as far as the line has room. */
const props = defineProps<{ tally: TallyView<ConnectionLabel>; lines: readonly RuleLine[] }>()
const components = useComponents()
const nodes = useSteadyOrder(() => nodeCounts(props.lines))
const gapCount = computed(
  () => components.instancesOf('kube-proxy').filter(({ machine }) => isGap(props.tally, machine)).length,
)
</script>

<template>
  <span class="one-line second" data-part="nodes">
    <span>Rules in each node’s kernel{{ nodes.length + gapCount > 0 ? ':' : '.' }}</span>
    <span v-if="gapCount > 0">{{ counted(gapCount, 'node') }} not counted</span>
    <CountButton
      v-for="node in nodes.slice(0, 8)"
      :key="node.key"
      :group="node"
      :text="`${countText(node.count)} on ${node.key}`"
      :label="`Connections on ${node.key}`"
      :describe="describeConnection"
    />
  </span>
</template>
