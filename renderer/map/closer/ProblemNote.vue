<script setup lang="ts">
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import type { Diagnosis } from '../../../main/explain/diagnosis/diagnosis.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ReasonLabel from '../../objects/diagnosis/ReasonLabel.vue'
import { useNotice } from '../../shared/stores/notices.ts'

/** A problem of the drawn objects. Its label stays when another place gives the cause. */
const props = defineProps<{ problem: Diagnosis }>()
const isRepeat = useNotice('picture', () => [{ findingId: findingId(props.problem) }])
</script>

<template>
  <button><ReasonLabel :finding="problem" /><CauseText v-if="!isRepeat" :text="problem.cause" /></button>
</template>
