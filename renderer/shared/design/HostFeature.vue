<script setup lang="ts">
import type { HostFeature } from '../../../preload/contract/hosts.ts'
import { hostHas, whyMissing } from '../bridge/host.ts'

/** Shows its content, or one line where the host lacks the feature. The line gets the attributes. */
defineOptions({ inheritAttrs: false })
defineProps<{ needs: HostFeature }>()
</script>

<template>
  <slot v-if="hostHas(needs)" />
  <p v-else class="second" role="note" v-bind="$attrs">{{ whyMissing(needs) }}</p>
</template>
