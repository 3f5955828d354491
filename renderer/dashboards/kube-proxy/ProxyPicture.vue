<script setup lang="ts">
import { ArrowDown, ArrowRight, Ban, Dices, Repeat, X } from '@lucide/vue'
import { computed, useTemplateRef } from 'vue'
import type { ServiceSpec } from '../../../main/api/generated/types.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import { choiceText, obstacleTexts, shownName, verdictAt } from '../../../preload/contract/network-wording.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { useCore } from '../../shared/api/collection.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ClientChip from '../node/ClientChip.vue'
import ComponentTile from '../node/ComponentTile.vue'
import { coreReference } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback, type Playback } from '../picture/use-playback.ts'
import type { Wire } from '../picture/wire.ts'
import EndpointList from './EndpointList.vue'
import PacketHeader from './PacketHeader.vue'
import PolicyGate from './PolicyGate.vue'
import type { Scene } from './proxy-scene.ts'
import { addressOf, keyOfRule } from './proxy-story.ts'
import RuleList from './RuleList.vue'

const props = defineProps<{ view: NodeRulesView; isViewPartial: boolean; scene: Scene; proxy: ComponentInstance }>()
defineEmits<{ choose: [key: string] }>()
const lab = useLab()
const navigation = useNavigation()
const services = useCore('services')
const endpointList = useTemplateRef('endpointList')
const { time: stoppedAt } = useTopic(() => (props.proxy.state === 'down' ? props.proxy.processId : undefined), 'rules')
const apiOutage = useOutage('api-server')
const playback: Playback = usePlayback(
  () => props.scene.id,
  () => props.scene.story.steps,
)
const rule = computed(() => props.scene.rule)
const connection = computed(() => props.scene.connection)
const mode = computed(() => props.scene.mode || props.view.mode)
const hasRecord = computed(() => props.scene.id !== '')
const isStale = computed(() => props.proxy.state !== 'running' || apiOutage.value !== undefined)
const writing = computed(() => {
  if (lab.machines.find(({ name }) => name === props.proxy.machine)?.poweredOn === false)
    return 'The node is off, and forwards nothing.'
  if (!isStale.value) return 'writes the rules; packets never pass through it'
  return props.view.total > 0 ? 'No updates, but the old rules below still forward.' : 'No rules were written.'
})
/** The key of the drawn rule, if a later change has replaced it. */
const outdated = computed(() => {
  const drawn = props.scene.change && rule.value
  const now = drawn && props.view.rules.find((each) => keyOfRule(each) === keyOfRule(drawn))
  return drawn && now && now.endpointCount !== drawn.endpointCount ? keyOfRule(drawn) : undefined
})
const pick = computed(() => {
  if (!rule.value) return undefined
  const { endpointCount, choice, localOnly } = rule.value
  const isDropped = connection.value ? connection.value.obstacle?.type !== 'no-endpoints' : localOnly
  if (endpointCount === 0) return { icon: Ban, text: isDropped ? 'ignore (DROP)' : 'refuse (REJECT)', isRefused: true }
  if (endpointCount === 1) return { icon: ArrowRight, text: 'only one' }
  return { icon: choice === 'random' ? Dices : Repeat, text: choiceText(rule.value) }
})
const missing = computed(() => {
  const { change } = props.scene
  if (change?.type === 'removed') return `Removed: ${shownName(change.service)}`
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
  const last = isConnection ? playback.steps.length - 1 : 4
  return [
    {
      from: 'api',
      to: 'proxy',
      tone: isStale.value ? 'failed' : 'quiet',
      travelling: !isConnection && playback.step === 0,
    },
    leg('client', 'rule', 1, isConnection, connection.value?.obstacle?.type === 'no-rule'),
    leg('rule', 'pick', 2, hasRecord.value, pick.value?.isRefused),
    ...(endpointList.value?.shown ?? []).flatMap((each) => {
      const isLit = endpointList.value?.isLit(each) ?? false
      return [
        rule.value ? leg('pick', `dnat ${each.text}`, 3, isLit) : leg('rule', `dnat ${each.text}`, 1, isLit),
        leg(`dnat ${each.text}`, `pod ${each.text}`, last, isConnection && isLit, loss.value !== undefined),
      ]
    }),
  ]
})

function openService(): void {
  if (!rule.value) return
  const { namespace, name } = coreReference('Service', rule.value.name)
  navigation.go('network', namespace, name)
}
</script>

<template>
  <StoryCard
    label="How a connection to a Service reaches a pod"
    :story="scene.story"
    :playback="playback"
    :wires="wires"
    :target="targetId('kube-proxy', proxy.machine)"
    :live="connection && (scene.story.time ?? 0) > (stoppedAt ?? 0)"
  >
    <div class="proxy">
      <span class="api" data-anchor="api" data-part="proxy"
        ><ComponentTile component="api-server" name="API server"
      /></span>
      <div class="writer" data-part="proxy">
        <button
          class="tile"
          :class="{ broken: proxy.state !== 'running', lit: scene.change }"
          data-anchor="proxy"
          @click="navigation.selectProcess(proxy.processId)"
        >
          <b>kube-proxy</b> {{ proxy.state === 'running' ? 'watches Services' : proxy.summary }}
          <component :is="isStale ? X : ArrowDown" :size="14" :class="isStale ? 'error' : 'third'" />
        </button>
        <span :class="isStale ? 'error' : 'third'" data-part="explanation">{{ writing }}</span>
        <button v-if="outdated" class="second since" @click="$emit('choose', outdated)">
          These rules changed later
        </button>
      </div>
      <div class="kernel second">
        <span
          >Rules in the kernel of {{ proxy.machine }}
          <span class="third"
            >({{ mode
            }}<span v-if="mode === 'iptables'" class="wide">: KUBE-SERVICES → KUBE-SVC → KUBE-SEP</span>)</span
          ></span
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
      <span class="heading at-pods">{{ rule || !connection ? 'Pods (endpoints)' : 'Destination' }}</span>

      <div class="client end" data-part="client">
        <template v-if="connection">
          <span class="owner" data-anchor="client"><ClientChip :client="connection.client" lit /></span>
          <PacketHeader label="Packet before" :from="connection.client.address" :to="connection.dialed" />
          <PolicyGate v-if="egress" :verdict="egress" />
        </template>
        <span v-else-if="rule" class="tile missing" data-anchor="client"
          >Any client here that dials <span class="fact">{{ addressOf(rule) }}</span></span
        >
      </div>
      <RuleList
        class="match"
        :view="view"
        :chosen="rule"
        :lit="hasRecord && playback.reached(1)"
        :missing="missing"
        :is-fault="connection?.obstacle?.type === 'no-rule'"
        @choose="$emit('choose', $event)"
      />
      <button
        v-if="pick"
        class="pick"
        :class="{ reached: hasRecord && playback.reached(2), refused: pick.isRefused }"
        data-anchor="pick"
        data-part="pick"
        title="Open Service"
        @click="openService"
      >
        <component :is="pick.icon" :size="20" />
        <span class="second">{{ pick.text }}</span>
      </button>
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
  grid-template-columns: 172px minmax(0, 1.2fr) 72px minmax(0, max-content) minmax(0, 1fr);
  grid-template-rows: auto auto minmax(0, 1fr) 22px;
  align-self: center;
  column-gap: 3.4cqw;
  height: clamp(150px, 100cqh - 2 * var(--space-2), 420px);
}
.api {
  grid-area: 1 / 1;
  place-self: start;
  display: flex;
}
.writer {
  display: flex;
  grid-area: 1 / 2 / 2 / -1;
  align-items: center;
  align-self: start;
  gap: var(--space-2);
  margin-bottom: 12px;
}
.writer button {
  position: relative;
  flex: none;
  min-height: 24px;
}
.writer svg {
  position: absolute;
  top: 100%;
  left: 28px;
}
.kernel {
  z-index: -2;
  display: flex;
  grid-area: 2 / 2 / -1 / 5;
  align-items: end;
  justify-content: end;
  margin: 0 -10px;
  padding: 3px 10px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.heading {
  grid-row: 2;
  padding: 5px 0 3px;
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
  grid-area: 3 / 1;
  align-self: center;
}
.match {
  grid-area: 3 / 2;
}
.pick {
  position: relative;
  display: grid;
  grid-area: 3 / 3;
  place-items: center;
  place-self: center;
  width: 40px;
  height: 40px;
  border: 2px solid;
  border-radius: 50%;
  background: var(--depth-2);
  color: var(--text-third);
}
.pick.reached {
  color: var(--accent);
}
.pick.refused {
  color: var(--danger);
}
.pick span {
  position: absolute;
  top: 40px;
  white-space: nowrap;
}
.targets {
  grid-area: 3 / 4 / 4 / -1;
}
.since {
  margin-left: auto;
  min-height: 24px;
  text-decoration: underline dotted;
  white-space: nowrap;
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
    grid-template-columns: 128px minmax(0, 1fr) 40px minmax(0, max-content) minmax(0, 1.15fr);
  }
}
@container picture (max-height: 230px) {
  .proxy {
    grid-template-rows: auto auto minmax(0, 1fr) 5px;
  }
  .kernel span {
    display: none;
  }
}
</style>
