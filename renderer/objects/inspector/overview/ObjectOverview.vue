<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { Resource } from '../../../shared/api/discovery.ts'
import { isOffered } from '../../../shared/bridge/availability.ts'
import { useCountdowns } from '../../../shared/stores/countdowns.ts'
import type { Filled } from '../../../shared/stores/navigation.ts'
import { hasUsage } from '../../answers/answers.ts'
import { pictureOf } from '../../pictures/pictures.ts'
import CountdownRow from '../CountdownRow.vue'
import { hasFiles } from '../has-files.ts'
import QuestionList from '../QuestionList.vue'
import FoldedEntry from './FoldedEntry.vue'
import ObjectFacts from './ObjectFacts.vue'

/** What will happen to an object next, the entries that lead closer, and its facts. */
const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean; hasFinding: boolean }>()
defineEmits<{ ask: [id: string]; fill: [part: Filled] }>()
const showsQuestions = defineModel<boolean>('showsQuestions', { required: true })
const countdowns = useCountdowns()
const pending = computed(() => {
  const { name, namespace = '' } = props.object.metadata
  return countdowns.of(`${props.object.kind}/${namespace}/${name}`)
})
const picture = pictureOf(props.object)
const isCommonNoun = ['Pod', 'Node', 'Namespace'].includes(typeOf(props.object))
const noun = isCommonNoun ? props.object.kind.toLowerCase() : props.object.kind
/** The facts would repeat a finding in Kubernetes' words, so they fold below one, unless the user is using them. */
const wantsFacts = ref(false)
const isFolded = computed(() => props.hasFinding && !wantsFacts.value)
</script>

<template>
  <div class="overview">
    <template v-if="!gone">
      <CountdownRow v-for="countdown in pending" :key="countdown.event" :countdown="countdown" />
      <div class="entries">
        <FoldedEntry v-if="picture" data-entry="picture" title="Look closer" @click="$emit('fill', 'picture')">
          {{ picture.title }}
        </FoldedEntry>
        <FoldedEntry
          v-if="hasFiles(object) && isOffered('observe.files')"
          title="Look closer"
          @click="$emit('fill', 'files')"
        >
          Files
        </FoldedEntry>
        <FoldedEntry v-if="hasUsage(object)" title="Look closer" @click="$emit('ask', 'usage')"
          >Usage over time</FoldedEntry
        >
        <FoldedEntry data-entry="questions" :aria-expanded="showsQuestions" @click="showsQuestions = !showsQuestions">
          Ask a question about this {{ noun }}
        </FoldedEntry>
        <QuestionList v-if="showsQuestions" class="questions" :object="object" @ask="$emit('ask', $event)" />
        <FoldedEntry v-if="hasFinding" data-entry="facts" :aria-expanded="wantsFacts" @click="wantsFacts = !wantsFacts">
          Its settings, status and related objects
        </FoldedEntry>
      </div>
    </template>
    <FoldedEntry v-else-if="hasUsage(object)" title="Look closer" @click="$emit('ask', 'usage')"
      >Usage over time</FoldedEntry
    >
    <ObjectFacts
      :folded="isFolded"
      :object="object"
      :resource="resource"
      :gone="gone"
      @focusin="wantsFacts = !isFolded"
    />
  </div>
</template>

<style scoped>
.overview,
.entries {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
}
.overview {
  gap: var(--space-2);
}
.questions {
  margin: 0 0 var(--space-1) 5px;
}
</style>
