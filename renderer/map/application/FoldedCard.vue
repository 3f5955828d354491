<script setup lang="ts">
import { computed } from 'vue'
import type { Card } from '../../../main/explain/application/application.ts'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { place, type Rect } from '../canvas/geometry.ts'
import { placeholderCount, podsText } from './card-words.ts'
import './card.css'
import PodMarks from './PodMarks.vue'
import { applicationPlace } from './route.ts'
import { vDraws } from '../../shared/design/v-draws.ts'
import { draws } from './card-of.ts'

/** The healthy cards of a namespace, as one. */
const props = defineProps<{ members: readonly Card[]; rect: Rect; isLit: boolean }>()
const navigation = useNavigation()
const namespace = computed(() => props.members[0]?.namespace ?? '')
const pods = computed(() => props.members.flatMap((card) => card.pods))
const workloads = computed(() => props.members.filter(({ type }) => type === 'workload').length)
const title = computed(() =>
  workloads.value > 0
    ? counted(workloads.value, 'workload')
    : counted(props.members.length, namespace.value ? 'object' : 'host'),
)
const placeholders = computed(() => placeholderCount({ pods: pods.value }))
const others = computed(() => (workloads.value > 0 ? props.members.length - workloads.value : 0))
</script>

<template>
  <div class="application-card" :class="{ lit: isLit }" :style="place(rect)">
    <button
      v-draws="(reference) => members.some((card) => draws(card, reference))"
      class="body"
      data-map-item
      tabindex="-1"
      :aria-label="`Open ${namespace || 'the hosts beyond the cluster'}: ${title}, ${podsText({ pods })}`"
      @click="navigation.goCloser(applicationPlace('in', namespace || '*'))"
    >
      <b class="row">{{ title }}</b>
      <span class="row">
        <PodMarks :pods="pods" :max="0" /><span v-if="placeholders" class="second clip">{{
          counted(placeholders, 'placeholder')
        }}</span
        ><span v-if="others" class="second clip">+{{ counted(others, 'other') }}</span>
      </span>
    </button>
  </div>
</template>

<style scoped>
.application-card .body {
  padding-block: 2px;
  box-shadow:
    3px 3px 0 -1px var(--depth-1),
    3px 3px 0 var(--hairline-strong);
  cursor: zoom-in;
}
</style>
