<script setup lang="ts">
import { computed, ref } from 'vue'
import { apiVersionOf, resourceName, useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { kindNames, rankedByName } from '../names.ts'
import { exampleFor, examples } from './catalogue.ts'
import { creatable, guessKind } from './kinds.ts'

/** Offers examples over a blank editor. It takes no focus, and a click beside its controls reaches the editor. */
const props = defineProps<{ fileName?: string | undefined }>()
const emit = defineEmits<{ choose: [resource: Resource] }>()
const discovery = useDiscovery()
const query = ref('')
/** The name of the resource that has the pointer or the focus. */
const pointed = ref<string>()

const word = computed(() => query.value.toLowerCase().replace(/\s/g, ''))
const kinds = computed(() => creatable(discovery.resources).sort((a, b) => a.kind.localeCompare(b.kind)))
const withExample = computed(() => kinds.value.filter((each) => exampleFor(each, discovery.resources)))
/** Of two kinds that match equally, the one with an example comes first. */
const searched = computed(() => [...new Set([...withExample.value, ...kinds.value])])
const guess = computed(() => guessKind(props.fileName ?? '', searched.value))
const shown = computed(() => {
  if (word.value) return rankedByName(searched.value, kindNames, word.value)
  return [...new Set([...(guess.value ? [guess.value] : []), ...withExample.value])]
})
const suggested = computed(() => (word.value ? shown.value[0] : guess.value))
const note = computed(() => {
  const resource = shown.value.find((each) => resourceName(each) === pointed.value) ?? suggested.value
  if (resource) return describe(resource)
  if (!discovery.loaded) return 'The examples appear when the API server has listed its kinds.'
  if (!word.value) return 'Or type or paste your own YAML above. Search to find any other kind.'
  const unserved = [...examples.values()].find(({ objects }) => objects[0]!.kind.toLowerCase().startsWith(word.value))
  return unserved
    ? `This cluster does not serve ${unserved.objects[0]!.kind}. ${unserved.needs}`
    : 'This cluster serves no kind with that name.'
})

function describe(resource: Resource): string {
  const example = exampleFor(resource, discovery.resources)
  return example?.summary ?? `Starts from the required fields of ${resource.kind} in ${apiVersionOf(resource)}.`
}

// A command or an add-on may have added kinds.
void discovery.refresh()
</script>

<template>
  <section class="example-picker" aria-label="Start from an example">
    <header>
      <h2>Start from an example</h2>
      <input
        v-model="query"
        class="field"
        type="search"
        placeholder="Find a kind"
        aria-label="Find a kind"
        maxlength="100"
        spellcheck="false"
        @keydown.enter.prevent="suggested && emit('choose', suggested)"
      />
    </header>
    <p class="second" role="status">{{ note }}</p>
    <div class="kinds" @pointerleave="pointed = undefined" @focusout="pointed = undefined">
      <button
        v-for="resource in shown"
        :key="resourceName(resource)"
        class="button"
        :class="{ primary: resource === suggested }"
        @click="emit('choose', resource)"
        @focus="pointed = resourceName(resource)"
        @pointerenter="pointed = resourceName(resource)"
      >
        {{ resource.kind }}
      </button>
    </div>
  </section>
</template>

<style scoped>
.example-picker {
  position: absolute;
  inset: 40px 0 0;
  display: flex;
  flex-direction: column;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-4) 0 40px;
  pointer-events: none;
}
header,
.kinds {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
h2 {
  margin-right: var(--space-2);
  font-size: var(--size-text);
  font-weight: 600;
}
/* The buttons must not move under the pointer when the note wraps. */
p {
  flex: none;
  height: 2lh;
  overflow: hidden;
}
.kinds {
  max-width: 900px;
  margin: -3px;
  padding: 3px 3px var(--space-2);
  overflow: auto;
}
input,
.kinds {
  pointer-events: auto;
}
</style>
