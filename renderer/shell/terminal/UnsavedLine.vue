<script setup lang="ts">
import { FilePen } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { code, prose } from '../../../main/text/marked-text.ts'
import { drafts, type Draft } from '../../objects/editor/drafts.ts'
import { useFileContents } from '../../objects/editor/file-contents.ts'
import { fileName, fileOf } from '../../objects/editor/file-source.ts'
import { useOpenedFiles } from '../../objects/editor/opened-files.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import HintLine from './HintLine.vue'
import { mayRead } from './may-read.ts'

/** Warns while the typed line, or else the last one that ran, reads a file that has unsaved changes in the editor. */
const [shells, terminals, contents, opened] = [useShells(), useTerminals(), useFileContents(), useOpenedFiles()]
const isDismissed = ref(false)
/** Only the drafts that the last line has missed. An edit that began afterwards is no reason to warn. */
const missed = ref<readonly string[]>([])

const readBy = (line: string): Draft[] =>
  [...drafts.values()].filter((draft) => {
    const file = fileOf(draft)
    return file !== undefined && mayRead(line, file.path)
  })
watch(
  () => shells.lastRun,
  (run) => {
    missed.value = readBy(run?.text ?? '').map(({ name }) => name)
    isDismissed.value = false
  },
)
const unsaved = computed(
  () =>
    readBy(shells.prompts.get(terminals.activeId)?.line?.text ?? '')[0] ??
    readBy(shells.lastRun?.text ?? '').find(({ name }) => missed.value.includes(name)),
)
watch(unsaved, (draft) => draft || (missed.value = []))

/** The editor explains a save that fails. */
function save(draft: Draft): void {
  contents.save(draft).then(terminals.focus, () => opened.open(fileOf(draft)!))
}
</script>

<template>
  <HintLine
    v-if="unsaved && !isDismissed"
    :text="
      prose`${code(fileName(fileOf(unsaved)!))} has unsaved changes in the editor. Commands read the file without them.`
    "
    @dismiss="isDismissed = true"
  >
    <template #mark><FilePen :size="14" /></template>
    <button class="link" @click="save(unsaved)">Save it</button>
  </HintLine>
</template>

<style scoped>
.link {
  color: var(--accent);
}
.link:hover {
  text-decoration: underline;
}
</style>
