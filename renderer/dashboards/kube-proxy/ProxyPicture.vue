<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { ServiceSpec } from '../../../main/api/generated/types.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import { obstacleTexts, shownName, verdictAt } from '../../../preload/contract/network-wording.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { useCore } from '../../shared/api/collection.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import ClientChip from '../node/ClientChip.vue'
import StoryCard from '../node/StoryCard.vue'
import { usePlayback, type Playback } from '../picture/use-playback.ts'
import type { Wire } from '../picture/wire.ts'
import EndpointList from './EndpointList.vue'
import PacketHeader from './PacketHeader.vue'
import PickMark from './PickMark.vue'
import PolicyGate from './PolicyGate.vue'
import type { Scene } from './proxy-scene.ts'
import RuleList from './RuleList.vue'

const props = defineProps<{ view: NodeRulesView; isViewPartial: boolean; scene: Scene; proxy: ComponentInstance }>()
defineEmits<{ choose: [key: string] }>()
const services = useCore('services')
const endpointList = useTemplateRef('endpointList')
const playback: Playback = usePlayback(
  () => `${props.scene.record?.key} ${props.scene.record?.time} ${props.scene.rule?.name}`,
  () => props.scene.story.steps,
)
const rule = computed(() => props.scene.rule)
const connection = computed(() => props.scene.connection)
const mode = computed(() => props.scene.mode || props.view.mode)
const missing = computed(() => {
  const { change } = props.scene
  if (change?.type === 'removed') return `No rule for ${shownName(change.service)} any more`
  const dialed = connection.value?.dialed
  if (rule.value || !dialed) return undefined
  const service = services.items.value.find(({ spec }) => dialed.startsWith(`${(spec as ServiceSpec).clusterIP}:`))
  return service ? `No rule for ${service.metadata.name}:${dialed.split(':').at(-1)}` : 'No rule matches'
})
const egress = computed(() => connection.value && verdictAt(connection.value, 'egress'))
const loss = computed(() => {
  const { obstacle, withheld } = connection.value ?? {}
  return obstacle && (withheld ? 'no reply' : obstacleTexts[obstacle.type][0])
})

const wires = computed<Wire[]>(() => {
  const leg = (from: string, to: string, step: number, used: boolean, fails = false): Wire => {
    const tone = fails ? 'failed' : 'accent'
    return {
      from,
      to,
      tone: used && playback.reached(step) ? tone : 'quiet',
      travelling: used && playback.step === step,
    }
  }
  const isConnection = connection.value !== undefined
  const last = isConnection ? playback.steps.length - 1 : 3
  return [
    leg('client', 'rule', 1, isConnection || rule.value !== undefined, connection.value?.obstacle?.type === 'no-rule'),
    leg('rule', 'pick', 2, true, rule.value?.endpointCount === 0),
    ...(endpointList.value?.shown ?? []).flatMap((each) => {
      const isLit = endpointList.value?.isLit(each) ?? false
      return [
        rule.value ? leg('pick', `dnat ${each.text}`, 3, isLit) : leg('rule', `dnat ${each.text}`, 1, isLit),
        leg(`dnat ${each.text}`, `pod ${each.text}`, last, isLit, loss.value !== undefined || !each.owner),
      ]
    }),
  ]
})
</script>

<template>
  <StoryCard
    label="How a connection to a Service reaches a pod"
    :story="scene.story"
    :playback="playback"
    :wires="wires"
    :target="targetId('kube-proxy', proxy.machine)"
    :record="scene.record"
  >
    <div class="proxy" :class="{ clientless: !connection }">
      <div class="kernel second">
        <span data-part="proxy"
          >Rules in the node’s kernel ({{ mode }}).
          <span class="wide" data-part="explanation">Packets never pass through kube-proxy.</span></span
        >
      </div>
      <span class="heading at-client">Client</span>
      <span class="heading at-match"
        >Match the address<small v-if="isViewPartial">some rules of that time are not recorded</small></span
      >
      <span class="heading at-pick">Pick one</span>
      <span class="heading at-rewrite"
        >Rewrite<span class="wide"> the address ({{ mode === 'ipvs' ? 'IPVS' : 'DNAT' }})</span></span
      >
      <span class="heading at-pods">{{ rule || !connection ? 'Pods' : 'Destination' }}</span>

      <div class="client end" data-part="client">
        <template v-if="connection">
          <span class="owner" data-anchor="client"><ClientChip :client="connection.client" lit /></span>
          <PacketHeader label="Packet before" :from="connection.client.address" :to="connection.dialed" />
          <PolicyGate v-if="egress" :verdict="egress" />
        </template>
        <span v-else class="tile missing anyone" data-anchor="client">Any client here</span>
      </div>
      <RuleList
        class="match"
        :view="view"
        :chosen="rule"
        :lit="playback.reached(1)"
        :missing="missing"
        :is-fault="connection?.obstacle?.type === 'no-rule'"
        @choose="$emit('choose', $event)"
      />
      <PickMark
        v-if="rule"
        class="picked"
        :rule="rule"
        :is-dropped="connection ? connection.obstacle?.type !== 'no-endpoints' : rule.localOnly"
        :is-reached="playback.reached(2)"
      />
      <EndpointList
        ref="endpointList"
        class="targets"
        :scene="scene"
        :machine="proxy.machine"
        :playback="playback"
        :loss="loss"
      />
    </div>
  </StoryCard>
</template>

<style scoped>
.proxy {
  display: grid;
  grid-template-columns: 184px minmax(0, 1.2fr) 110px minmax(0, max-content) minmax(0, 1fr);
  grid-template-rows: auto minmax(0, 1fr) 26px;
  align-self: center;
  column-gap: 3.4cqw;
  height: clamp(150px, 100cqh - 2 * var(--space-2), 420px);
}
.kernel {
  z-index: -2;
  display: flex;
  grid-area: 1 / 2 / -1 / 5;
  align-items: end;
  justify-content: end;
  margin: 0 -10px;
  padding: 3px 10px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.heading {
  grid-row: 1;
  padding: 8px 0 3px;
}
.at-client {
  grid-column: 1;
}
.at-match {
  grid-column: 2;
}
.at-pick {
  grid-column: 3;
  justify-self: center;
}
.at-rewrite {
  grid-column: 4;
  min-width: 100px;
}
.at-pods {
  grid-column: 5;
}
.end {
  display: flex;
  flex-direction: column;
  align-items: start;
  gap: 3px;
  min-width: 0;
}
.client .owner {
  min-width: 128px;
}
.client .owner > * {
  flex: 1;
}
.client {
  grid-area: 2 / 1;
  align-self: center;
}
.match {
  grid-area: 2 / 2;
}
.picked {
  grid-area: 2 / 3;
  place-self: center;
}
.targets {
  grid-area: 2 / 4 / 3 / -1;
}
.anyone.tile {
  align-self: stretch;
  padding-block: 12px;
  text-align: center;
}
.owner {
  display: flex;
  align-items: center;
  gap: 6px;
  max-width: 100%;
}
@container picture (max-width: 1000px) {
  .wide {
    display: none;
  }
}
@container picture (max-width: 960px) {
  .proxy {
    grid-template-columns: 128px minmax(0, 1fr) 52px minmax(0, max-content) minmax(0, 1.15fr);
  }
}
@container picture (max-width: 760px) {
  .proxy {
    column-gap: 2.4cqw;
  }
  .clientless {
    grid-template-columns: 64px minmax(0, 1fr) 52px minmax(0, max-content) minmax(0, 1.1fr);
  }
}
@container picture (max-height: 230px) {
  .proxy {
    grid-template-rows: auto minmax(0, 1fr) 5px;
  }
  .kernel span {
    display: none;
  }
}
</style>
