<script setup lang="ts">
import { computed } from 'vue'
import type { MissingImage } from '../../../preload/contract/images.ts'
import { useImages } from '../../shared/stores/images.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import HostFeature from '../../shared/design/HostFeature.vue'

/** `brief` moves the explanations into tooltips. With several images in `all`, one action covers them. */
const props = defineProps<{ missing: MissingImage; brief?: boolean; all?: readonly string[] }>()
const emit = defineEmits<{ chosen: [] }>()
const images = useImages()

const remedies = computed(() => {
  const { image, origin } = props.missing
  const download = origin && {
    label: 'Allow download',
    effect: `Allows downloads from ${origin.replace('https://', '')} while this lab is open.`,
    flag: `--allow-downloads ${origin}`,
    run: () => images.allowDownload(origin),
  }
  const { all = [] } = props
  const placeholder = {
    label: all.length > 1 ? 'Run all as placeholders' : 'Run as a placeholder',
    effect: 'The container starts and answers HTTP requests, but runs no application.',
    flag: '--unknown-images placeholder',
    run: () => (all.length > 1 ? images.runAllAsPlaceholders(all) : images.runAsPlaceholder(image)),
  }
  return download ? [download, placeholder] : [placeholder]
})
</script>

<template>
  <div class="remedies" :class="{ brief }">
    <div v-for="{ label, effect, flag, run } in remedies" :key="label">
      <button
        class="button"
        :title="hostHas('commandLine') ? `${effect}\nFor a whole lab: orrery serve ${flag}` : effect"
        @click="run().then(() => emit('chosen'))"
      >
        {{ label }}
      </button>
      <p v-if="!brief" class="second">{{ effect }}</p>
    </div>
    <HostFeature v-if="!brief" needs="downloads" />
  </div>
</template>

<style scoped>
.remedies {
  display: grid;
  gap: var(--space-2);
}
.brief {
  display: flex;
  flex: none;
}
p {
  margin-top: 3px;
}
</style>
