<script setup lang="ts">
import { Database, Maximize2 } from '@lucide/vue'
import { computed } from 'vue'
import type { Call, Card } from '../../../main/explain/application/application.ts'
import { textWidth } from '../../../main/explain/story/storyboard/text-width.ts'
import FittedName from '../../shared/design/FittedName.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { showRehearseMenu } from '../../shared/stores/rehearsal.ts'
import { place, type Rect } from '../canvas/geometry.ts'
import { cardColour } from './card-colour.ts'
import {
  cardText,
  claimsText,
  configurationText,
  keepsData,
  kindOf,
  placeholderCount,
  podsText,
  serviceText,
  serviceWidthOf,
} from './card-words.ts'
import './card.css'
import HubMarks from './HubMarks.vue'
import { marksWidthOf, type Hub } from './hubs.ts'
import { serviceIndent } from './layout/shape.ts'
import PodMarks from './PodMarks.vue'
import { closeUpPlace } from './route.ts'
import { vDraws } from '../../shared/design/v-draws.ts'
import { draws } from './card-of.ts'

/** A workload, an entry, or a Service or resource without pods. A low card leaves out what does not fit whole. */
const props = defineProps<{ card: Card; rect: Rect; isLit: boolean; hubs: readonly Hub[] }>()
const emit = defineEmits<{ open: [call: Call] }>()
const navigation = useNavigation()

const room = computed(() => props.rect.width - 22)
const isTall = computed(() => props.rect.height >= 70)
const kind = computed(() => kindOf(props.card))
const hasKindAbove = computed(() => textWidth(props.card.name, true) + textWidth(kind.value) + 6 <= room.value)
const marksWidth = computed(() => marksWidthOf(props.card.id, props.hubs))
const serviceRoom = computed(() => props.rect.width - 2 * serviceIndent - marksWidth.value)
const service = computed(() => {
  const { card } = props
  const fits = serviceWidthOf(serviceText(card)) <= serviceRoom.value
  return serviceText(card, fits || card.services[0]?.reference.name !== card.name)
})
const edge = computed(() => {
  const { hosts, services, reference } = props.card
  if (hosts.length > 0) return { reference: reference!, label: hosts.join(', '), title: hosts.join('\n') }
  const titles = services.map((each) => `Service ${each.reference.name} (${each.type}) ${each.ports.join(', ')}`)
  return services[0] && { ...services[0], label: `Service ${serviceText(props.card)}`, title: titles.join('\n') }
})
const claims = computed(() => (keepsData(props.card) ? claimsText(props.card) : ''))
const isPlaceholder = computed(() => placeholderCount(props.card) > 0)
/** In a low card, trouble or "placeholder" takes the room of the claims' size. */
const isCrowded = computed(() => !isTall.value && (props.card.trouble !== undefined || isPlaceholder.value))
const claimsWidth = computed(() => (claims.value ? 22 + (isCrowded.value ? 0 : textWidth(claims.value)) : 0))
const marksMax = computed(() => (isCrowded.value ? 1 : Math.min(10, Math.floor((room.value - claimsWidth.value) / 15))))
const words = computed(() => {
  const { card } = props
  if (card.trouble !== undefined) return card.trouble
  const marks = card.pods.length <= marksMax.value ? card.pods.length * 15 : 70
  const left = isTall.value ? room.value : room.value - marks - claimsWidth.value - 6
  if (isPlaceholder.value) {
    const whole = card.note ? `placeholder, ${card.note}` : podsText(card)
    return textWidth(whole) <= left ? whole : 'placeholder'
  }
  const all = [
    card.note,
    !hasKindAbove.value && kind.value,
    ...(isTall.value ? [configurationText(card), card.pods.length > 0 && podsText(card)] : []),
  ]
  return all.find((text) => text && textWidth(text) <= left) || ''
})

const goCloser = (): void => props.card.reference && navigation.goCloser(closeUpPlace(props.card.reference))
function choose(): void {
  const { reference } = props.card
  if (reference && navigation.isSelected(reference)) goCloser()
  else if (reference) navigation.selectObject(reference)
}
</script>

<template>
  <div
    class="application-card"
    :class="[card.type, { lit: isLit, placeholder: isPlaceholder, failed: card.mark === 'failed' }]"
    :style="[place(rect), card.type === 'workload' && card.mark !== 'failed' ? { '--colour': cardColour(card) } : {}]"
    :data-card="card.id"
  >
    <button
      v-draws="(reference) => draws(card, reference)"
      class="body"
      data-map-item
      tabindex="-1"
      :aria-label="cardText(card)"
      :title="cardText(card)"
      @click="choose"
      @contextmenu="card.reference && showRehearseMenu($event, card.reference)"
    >
      <span class="row">
        <b v-if="textWidth(card.name, true) <= room" class="clip">{{ card.name }}</b>
        <b v-else class="name"><FittedName :name="card.name" /></b>
        <span v-if="hasKindAbove" class="second end">{{ kind }}</span>
      </span>
      <span class="row">
        <PodMarks v-if="card.pods.length > 0" :pods="card.pods" :max="marksMax" />
        <StateMark v-else-if="card.trouble" :mark="card.mark" :size="13" />
        <span v-if="!isTall" class="clip" :class="card.trouble ? 'trouble' : 'second'">{{ words }}</span>
        <span v-if="claims" class="second end claims"><Database :size="14" />{{ isCrowded ? '' : claims }}</span>
      </span>
      <span v-if="isTall" class="row">
        <span class="clip" :class="card.trouble ? 'trouble' : 'second'">{{ words }}</span>
      </span>
    </button>
    <button
      v-if="edge"
      class="service-name fact clip"
      :class="{ chosen: edge.reference !== card.reference && navigation.isSelected(edge.reference) }"
      data-map-item
      tabindex="-1"
      :style="{ maxWidth: `${serviceRoom}px` }"
      :aria-label="edge.label"
      :title="edge.title"
      @click="navigation.selectObject(edge.reference)"
    >
      {{ service }}
    </button>
    <HubMarks v-if="marksWidth > 0" :card="card" :hubs="hubs" @open="emit('open', $event)" />
    <button
      v-if="card.reference"
      class="closer"
      tabindex="-1"
      :aria-label="`Look closer at ${card.name}`"
      title="Look closer (or choose the card again)"
      @click="goCloser"
    >
      <Maximize2 :size="12" />
    </button>
  </div>
</template>

<style scoped>
.failed {
  --colour: var(--danger);
}
.failed .body {
  border-width: 2px;
  padding-inline: 9px;
}
.placeholder .body,
.service .body,
.external .body {
  border-style: dashed;
}
.name {
  display: flex;
  min-width: 0;
}
.end {
  flex: none;
  margin-left: auto;
}
.claims {
  display: flex;
  align-items: center;
  gap: 3px;
}
.trouble {
  color: var(--warning);
}
.failed .trouble {
  color: var(--danger);
}
.service-name,
.closer {
  position: absolute;
  border: 1px solid var(--colour, var(--hairline-strong));
  border-radius: 10px;
  background: var(--depth-1);
  cursor: pointer;
}
.service-name {
  top: -11px;
  left: 8px;
  height: 20px;
  padding: 0 8px;
  font-size: 13px;
}
.service-name:hover,
.service-name.chosen {
  border-color: var(--accent);
}
.closer {
  right: -8px;
  bottom: -8px;
  display: none;
  padding: 5px;
  cursor: zoom-in;
}
.application-card:is(:hover, :focus-within) .closer {
  display: flex;
}
</style>
