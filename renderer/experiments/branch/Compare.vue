<script setup lang="ts">
import EmptyState from '../../shared/design/EmptyState.vue'
import ComparisonView from './ComparisonView.vue'
import { useBranches } from '../../shared/stores/branches.ts'

const branches = useBranches()
</script>

<template>
  <ComparisonView v-if="branches.branch" :key="branches.branch.kubeconfigPath" :shown="branches.branch.shown" />
  <EmptyState v-else title="There is no branch to compare">
    Choose a moment on the timeline, and then Branch from here.
  </EmptyState>
</template>
