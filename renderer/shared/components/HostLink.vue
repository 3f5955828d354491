<script setup lang="ts">
import { useToasts } from '../stores/toasts.ts'
import { hostHas } from '../bridge/host.ts'
import { openLink } from '../bridge/open-link.ts'

/** An address on this computer, which opens in the user's browser. */
const props = defineProps<{ url: string }>()
const toasts = useToasts()

function open(event: MouseEvent): void {
  if (!hostHas('nativeWindow')) return
  event.preventDefault()
  if (event.detail <= 1)
    openLink(props.url).catch((error: unknown) => toasts.failure('The browser did not open', error))
}
</script>

<template>
  <a :href="url" target="_blank" rel="noreferrer" @click="open">{{ url }}</a>
</template>

<style scoped>
a {
  text-decoration: underline;
}
</style>
