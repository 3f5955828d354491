<script setup lang="ts">
import { Download, Upload } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { DownloadAnswer } from '../../../preload/contract/downloads.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useDownloads } from './downloads.ts'

/** Asks for consent to a download, or to calls that send data. It takes no focus, so that typing in the terminal cannot answer it. */
const downloads = useDownloads()
const toasts = useToasts()
const prompt = computed(() => downloads.prompts[0])
const isForThisLab = computed(() => downloads.untrusted || prompt.value?.isCall === true)

/** A double click must not answer the next prompt too. */
const armMs = 400
const armed = ref(false)
watch(
  () => `${prompt.value?.isCall} ${prompt.value?.origin}`,
  (_, __, onCleanup) => {
    armed.value = false
    const timer = setTimeout(() => (armed.value = true), armMs)
    onCleanup(() => clearTimeout(timer))
  },
  { immediate: true },
)

function answer(choice: DownloadAnswer): void {
  if (!prompt.value) return
  const { origin, isCall } = prompt.value
  call('downloads.answer', { origin, isCall, answer: choice }).catch((error: unknown) =>
    toasts.failure('The answer was not saved', error),
  )
  document.querySelector<HTMLElement>('[data-session] .xterm textarea')?.focus()
}
</script>

<template>
  <section
    v-if="prompt"
    class="download-prompt"
    :aria-label="prompt.isCall ? 'Request to send data' : 'Download request'"
  >
    <component :is="prompt.isCall ? Upload : Download" :size="18" class="icon" aria-hidden="true" />
    <div role="alert" class="words">
      <p class="title">
        {{ prompt.isCall ? 'Let this lab send data to' : 'Allow downloads from' }}
        <span class="fact">{{ prompt.origin }}</span>?
        <span v-if="downloads.prompts.length > 1" class="second more">1 of {{ downloads.prompts.length }}</span>
      </p>
      <p class="second request" :title="prompt.url">
        {{ prompt.requester }} {{ prompt.isCall ? 'wants to call' : 'is waiting for' }}
        <span class="fact selectable">{{ prompt.url }}</span>
      </p>
      <p v-if="prompt.isCall" class="second note">
        The server would get the lab’s objects, which can include Secrets and tokens. Branches, Try the fix and Find the
        change would call it too.
      </p>
      <p v-if="prompt.redirectedFrom" class="second note">
        {{ prompt.isCall ? 'This private address is that of' : 'Redirected from' }} {{ prompt.redirectedFrom }}.
      </p>
      <p v-if="prompt.redirectHosts.length > 0" class="second note">
        Includes its redirects to {{ prompt.redirectHosts.join(', ') }}.
      </p>
      <p v-if="downloads.untrusted" class="second note">
        This lab runs a lesson folder or was imported, so your saved permissions do not apply.
      </p>
    </div>
    <div class="buttons">
      <button class="button" :disabled="!armed" title="Until this lab is closed" @click="answer('deny')">Deny</button>
      <button
        v-if="!prompt.isCall"
        class="button"
        :disabled="!armed"
        title="For this command only"
        @click="answer('once')"
      >
        Allow once
      </button>
      <button
        v-else-if="!downloads.untrusted"
        class="button"
        :disabled="!armed"
        title="In all your labs. You can revoke this in Settings"
        @click="answer('always')"
      >
        Always allow
      </button>
      <button
        class="button"
        :class="{ primary: armed }"
        :disabled="!armed"
        title="You can revoke this in Settings"
        @click="answer(isForThisLab ? 'session' : 'always')"
      >
        {{ isForThisLab ? 'Allow in this lab' : 'Always allow' }}
      </button>
    </div>
  </section>
</template>

<style scoped>
.download-prompt {
  position: absolute;
  z-index: 25;
  top: var(--space-3);
  left: 50%;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2) var(--space-3);
  width: min(620px, 100% - 24px);
  padding: var(--space-3) var(--space-4);
  border: 1px solid var(--accent);
  border-radius: 12px;
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  translate: -50%;
  pointer-events: auto;
}
.icon {
  flex: none;
  color: var(--accent-text);
}
.words {
  flex: 1 1 320px;
  min-width: 0;
}
.title {
  font-weight: 600;
  overflow-wrap: anywhere;
}
.request {
  display: -webkit-box;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 4;
}
.more {
  font-weight: normal;
}
.note {
  overflow-wrap: anywhere;
}
.buttons {
  display: flex;
  gap: 6px;
  margin-left: auto;
}
</style>
