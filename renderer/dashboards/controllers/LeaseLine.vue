<script setup lang="ts">
import { computed } from 'vue'
import { machineOfIdentity } from '../../shared/stores/leader.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { counted } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'

/** The holder of the controller manager's leader election Lease. Renders nothing without leader election. */
const props = defineProps<{ processId: string }>()
const { value } = useTopic(() => props.processId, 'leader-election')
const lease = computed(() => value.value?.lease)
const since = computed(() => Date.parse(lease.value?.acquireTime ?? ''))
</script>

<template>
  <p v-if="lease?.holderIdentity" class="third lease">
    Lease kube-system/kube-controller-manager: held by
    <span class="fact">{{ machineOfIdentity(lease.holderIdentity) }}</span>
    <template v-if="!Number.isNaN(since)">
      since <span class="fact">{{ clockText(since) }}</span></template
    >, for {{ counted(lease.leaseDurationSeconds ?? 0, 'second') }} at a time,
    {{ counted(lease.leaseTransitions ?? 0, 'leader transition') }}
  </p>
</template>
