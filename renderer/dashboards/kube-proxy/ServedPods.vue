<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { ConnectionLabel } from '../../../preload/contract/topics/network-tallies.ts'
import type { RuleEndpoint, ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import ClientChip from '../node/ClientChip.vue'
import CountButton from '../now/CountButton.vue'
import { groupOf, type Group } from '../now/counts.ts'
import PodChip from '../picture/PodChip.vue'
import { describeConnection } from './proxy-figures.ts'
import { usePodState } from './use-pod-state.ts'

/** A rule's endpoints, with the connections that it sent to each. */
const props = defineProps<{
  rule: ServiceRule
  shown: readonly RuleEndpoint[]
  /** By endpoint. Absent if nothing was counted. */
  counts: readonly Group<ConnectionLabel>[] | undefined
  /** Absent for all nodes. */
  machine: string | undefined
  /** The distance between pods in px. A pod has as many lines as that allows. */
  pitch: number
}>()
const stateOf = usePodState()
const countOf = (text: string): Group<ConnectionLabel> => props.counts?.find(({ key }) => key === text) ?? groupOf([])
const hiddenCount = computed(() => props.rule.endpointCount - props.shown.length)
const rest = computed(() =>
  groupOf((props.counts ?? []).flatMap(({ key, rows }) => (props.shown.some(({ text }) => text === key) ? [] : rows))),
)
</script>

<template>
  <div
    class="pods"
    :class="{ roomy: pitch >= 52, tall: pitch >= 70 }"
    role="group"
    aria-label="Endpoints"
    data-part="endpoints"
  >
    <template v-for="{ text, owner } in shown" :key="text">
      <span class="owner" :data-anchor="`pod ${text}`">
        <PodChip v-if="owner?.pod" :pod="owner.pod" :mark="stateOf(owner.pod)?.mark">
          <span class="second one-line facts">
            <span :data-anchor="`dnat ${text}`">{{ text }}</span>
            <span class="where">on {{ owner.machine === machine ? 'this node' : owner.machine }}</span>
            <span class="state">{{ stateOf(owner.pod)?.text }}</span>
          </span>
        </PodChip>
        <span v-else class="one-line other" :title="text">
          <ClientChip v-if="owner" :client="owner" /><span v-else class="error">no pod has this IP</span>
          <span class="second" :data-anchor="`dnat ${text}`">{{ text }}</span>
        </span>
      </span>
      <CountButton
        v-if="counts"
        data-part="detail"
        :group="countOf(text)"
        :label="`Connections to ${owner?.pod ?? text}`"
        :describe="describeConnection"
      />
    </template>
    <span v-if="shown.length === 0" class="tile missing owner">{{
      rule.localOnly ? 'No pod on this node' : 'No ready pod'
    }}</span>
    <span v-if="hiddenCount > 0 || rest.count > 0" class="owner second">
      <MoreItems
        :count="hiddenCount"
        label="Other endpoints"
        :items="rule.endpoints.slice(shown.length).map(({ text, owner }) => `${owner?.pod ?? ''} ${text}`)"
      />
      <span v-if="hiddenCount === 0" data-part="detail">{{ rule.localOnly ? 'Other pods' : 'Earlier pods' }}</span>
    </span>
    <CountButton
      v-if="rest.count > 0"
      data-part="detail"
      :group="rest"
      :text="countText(rest.count)"
      label="Connections to other pods"
      :describe="describeConnection"
    />
  </div>
</template>

<style scoped>
.pods {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(3ch, auto);
  align-items: center;
  gap: 4px var(--space-2);
}
.owner {
  display: grid;
  grid-column: 1;
  grid-template-columns: minmax(0, 1fr);
  align-items: center;
  min-height: 24px;
}
.pods > .count {
  justify-self: end;
}
.owner > .other {
  align-items: center;
  height: 24px;
  line-height: 24px;
}
.pod-chip > .facts {
  display: none;
  justify-content: start;
}
.roomy {
  row-gap: 8px;
}
.roomy .pod-chip {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 0 6px;
  height: 44px;
  padding-block: 4px;
}
.roomy .pod-chip > .facts {
  display: flex;
}
.tall .pod-chip {
  height: auto;
}
.tall .pod-chip > .facts {
  height: auto;
  max-height: 2lh;
}
.roomy .pod-chip > :is(.short-name, .facts) {
  grid-column: 2;
}
</style>
