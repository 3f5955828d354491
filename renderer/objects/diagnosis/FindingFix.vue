<script setup lang="ts">
import { computed, ref } from 'vue'
import { findingId, fixOf, remedyText } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { prose } from '../../../main/text/marked-text.ts'
import { useImages } from '../../shared/stores/images.ts'
import { fixAction, useNotice } from '../../shared/stores/notices.ts'
import AddonRemedy from '../../shell/addons/AddonRemedy.vue'
import CauseText from '../../shared/design/CauseText.vue'
import ChangeDiff from './ChangeDiff.vue'
import { isSearching, useChangeSearches } from './change-searches.ts'
import ChangeSearch from './ChangeSearch.vue'
import { isRunning, useFixTrials } from './fix-trials.ts'
import FixCommands from './FixCommands.vue'
import FixTrial from './FixTrial.vue'
import ImageRemedies from './ImageRemedies.vue'
import WaitActions from './WaitActions.vue'
import { isAvailable } from '../../shared/bridge/availability.ts'

/** A finding's fix. `brief` leaves out the offer to find the change. The slot holds further buttons. */
const props = defineProps<{ finding: Finding; brief?: boolean; isInInspector?: boolean }>()
const [images, trials, searches] = [useImages(), useFixTrials(), useChangeSearches()]

const fix = computed(() => fixOf(props.finding))
const change = computed(() => props.finding.history?.change)
const missing = computed(() => (props.finding.image ? images.missingFor(props.finding.image) : undefined))
const purpose = computed(() =>
  missing.value && fix.value.type !== 'undo' ? 'If the image name is wrong' : fix.value.purpose,
)

const request = computed(() => ({
  findingId: findingId(props.finding),
  commands: fix.value.commands.map(({ line }) => line),
}))
const trial = computed(() => trials.of(request.value))
useNotice(props.isInInspector ? 'inspector' : 'view', () =>
  trial.value?.state === 'applied' || trial.value?.state === 'not-applied' ? [fixAction(request.value.findingId)] : [],
)
const tryLabel = computed(() => (!trial.value ? 'Try the fix' : isRunning(trial.value) ? 'Cancel' : 'Try again'))
function tryOrCancel({ detail }: MouseEvent): void {
  // The second click of a double click must not cancel the first.
  if (detail > 1) return
  if (trial.value && isRunning(trial.value)) trials.cancel()
  else trials.start(request.value)
}

const search = computed(() => searches.of(request.value.findingId))
function searchOrCancel({ detail }: MouseEvent): void {
  if (detail > 1) return
  if (search.value && isSearching(search.value)) searches.cancel()
  else searches.start(request.value.findingId)
}

const open = ref<'diff' | 'undo'>()
const toggle = (part: 'diff' | 'undo'): void => void (open.value = open.value === part ? undefined : part)
</script>

<template>
  <div class="fix">
    <AddonRemedy v-if="finding.addon && isAvailable('addons.enable')" :name="finding.addon" />
    <p v-else-if="finding.remedy" class="selectable"><CauseText :text="remedyText(finding)!" /></p>
    <WaitActions v-if="finding.waitsFor" v-bind="finding.waitsFor" />
    <ImageRemedies v-if="missing && finding.remedy" :missing="missing" />
    <p><CauseText :text="prose`${purpose}${fix.type === 'undo' ? '.' : ':'}`" /></p>
    <FixCommands v-if="fix.type !== 'undo'" :commands="fix.commands" />
    <div class="actions">
      <button
        v-if="fix.type === 'undo' || fix.type === 'repair'"
        class="button"
        title="Runs it in a hidden branch. Your lab does not change."
        @click="tryOrCancel"
      >
        {{ tryLabel }}
      </button>
      <template v-if="fix.type === 'undo'">
        <button v-if="change?.fields.length" class="button" :aria-expanded="open === 'diff'" @click="toggle('diff')">
          Diff
        </button>
        <button class="button" :aria-expanded="open === 'undo'" @click="toggle('undo')">Undo…</button>
      </template>
      <slot />
      <button
        v-if="!brief || search"
        class="button"
        title="Runs your lab again in hidden branches, without some of your changes."
        @click="searchOrCancel"
      >
        {{ search && isSearching(search) ? 'Cancel the search' : 'Find the change' }}
      </button>
    </div>
    <template v-if="fix.type === 'undo'">
      <ChangeDiff v-if="open === 'diff' && change?.fields.length" :change="change" />
      <FixCommands
        v-if="open === 'undo'"
        :commands="fix.commands"
        role="group"
        aria-label="Commands that undo the change"
      />
    </template>
    <FixTrial :trial="trial" :fix="fix" @apply="trials.apply(request)" />
    <ChangeSearch :search="search" />
    <template v-if="missing && !finding.remedy">
      <p>If the image name is right:</p>
      <ImageRemedies :missing="missing" />
    </template>
  </div>
</template>

<style scoped>
.fix {
  /* Contains the trial's hidden live region. */
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
.button[aria-expanded='true'] {
  background: var(--depth-chosen);
}
/* In a narrow view, a command needs the width of the labels too. */
@container finding (width < 480px) {
  .commands,
  .diff,
  .trial {
    margin-left: calc(-1 * (var(--label-width) + var(--space-2)));
  }
}
</style>
