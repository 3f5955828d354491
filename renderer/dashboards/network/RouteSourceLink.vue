<script setup lang="ts">
import { computed } from 'vue'
import type { RouteSource } from '../../../preload/contract/topics/routing.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { referenceOfSource } from './route-request.ts'

const props = defineProps<{ source: RouteSource }>()
const reference = computed(() => referenceOfSource(props.source))
const name = computed(() => [props.source.namespace, props.source.name].filter(Boolean).join('/'))
</script>

<template>
  <span class="source">
    <span class="second">{{ source.kind }}</span>
    <ObjectLink v-if="reference" :reference="reference" :text="name" />
    <span v-else class="fact">{{ name }}</span>
    <span v-if="source.field" class="fact third">{{ source.field }}</span>
  </span>
</template>

<style scoped>
.source {
  display: inline-flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 6px;
  max-width: 100%;
}
</style>
