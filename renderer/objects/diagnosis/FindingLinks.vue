<script setup lang="ts">
import { computed } from 'vue'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import ShowCallButton from '../../shared/components/ShowCallButton.vue'
import { openFiles } from '../../shared/stores/open-files.ts'

/** The buttons that lead to the pictures of a finding's call and of its refusal. */
const props = defineProps<{ finding: Finding }>()
const callKey = computed(() => {
  const { call, callKey: own } = props.finding
  return call && !['api', 'eviction', 'url'].includes(call.failure.type) ? call.id : own
})
</script>

<template>
  <ShowCallButton v-if="callKey" :call-key="callKey" />
  <button
    v-if="finding.refusal && isAvailable('observe.files')"
    class="button"
    @click="openFiles(finding.refusal.pod, finding.refusal)"
  >
    Show in Files
  </button>
</template>
