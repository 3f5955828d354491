<script setup lang="ts">
import { onMounted, ref } from 'vue'
import type { DownloadRule } from '../../../preload/contract/downloads.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import Panel from '../../shared/design/Panel.vue'
import { bytesText } from '../../../main/text/number.ts'
import { useDownloads } from './downloads.ts'

const downloads = useDownloads()
const toasts = useToasts()
const typed = ref('')
const problem = ref('')
const cache = ref<{ readonly bytes: number; readonly bytesMax: number }>()

function statusOf({ kind, mirror, isCall }: DownloadRule): string {
  return {
    always: downloads.untrusted ? 'Allowed in your own labs' : 'Always allowed',
    session: 'Allowed until this lab closes',
    denied: 'Denied until this lab closes',
    flag: `Allowed by ${isCall ? '--allow-calls' : '--allow-downloads'}`,
    mirror: `Served by --mirror ${mirror}`,
  }[kind]
}

async function allow(): Promise<void> {
  try {
    await call('downloads.allow', { origins: [typed.value], scope: downloads.untrusted ? 'session' : 'always' })
    typed.value = ''
  } catch (error) {
    problem.value = (error as Error).message
  }
}

function revoke({ origin, isCall }: DownloadRule): void {
  call('downloads.revoke', { origin, isCall }).catch((error: unknown) =>
    toasts.failure('The rule was not removed', error),
  )
}

async function readCache(clear: boolean): Promise<void> {
  try {
    if (clear) await call('downloads.clearCache', null)
    cache.value = await call('downloads.cacheUsage', null)
  } catch (error) {
    toasts.failure('The download cache is not available', error)
  }
}
onMounted(() => readCache(false))
</script>

<template>
  <Panel title="Downloads">
    <p class="second intro">
      A lab asks before it downloads from an origin, or sends data to one, unless it is listed here.
    </p>
    <ul v-if="downloads.rules.length > 0">
      <li v-for="rule in downloads.rules" :key="`${rule.isCall} ${rule.kind} ${rule.origin}`" class="row">
        <span class="rule">
          <span class="fact selectable">{{ rule.origin }}</span>
          <span class="second">{{ rule.isCall ? 'Sending data · ' : '' }}{{ statusOf(rule) }}</span>
        </span>
        <button
          v-if="rule.kind !== 'flag' && rule.kind !== 'mirror'"
          class="button"
          :aria-label="`${rule.kind === 'denied' ? 'Ask again for' : 'Revoke'} ${rule.isCall ? 'sending data to ' : ''}${rule.origin}`"
          @click="revoke(rule)"
        >
          {{ rule.kind === 'denied' ? 'Ask again' : 'Revoke' }}
        </button>
      </li>
    </ul>
    <form class="row" @submit.prevent="allow">
      <input
        v-model="typed"
        class="field"
        aria-label="Origin to allow"
        placeholder="https://k8s.io"
        spellcheck="false"
        @input="problem = ''"
      />
      <button class="button" :disabled="typed.trim() === ''">Allow</button>
      <p v-if="problem" class="problem" role="alert">{{ problem }}</p>
    </form>
    <div v-if="cache" class="row">
      <span class="second">Offline cache: {{ bytesText(cache.bytes) }} of {{ bytesText(cache.bytesMax) }}</span>
      <button class="button" :disabled="cache.bytes === 0" @click="readCache(true)">Clear cache</button>
    </div>
  </Panel>
</template>

<style scoped>
.intro {
  padding: var(--space-2) var(--space-3);
}
.row {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: var(--space-1) var(--space-2);
  min-height: 39px;
  padding: 6px var(--space-3);
  border-top: 1px solid var(--hairline);
}
.rule {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--space-3);
  overflow-wrap: anywhere;
}
.problem {
  grid-column: 1 / -1;
  color: var(--danger);
  overflow-wrap: anywhere;
}
</style>
