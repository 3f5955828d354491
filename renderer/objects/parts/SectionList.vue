<script setup lang="ts">
import type { Section } from './section.ts'
import SectionView from './SectionView.vue'

/** Has no element of its own, so the parent lays the sections out. */
defineProps<{ sections: readonly Section[] }>()
</script>

<template>
  <template v-for="(section, index) in sections" :key="`${index} ${section.title}`">
    <SectionView v-if="section.count > 0 || section.empty" :section="section" />
  </template>
</template>
