<script setup lang="ts">
import CauseText from '../../diagnosis/CauseText.vue'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import SuspectList from '../../diagnosis/SuspectList.vue'

/** An answer's last link: why, and what to edit. */
defineProps<{ cause: Diagnosis }>()
</script>

<template>
  <div class="tile stack selectable" role="group" aria-label="Root cause">
    <p><CauseText :text="cause.cause" /></p>
    <SuspectList v-if="cause.suspects?.length" :suspects="cause.suspects" />
  </div>
</template>
