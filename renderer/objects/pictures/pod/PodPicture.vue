<script setup lang="ts">
import { computed } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { usePictureParts } from '../../../shared/stores/picture-parts.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import CommandPart from './CommandPart.vue'
import type { PartName } from './concerns.ts'
import { chosenContainer } from './containers.ts'
import ContainerStrip from './ContainerStrip.vue'
import ImagePart from './ImagePart.vue'
import InputsPart from './InputsPart.vue'
import { podModel } from './pod-model.ts'
import './pod.css'
import ResourcesPart from './ResourcesPart.vue'
import TerminationPart from './TerminationPart.vue'
import TimelinePart from './TimelinePart.vue'
import { usePodFacts } from './use-pod-facts.ts'

const props = defineProps<{ object: ApiObject }>()
const { facts, loading, gaps } = usePodFacts(() => props.object)
const chosen = computed(() => {
  const { uid, name } = chosenContainer.value ?? {}
  return uid === props.object.metadata.uid ? name : undefined
})
const choose = (name: string): void => void (chosenContainer.value = { uid: props.object.metadata.uid, name })
const model = computed(() => podModel(facts.value, chosen.value))
const isFocus = (...parts: PartName[]): boolean => parts.some((part) => part === model.value?.focus)
const isProbed = computed(() => {
  const { startupProbe, livenessProbe, readinessProbe } = model.value?.opened.spec ?? {}
  return Boolean(startupProbe ?? livenessProbe ?? readinessProbe) && !isFocus('environment', 'mounts')
})
const lessonParts = usePictureParts()
/** Its parts are separate cards, so those that a lesson leaves out give up their room. */
const explained = computed(() => lessonParts.shown?.split(' '))
const shows = (...parts: PartName[]): boolean => parts.some((part) => explained.value?.includes(part) ?? true)
</script>

<template>
  <ObjectPicture
    class="pod-picture"
    :object="object"
    :label="`Inside pod ${object.metadata.name}`"
    :verdict="model?.verdict.text ?? 'The pod has no containers.'"
    :mark="model?.verdict.mark"
    :finding="facts.finding"
    :loading="loading"
    :gaps="gaps"
  >
    <div v-if="model" class="inside" :class="{ whole: !explained }">
      <ContainerStrip :pod="facts.pod" :model="model" @open="choose" />
      <TerminationPart v-if="model.termination" class="focus" :steps="model.termination.steps" />
      <div v-if="shows('image', 'command', 'resources')" class="row start">
        <ImagePart
          v-if="shows('image')"
          :class="{ focus: isFocus('image') }"
          :container="model.opened"
          :node="facts.pod.spec?.nodeName"
        />
        <CommandPart v-if="shows('command')" :class="{ focus: isFocus('command') }" :container="model.opened" />
        <ResourcesPart v-if="shows('resources')" :class="{ focus: isFocus('resources') }" :container="model.opened" />
      </div>
      <div class="row life" :class="{ probed: isProbed }">
        <InputsPart
          v-if="shows('environment', 'mounts')"
          :class="{ focus: isFocus('environment', 'mounts') }"
          :pod="facts.pod"
          :container="model.opened"
          :refresh="model.refresh"
          :rooms="model.termination ? 3 : 6"
        />
        <TimelinePart
          v-if="shows('runs', 'probes')"
          :class="{ focus: isFocus('runs', 'probes') }"
          :facts="facts"
          :container="model.opened"
        />
      </div>
    </div>
  </ObjectPicture>
</template>

<style scoped>
.inside,
.row {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 4px;
}
.whole {
  margin-block: -4px;
}
@container picture (min-width: 700px) {
  .row {
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
  .whole .start {
    grid-template-columns: minmax(0, 10fr) minmax(0, 11fr) minmax(0, 9fr);
  }
}
/* Side by side, paths and values would be cut. */
@container picture (width < 1000px) {
  .life {
    grid-auto-flow: row;
  }
}
@container picture (min-width: 1000px) {
  .whole .life {
    grid-template-columns: minmax(0, 8fr) minmax(0, 7fr);
  }
  .whole .probed {
    grid-template-columns: minmax(0, 7fr) minmax(0, 8fr);
  }
}
@media (min-width: 1700px) and (min-height: 900px) {
  @container picture (min-width: 1000px) {
    .whole {
      margin-block: 0;
      line-height: 1.5;
    }
    .whole,
    .row {
      gap: var(--space-2);
    }
  }
}
</style>
