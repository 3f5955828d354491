<script setup lang="ts">
import { Ban, HardDrive, MapPin, SprayCan, Tag } from '@lucide/vue'
import { computed } from 'vue'
import { keyOf, referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import PopoverButton from '../../shared/design/PopoverButton.vue'
import { isCordoned } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { zoneOf } from '../../shared/api/node-zone.ts'
import { ownLabelsOf, taintsOf, taintText } from './node-tags.ts'
import { characterWidth } from './pod-layout.ts'

/** Where a node is, what keeps pods off it, and what ties them to it. It stands on the node's lower edge. */
const props = defineProps<{ node: ApiObject | undefined; claims: readonly ObjectReference[]; width: number }>()
const navigation = useNavigation()
const taints = computed(() => taintsOf(props.node).map(taintText))
const labels = computed(() => ownLabelsOf(props.node))
const zone = computed(() => zoneOf(props.node))
const cordonText = 'cordoned'
/** The fullest words that fit: names, then counts, then only the numbers. */
const texts = computed(() => {
  const [claims, all] = [props.claims, taints.value]
  const cordon = isCordoned(props.node) ? cordonText : ''
  const count = ({ length }: readonly unknown[], noun: string): string => (length > 0 ? counted(length, noun) : '')
  const taint = all.length === 1 ? `taint ${all[0]}` : count(all, 'taint')
  const claim = claims.length === 1 ? claims[0]!.name : count(claims, 'claim')
  const label = labels.value.length === 1 ? labels.value[0]! : count(labels.value, 'label')
  const numbers = {
    cordon: '',
    zone: '',
    label: String(labels.value.length || ''),
    taint: String(all.length || ''),
    claim: String(claims.length || ''),
  }
  const widthOf = (text: string): number => (text ? text.length * characterWidth * 0.9 + 36 : 0)
  return (
    [
      { cordon, taint, claim },
      { cordon, taint, claim: count(claims, 'claim') },
      { cordon, taint: count(all, 'taint'), claim },
      { cordon, taint: count(all, 'taint'), claim: count(claims, 'claim') },
    ]
      .flatMap((each) => [label, count(labels.value, 'label'), numbers.label].map((text) => ({ ...each, label: text })))
      .concat({ cordon, taint: numbers.taint, claim: numbers.claim, label: numbers.label })
      .map((each) => ({ ...each, zone: zone.value }))
      .find((each) => Object.values(each).reduce((sum, text) => sum + widthOf(text), 0) <= props.width - 24) ?? numbers
  )
})
</script>

<template>
  <div class="tags">
    <span v-if="texts.zone" class="tag zone" :title="`Zone ${zone}`">
      <MapPin :size="12" aria-hidden="true" /><span class="visually-hidden">Zone </span>{{ zone }}
    </span>
    <span v-if="isCordoned(node)" class="tag cordon" title="Cordoned: it takes no new pods">
      <Ban :size="12" aria-hidden="true" /><span :class="{ 'visually-hidden': !texts.cordon }">{{ cordonText }}</span>
    </span>
    <button
      v-if="node && taints.length > 0"
      class="tag"
      data-map-item
      tabindex="-1"
      :aria-label="`Taints of ${node.metadata.name}: ${taints.join(', ')}`"
      :title="taints.map((each) => `Taint ${each}`).join('\n')"
      @click="navigation.selectObject(referenceTo(node))"
    >
      <SprayCan :size="12" aria-hidden="true" />{{ texts.taint }}
    </button>
    <button
      v-if="node && labels.length > 0"
      class="tag"
      data-map-item
      tabindex="-1"
      :aria-label="`Labels of ${node.metadata.name}: ${labels.join(', ')}`"
      :title="labels.map((each) => `Label ${each}`).join('\n')"
      @click="navigation.selectObject(referenceTo(node))"
    >
      <Tag :size="12" aria-hidden="true" />{{ texts.label }}
    </button>
    <span v-if="claims.length > 0" class="tag claims" :class="{ chosen: claims.some(navigation.isSelected) }">
      <HardDrive :size="12" aria-hidden="true" />
      <button
        v-if="claims.length === 1"
        data-map-item
        tabindex="-1"
        :aria-label="`PersistentVolumeClaim ${claims[0]!.name}`"
        :title="`PersistentVolumeClaim ${claims[0]!.namespace}/${claims[0]!.name}`"
        @click="navigation.selectObject(claims[0]!)"
      >
        {{ texts.claim }}
      </button>
      <PopoverButton v-else :text="texts.claim" label="Claims on this node">
        <ObjectLink v-for="each in claims" :key="keyOf(each)" :reference="each" qualified />
      </PopoverButton>
    </span>
  </div>
</template>

<style scoped>
.tags {
  position: absolute;
  z-index: 2;
  right: 12px;
  bottom: -10px;
  display: flex;
  gap: 4px;
}
.tag {
  display: flex;
  align-items: center;
  gap: 4px;
  height: 19px;
  padding: 0 7px;
  border: 1px solid var(--hairline-strong);
  border-radius: 10px;
  background: var(--depth-1);
  line-height: 17px;
  white-space: nowrap;
}
.cordon {
  border-color: var(--state-pending);
  font-weight: 600;
}
.zone,
.claims {
  color: var(--text-second);
}
.chosen,
.tag:not(.cordon, .zone):hover {
  border-color: var(--accent);
}
</style>
