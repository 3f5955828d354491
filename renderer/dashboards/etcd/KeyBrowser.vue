<script setup lang="ts">
import { Folder as FolderIcon } from '@lucide/vue'
import { computed, ref, shallowRef, watch } from 'vue'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { EtcdKeyView, EtcdRange } from '../../../preload/contract/etcd.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, counted } from '../../../main/text/number.ts'
import { breadcrumbs, foldersOf, formatValue } from './etcd-view.ts'

/** Browses etcd's keys as folders. Reloads when the revision changes. */
const props = defineProps<{ revision: number; opened?: string | undefined }>()
const prefix = defineModel<string>('prefix', { required: true })

const readEveryMs = 1_000
const keysMax = 2_000
const range = shallowRef<EtcdRange>()
const error = shallowRef<Error>()
const chosen = ref('')
const value = shallowRef<EtcdKeyView>()
const unsupported = computed(() => error.value instanceof BridgeError && error.value.code === 'unsupported')

async function read(): Promise<void> {
  const wanted = prefix.value
  try {
    const answer = await call('etcd.range', { prefix: wanted, limit: keysMax })
    if (wanted !== prefix.value) return
    range.value = answer
    error.value = undefined
    if (chosen.value) await readValue()
  } catch (cause) {
    error.value = cause as Error
  }
}
async function readValue(): Promise<void> {
  const wanted = chosen.value
  const answer = await call('etcd.range', { prefix: wanted, limit: 1, values: true })
  if (wanted === chosen.value) value.value = answer.keys.find((entry) => entry.key === wanted)
}
const reload = coalesce(readEveryMs, () => void read())
watch(
  () => props.revision,
  () => unsupported.value || reload.schedule(),
)
watch(
  prefix,
  () => {
    range.value = undefined
    chosen.value = ''
    value.value = undefined
    void read()
  },
  { immediate: true },
)
chosen.value = props.opened ?? ''
watch(chosen, () => {
  value.value = undefined
  if (chosen.value) readValue().catch((cause: unknown) => (error.value = cause as Error))
})

const content = computed(() => foldersOf(prefix.value, range.value?.keys ?? []))
const path = computed(() => breadcrumbs(prefix.value))
const command = computed(() =>
  chosen.value
    ? buildCommand('etcdctl get', [chosen.value])
    : buildCommand('etcdctl get', [prefix.value], { '--prefix': true, '--keys-only': true }),
)
</script>

<template>
  <Panel title="Keys" :note="range && `${counted(range.count, 'key')} here`" class="browser" fill>
    <div class="inside">
      <nav class="path fact" aria-label="Prefix">
        <button @click="prefix = '/'">/</button>
        <template v-for="crumb in path" :key="crumb.prefix"
          ><button @click="prefix = crumb.prefix">{{ crumb.name }}</button><span class="third">/</span></template
        >
      </nav>
      <EmptyState v-if="unsupported" title="Key browsing is not available for this lab"
        >The command below lists the keys in the terminal, and without <span class="fact">--keys-only</span> their
        values too.</EmptyState
      >
      <EmptyState v-else-if="error && !range" title="The keys could not be read">{{ error.message }}</EmptyState>
      <EmptyState v-else-if="!range" title="Reading keys" busy />
      <EmptyState v-else-if="range.count === 0" title="No keys here">Nothing is stored under this prefix.</EmptyState>
      <ul v-else class="list">
        <li v-for="folder in content.folders" :key="folder.prefix">
          <button @click="prefix = folder.prefix">
            <FolderIcon :size="13" class="third" aria-hidden="true" /><span class="fact clip">{{ folder.name }}</span
            ><span class="fact third">{{ folder.keys }}</span>
          </button>
        </li>
        <li v-for="entry in content.own" :key="entry.key">
          <button :class="{ here: entry.key === chosen }" @click="chosen = entry.key">
            <i /><span class="fact clip">{{ entry.key.slice(prefix.length) || entry.key }}</span
            ><span class="fact third"
              >rev {{ entry.modRevision }} · v{{ entry.version }} · {{ bytesText(entry.valueBytes) }}</span
            >
          </button>
        </li>
      </ul>
      <section v-if="value" class="value" aria-label="Value">
        <p class="third fact">
          created {{ value.createRevision }} · changed {{ value.modRevision }} · version {{ value.version
          }}<template v-if="value.lease !== '0'"> · lease {{ value.lease }}</template>
        </p>
        <pre class="fact selectable" tabindex="0">{{ formatValue(value.value ?? '') }}</pre>
      </section>
      <CommandHint :command="command" class="hint" />
    </div>
  </Panel>
</template>

<style scoped>
.inside {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.path {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 2px;
  padding: 7px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.path button {
  padding: 0 3px;
  border-radius: 3px;
  color: var(--accent-text);
}
.path button:hover {
  text-decoration: underline;
}
.list {
  flex: 1 1 120px;
  min-height: 60px;
  padding: 4px 6px;
  overflow: auto;
}
.list button {
  display: grid;
  grid-template-columns: 14px minmax(0, 1fr) auto;
  align-items: center;
  gap: 8px;
  width: 100%;
  height: 25px;
  padding: 0 6px;
  border-radius: 5px;
}
.list button:hover {
  background: var(--depth-hover);
}
.list .here {
  background: var(--depth-chosen);
}
.value {
  display: flex;
  flex: 1 1 160px;
  flex-direction: column;
  min-height: 0;
  padding: 8px var(--space-3) 0;
  border-top: 1px solid var(--hairline);
}
pre {
  flex: 1;
  min-height: 0;
  margin: 4px 0 0;
  overflow: auto;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.hint {
  padding: 4px var(--space-3);
  border-top: 1px solid var(--hairline);
}
</style>
