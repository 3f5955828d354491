<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { counted } from '../../../main/text/number.ts'
import { requestsOf } from '../../shared/api/node-fill.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import PodChip from '../picture/PodChip.vue'
import PodRequests from './PodRequests.vue'
import { fitsNowhere, waitReasons } from './standing.ts'

/** Why one pod has no node, and the pods that wait for other reasons. */
const props = defineProps<{ pod: Pod; waiting: readonly Pod[] }>()
const listedMax = 20
const reasons = computed(() => waitReasons(props.pod))
const others = computed(() => {
  const byReason = groupBy(props.waiting, (pod) => [waitReasons(pod).join('. ')])
  return [...byReason].filter(([reason]) => reason !== reasons.value.join('. '))
})
const otherCount = computed(() => others.value.reduce((sum, [, pods]) => sum + pods.length, 0))
</script>

<template>
  <PodRequests
    :class="{ broken: fitsNowhere(pod) }"
    :pod="keyOf(pod)"
    :milli-cpu="requestsOf(pod).cpu"
    :memory="requestsOf(pod).memory"
  >
    <span class="second">Why it has no node</span>
    <p v-for="reason in reasons" :key="reason" class="reason" data-part="reason">{{ reason }}</p>
    <MoreItems
      :count="otherCount"
      :text="`${counted(otherCount, 'pod')} with another reason`"
      label="Other reasons"
      data-part="reason"
    >
      <template v-for="[reason, pods] in others" :key="reason">
        <b>{{ counted(pods.length, 'pod') }}. {{ reason }}</b>
        <PodChip v-for="each in pods.slice(0, listedMax)" :key="keyOf(each)" :pod="keyOf(each)" mark="pending" />
      </template>
    </MoreItems>
  </PodRequests>
</template>

<style scoped>
.reason {
  overflow-wrap: anywhere;
}
</style>
