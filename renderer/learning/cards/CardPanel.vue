<script setup lang="ts">
import { CircleCheck, CircleX, WalletCards, X } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import type { RoundState } from '../../../preload/contract/cards.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useFieldReference } from '../../shared/stores/field-reference.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useAnswerPicture } from './answer-picture.ts'
import CardText from './CardText.vue'
import { useRemainder } from './round-clock.ts'
import { useRoundLayout } from './round-layout.ts'
import { inDays, scoreText, verdictText } from './text.ts'

const props = defineProps<{ round: RoundState }>()
const cards = useCards()
const fieldReference = useFieldReference()
const terminals = useTerminals()
const mainButton = useTemplateRef('mainButton')
const remainder = useRemainder(() => props.round)
useRoundLayout(() => props.round)
useAnswerPicture(() => props.round)

const result = computed(() => (props.round.phase === 'answered' ? props.round.results.at(-1) : undefined))
const canReveal = computed(() => props.round.phase === 'asking' && props.round.card?.canReveal === true)
const isPlacement = computed(() => props.round.options.kind === 'placement')
/** The next round stays with this one's subject while that has more cards. */
const nextSubject = computed(() => (props.round.remaining > 0 ? props.round.options.only : undefined))
const action = computed(() => {
  const { phase, isLast } = props.round
  if (phase === 'asking') return { title: 'Show the answer', run: cards.giveUp }
  if (phase === 'answered') return { title: isLast ? 'Finish the round' : 'Next card', run: cards.next }
  if (phase === 'finished' && isPlacement.value) return { title: 'Return to your lab', run: cards.close }
  if (phase === 'finished') return { title: 'Five more minutes', run: () => cards.start('timed', nextSubject.value) }
  return phase === 'failed' ? { title: 'Return to your lab', run: cards.close } : undefined
})

// Enter then goes on. Typed text still reaches the terminal.
watch(
  () => props.round.phase,
  (phase) => phase !== 'asking' && !terminals.isEditing && !overlay.value && mainButton.value?.focus(),
  { flush: 'post' },
)

provideCommands({
  'cards.next': { when: () => action.value !== undefined && !overlay.value, run: () => action.value?.run() },
  'cards.reveal': { when: () => canReveal.value && !overlay.value, run: cards.reveal },
})
</script>

<template>
  <section
    class="card"
    :class="{ passed: result?.passed && !result.helped, missed: result?.passed === false || result?.helped }"
    aria-label="Card"
    data-instructions
  >
    <component :is="result.passed ? CircleCheck : CircleX" v-if="result" class="mark" :size="22" aria-hidden="true" />
    <WalletCards v-else class="mark" :size="22" aria-hidden="true" />
    <div class="text" role="group" aria-label="Goal and result" aria-live="polite" tabindex="0">
      <template v-if="result">
        <p>
          <strong class="verdict">{{ verdictText(result) }}</strong>
          <CardText class="second" :text="result.goal" />
        </p>
        <pre v-if="result.manifest" class="manifest fact selectable" tabindex="0">{{ result.manifest }}</pre>
        <p>
          <button class="answer fact" title="Type this answer into the terminal" @click="terminals.type(result.answer)">
            {{ result.answer }}
          </button>
        </p>
        <p class="second"><CardText :text="result.note" /></p>
      </template>
      <template v-else-if="round.card">
        <p class="goal"><CardText :text="round.card.goal" /></p>
        <p v-if="round.card.feedback" class="second selectable">Not yet: {{ round.card.feedback }}</p>
        <p v-else class="second">
          You are on <span class="fact">controlplane</span>, in the namespace
          <span class="fact">{{ round.card.namespace }}</span>. Any command that does this passes.
        </p>
        <p v-if="round.card.expected" class="selectable">
          Expected: <span translate="no">{{ round.card.expected }}</span>
        </p>
        <button
          v-if="canReveal"
          class="button offer"
          title="The card then counts as passed with help, and comes back tomorrow"
          @click="cards.reveal()"
        >
          Help: show the value<kbd aria-hidden="true">{{ commandKeyText('cards.reveal') }}</kbd>
        </button>
        <button v-if="round.card.group === 'manifests'" class="button offer" @click="fieldReference.open()">
          Field reference<kbd aria-hidden="true">{{ commandKeyText('help.fields') }}</kbd>
        </button>
        <p v-if="round.notice" class="second">{{ round.notice }}</p>
      </template>
      <template v-else-if="round.phase === 'finished'">
        <p class="goal">{{ scoreText(round.results) }}</p>
        <button v-if="!isPlacement" class="button offer" @click="cards.close()">Return to your lab</button>
      </template>
      <p v-else-if="round.phase === 'failed'" class="goal">The round cannot go on. Your results so far are kept.</p>
      <p v-else class="goal second">
        {{ round.phase === 'starting' ? 'Starting a cluster for the cards…' : 'Setting up the next card…' }}
      </p>
      <p v-if="round.error" class="error selectable" role="alert">{{ round.error }}</p>
    </div>
    <div class="side">
      <div class="buttons">
        <button
          v-if="action"
          ref="mainButton"
          class="button"
          :class="{ primary: round.phase !== 'asking' && !(isPlacement && round.phase === 'finished') }"
          aria-keyshortcuts="Control+Enter Meta+Enter"
          @click="action.run()"
        >
          {{ action.title }}<kbd aria-hidden="true">{{ commandKeyText('cards.next') }}</kbd>
        </button>
        <button
          class="icon-button"
          aria-label="End the round"
          title="End the round, and return to your lab"
          @click="cards.close()"
        >
          <X :size="16" />
        </button>
      </div>
      <p v-if="round.card" class="second">
        <template v-if="result?.dueInDays">Back {{ inDays(result.dueInDays) }}</template>
        <template v-else
          >{{ isPlacement ? 'Placement test · card' : 'Card' }} {{ round.results.length + (result ? 0 : 1) }}</template
        >
        <template v-if="!result && round.card.minutes > 1"> · about {{ round.card.minutes }} minutes</template>
        <template v-if="remainder"> · {{ remainder }}</template>
      </p>
    </div>
  </section>
</template>

<style scoped>
.card {
  --tone: var(--accent);
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  width: 340px;
  padding: 20px 20px var(--space-3);
  border-left: 1px solid var(--hairline);
  background: var(--depth-1);
}
/* YAML must not wrap, because its indentation has meaning. */
.card:has(.manifest) {
  width: 420px;
}
.passed {
  --tone: var(--added);
}
.missed {
  --tone: var(--warning);
}
.mark {
  flex: none;
  margin-top: 3px;
  color: var(--tone);
}
.text {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr);
  grid-auto-rows: max-content;
  align-content: start;
  gap: var(--space-3);
  min-height: 0;
  overflow: auto;
  outline-offset: -2px;
  font-size: 14px;
  overflow-wrap: anywhere;
}
.goal {
  font-size: 17px;
  line-height: 1.4;
}
.verdict {
  display: block;
  margin-bottom: var(--space-1);
  font-size: 17px;
  color: var(--tone);
  font-weight: 600;
}
.answer {
  color: var(--text);
  font-weight: 600;
  text-align: left;
}
.answer:hover {
  text-decoration: underline;
}
.manifest {
  margin: 0;
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--depth-0);
  font-size: 13px;
  overflow-x: auto;
}
.offer {
  justify-self: start;
}
.error {
  color: var(--danger);
  white-space: pre-wrap;
}
.side {
  display: flex;
  flex: none;
  flex-direction: column-reverse;
  gap: var(--space-2);
}
.buttons > .icon-button {
  margin-left: auto;
}
.buttons {
  display: flex;
  align-items: center;
  gap: var(--space-1);
}
.button kbd {
  border-color: transparent;
  background: none;
  color: inherit;
}
</style>
