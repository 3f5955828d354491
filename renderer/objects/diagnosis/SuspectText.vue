<script setup lang="ts">
import type { Suspect } from '../../../preload/contract/finding.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'

/** An object or file, with its field and value. Inside a button it must not be `linked`. */
defineProps<{ suspect: Suspect; linked?: boolean }>()
</script>

<template>
  <span class="suspect">
    <template v-if="'kind' in suspect.target">
      {{ suspect.target.kind }}
      <ObjectLink v-if="linked" :reference="suspect.target" />
      <bdi v-else class="fact">{{ suspect.target.name }}</bdi>
      <template v-if="suspect.target.namespace"> in {{ suspect.target.namespace }}</template>
    </template>
    <template v-else
      ><bdi class="fact">{{ suspect.target.path }}</bdi> on {{ suspect.target.machine }}</template
    >
    <template v-if="suspect.field">
      ·
      <bdi class="fact"
        >{{ suspect.field }}{{ suspect.value === undefined ? '' : ': '
        }}<mark v-if="suspect.value !== undefined">{{ suspect.value }}</mark></bdi
      >
    </template>
  </span>
</template>

<style scoped>
.suspect {
  overflow-wrap: anywhere;
}

.suspect :deep(.link) {
  vertical-align: bottom;
}

mark {
  background: none;
  color: var(--text);
  font-weight: 600;
}
</style>
