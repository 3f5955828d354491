<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { countText } from '../../../../main/text/number.ts'
import { isWithin } from './field.ts'
import { yamlLines, yamlLinesMax } from './yaml-lines.ts'

/** An object's YAML, with the lines of the field `lit` marked and in view. */
const props = defineProps<{ object: ApiObject; lit: string | undefined }>()
defineEmits<{ point: [path: string | undefined] }>()
const lines = computed(() => yamlLines(props.object))
const isLit = (path: string): boolean => props.lit !== undefined && isWithin(path, props.lit)
const isUnset = computed(() => props.lit !== undefined && !lines.value.some(({ path }) => isLit(path)))
const list = useTemplateRef('list')
watch(
  () => [props.lit, props.object.metadata.uid],
  () => {
    const line = list.value?.querySelector<HTMLElement>('.lit')
    if (list.value && line && !list.value.matches(':hover')) list.value.scrollTop = line.offsetTop - 48
  },
  { flush: 'post', immediate: true },
)
</script>

<template>
  <section class="field-yaml fact" aria-label="YAML">
    <p class="title second clip">
      {{ isUnset ? `${lit} is not set` : `${object.kind} ${object.metadata.name}` }}
    </p>
    <div ref="list" class="lines selectable" tabindex="0" @pointerleave="$emit('point', undefined)">
      <div
        v-for="({ text, path }, index) in lines"
        :key="index"
        :class="{ lit: isLit(path) }"
        @pointerenter="$emit('point', path)"
        v-text="text"
      />
      <p v-if="lines.length >= yamlLinesMax" class="third">The first {{ countText(yamlLinesMax) }} lines</p>
    </div>
  </section>
</template>

<style scoped>
.field-yaml {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  border-left: 1px solid var(--hairline);
  background: var(--depth-0);
}
.title {
  padding: 3px var(--space-2);
  border-bottom: 1px solid var(--hairline);
}
.lines {
  position: relative;
  overflow: auto;
  white-space: pre;
}
.lines > * {
  width: fit-content;
  min-width: 100%;
  padding: 0 var(--space-2);
}
.lit {
  background: var(--accent-quiet);
}
</style>
