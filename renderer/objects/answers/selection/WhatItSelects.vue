<script setup lang="ts">
import { computed, toRaw } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { selectionOf } from '../../candidates/selections.ts'
import { useLists } from '../../parts/use-lists.ts'
import SelectionAnswer from './SelectionAnswer.vue'

const props = defineProps<{ object: ApiObject }>()
const time = useTime()
const { reader, loading, gaps } = useLists()
const selection = computed(() => selectionOf(toRaw(props.object), reader, time.moment()))
</script>

<template>
  <SelectionAnswer :selection="selection" :loading="loading" :gaps="gaps" />
</template>
