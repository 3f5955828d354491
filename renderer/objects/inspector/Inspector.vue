<script setup lang="ts">
import { Maximize2, Minimize2, X } from '@lucide/vue'
import { useTemplateRef } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ObjectInspector from './ObjectInspector.vue'
import ProcessInspector from './ProcessInspector.vue'

const navigation = useNavigation()
const object = useTemplateRef('object')

function toggleFilled(): void {
  if (navigation.filled) navigation.filled = undefined
  else if (object.value?.showsYaml) navigation.fillWithYaml()
  else navigation.filled = 'inspector'
}
</script>

<template>
  <div class="inspector" :class="{ filled: navigation.filled }">
    <div class="bar">
      <button
        v-if="navigation.filled !== 'yaml'"
        class="icon-button"
        aria-label="Fill the view"
        :aria-pressed="!!navigation.filled"
        :title="navigation.filled ? 'Show beside the view' : 'Fill the view'"
        @click="toggleFilled"
      >
        <component :is="navigation.filled ? Minimize2 : Maximize2" :size="14" />
      </button>
      <button
        class="icon-button close"
        aria-label="Close the inspector"
        title="Close (Esc)"
        @click="navigation.clear()"
      >
        <X :size="16" />
      </button>
    </div>
    <template v-if="navigation.selection">
      <ObjectInspector
        v-if="navigation.selection.type === 'object'"
        ref="object"
        :key="JSON.stringify(navigation.selection.reference)"
        :reference="navigation.selection.reference"
      />
      <ProcessInspector v-else :key="navigation.selection.processId" :process-id="navigation.selection.processId" />
    </template>
  </div>
</template>

<style scoped>
.inspector {
  position: relative;
  display: flex;
  flex-direction: column;
  height: 100%;
  container: inspector / inline-size;
}
.bar {
  position: absolute;
  z-index: 3;
  top: 3px;
  right: 6px;
  display: flex;
}
.icon-button {
  width: 24px;
  height: 24px;
}
</style>
