<script setup lang="ts">
import { computed, ref } from 'vue'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { useTime } from '../../../shared/stores/time.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { fieldVerdict, objectVerdict, type AuthoredLine } from './authors.ts'
import FieldTable from './FieldTable.vue'
import { useAuthors } from './use-authors.ts'

const props = defineProps<{ object: ApiObject }>()
const { full, lines, gaps, loading } = useAuthors(() => props.object)
const time = useTime()
const chosen = ref<string>()
const line = computed((): AuthoredLine | undefined =>
  chosen.value === undefined ? undefined : lines.value.find(({ steps }) => JSON.stringify(steps) === chosen.value),
)
const verdict = computed(() => {
  if (!full.value) return 'Its managers could not be read.'
  return line.value ? fieldVerdict(full.value, line.value, time.second) : objectVerdict(full.value, lines.value)
})
const responsible = computed(() => line.value?.origin?.responsible)
</script>

<template>
  <AnswerFrame :verdict="verdict" :loading="loading" :gaps="gaps">
    <p v-if="responsible" class="flow second">
      {{ responsible.kind }} <ObjectLink :reference="referenceTo(responsible)" />
    </p>
    <FieldTable :object="full ?? object" :lines="lines" @find="chosen = $event && JSON.stringify($event.steps)" />
  </AnswerFrame>
</template>
