<script setup lang="ts">
import type { UseView } from '../../../preload/contract/topics/node-work.ts'
import TrendLine from '../now/TrendLine.vue'
import { millicoresText } from './use-figures.ts'

defineProps<{ view: UseView }>()
</script>

<template>
  <TrendLine :view="view" heading="CPU of all containers" field="sum" :format="millicoresText" />
</template>
