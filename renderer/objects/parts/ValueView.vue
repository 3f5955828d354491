<script setup lang="ts">
import { computed, inject, ref } from 'vue'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { countText } from '../../../main/text/number.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import { absenceKey } from './context.ts'
import LongText from './LongText.vue'
import LabelledMeter from './LabelledMeter.vue'
import SecretValue from './SecretValue.vue'
import TimeText from './TimeText.vue'
import type { Value } from './value.ts'

const props = defineProps<{ value: Value }>()
const cluster = useCluster()
const absenceOf = inject(absenceKey, undefined)
const limit = ref(12)
const rich = computed(() => (typeof props.value === 'object' ? props.value : undefined))
const absence = computed(() => rich.value?.type === 'link' && absenceOf?.(rich.value.reference))
const health = computed(() => (rich.value?.type === 'object' ? cluster.health(rich.value.object) : undefined))
const plain = computed(() => (typeof props.value === 'object' ? '' : String(props.value ?? '')))
</script>

<template>
  <span v-if="!rich" class="fact"><LongText :text="plain" /></span>
  <template v-else-if="rich.type === 'link'">
    <span v-if="absence" :class="absence">
      <span class="fact selectable">{{ rich.text ?? rich.reference.name }}</span>
      {{ absence === 'optional' ? 'not found (optional)' : 'not found' }}
    </span>
    <ObjectLink v-else class="whole" :reference="rich.reference" :text="rich.text ?? rich.reference.name" />
  </template>
  <span v-else-if="rich.type === 'object'" class="marked">
    <StateMark :mark="health!.mark" :label="health!.sentence" :size="10" />
    <ObjectLink class="whole" :reference="referenceTo(rich.object)" :text="rich.object.metadata.name" />
  </span>
  <span v-else-if="rich.type === 'words'" :class="rich.mark ? 'marked' : 'second'">
    <StateMark v-if="rich.mark" :mark="rich.mark" :size="10" /><span><LongText :text="rich.text" /></span>
  </span>
  <TimeText v-else-if="rich.type === 'time'" :timestamp="rich.timestamp" :brief="rich.brief" />
  <LabelledMeter v-else-if="rich.type === 'meter'" :bar="rich" />
  <div v-else-if="rich.type === 'identifier'" class="fact clip selectable" :title="rich.text">{{ rich.text }}</div>
  <span v-else-if="rich.type === 'kind'" class="kind third"><BreakableText :text="rich.text" /></span>
  <SecretValue v-else-if="rich.type === 'secret'" class="block" :text="rich.text" />
  <div v-else-if="rich.type === 'code'" class="block fact"><LongText :text="rich.text" /></div>
  <div v-else-if="'items' in rich" :class="rich.type">
    <div v-for="(item, index) in rich.items.slice(0, limit)" :key="index"><ValueView :value="item" /></div>
    <button v-if="rich.items.length > limit" class="more" @click="limit += 100">
      {{ countText(rich.items.length - limit) }} more
    </button>
  </div>
</template>

<style scoped>
.whole {
  vertical-align: baseline;
  overflow: visible;
  overflow-wrap: anywhere;
  white-space: normal;
}
.required {
  color: var(--danger);
}
.optional {
  color: var(--text-third);
}
.marked {
  display: inline-flex;
  align-items: baseline;
  gap: 6px;
}
.marked > svg {
  translate: 0 1px;
}
.block {
  padding: 4px var(--space-2);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-2);
  white-space: pre-wrap;
}
.inline,
.chips {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 6px;
}
.chips {
  gap: 3px;
}
.chips > div {
  padding: 0 5px;
  border-radius: 4px;
  background: color-mix(in srgb, var(--text) 8%, transparent);
}
.lines {
  display: grid;
  gap: 2px;
}
.more {
  color: var(--accent-text);
}
</style>
