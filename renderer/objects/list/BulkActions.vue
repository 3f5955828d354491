<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { resourcePath, type Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { askFirst } from '../../shared/stores/confirmation.ts'
import { counted } from '../../../main/text/number.ts'
import { deletionQuestion } from '../inspector/deletion-question.ts'
import { bulkActions, bulkCommands, type BulkAction } from './bulk-actions.ts'

const props = defineProps<{ resource: Resource; objects: readonly ApiObject[] }>()
/** The objects in `remaining` stay selected. */
const emit = defineEmits<{ done: [remaining: readonly ApiObject[]] }>()
const [time, toasts, signal] = [useTime(), useToasts(), useLabSignal()]
const form = useTemplateRef('form')

const concurrency = 8
const actions = computed(() => bulkActions(props.resource, time.moment))
const action = shallowRef<BulkAction>()
const value = ref('')
const progress = ref<{ done: number; total: number; stopped: boolean }>()
const failures = ref<string[]>([])

const selection = computed(() => {
  const { objects, resource } = props
  return `${objects.length} ${objects.length === 1 ? resource.singular : resource.plural}`
})

async function choose(next: BulkAction): Promise<void> {
  value.value = ''
  failures.value = []
  if (next.destroys) {
    const { objects } = props
    const question = deletionQuestion(`Delete ${selection.value}?`, selection.value, bulkCommands(next, objects, ''))
    if (await askFirst(question)) await run(next, objects)
    return
  }
  action.value = next
  await nextTick()
  form.value?.querySelector<HTMLElement>('input, button')?.focus()
}

function finish(remaining: readonly ApiObject[]): void {
  action.value = progress.value = undefined
  emit('done', remaining)
}

async function run(chosen: BulkAction, objects: readonly ApiObject[]): Promise<void> {
  const { resource } = props
  const remaining = new Set(objects)
  const queue = objects.values()
  progress.value = { done: 0, total: objects.length, stopped: false }
  const state = progress.value
  const work = async (): Promise<void> => {
    for (const object of queue) {
      if (state.stopped || signal.aborted) return
      const { namespace, name } = object.metadata
      try {
        await chosen.run(resourcePath(resource, namespace, name), value.value)
        remaining.delete(object)
      } catch (error) {
        failures.value.push(`${namespace ? `${namespace}/` : ''}${name}: ${(error as Error).message}`)
      }
      state.done++
    }
  }
  await Promise.all(Array.from({ length: concurrency }, work))
  toasts.note(`${chosen.title}: ${objects.length - remaining.size} of ${objects.length} succeeded`)
  finish([...remaining])
}

watch(
  () => props.objects.length === 0,
  () => {
    action.value = undefined
    if (!progress.value) failures.value = []
  },
)
</script>

<template>
  <section v-if="objects.length || progress" class="bulk" aria-label="Bulk actions">
    <div v-if="progress" class="row">
      <strong role="status"
        >{{ progress.done }} of {{ progress.total }} done{{
          time.paused ? ', waiting for the clock to resume' : ''
        }}</strong
      >
      <button class="button" :disabled="progress.stopped" @click="progress.stopped = true">Stop</button>
    </div>
    <template v-else-if="action">
      <form ref="form" class="row" @submit.prevent="run(action, objects)" @keydown.esc.stop="finish(objects)">
        <strong>{{ action.title }} {{ selection }}?</strong>
        <input v-if="action.input" v-model.trim="value" v-bind="action.input" class="field" size="28" required />
        <button class="button" type="button" @click="finish(objects)">Cancel</button>
        <button class="button primary">{{ action.title }}</button>
      </form>
      <div class="details">
        <CommandHint
          v-for="(command, index) in bulkCommands(action, objects, value)"
          :key="index"
          wrap
          :command="command"
        />
      </div>
    </template>
    <div v-else class="row">
      <strong>{{ objects.length }} selected</strong>
      <button v-for="each in actions" :key="each.title" class="button" @click="choose(each)">{{ each.title }}…</button>
      <button class="button" @click="finish([])">Clear selection</button>
    </div>
    <div v-if="failures.length" class="details failures selectable" role="alert" tabindex="0">
      <strong>{{ counted(failures.length, 'failure') }}</strong>
      <p v-for="failure in failures.slice(0, 100)" :key="failure">{{ failure }}</p>
    </div>
  </section>
</template>

<style scoped>
.bulk {
  flex: none;
  padding: 6px var(--space-3);
  border-top: 1px solid var(--hairline);
  background: var(--depth-2);
}
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
.row strong {
  margin-right: auto;
}
.details {
  max-height: 84px;
  margin-top: 4px;
  overflow: auto;
  overflow-wrap: anywhere;
}
.failures {
  color: var(--danger);
}
</style>
