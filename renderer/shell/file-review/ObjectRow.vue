<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import ChangeNews from '../../objects/editor/ChangeNews.vue'
import { diffLines } from '../../objects/editor/diff-lines.ts'
import DiffLines from '../../objects/editor/DiffLines.vue'
import { userFields, yamlOf, type Manifest } from '../../objects/editor/manifest.ts'
import type { ReviewedChange } from '../../objects/editor/use-review.ts'
import type { TextMask } from '../../../main/api/machinery/masking/text-mask.ts'
import { maskedData } from '../../../main/explain/objects/secret-mask.ts'
import SecretsButton from '../../shared/components/SecretsButton.vue'
import StateMark from '../../shared/design/StateMark.vue'

const props = defineProps<{ object: Manifest; change: ReviewedChange | undefined; isHook: boolean; masked: TextMask }>()
const isOpen = ref(false)
const showsSecrets = ref(false)
const plain = computed(() => {
  const { target, result } = props.change ?? {}
  const live = target?.live
  return { file: props.object, before: live && userFields(live), after: result && userFields(result) }
})
const hidden = computed(() => maskedData(plain.value, props.masked))
const shown = computed(() => (showsSecrets.value ? plain.value : hidden.value))
const lines = computed(() => {
  const { before, after } = shown.value
  return before && after ? diffLines(yamlOf(before), yamlOf(after)) : []
})
const message = computed(() => {
  const whole = props.change?.outcome === 'Not checked' ? undefined : props.change?.message
  const text = whole && (showsSecrets.value ? whole : props.masked(whole))
  return text && text.length > 1_000 ? `${text.slice(0, 1_000)}…` : text
})
const name = computed(() => {
  const { metadata } = props.change?.target?.object ?? props.object
  const { namespace, name, generateName } = metadata as Manifest['metadata'] & { generateName?: string }
  return `${namespace && namespace !== 'default' ? `${namespace}/` : ''}${name ?? `${generateName}…`}`
})
const isRejected = computed(() => props.change?.outcome === 'Rejected')
// An object that waits for its namespace or its definition will be created too, so that needs no explanation here.
const outcome = computed(() => {
  if (props.isHook) return 'Hook'
  return props.change?.outcome === 'Not checked' ? 'Create' : props.change?.outcome
})
</script>

<template>
  <li>
    <button class="head" :aria-expanded="isOpen" @click="isOpen = !isOpen">
      <span class="second">{{ object.kind }}</span>
      <span class="fact name">{{ name }}</span>
      <span class="outcome" :class="{ rejected: isRejected }">
        <StateMark v-if="isRejected" mark="failed" />{{ outcome }}
      </span>
      <span class="toggle">YAML<ChevronRight :size="14" aria-hidden="true" /></span>
    </button>
    <p v-if="message" class="message selectable" :class="{ rejected: isRejected }">
      {{ message }}
    </p>
    <ChangeNews class="news" :news="change?.news.map((each) => masked(each)) ?? []" />
    <div v-if="isOpen" class="yaml selectable">
      <SecretsButton v-if="hidden !== plain" v-model="showsSecrets" class="reveal" />
      <template v-if="change?.outcome === 'Update'">
        <p class="second">Changes to the live object</p>
        <DiffLines :lines="lines" />
        <p class="second">In the file</p>
      </template>
      <pre class="fact">{{ yamlOf(shown.file) }}</pre>
    </div>
  </li>
</template>

<style scoped>
li + li {
  border-top: 1px solid var(--hairline);
}
.head {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
  width: 100%;
  padding: 7px var(--space-3);
  outline-offset: -2px;
}
.head:hover {
  background: var(--depth-hover);
}
.head > :not(.name) {
  flex: none;
  max-width: 45%;
}
.name {
  flex: 1;
}
.outcome,
.toggle {
  display: flex;
  align-items: center;
  align-self: center;
  gap: 4px;
  font-size: var(--size-text);
}
.toggle {
  margin-left: var(--space-2);
  color: var(--text-second);
}
[aria-expanded='true'] .toggle svg {
  transform: rotate(90deg);
}
.message {
  padding: 0 var(--space-3) var(--space-2);
  color: var(--warning);
  font-size: var(--size-text);
}
.news {
  padding-inline: var(--space-3);
}
.rejected {
  color: var(--danger);
}
.yaml {
  padding: var(--space-2) 0;
  background: var(--depth-0);
}
.yaml :deep(.line.fact) {
  font-size: var(--size-text);
}
.yaml p,
pre {
  margin: 0;
  padding: var(--space-1) var(--space-4);
  white-space: pre-wrap;
}
.reveal {
  margin-left: 16px;
}
</style>
