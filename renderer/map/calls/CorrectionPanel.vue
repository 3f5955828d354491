<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { callId, nameIn, type Application } from '../../../main/explain/application/application.ts'
import type { Correction } from '../../../preload/contract/picture.ts'
import { useKeptPicture } from '../../shared/stores/kept-picture.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import SidePanel from '../canvas/SidePanel.vue'
import AddCall from './AddCall.vue'
import { correctionTexts } from './call-text.ts'

const props = defineProps<{ application: Application }>()
const kept = useKeptPicture()
const navigation = useNavigation()
const heading = useTemplateRef('heading')

const rows = computed(() => {
  const drawn = new Set(props.application.calls.map(({ id }) => id))
  return kept.corrections.toReversed().map((correction) => {
    const { from, to, type, port, protocol = 'TCP' } = correction
    const id = callId(from, to)
    const facts = [
      correctionTexts[type],
      port && `${port}/${protocol}`,
      type !== 'hidden' && !drawn.has(id) && 'not in the picture now',
    ]
    return {
      id,
      correction,
      isDrawn: drawn.has(id),
      title: `${nameIn(from)} → ${nameIn(to)}`,
      text: facts.filter(Boolean).join(', '),
    }
  })
})

function takeBack(correction: Correction): void {
  // The focused button is about to go.
  heading.value?.focus()
  void kept.takeBack(correction)
}
</script>

<template>
  <SidePanel label="Correct the picture">
    <div class="body">
      <p>Add a call that only the code knows. To hide a call or leave it out of policy drafts, choose its line.</p>
      <AddCall :cards="application.cards" />
      <h3 ref="heading" tabindex="-1">Your corrections</h3>
      <p class="second">
        {{ rows.length === 0 ? 'None yet.' : '' }}
        {{ kept.isStored ? 'The lab keeps them.' : 'On a real cluster they are not saved.' }} They change no object.
      </p>
      <ul aria-live="polite">
        <li v-for="{ id, correction, isDrawn, title, text } in rows" :key="id">
          <div>
            <button
              v-if="isDrawn"
              class="link"
              @click="navigation.go('map', 'application', 'call', correction.from, correction.to)"
            >
              {{ title }}
            </button>
            <p v-else>{{ title }}</p>
            <p class="second">{{ text }}</p>
          </div>
          <button class="button" :aria-label="`Take back ${title}`" @click="takeBack(correction)">Take back</button>
        </li>
      </ul>
    </div>
  </SidePanel>
</template>

<style scoped>
.body,
ul {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  margin: 0;
  padding: 0;
}
.body {
  padding: 12px 14px;
  overflow: auto;
}
h3 {
  margin-top: 10px;
  outline: none;
  font-size: var(--size-text);
}
.link {
  color: var(--accent-text);
  text-align: left;
}
.link:hover {
  text-decoration: underline;
}
li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: 8px;
  overflow-wrap: anywhere;
}
</style>
