<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { Resource } from '../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../shared/api/object.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { buildCommand } from '../../shared/commands/build-command.ts'
import DraftEditor from '../editor/DraftEditor.vue'
import { draftKey, drafts, objectSource } from '../editor/drafts.ts'
import { yamlOf } from '../editor/manifest.ts'
import YamlEditor from '../editor/YamlEditor.vue'
import { isPast } from '../../shared/bridge/past.ts'
import { wordFor } from './actions.ts'

const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean }>()
const editor = useTemplateRef('editor')
const { name, namespace } = props.object.metadata
const lab = useLab()
const isRedacted = computed(() => lab.remote && props.resource.group === '' && props.resource.kind === 'Secret')
const source = objectSource(lab.state?.name ?? '', referenceTo(props.object))
const command = buildCommand('kubectl edit', [wordFor(props.resource), name], { '-n': namespace })

const live = computed(() => (isRedacted.value ? '# Values and annotations are hidden.\n' : '') + yamlOf(props.object))
const notice = computed(() => {
  const draft = drafts.get(draftKey(source))
  if (!draft) return ''
  if (props.gone) return 'The object was deleted. Applying creates it again.'
  return draft.base === live.value ? '' : 'The object changed on the server. Only your edits are sent.'
})
</script>

<template>
  <YamlEditor v-if="isPast || isRedacted || !lab.can('write')" :model-value="live" read-only />
  <DraftEditor
    v-else
    ref="editor"
    :source="source"
    :saved="live"
    :command="command"
    :notice="notice"
    @save="editor?.review()"
  />
</template>
