<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { Application } from '../../../main/explain/application/application.ts'
import { applicationKinds } from '../../../main/explain/application/build.ts'
import { reviewedApplicationOf } from '../../../main/explain/application/reviewed.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { paced } from '../../objects/diagnosis/paced.ts'
import { useSnapshot } from '../../objects/diagnosis/use-snapshot.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import ApplicationCanvas from './ApplicationCanvas.vue'
import { isFailing } from './call-words.ts'

/** The application that a manifest would make. Its objects do not exist yet, so nothing in it opens. */
const props = defineProps<{ objects: readonly ApiObject[] }>()
const { snapshot, loading } = useSnapshot(applicationKinds)
const canvas = useTemplateRef('canvas')
const application = paced(1_000, (): Application | undefined => {
  try {
    return loading.value ? undefined : reviewedApplicationOf(snapshot, props.objects)
  } catch {
    // An object in a new namespace has not been validated.
    return undefined
  }
})
const lines = computed(() => canvas.value?.lines ?? [])
</script>

<template>
  <figure class="manifest-picture" aria-label="The application that the manifest makes">
    <EmptyState v-if="loading" title="Reading the cluster" busy />
    <EmptyState v-else-if="!application" title="These objects could not be drawn"
      >One of them may be invalid.</EmptyState
    >
    <ApplicationCanvas
      v-else-if="application.cards.length > 0"
      ref="canvas"
      :application="application"
      scope="review"
    />
    <EmptyState v-else title="It has no workload, Service or route" />
    <figcaption class="second">
      <span
        v-for="{ line, call, text } in lines"
        :key="line.id"
        :class="isFailing(call) ? 'failing' : 'visually-hidden'"
        >{{ text }}.
      </span>
      {{ canvas?.leftOut.join(' · ') }}
    </figcaption>
  </figure>
</template>

<style scoped>
.manifest-picture {
  display: grid;
  grid-template-rows: minmax(0, 1fr) auto;
  height: 56vh;
  min-height: 220px;
  margin: 0;
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
figcaption {
  max-height: 3lh;
  padding: 0 var(--space-3);
  overflow: auto;
}
.failing {
  color: var(--danger);
}
</style>
