<script setup lang="ts">
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import LifePicture from './LifePicture.vue'
import { useLife } from './use-life.ts'

/** The pods' rows of a workload's life, under a picture that already shows their owners. */
const props = defineProps<{ object: ApiObject }>()
const { life } = useLife(
  () => props.object,
  () => 7,
)
const board = computed(
  () => life.value && { ...life.value.board, rows: life.value.board.rows.filter(({ isChild }) => isChild) },
)
</script>

<template>
  <div><LifePicture v-if="board?.rows.length" :board="board" /></div>
</template>
