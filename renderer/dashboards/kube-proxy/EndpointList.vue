<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { verdictAt } from '../../../preload/contract/network-wording.ts'
import type { RuleEndpoint } from '../../../preload/contract/topics/node-network.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useWork } from '../../shared/stores/work.ts'
import ClientChip from '../node/ClientChip.vue'
import { coreReference } from '../node/story.ts'
import { firstWith } from '../node/use-choice.ts'
import { useRows } from '../node/use-rows.ts'
import PodChip from '../picture/PodChip.vue'
import type { Playback } from '../picture/use-playback.ts'
import PacketHeader from './PacketHeader.vue'
import PolicyGate from './PolicyGate.vue'
import type { Scene } from './proxy-scene.ts'
import { endpointOf } from './proxy-story.ts'
import { usePodState, type PodState } from './use-pod-state.ts'

/** A rule's endpoints, or the destination of a connection that needed no rule. */
const props = defineProps<{ scene: Scene; machine: string; playback: Playback; loss: string | undefined }>()
const navigation = useNavigation()
const work = useWork()
const rows = useRows(useTemplateRef('list'))
const connection = computed(() => props.scene.connection)
/** The one that the connection took, or the followed pod. */
const marked = computed(
  () => connection.value?.destination ?? endpointOf(props.scene.change?.added ?? [], props.scene.pod),
)
const gone = computed(() => endpointOf(props.scene.change?.removed ?? [], props.scene.pod))
const known = computed((): readonly RuleEndpoint[] => {
  const { value: own } = marked
  const isOwn = ({ text, owner }: RuleEndpoint): boolean =>
    text === own?.text || (owner?.pod !== undefined && owner.pod === own?.owner?.pod)
  const all = (props.scene.rule?.endpoints ?? []).map((each) =>
    own && isOwn(each) ? { ...own, text: each.text } : each,
  )
  return own && !all.some(isOwn) ? [own, ...all] : all
})
const taken = computed(() => marked.value && known.value.find(({ owner }) => owner === marked.value?.owner))
const ingress = computed(() => connection.value && verdictAt(connection.value, 'ingress'))
const total = computed(() => props.scene.rule?.endpointCount ?? known.value.length)
const shown = computed(() => {
  const free = rows.value - (connection.value ? 1.5 : 0) - (ingress.value ? 1 : 0) - (gone.value ? 1 : 0)
  return firstWith(known.value, Math.max(1, Math.floor(total.value > free ? free - 0.7 : free)), taken.value)
})
const isLit = (each: RuleEndpoint): boolean => each === (taken.value ?? each)
const isRoomy = computed(() => rows.value >= 2 * total.value + (connection.value ? 3 : 1))

const noPodText = computed(() => (props.scene.rule?.localOnly ? 'No pod on this node' : 'No ready pod'))

const presentState = usePodState()
/** An earlier record does not have it. */
const stateOf = (key: string): PodState | undefined => (work.isEarlier ? undefined : presentState(key))
const isReached = (each: RuleEndpoint): boolean =>
  isLit(each) && props.playback.reached(props.playback.steps.length - 1)
defineExpose({ shown, isLit })
</script>

<template>
  <div
    ref="list"
    class="endpoints"
    :class="{ roomy: isRoomy }"
    role="group"
    aria-label="Endpoints"
    data-part="endpoints"
  >
    <template v-for="each in shown" :key="each.text">
      <span
        class="tile dnat"
        :class="{ lit: isLit(each) && playback.reached(scene.rule ? 3 : 1) }"
        :data-anchor="`dnat ${each.text}`"
      >
        <span v-if="scene.rule" class="fact">{{ each.text }}</span>
        <template v-else>not rewritten</template>
      </span>
      <div class="end">
        <span class="owner" :data-anchor="`pod ${each.text}`">
          <PodChip
            v-if="each.owner?.pod"
            :pod="each.owner.pod"
            :mark="stateOf(each.owner.pod)?.mark"
            :lit="isReached(each)"
          >
            <span class="second facts"
              ><span class="state">{{ stateOf(each.owner.pod)?.text }}</span>
              <span class="third where"
                >on {{ each.owner.machine === machine ? 'this node' : each.owner.machine }}</span
              ></span
            >
          </PodChip>
          <ClientChip v-else-if="each.owner" :client="each.owner" />
          <span v-else class="tile missing">no pod has this IP</span>
        </span>
        <template v-if="connection && each === taken">
          <PacketHeader
            label="Packet after"
            :class="{ later: !playback.reached(scene.rule ? 3 : 1) }"
            :from="connection.source"
            :to="each.text"
            :failure="playback.reached(playback.steps.length - 1) ? loss : undefined"
          />
          <PolicyGate v-if="ingress" :verdict="ingress" />
        </template>
      </div>
    </template>
    <span v-if="scene.rule && shown.length === 0" class="tile missing aside">{{
      connection?.obstacle?.type === 'source-range' ? 'No endpoint was picked' : noPodText
    }}</span>
    <span v-else-if="shown.length === 0 && !connection" class="tile missing aside">No pod is reached</span>
    <template v-if="gone?.owner">
      <span class="tile missing dnat">removed</span>
      <span class="owner"><ClientChip :client="gone.owner" lit /></span>
    </template>
    <MoreItems class="aside" :count="total - shown.length" label="Other endpoints">
      <template v-for="each in known" :key="each.text">
        <span v-if="!shown.includes(each)" class="owner"
          ><ClientChip v-if="each.owner" :client="each.owner" /><span class="fact">{{ each.text }}</span></span
        >
      </template>
      <button
        v-if="scene.rule && total > known.length"
        class="button"
        @click="navigation.selectObject(coreReference('Service', scene.rule.name))"
      >
        Open the Service for the rest
      </button>
    </MoreItems>
  </div>
</template>

<style scoped>
.endpoints {
  display: grid;
  grid-template-columns: subgrid;
  align-content: space-evenly;
  align-items: start;
  row-gap: 3px;
  min-height: 0;
}
.end {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  justify-items: start;
  gap: 3px;
}
.dnat {
  line-height: 16px;
  white-space: nowrap;
}
.owner {
  display: flex;
  align-items: center;
  gap: 6px;
  max-width: 100%;
}
.facts {
  display: flex;
  flex: none;
  gap: 4px;
}
.state:empty,
.endpoints:not(.roomy) .where {
  display: none;
}
.roomy > .dnat {
  margin-top: 6px;
  padding-block: 8px;
  text-align: center;
}
.roomy > .end > .owner {
  width: 100%;
  min-height: 46px;
}
.roomy > .end .pod-chip {
  display: grid;
  flex: 1;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 0 6px;
  min-height: 46px;
  padding-block: 4px;
}
.roomy > .end .pod-chip > :is(.short-name, .facts) {
  grid-column: 2;
}
.aside {
  grid-column: 2;
  justify-self: start;
}
@container picture (max-width: 1000px) {
  .where {
    display: none;
  }
}
/* The chip's mark tells the state too. */
@container picture (max-width: 760px) {
  .endpoints:not(.roomy) .facts {
    display: none;
  }
}
</style>
