<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, provide, reactive, ref, shallowRef, watch } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { sourceUid } from '../../../../main/api/machinery/pod.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import type { FilesQuery } from '../../../../preload/contract/topics/container-files.ts'
import WholePictureButton from '../../../dashboards/picture/WholePictureButton.vue'
import { whyUnavailable } from '../../../shared/bridge/availability.ts'
import { useLatest } from '../../../shared/bridge/stream.ts'
import EmptyState from '../../../shared/design/EmptyState.vue'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { usePictureParts } from '../../../shared/stores/picture-parts.ts'
import { wantedRefusal } from '../../../shared/stores/open-files.ts'
import DiagnosisGate from '../../diagnosis/DiagnosisGate.vue'
import { showField } from '../../../shared/stores/shown-field.ts'
import { chosenContainer, containerViews } from '../pod/containers.ts'
import { refusalKey, userText } from '../../../../main/explain/objects/disagreement.ts'
import PathDetails from './PathDetails.vue'
import PathRow from './PathRow.vue'
import RefusalDetails from './RefusalDetails.vue'
import { rowsOf } from './rows.ts'
import { moveInTree, treeKey } from './tree.ts'
import VolumeDetails from './VolumeDetails.vue'

/** What one run of a container sees: its image, what it has written, and its volumes. */
const props = defineProps<{ object: ApiObject }>()
const diagnosis = useDiagnosisVisibility()
const pod = computed(() => props.object as Pod)
const containers = computed(() => containerViews(pod.value, undefined, []))
// It is chosen once, so that the picture does not jump when another container fails.
const first =
  containers.value.find(({ mark }) => mark === 'failed') ?? containers.value.find(({ role }) => role === 'app')
const name = computed({
  get: () => (chosenContainer.value?.uid === pod.value.metadata.uid ? chosenContainer.value : first)?.name ?? '',
  set: (next) => (chosenContainer.value = { uid: pod.value.metadata.uid, name: next }),
})
const container = computed(() => containers.value.find((each) => each.name === name.value))
const isPrevious = ref(false)
const run = computed(() => {
  const { metadata, spec } = pod.value
  const [machine, namespace, uid] = [spec?.nodeName, metadata.namespace ?? '', sourceUid(metadata)]
  if (!machine) return undefined
  return { machine, namespace, name: metadata.name, uid, container: name.value, isPrevious: isPrevious.value }
})
const refusals = computed((): FilesQuery['refusals'] =>
  !diagnosis.visible ? 'hidden' : diagnosis.mode === 'shown' ? 'shown' : 'requested',
)
const { value: files, ended } = useLatest(
  'observe.files',
  () => run.value && { ...run.value, refusals: refusals.value },
)
/** It outlasts the wait for another run, so that the checkbox keeps the focus. */
const hasPrevious = computed<boolean>((before = false) =>
  files.value === undefined ? before : !!files.value?.hasPrevious,
)
const lessonParts = usePictureParts()
const rows = computed(() => {
  const all = files.value && container.value ? rowsOf(files.value, pod.value, container.value.spec) : []
  return lessonParts.shown ? all.filter(({ isDetail }) => !isDetail) : all
})

const chosen = shallowRef<{ readonly key: string; readonly path?: string | undefined }>()
const selected = computed(() => chosen.value ?? rows.value.find(({ isTrouble }) => isTrouble))
const row = computed(() => rows.value.find(({ key }) => key === selected.value?.key))
const opened = reactive(new Set<string>())
provide(treeKey, {
  run: () => run.value,
  opened,
  filters: reactive(new Map()),
  isSelected: (key) => key === selected.value?.key,
  choose(key, path, opens) {
    chosen.value = { key, path }
    if (opens && !opened.delete(key)) opened.add(key)
  },
})
watch(name, () => ([chosen.value, isPrevious.value] = [undefined, false]), { flush: 'sync' })
watch(
  [wantedRefusal, files],
  ([wanted]) => {
    if (!wanted) return
    name.value = wanted.container
    if (files.value === undefined) return
    const key = refusalKey(wanted.refusal)
    const isHere = rows.value.some((each) => each.key === key)
    // The container may have started again since.
    if (!isHere && files.value?.hasPrevious && !isPrevious.value) isPrevious.value = true
    else [chosen.value, wantedRefusal.value] = [isHere ? { key } : undefined, undefined]
  },
  { immediate: true },
)

const caption = computed(() => {
  if (!files.value) return ''
  const { exitCode, uid, isPlaceholder } = files.value
  const subject = `What container ${name.value} of Pod ${pod.value.metadata.name}`
  const own =
    exitCode === undefined
      ? `${subject} sees. It runs as ${userText(uid)}.`
      : `${subject} had when it exited with code ${exitCode}. It ran as ${userText(uid)}. Volumes show their present files.`
  return isPlaceholder ? `${own} The image’s files are a placeholder’s.` : own
})
const columns = computed(() => {
  const { image, isReadOnly, hasLostWrites } = files.value!
  const written = hasLostWrites ? 'too much for Orrery to keep' : 'lost when it restarts'
  return [
    [`Image ${image.split('/').at(-1)}`, 'the same at every start'],
    ['Written by the container', isReadOnly ? 'its root is read-only' : written],
    ['Volumes', 'outlive a restart'],
  ]
})
const unavailable = computed(() => whyUnavailable('observe.files'))
</script>

<template>
  <EmptyState v-if="unavailable === 'real-cluster'" title="Files needs a lab"
    >A real cluster does not record what a container was refused, or show its files through the API. Use
    <code>kubectl exec</code>, <code>kubectl cp</code> or <code>kubectl debug</code>.</EmptyState
  >
  <EmptyState v-else-if="unavailable" title="Files needs a running lab"
    >The timeline does not record files. Return to the present to see them.</EmptyState
  >
  <div v-else class="files-picture">
    <div class="frame">
      <figure :aria-label="`Files of pod ${pod.metadata.name}`" tabindex="-1">
        <figcaption>
          <p class="selectable">{{ caption }}</p>
          <label v-if="containers.length > 1" class="second"
            >Container
            <select v-model="name" class="field" aria-label="Container">
              <option v-for="each in containers" :key="each.name" :value="each.name">
                {{ each.name }}{{ each.role === 'app' ? '' : ` (${each.role})` }}
              </option>
            </select></label
          >
          <label v-if="isPrevious || hasPrevious"><input v-model="isPrevious" type="checkbox" /> Previous run</label>
          <WholePictureButton />
          <DiagnosisGate />
        </figcaption>
        <EmptyState v-if="ended" title="The files cannot be read">The lab is not running.</EmptyState>
        <EmptyState v-else-if="run && files === undefined" title="Reading" busy />
        <EmptyState v-else-if="!files" :title="`No node has ${isPrevious ? 'a previous' : 'a'} run of ${name}`"
          >A container has files from its start until the kubelet removes it.</EmptyState
        >
        <div v-else class="scroller">
          <div class="drawing-area">
            <div class="columns lanes"><p v-for="column in 3" :key="column" :style="{ gridColumn: column + 1 }" /></div>
            <div class="columns heads">
              <p v-for="([title, lasts], index) in columns" :key="index" :style="{ gridColumn: index + 2 }">
                <b class="clip" :title="index ? undefined : files.image">{{ title }}</b>
                <span class="second clip">{{ lasts }}</span>
              </p>
            </div>
            <div :key="name" class="tree" role="tree" aria-label="Paths" @keydown.exact="moveInTree">
              <PathRow v-for="(each, index) in rows" :key="each.key" :row="each" :is-first="index === 0" />
            </div>
          </div>
        </div>
      </figure>
      <section v-if="files && container" class="details" :class="{ idle: !selected?.key }" aria-label="Selected path">
        <button class="icon-button close" aria-label="Close the details" @click="chosen = { key: '' }">
          <X :size="14" />
        </button>
        <template v-if="row?.refusal">
          <RefusalDetails :pod="pod" :container="container" :refusal="row.refusal" @show-field="showField" />
          <VolumeDetails v-if="row.mount && row.volume" :pod="pod" :mount="row.mount" :facts="row.volume" />
        </template>
        <PathDetails
          v-else-if="selected?.path"
          :key="`${name} ${selected.key}`"
          :item-key="selected.key"
          :path="selected.path"
        >
          <VolumeDetails v-if="row?.mount && row.volume" :pod="pod" :mount="row.mount" :facts="row.volume" />
        </PathDetails>
        <p v-else class="second">
          Choose a row to open its folder, and a file to read it. Reading changes nothing in the lab, and needs no shell
          in the image.
        </p>
      </section>
    </div>
  </div>
</template>

<style scoped>
.files-picture {
  container: files / inline-size;
  flex: 1;
  min-height: 0;
  border-top: 1px solid var(--hairline);
}
.frame {
  --column-gap: 12px;
  --row-gap: 6px;
  display: flex;
  height: 100%;
  line-height: 1.35;
}
figure {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  margin: 0;
  background: var(--depth-0);
}
figcaption {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1) var(--space-3);
  min-height: 38px;
  padding: 6px var(--space-3);
}
figcaption > .selectable {
  flex: 1 1 300px;
  overflow-wrap: anywhere;
}
select {
  max-width: 240px;
  color: var(--text);
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
}
.scroller {
  padding: 0 var(--space-3) var(--space-2) var(--space-1);
  overflow: auto;
  scroll-padding-top: 52px;
}
.drawing-area {
  position: relative;
  min-width: 560px;
  padding-bottom: 4px;
}
.columns,
.tree :deep([role='treeitem']) {
  display: grid;
  grid-template-columns: minmax(0, 6fr) repeat(3, minmax(0, 5fr));
  column-gap: var(--column-gap);
  width: 100%;
}
.lanes {
  position: absolute;
  inset: 0;
}
.heads {
  position: sticky;
  z-index: 1;
  top: 0;
  background: var(--depth-0);
}
.columns.heads p {
  border-radius: var(--radius-large) var(--radius-large) 0 0;
}
.columns p {
  display: grid;
  align-content: start;
  padding: 6px 4px 4px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-2);
  text-align: center;
}
.tree {
  position: relative;
}
.tree :deep([role='treeitem']) {
  align-items: center;
  border-radius: var(--radius);
  outline-offset: -2px;
}
.tree :deep(button:hover) {
  background: color-mix(in srgb, var(--text) 5%, transparent);
}
.tree :deep(button[aria-selected='true']) {
  background: color-mix(in srgb, var(--accent) 11%, transparent);
}
.tree :deep([aria-expanded] .name::before) {
  content: '▸' / '';
  display: inline-block;
  width: 14px;
  color: var(--text-third);
}
.tree :deep([aria-expanded='true'] .name::before) {
  content: '▾' / '';
}
.details {
  display: flex;
  flex: none;
  flex-direction: column;
  gap: var(--space-2);
  width: clamp(300px, 29%, 460px);
  padding: var(--space-3) var(--space-4);
  overflow: auto;
  border-left: 1px solid var(--hairline);
  overflow-wrap: anywhere;
}
.details > :deep(:not(pre)) {
  flex: none;
}
.details :deep(h2) {
  font-size: var(--size-lead);
}
.close {
  display: none;
}
@container files (width < 1000px) {
  .close {
    position: absolute;
    top: 4px;
    right: var(--space-3);
    display: grid;
  }
  .frame {
    --row-gap: 3px;
    flex-direction: column;
  }
  .details {
    position: relative;
    gap: var(--space-1);
    width: auto;
    max-height: min(60%, 30vh);
    padding-block: var(--space-2);
    border-top: 1px solid var(--hairline);
    border-left: 0;
  }
  .idle {
    display: none;
  }
}
@media (min-width: 1700px) and (min-height: 900px) {
  .frame {
    zoom: 1.25;
  }
}
</style>
