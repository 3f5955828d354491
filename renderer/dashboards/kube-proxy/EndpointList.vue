<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { verdictAt } from '../../../preload/contract/network-wording.ts'
import type { RuleEndpoint } from '../../../preload/contract/topics/node-network.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ClientChip from '../node/ClientChip.vue'
import { coreReference } from '../node/story.ts'
import { firstWith } from '../node/use-choice.ts'
import { useRows } from '../node/use-rows.ts'
import type { Playback } from '../picture/use-playback.ts'
import PacketHeader from './PacketHeader.vue'
import PolicyGate from './PolicyGate.vue'
import type { Scene } from './proxy-scene.ts'
import { endpointOf } from './proxy-story.ts'

/** A rule's endpoints, or the destination of a connection that needed no rule. */
const props = defineProps<{ scene: Scene; machine: string; playback: Playback; loss: string | undefined }>()
const navigation = useNavigation()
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
const isLit = (each: RuleEndpoint): boolean => props.scene.id !== '' && each === (taken.value ?? each)
defineExpose({ shown, isLit })
</script>

<template>
  <div ref="list" class="endpoints" role="group" aria-label="Endpoints" data-part="endpoints">
    <template v-for="each in shown" :key="each.text">
      <span
        class="tile dnat"
        :class="{ lit: isLit(each) && playback.reached(scene.rule ? 3 : 1) }"
        :data-anchor="`dnat ${each.text}`"
      >
        <template v-if="scene.rule"
          ><span class="second">Send to </span><span class="fact">{{ each.text }}</span></template
        >
        <template v-else>not rewritten</template>
      </span>
      <div class="end">
        <span class="owner" :data-anchor="`pod ${each.text}`">
          <ClientChip
            v-if="each.owner"
            :client="each.owner"
            :lit="each === taken && playback.reached(playback.steps.length - 1)"
          />
          <span v-else class="tile missing">no pod has this IP</span>
          <span v-if="each.owner?.pod" class="third where">{{
            each.owner.machine === machine ? 'this node' : each.owner.machine
          }}</span>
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
      connection?.obstacle?.type === 'source-range' ? 'No endpoint was picked' : 'No usable endpoints'
    }}</span>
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
.where {
  flex: none;
}
.aside {
  grid-column: 2;
  justify-self: start;
}
@container picture (max-width: 1000px) {
  .where,
  .dnat .second {
    display: none;
  }
}
</style>
