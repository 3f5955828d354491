<script setup lang="ts">
import { computed, watch } from 'vue'
import type { RemoteState } from '../../../preload/contract/remote.ts'
import { listProgress, retryListsNow } from '../../shared/api/reflector.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { openLink } from '../../shared/bridge/open-link.ts'

/** The state of the connection to a real cluster. */
const props = defineProps<{ remote: RemoteState }>()
const toasts = useToasts()
const failures: Partial<Record<RemoteState['status'], { title: string; next?: string }>> = {
  unreachable: { title: 'The cluster cannot be reached.', next: 'Reconnecting automatically.' },
  unauthorized: { title: 'Not authenticated.', next: 'Log in or update the kubeconfig, then try again.' },
  failed: { title: 'The connection failed.' },
}
const failure = computed(() => failures[props.remote.status])
/** Odd-indexed parts are URLs. */
const promptParts = computed(() => props.remote.prompt?.split(/(https?:\/\/[^\s"<>]*[^\s"<>.,)])/) ?? [])
const openPage = (url: string): void =>
  void openLink(url).catch((error: unknown) => toasts.failure('The browser did not open', error))
const progress = computed(() => [...listProgress.values()][0])
const retry = (): void =>
  void call('remote.retry', null).catch((error: unknown) => toasts.failure('Not connected', error))
watch(
  () => props.remote.status,
  (status) => status === 'connected' && retryListsNow(),
)
</script>

<template>
  <div v-if="remote.prompt" class="caption-card" role="alert">
    <div>
      <p><strong>The credential plugin is waiting.</strong> Its message:</p>
      <p class="prompt fact selectable">
        <template v-for="(part, index) in promptParts" :key="index">
          <a v-if="index % 2" :href="part" @click.prevent="openPage(part)">{{ part }}</a>
          <template v-else>{{ part }}</template>
        </template>
      </p>
    </div>
  </div>
  <div v-else-if="failure" class="caption-card warning" role="alert">
    <div>
      <p class="selectable">
        <strong>{{ failure.title }}</strong> {{ remote.message }} {{ failure.next }}
      </p>
      <p v-if="remote.version">The window shows the last known state.</p>
      <CommandHint v-if="remote.status !== 'unreachable'" command="kubectl version" wrap />
    </div>
    <button class="button" @click="retry">Try again</button>
  </div>
  <p v-else-if="remote.status === 'connecting'" class="caption-card" role="status">
    Connecting to {{ remote.server }}… If a login page opens, finish it there.
  </p>
  <p v-if="remote.restricted" class="caption-card" role="status">
    Showing namespace {{ remote.namespace }} only: this user may not list all namespaces. Enter another one in the top
    bar.
  </p>
  <p v-if="remote.insecure" class="caption-card warning" role="status">
    The server's identity is not verified: the context uses plain HTTP or insecure-skip-tls-verify.
  </p>
  <p v-if="progress && !failure" class="progress" role="status">{{ progress }}</p>
</template>

<style scoped>
.caption-card > div {
  flex: 1;
  min-width: 0;
}
.prompt {
  max-height: 8lh;
  overflow-y: auto;
  white-space: pre-wrap;
}
.prompt a {
  color: var(--accent-text);
  text-decoration: underline;
}
.progress {
  position: fixed;
  z-index: 20;
  bottom: var(--space-4);
  left: 50%;
  padding: 6px 14px;
  border: 1px solid var(--hairline-strong);
  border-radius: 99px;
  background: var(--depth-2);
  transform: translateX(-50%);
  pointer-events: none;
}
</style>
