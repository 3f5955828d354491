<script setup lang="ts">
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import PartialNotice from '../../parts/PartialNotice.vue'
import FieldTable from './FieldTable.vue'
import { useAuthors } from './use-authors.ts'

/** For the YAML tab, which a lesson does not hide. */
const props = defineProps<{ object: ApiObject }>()
const { full, lines, gaps } = useAuthors(() => props.object)
</script>

<template>
  <PartialNotice :gaps="gaps" />
  <p v-if="full && !('managedFields' in full.metadata)" class="second">
    This object has no record of its fields' managers.
  </p>
  <FieldTable :object="full ?? object" :lines="lines" />
</template>
