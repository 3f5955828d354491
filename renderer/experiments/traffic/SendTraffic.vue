<script setup lang="ts">
import { Send } from '@lucide/vue'
import { computed } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { sendTraffic, targetOf } from './actions.ts'

/** Renders nothing where traffic cannot be sent. */
const props = defineProps<{ reference: ObjectReference }>()
const target = computed(() => (isAvailable('traffic.start') ? targetOf(props.reference) : undefined))
</script>

<template>
  <button
    v-if="target"
    class="button"
    :title="`Send requests to ${target.kind} ${target.name} at a steady rate`"
    @click="sendTraffic(target)"
  >
    <Send :size="12" aria-hidden="true" />Send traffic
  </button>
</template>
