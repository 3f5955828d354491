<script setup lang="ts">
import { Lightbulb } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { prose, withFullStop } from '../../../main/text/marked-text.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { troubleOfHint, useNotice } from '../../shared/stores/notices.ts'
import { useOpenedFiles } from '../../objects/editor/opened-files.ts'
import HintLine from './HintLine.vue'
import UnsavedLine from './UnsavedLine.vue'
import { isAvailable } from '../../shared/bridge/availability.ts'

/** The status region is always there, so that a screen reader hears it change. */
const hints = useHints()
const commands = useCommands()
const isRepeat = useNotice('hint', () => troubleOfHint(hints.current))
const keys = commandKeyText('terminal.correct')
const withheld = 'the corrected command, which holds a secret value'
// It needs the diagnoses, which a new terminal should not wait for.
const ConsequenceLine = defineAsyncComponent(() => import('./ConsequenceLine.vue'))

const openKindConfig = (text: string): void =>
  void call('files.openText', { text, name: 'kind create cluster' }).catch(reportFailure('Nothing was opened'))

/** The name of a line in a file is a link to it. */
const parts = computed(() => {
  const { text = '', place } = hints.current ?? {}
  return place?.file ? { link: place.name, rest: prose`: ${withFullStop(place.mistake)}` } : { rest: text }
})
function openPlace(): void {
  const place = hints.current?.place
  if (place?.file) useOpenedFiles().open(place.file, place.line)
}

const lastChange = computed(() => commands.all.find(({ changed }) => changed))
/** The last change from before this window opened, which is no news. */
const earlierId = ref(lastChange.value?.id)
watch(
  () => commands.isLoaded,
  () => (earlierId.value = lastChange.value?.id),
)
</script>

<template>
  <div role="status" aria-label="Hint">
    <UnsavedLine />
    <!-- Only this line can type a correction, so that stays when another place explains the mistake. -->
    <HintLine
      v-if="hints.current && (!isRepeat || hints.current.correction)"
      :key="hints.current.id"
      :text="isRepeat ? '' : parts.rest"
      :link="parts.link"
      @follow="openPlace"
      @dismiss="hints.dismiss()"
    >
      <template #mark><Lightbulb :size="14" /></template>
      <button
        v-if="hints.current.correction"
        class="correction"
        :title="`Type ${hints.current.hasSecrets ? withheld : hints.current.correction}`"
        @click="hints.typeCorrection()"
      >
        <kbd>{{ keys }}</kbd> <span class="second">types</span>
        <span v-if="hints.current.hasSecrets" class="words">{{ withheld }}</span>
        <bdi v-else class="fact words">{{ hints.current.correction }}</bdi>
      </button>
      <button v-if="hints.current.kindConfig" class="correction" @click="openKindConfig(hints.current.kindConfig)">
        <span class="words">Create the lab…</span>
      </button>
    </HintLine>
    <ConsequenceLine
      v-if="hints.isOn && isAvailable('observe.evidence') && lastChange && lastChange.id !== earlierId"
      :key="lastChange.id"
      :command="lastChange"
    />
  </div>
</template>

<style scoped>
.correction {
  display: flex;
  align-items: baseline;
  gap: 6px;
  max-width: 100%;
  white-space: nowrap;
}
.correction kbd {
  flex: none;
}
.correction .words {
  overflow: hidden;
  color: var(--accent);
  text-overflow: ellipsis;
}
.correction:hover .words {
  text-decoration: underline;
}
</style>
