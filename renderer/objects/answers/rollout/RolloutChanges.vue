<script setup lang="ts">
import { computed, ref, type WritableComputedRef } from 'vue'
import { formatYaml } from '../../../../main/api/machinery/codec/yaml-format.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { isAvailable, isOffered } from '../../../shared/bridge/availability.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import { diffLines } from '../../editor/diff-lines.ts'
import DiffLines from '../../editor/DiffLines.vue'
import { factList } from '../../parts/section.ts'
import { valueAt } from '../../../../main/explain/objects/field-path.ts'
import SectionList from '../../parts/SectionList.vue'
import { useLists } from '../../parts/use-lists.ts'
import { age, inline, lines, linkTo, statusLink, words } from '../../parts/value.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { changeText } from './changes.ts'
import { rolloutRevisions, type RolloutRevision } from './revisions.ts'
import { useProgress } from './use-progress.ts'

const props = defineProps<{ object: ApiObject }>()
const navigation = useNavigation()
const terminals = useTerminals()
const { reader, loading, gaps } = useLists()
const revisions = computed(() => rolloutRevisions(props.object, reader))
const progress = useProgress(() => props.object, reader)
const verdict = computed(() => {
  const [newest, previous] = revisions.value
  return newest && previous ? `${changeText(previous, newest)} ${progress.value.sentence}` : progress.value.sentence
})

/** Follows the newest revisions until the user picks one. */
function choice(fallback: number): WritableComputedRef<RolloutRevision | undefined> {
  const uid = ref<string>()
  return computed({
    get: () => revisions.value.find(({ source }) => source.metadata.uid === uid.value) ?? revisions.value[fallback],
    set: (revision) => (uid.value = revision?.source.metadata.uid),
  })
}
const from = choice(1)
const to = choice(0)
const changes = computed(() =>
  from.value && to.value ? diffLines(formatYaml(from.value.template), formatYaml(to.value.template)) : [],
)
const numberOf = (revision: RolloutRevision): string =>
  `${revision.number}${revision === revisions.value[0] ? ' (current)' : ''}`
const isPaused = computed(() => valueAt(props.object, 'spec.paused') === true)
const undo = computed(() => {
  const target = [from.value, to.value].find((each) => each !== revisions.value[0])
  if (!target || !isAvailable('api.request') || isPaused.value) return undefined
  const { kind, metadata } = props.object
  const flags = { '-n': metadata.namespace, '--to-revision=': target.number }
  return {
    number: target.number,
    command: buildCommand('kubectl rollout undo', [`${kind.toLowerCase()}/${metadata.name}`], flags),
  }
})
const sections = computed(() =>
  revisions.value.map((revision) =>
    factList(`Revision ${numberOf(revision)}`, [
      { label: 'Images', value: lines(revision.template.spec?.containers?.map(({ image }) => image)) },
      { label: 'Change cause', value: words(revision.cause) },
      {
        label: 'Pods',
        value:
          lines(revision.pods.map(statusLink)) ??
          words(reader.listOf('Pod', props.object.metadata.namespace) ? 'None' : 'Unknown'),
      },
      {
        label: revision.source.kind,
        value: inline(linkTo(revision.source), age(revision.source.metadata.creationTimestamp)),
      },
      { label: 'Earlier numbers', value: revision.formerly },
    ]),
  ),
)
</script>

<template>
  <AnswerFrame :verdict="verdict" :mark="progress.mark" :loading="loading" :gaps="gaps">
    <p v-if="isPaused" class="second">While the rollout is paused, edits make no revision, and it cannot be undone.</p>
    <div class="rollout">
      <div v-if="from && to" class="comparison">
        <div class="row">
          <span class="second">Revision</span>
          <select v-model="from" class="field" aria-label="Compare from revision">
            <option v-for="each in revisions" :key="each.source.metadata.uid" :value="each">
              {{ numberOf(each) }}
            </option>
          </select>
          <span class="third" aria-hidden="true">→</span>
          <select v-model="to" class="field" aria-label="Compare to revision">
            <option v-for="each in revisions" :key="each.source.metadata.uid" :value="each">
              {{ numberOf(each) }}
            </option>
          </select>
        </div>
        <div v-if="changes.length" class="diff selectable" role="group" aria-label="Changes to the pod template">
          <DiffLines :lines="changes" />
        </div>
        <p v-else class="second">The pod templates are the same.</p>
        <div v-if="undo" class="row">
          <button
            v-if="isOffered('terminal.open')"
            class="button"
            title="Types the command into the terminal"
            @click="terminals.type(undo.command)"
          >
            Undo to {{ undo.number }}
          </button>
          <CommandHint class="command" wrap copy-only :command="undo.command" />
        </div>
      </div>
      <p v-else-if="to" class="second">
        {{
          to.number > 1
            ? 'The earlier revisions are no longer kept; revisionHistoryLimit sets how many are.'
            : 'This is the first revision. A change to the pod template makes the next one; scaling does not.'
        }}
      </p>
      <p v-else-if="!gaps.length" class="second">Its controller has made no revision yet.</p>
      <details v-if="to" :open="!!navigation.filled">
        <summary class="second">Each revision’s images and pods</summary>
        <div class="revisions"><SectionList :sections="sections" /></div>
      </details>
    </div>
  </AnswerFrame>
</template>

<style scoped>
.rollout,
.comparison,
.revisions {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: var(--space-2) var(--space-5);
}
.rollout {
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 360px), 1fr));
}
summary {
  cursor: pointer;
}
[open] > summary {
  margin-bottom: var(--space-2);
}
.row {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
select,
.row .command {
  flex: 1;
  min-width: 0;
}
select {
  flex-basis: auto;
}
.diff {
  padding: 4px 0;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-2);
  overflow-wrap: anywhere;
}
.diff :deep(.line) {
  padding: 0 var(--space-2);
  font-size: var(--size-text);
}
</style>
