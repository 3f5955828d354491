<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { computed, useTemplateRef } from 'vue'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../preload/contract/components.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'

/** Leads from a page of the guide to the dashboards of the components that it lights, and back to the map. */
const lesson = useLesson()
const navigation = useNavigation()
const subject = useSubject()
const row = useTemplateRef('row')
const components = computed(() =>
  lesson.litParts.filter((part): part is ComponentName => Object.hasOwn(componentDeclarations, part)),
)

function lookCloser(name: ComponentName): void {
  // A story that is playing would open the dashboard at another component's chapter.
  subject.release()
  navigation.goCloser({ view: viewOfComponent(name), path: [] })
}

function goBack(): void {
  // The button that has the focus is about to go.
  row.value?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus()
  subject.release()
  navigation.go('map')
}
</script>

<template>
  <div v-if="components.length > 0 || subject.component" ref="row" class="inside" role="group" aria-label="Look closer">
    <button v-if="subject.component" class="button" @click="goBack">
      <ArrowLeft :size="13" aria-hidden="true" />Back to the map
    </button>
    <span v-else aria-hidden="true">Look closer:</span>
    <button
      v-for="name in components"
      :key="name"
      class="button"
      :title="componentDeclarations[name].purpose"
      :aria-pressed="name === subject.component"
      @click="name === subject.component ? goBack() : lookCloser(name)"
    >
      {{ componentDeclarations[name].title }}
    </button>
  </div>
</template>

<style scoped>
.inside {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-2) 20px 0;
}
span {
  font-size: 14px;
  font-weight: 600;
}
[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
</style>
