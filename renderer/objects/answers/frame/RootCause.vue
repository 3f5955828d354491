<script setup lang="ts">
import { findingId } from '../../../../main/explain/diagnosis/brief.ts'
import { useNotice } from '../../../shared/stores/notices.ts'
import CauseText from '../../../shared/design/CauseText.vue'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import SuspectList from '../../diagnosis/SuspectList.vue'

/** An answer's last link: why, and what to edit. */
const props = defineProps<{ cause: Diagnosis }>()
useNotice('inspector', () => [{ findingId: findingId(props.cause) }])
</script>

<template>
  <div class="tile stack selectable" role="group" aria-label="Root cause">
    <p><CauseText :text="cause.cause" /></p>
    <SuspectList v-if="cause.suspects?.length" :suspects="cause.suspects" />
  </div>
</template>
