<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { computed, nextTick, provide, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { lazyView } from '../../shared/design/view-content.ts'
import { usePath } from '../../shared/api/collection.ts'
import { resourcePath, useDiscovery } from '../../shared/api/discovery.ts'
import { withFieldSelector } from '../../shared/api/field-selector.ts'
import { sameReference, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { typeName } from '../../../main/explain/objects/relations/object-reader.ts'
import { loggedPaths } from '../../shared/api/watch-log.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation, type Filled } from '../../shared/stores/navigation.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { draftKey, drafts, objectSource } from '../editor/drafts.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { useObjectFinding } from '../diagnosis/use-object-finding.ts'
import { fieldHelpKey, openHistoryKey } from '../parts/context.ts'
import { pictureOf } from '../pictures/pictures.ts'
import { fieldHelpFor } from './field-help.ts'
import ActionRow from './ActionRow.vue'
import AnswerPane from './AnswerPane.vue'
import EventList from './EventList.vue'
import { hasLogs } from './logs/log-sources.ts'
import LogView from './logs/LogView.vue'
import { wantedLog, type WantedLog } from './logs/wanted-log.ts'
import ObjectLead from './ObjectLead.vue'
import { useAnswer } from './use-answer.ts'
import ObjectOverview from './overview/ObjectOverview.vue'
import TabRow from '../../shared/design/TabRow.vue'
import { wantedField } from '../../shared/stores/shown-field.ts'

/** The inspector for one object. When the object is deleted, it shows the last state with a notice. */
const props = defineProps<{ reference: ObjectReference }>()
const YamlView = lazyView(() => import('./YamlView.vue'))
const FilesPicture = lazyView(() => import('../pictures/files/FilesPicture.vue'))
const HistoryView = lazyView(() => import('./history/HistoryView.vue'))

const discovery = useDiscovery()
const lab = useLab()
const navigation = useNavigation()
const resource = computed(() => discovery.forKind(props.reference))
provide(
  fieldHelpKey,
  fieldHelpFor(() => resource.value!),
)
const found = usePath(() => {
  const { name, namespace } = props.reference
  return resource.value && withFieldSelector(resourcePath(resource.value, namespace), { 'metadata.name': name })
})
const current = computed(() => found.items.value[0])
/** The last version seen, kept after the object is deleted. */
const object = shallowRef(current.value)
watch(current, (next) => next && (object.value = next), { immediate: true })
watch(found.deleted, (last) => last && !current.value && (object.value = last))
const gone = computed(() => object.value !== undefined && current.value === undefined && found.state.value === 'live')
const finding = useObjectFinding(() => (gone.value ? undefined : object.value))
const fault = computed(() => (finding.value?.isVictim ? undefined : finding.value?.diagnosis))

const body = useTemplateRef('body')
const { answer: chosenAnswer, showsQuestions, ask: openAnswer, close } = useAnswer(() => body.value)
/** The answer that takes the Overview's place. */
const answer = computed(() => {
  const chosen = chosenAnswer.value
  return chosen?.isInHistory || (gone.value && !chosen?.isPicture) ? undefined : chosen
})

const isPod = typeName(props.reference) === 'Pod'
const isYamlFull = computed(() => navigation.filled === 'yaml')
const fullPicture = computed(() => {
  if (!object.value || !navigation.filled || isYamlFull.value) return undefined
  if (navigation.filled === 'inspector') return answer.value?.isPicture ? answer.value.component : undefined
  return isPod && navigation.filled === 'files' ? FilesPicture : pictureOf(object.value)?.component
})
const heading = useTemplateRef('heading')
function fill(part: Filled): void {
  // The entry that was clicked is about to be removed.
  heading.value?.focus()
  navigation.filled = part
}
function ask(id: string): void {
  heading.value?.focus()
  openAnswer(id)
}
const pictureTab = computed({
  get: () => (navigation.filled === 'files' ? 'Files' : 'Overview'),
  set: (next) => (navigation.filled = next === 'Files' ? 'files' : 'picture'),
})

const liveTabs = computed(() => [
  ...(object.value && hasLogs(object.value) ? ['Logs'] : []),
  ...(isOffered('time.life') || loggedPaths.has(typeName(props.reference)) ? ['History'] : []),
])
const tabs = computed(() => ['Overview', 'YAML', 'Events', ...liveTabs.value])
const hasDraft = drafts.has(draftKey(objectSource(lab.state?.name ?? '', props.reference)))
const tab = ref(hasDraft ? 'YAML' : 'Overview')
watch(isYamlFull, (isFull) => isFull && (tab.value = 'YAML'), { immediate: true })
provide(openHistoryKey, () => {
  tab.value = 'History'
  navigation.filled = 'inspector'
})
const field = ref<string>()
watch(
  wantedField,
  (wanted) => {
    if (!wanted || !sameReference(wanted.reference, props.reference)) return
    wantedField.value = undefined
    // The same field may be asked for again.
    field.value = undefined
    void nextTick(() => (field.value = wanted.field))
  },
  { immediate: true },
)
const log = shallowRef<WantedLog>()
watch(
  [wantedLog, tabs],
  ([wanted]) => {
    const { name, namespace } = props.reference
    if (!isPod || wanted?.pod !== name || wanted.namespace !== namespace || !tabs.value.includes('Logs')) return
    ;[tab.value, log.value, wantedLog.value] = ['Logs', wanted, undefined]
  },
  { immediate: true },
)
watch(tab, (next) => {
  if (next !== 'Logs') log.value = undefined
  if (next === 'YAML') return
  field.value = undefined
  navigation.leaveYaml()
})
watch(tabs, (offered) => offered.includes(tab.value) || (tab.value = 'Overview'))
watch(chosenAnswer, (next) => next && (tab.value = next.isInHistory ? 'History' : 'Overview'), { immediate: true })
defineExpose({ showsYaml: computed(() => tab.value === 'YAML') })
</script>

<template>
  <header class="head" :class="{ brief: fullPicture || isYamlFull, yaml: isYamlFull }">
    <p class="label">
      {{ reference.kind }}<template v-if="reference.namespace"> in {{ reference.namespace }}</template>
    </p>
    <h1
      ref="heading"
      tabindex="-1"
      class="fact selectable"
      :class="{ short: reference.name.length <= 25, long: reference.name.length > 80 }"
    >
      {{ reference.name }}
    </h1>
    <button
      v-if="fullPicture && navigation.filled === 'inspector'"
      class="icon-button back"
      aria-label="Return to the Overview"
      title="Overview"
      @click="close"
    >
      <ArrowLeft :size="15" />
    </button>
    <TabRow v-else-if="fullPicture && isPod" v-model="pictureTab" :tabs="['Overview', 'Files']" label="Pictures" />
    <p v-if="gone" class="state">
      <StateMark mark="completed" :size="12" /><span>{{
        isPast ? 'Did not exist at this time.' : 'Deleted. This is its last state.'
      }}</span>
    </p>
    <p v-if="object && found.state.value === 'stale'" class="state" role="status">
      <StateMark mark="unknown" :size="12" /><span>Not live: the API server cannot be reached.</span>
    </p>
  </header>
  <EmptyState v-if="discovery.loaded && !resource" :title="`The server does not serve ${reference.kind}`"
    >Its group may have been removed since.</EmptyState
  >
  <EmptyState v-else-if="!object && found.error.value" title="The object could not be read"
    ><span class="fact selectable">{{ found.error.value.message }}</span></EmptyState
  >
  <EmptyState v-else-if="!object && found.state.value === 'live'" title="There is no such object"
    >Nothing of that name exists at this time.</EmptyState
  >
  <EmptyState v-else-if="!object" title="Reading" busy />
  <component :is="fullPicture" v-else-if="fullPicture" :key="object.metadata.uid" :object="object" />
  <div v-else-if="resource" class="parts" :class="{ yaml: isYamlFull }">
    <!-- An answer words the finding itself, where that matters to its question. -->
    <ObjectLead
      v-if="!gone && (isYamlFull ? finding : !(answer && tab === 'Overview'))"
      :object="object"
      :finding="finding"
    />
    <TabRow
      v-if="!isYamlFull"
      v-model="tab"
      :tabs="tabs"
      label="About this object"
      @click="navigation.question = undefined"
    />
    <div ref="body" class="body">
      <template v-if="tab === 'Overview'">
        <AnswerPane
          v-if="answer"
          :key="answer.id"
          class="page"
          :object="object"
          :answer="answer"
          @ask="ask"
          @close="close"
        />
        <template v-else>
          <ObjectOverview
            v-model:shows-questions="showsQuestions"
            class="page"
            :object="object"
            :resource="resource"
            :gone="gone"
            :has-finding="!!finding"
            @ask="ask"
            @fill="fill"
          />
          <ActionRow v-if="!gone && !isPast" :object="object" :resource="resource" :fault="fault" @ask="ask" />
        </template>
      </template>
      <YamlView v-else-if="tab === 'YAML'" :field="field" :object="object" :resource="resource" :gone="gone" />
      <EventList v-else-if="tab === 'Events'" :reference="reference" />
      <HistoryView v-else-if="tab === 'History'" :object="object" :resource="resource" :gone="gone" @ask="ask" />
      <EmptyState v-else-if="isPast" :title="`The ${tab} tab shows only the present`"
        >The other tabs follow the timeline.</EmptyState
      >
      <LogView v-else-if="tab === 'Logs'" :object="object" :start="log" />
    </div>
  </div>
</template>

<style scoped>
.head {
  flex: none;
  padding: 8px var(--space-4) 0;
}
.brief {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--space-3);
  padding: 4px 110px 2px var(--space-3);
}
.head.yaml {
  min-height: 31px;
  padding: 5px 210px 4px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.brief h1 {
  order: -1;
}
.back {
  order: -2;
  align-self: center;
  margin: -4px -8px -4px -7px;
}
.brief .tabs {
  margin-block: -4px -2px;
  border: 0;
}
.brief .label {
  padding: 0;
}
.label {
  min-height: 18px;
  padding-right: 90px;
  overflow-wrap: anywhere;
}
h1 {
  font-size: var(--size-lead);
  outline: none;
  overflow-wrap: anywhere;
}
.head:not(.brief) .short {
  font-size: var(--size-heading);
}
.long {
  font-size: var(--size-text);
}
.state {
  display: flex;
  align-items: flex-start;
  gap: 8px;
  margin-top: 3px;
}
.state :deep(.mark) {
  margin-top: 3px;
}
.parts {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}
/* The finding says what to edit, so it stays in sight. It stands after the text, which must not move when it comes. */
.parts.yaml > .object-lead {
  order: 1;
  max-height: 22%;
  margin: 0;
  padding-block: var(--space-2);
  border-top: 1px solid var(--hairline);
}
@container inspector (width >= 800px) {
  .parts.yaml {
    flex-direction: row;
  }
  .parts.yaml > .object-lead {
    align-content: start;
    width: 330px;
    max-height: none;
    border-top: 0;
    border-left: 1px solid var(--hairline);
  }
}
.body {
  display: flex;
  flex: 1;
  flex-direction: column;
  /* Above a tall terminal, the whole panel scrolls instead. */
  min-height: 48px;
  min-width: 0;
  overflow: auto;
}
.page {
  position: relative;
  flex: 1;
  min-height: 80px;
  padding: var(--space-2) var(--space-4) var(--space-4);
  overflow: auto;
}
/* In a short window the actions scroll with the facts, and do not take their room. */
@media (max-height: 560px) {
  .page {
    flex: 1 0 auto;
  }
}
</style>
