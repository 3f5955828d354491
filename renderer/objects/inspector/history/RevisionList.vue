<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { EtcdHistory } from '../../../../preload/contract/etcd.ts'
import { storageKeyOf } from '../../../shared/api/kinds.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import type { Resource } from '../../../shared/api/discovery.ts'
import { coalesce } from '../../../shared/api/shared.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { call } from '../../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import EmptyState from '../../../shared/design/EmptyState.vue'
import RevisionEntry from './RevisionEntry.vue'
import { revisionsOf } from './revisions.ts'

/** The object's revisions in etcd, each with its time, writer, request and diff. */
const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean }>()
const time = useTime()

/** Older revisions are not listed. */
const versionsMax = 40
const readEveryMs = 700
const history = shallowRef<EtcdHistory>()
const error = shallowRef<Error>()
const chosen = ref<number>()
const key = computed(() => storageKeyOf(props.object, props.resource))
const revisions = computed(() => (history.value ? revisionsOf(history.value) : []))
const unsupported = computed(() => error.value instanceof BridgeError && error.value.code === 'unsupported')

async function read(): Promise<void> {
  const wanted = key.value
  const last = Number(props.object.metadata.resourceVersion)
  try {
    const answer = await readAt(wanted, props.gone ? last : 0)
    if (wanted !== key.value) return
    history.value = answer
    error.value = undefined
  } catch (cause) {
    if (wanted === key.value) error.value = cause as Error
  }
}
/**
 * Reads the history as of `revision`. A deleted object may carry the revision of its deletion, so this falls back to
 * the one before.
 */
async function readAt(wanted: string, revision: number): Promise<EtcdHistory> {
  const answer = await call('etcd.history', {
    key: wanted,
    limit: versionsMax,
    ...(revision > 0 ? { atRevision: revision } : {}),
  })
  return answer.versions.length > 0 || revision <= 1
    ? answer
    : call('etcd.history', { key: wanted, limit: versionsMax, atRevision: revision - 1 })
}
const reload = coalesce(readEveryMs, () => void read())
watch(
  key,
  () => {
    history.value = undefined
    chosen.value = undefined
    void read()
  },
  { immediate: true },
)
watch([() => props.object.metadata.resourceVersion, () => props.gone], () => unsupported.value || reload.schedule())

const command = computed(() => buildCommand('etcdctl get', [key.value], { '--rev=': chosen.value }))
</script>

<template>
  <div class="history">
    <EmptyState v-if="unsupported" title="This lab keeps no history">Its etcd cannot be reached.</EmptyState>
    <EmptyState v-else-if="error && !history" title="The history could not be read"
      ><span class="fact selectable">{{ error.message }}</span></EmptyState
    >
    <EmptyState v-else-if="!history && time.paused" title="The lab is paused"
      >Resume or step to read from etcd.</EmptyState
    >
    <EmptyState v-else-if="!history" title="Reading versions" busy />
    <EmptyState v-else-if="revisions.length === 0" title="No revisions in etcd">{{
      history.end === 'compacted' ? 'Its revisions were compacted.' : 'Nothing is stored under its key.'
    }}</EmptyState>
    <ol v-else aria-label="Versions, newest first">
      <li v-if="gone" class="third end">Deleted after these.</li>
      <RevisionEntry
        v-for="(revision, index) in revisions"
        :key="revision.revision"
        :revision="revision"
        :now="time.second"
        :newest="index === 0 && !gone"
        :chosen="chosen === revision.revision"
        @choose="chosen = chosen === revision.revision ? undefined : revision.revision"
      />
      <li v-if="history.end === 'compacted'" class="third end">Older revisions were compacted.</li>
      <li v-else-if="history.end === 'limit'" class="third end">
        The newest {{ versionsMax }} are shown; etcd has older ones.
      </li>
    </ol>
    <CommandHint wrap :command="command" class="command" />
  </div>
</template>

<style scoped>
.history {
  display: flex;
  flex: 1;
  flex-direction: column;
  padding: var(--space-2) var(--space-4) var(--space-3);
}
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}
.end {
  padding: 8px 0 4px 21px;
}
.command {
  margin-top: auto;
  padding-top: var(--space-3);
}
</style>
