<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { answers, questionsFor, type Answer } from '../answers/answers.ts'

/** An object's questions, above or beside the slot. An answer takes the slot's place. */
const props = defineProps<{ object: ApiObject; gone: boolean }>()
const navigation = useNavigation()
const questions = computed(() => (props.gone ? [] : questionsFor(props.object)))
/** Stays open when its question stops applying, as when a Pending pod starts. */
const chosen = computed(() => answers.find(({ id }) => id === navigation.question))
const open = computed(() => (props.gone ? undefined : chosen.value))
const expanded = ref(false)
const shownCount = computed(() => (expanded.value || questions.value.length <= 4 ? Infinity : 3))
const pane = useTemplateRef('pane')

async function focus(selector: string): Promise<void> {
  await nextTick()
  pane.value?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
}

function show(answer?: Answer): void {
  void focus(answer ? '.answer' : `[data-question="${chosen.value?.id}"]`)
  navigation.question = answer?.id
  pane.value!.scrollTop = 0
}

function expand(): void {
  void focus(`[data-question="${questions.value[shownCount.value]!.id}"]`)
  expanded.value = true
}
</script>

<template>
  <div ref="pane" class="pane" :class="{ answering: open }">
    <nav v-if="questions.length" aria-label="Questions">
      <button
        v-for="(each, index) in questions"
        :key="each.id"
        :data-question="each.id"
        :class="{ pressing: each.pressing?.(object), extra: index >= shownCount }"
        :aria-current="each === open"
        @click="show(each)"
      >
        {{ each.question }}
      </button>
      <button v-if="questions.length > shownCount" class="more" @click="expand">
        {{ questions.length - shownCount }} more questions
      </button>
    </nav>
    <section v-if="open" class="answer" :aria-label="open.question" tabindex="-1">
      <h2 class="question">
        <button class="icon-button" aria-label="Return to the Overview" title="Overview" @click="show()">
          <ArrowLeft :size="15" /></button
        >{{ open.question }}
      </h2>
      <component :is="open.component" :key="`${open.id} ${object.metadata.uid}`" :object="object" />
    </section>
    <div v-else class="content"><slot /></div>
  </div>
  <slot v-if="!open" name="footer" />
</template>

<style scoped>
.pane {
  position: relative;
  flex: 1;
  min-height: 80px;
  padding: var(--space-2) var(--space-4) var(--space-4);
  overflow: auto;
}
nav {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
  margin-bottom: 10px;
}
nav button {
  padding: 2px 8px;
  border: 1px solid var(--hairline-strong);
  border-radius: 11px;
  background: var(--depth-2);
}
nav button:hover {
  border-color: var(--accent);
}
nav .pressing {
  border-color: var(--accent);
  color: var(--accent-text);
  font-weight: 600;
}
nav .more {
  border-color: transparent;
  background: none;
  color: var(--accent-text);
}
.answer {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  outline: none;
}
.question {
  display: flex;
  align-items: center;
  margin: -4px 0 -8px -7px;
}
/* In a short window the actions scroll with the facts, and do not take their room. */
@media (max-height: 560px) {
  .pane {
    flex: 1 0 auto;
  }
}
@container inspector (width < 760px) {
  .extra,
  .answering nav {
    display: none;
  }
}
@container inspector (width >= 760px) {
  .pane {
    display: flex;
    align-items: flex-start;
    gap: var(--space-5);
    padding-top: var(--space-3);
  }
  .answer,
  .content {
    flex: 1;
    min-width: 0;
  }
  nav {
    position: sticky;
    top: 0;
    display: grid;
    width: 204px;
  }
  nav button {
    padding: 4px 8px;
    border-radius: var(--radius);
  }
  nav [aria-current='true'] {
    border-color: var(--accent);
    background: var(--depth-chosen);
  }
  .more {
    display: none;
  }
}
</style>
