<script setup lang="ts">
import { onMounted, shallowRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { imagesOf } from '../../../main/explain/objects/relations/pod-template.ts'
import MissingImages from '../../objects/diagnosis/MissingImages.vue'
import { call } from '../../shared/bridge/bridge.ts'

/** The images of a manifest that the lab lacks, before a pull fails. */
const props = defineProps<{ objects: readonly ApiObject[] }>()
const missing = shallowRef<readonly string[]>([])

async function check(): Promise<void> {
  // Without an answer, the failed pulls bring the same offer.
  missing.value = await call('images.findMissing', { images: props.objects.flatMap(imagesOf) }).catch(() => [])
}
onMounted(check)
</script>

<template>
  <MissingImages v-if="missing.length > 0" :names="missing" @chosen="check" />
</template>
