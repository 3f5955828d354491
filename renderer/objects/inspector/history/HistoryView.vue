<script setup lang="ts">
import { Maximize2 } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import { objectKeyOf } from '../../../../main/api/machinery/component-record.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { compacted } from '../../../../main/explain/story/storyboard/life/compact.ts'
import { rowsMax } from '../../../../main/explain/story/storyboard/rows.ts'
import type { Resource } from '../../../shared/api/discovery.ts'
import { isAvailable, isOffered } from '../../../shared/bridge/availability.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { usePlayer } from '../../../shared/stores/player.ts'
import { questionsFor } from '../../answers/answers.ts'
import DiagnosisGate from '../../diagnosis/DiagnosisGate.vue'
import LifePicture from '../../life/LifePicture.vue'
import { useLife } from '../../life/use-life.ts'
import PartialNotice from '../../parts/PartialNotice.vue'
import EditList from './EditList.vue'
import RevisionList from './RevisionList.vue'

/** What changed in a workload's rollout, the picture of an object's recent life, and its diffs. */
const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean }>()
defineEmits<{ ask: [id: string] }>()
const navigation = useNavigation()
const player = usePlayer()
const compactRows = 9
const { life, gaps } = useLife(
  () => props.object,
  () => (navigation.filled ? rowsMax : compactRows),
)
const board = computed(() => life.value && (navigation.filled ? life.value.board : compacted(life.value.board)))
const answer = computed(() => (props.gone ? undefined : questionsFor(props.object).find((each) => each.isInHistory)))
/** At full size, the part that the user has asked to see comes first. */
const isLifeFirst = computed(() => navigation.filled && !navigation.question)
const [answerPart, lifePart] = [useTemplateRef('answer-part'), useTemplateRef('life-part')]
watch(
  () => navigation.filled,
  (filled) => filled && (isLifeFirst.value ? lifePart : answerPart).value?.scrollIntoView({ block: 'start' }),
  { flush: 'post' },
)

function openStory(): void {
  const key = objectKeyOf(props.object.kind, props.object)
  navigation.clear()
  player.open(key)
}
</script>

<template>
  <section v-if="answer" ref="answer-part" class="answer" :aria-label="answer.question" tabindex="-1">
    <div class="bar">
      <h2 class="heading">{{ answer.question }}</h2>
      <button
        v-if="!navigation.filled"
        class="icon-button"
        aria-label="Compare at full size"
        title="Compare at full size"
        @click="$emit('ask', answer.id)"
      >
        <Maximize2 :size="13" />
      </button>
    </div>
    <component :is="answer.component" :key="object.metadata.uid" :object="object" />
  </section>
  <section ref="life-part" class="recent" :class="{ first: isLifeFirst }" :aria-busy="life === undefined" tabindex="-1">
    <DiagnosisGate>
      <div class="bar">
        <h2 class="heading">Recent life</h2>
        <button v-if="isOffered('observe.story')" class="button" title="Who acted, and why" @click="openStory">
          Open its story
        </button>
        <button
          v-if="!navigation.filled"
          class="icon-button"
          aria-label="Look closer"
          title="Look closer"
          @click="navigation.filled = 'inspector'"
        >
          <Maximize2 :size="13" />
        </button>
      </div>
      <LifePicture v-if="board" class="picture-room" :board="board" />
      <p v-else class="third">{{ life === null ? 'No version of it is known at this time.' : 'Reading…' }}</p>
      <PartialNotice :gaps="gaps" />
    </DiagnosisGate>
  </section>
  <RevisionList v-if="isAvailable('etcd.history')" :object="object" :resource="resource" :gone="gone" />
  <div v-else-if="life" class="edits"><EditList :edits="life.edits" /></div>
</template>

<style scoped>
.answer,
.recent,
.edits {
  flex: none;
  padding: var(--space-2) var(--space-4);
}
.answer,
.recent {
  border-bottom: 1px solid var(--hairline);
  outline: none;
}
.first {
  order: -1;
}
.bar {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
h2 {
  flex: 1;
}
.bar .button {
  min-height: 24px;
}
.icon-button {
  width: 24px;
  height: 24px;
}
.picture-room {
  margin-inline: calc(-1 * var(--space-2));
}
</style>
