<script setup lang="ts">
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue'
import type { Resource } from '../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import DraftEditor from '../editor/DraftEditor.vue'
import { draftKey, drafts, objectSource } from '../editor/drafts.ts'
import { editorIn, revealCursor } from '../editor/editor-view.ts'
import { yamlOf } from '../editor/manifest.ts'
import YamlEditor from '../editor/YamlEditor.vue'
import { mayWrite } from '../../shared/bridge/availability.ts'
import FieldManagers from '../answers/managers/FieldManagers.vue'
import { editCommand } from './actions.ts'

/** An object's YAML. It takes the picture's place with the first edit, and gives it back when the edit is applied. */
const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean; field?: string | undefined }>()
const editor = useTemplateRef('editor')
const root = useTemplateRef('root')
const lab = useLab()
const navigation = useNavigation()
const isRedacted = computed(() => lab.hidesSecrets && props.resource.group === '' && props.resource.kind === 'Secret')
const source = objectSource(lab.state?.name ?? '', referenceTo(props.object))
const command = editCommand(props.object, props.resource)

const showsManagers = ref(false)
const live = computed(() => (isRedacted.value ? '# Values and annotations are hidden.\n' : '') + yamlOf(props.object))
const notice = computed(() => {
  const draft = drafts.get(draftKey(source))
  if (!draft) return ''
  if (props.gone) return 'The object was deleted. Applying creates it again.'
  return draft.base === live.value ? '' : 'The object changed on the server. Only your edits are sent.'
})

const isFull = computed(() => navigation.filled === 'yaml')
/** An edit by the pointer, such as a dropped selection or a clicked fix, must not move the editor from under it. */
let isTyping = false
const noteKey = (): void => void (isTyping = true)
const notePointer = (): void => void (isTyping = false)
watch(
  () => drafts.get(draftKey(source))?.text,
  (text) => {
    const hasFocus = editorIn(root.value)?.dom.contains(document.activeElement)
    if (text !== undefined && isTyping && hasFocus && !isFull.value) navigation.fillWithYaml()
  },
)
function takeFocus(): void {
  if (isFull.value && !navigation.hasMovedOn()) editorIn(root.value)?.focus()
}
onMounted(takeFocus)
watch([isFull, () => props.field], takeFocus, { flush: 'post' })
watch(
  isFull,
  () => {
    const view = editorIn(root.value)
    if (!view) return
    // The narrow panel has scrolled sideways for lines that now fit.
    view.scrollDOM.scrollLeft = 0
    // A reader who has scrolled away from the cursor stays there.
    if (drafts.has(draftKey(source))) revealCursor(view)
  },
  { flush: 'post' },
)
watch(
  () => props.field,
  () => (showsManagers.value = false),
)
</script>

<template>
  <div
    ref="root"
    class="yaml-view"
    @keydown.capture="noteKey"
    @beforeinput.capture="noteKey"
    @pointerdown.capture="notePointer"
  >
    <div class="options">
      <label class="toggle second"><input v-model="showsManagers" type="checkbox" />Show who set each field</label>
      <button v-if="!isFull" class="enlarge" @click="navigation.fillWithYaml()">Full size</button>
    </div>
    <div v-if="showsManagers" class="managers"><FieldManagers :object="object" /></div>
    <YamlEditor v-else-if="isRedacted || !mayWrite()" :model-value="live" :field="field" read-only />
    <DraftEditor
      v-else
      ref="editor"
      :source="source"
      :saved="live"
      :command="command"
      :notice="notice"
      :field="field"
      @save="editor?.review()"
      @applied="navigation.leaveYaml()"
    />
  </div>
</template>

<style scoped>
.yaml-view {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}
.options {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--space-2);
  padding: 0 var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.enlarge {
  color: var(--accent-text);
  outline-offset: -2px;
}
.enlarge:hover {
  text-decoration: underline;
}
.toggle {
  display: flex;
  align-items: center;
  gap: 4px;
  min-height: 24px;
  accent-color: var(--accent);
}
.managers {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  padding: var(--space-2) var(--space-4);
}
</style>
