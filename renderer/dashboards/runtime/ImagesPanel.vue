<script setup lang="ts">
import { computed } from 'vue'
import type { CriImage, CriLayer } from '../../../preload/contract/topics/node.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, counted } from '../../../main/text/number.ts'

/** A node's images; choosing one shows its layers. */
const props = defineProps<{ images: readonly CriImage[] }>()
const chosenId = defineModel<string | undefined>()
const chosen = computed(() => props.images.find(({ id }) => id === chosenId.value))
const layers = computed(() => chosen.value?.layers.map((layer, index) => ({ ...layer, index })) ?? [])
const nameOf = (image: CriImage): string => image.repoTags[0] ?? image.id.slice(0, 19)

const origins: Readonly<Record<CriImage['origin'], string>> = {
  catalogue: 'Catalogue',
  spec: 'Spec file',
  registry: 'Registry',
  imported: 'Imported',
  placeholder: 'Placeholder',
}
const imageColumns: readonly DataColumn<CriImage>[] = [
  { title: 'Image', text: nameOf, grows: true },
  { title: 'Origin', text: ({ origin }) => origins[origin], tone: () => 'quiet' },
  { title: 'Size', text: ({ sizeBytes }) => bytesText(sizeBytes), sort: ({ sizeBytes }) => sizeBytes, align: 'right' },
]
const layerColumns: readonly DataColumn<CriLayer & { readonly index: number }>[] = [
  { title: 'Layer', text: ({ digest }) => digest.slice(7, 19), sort: ({ index }) => index },
  {
    title: 'Content',
    text: ({ entries }) => (entries === undefined ? 'Built in' : counted(entries, 'entry', 'entries')),
    grows: true,
  },
  { title: 'Images', hint: 'Images on this node that share it', text: ({ users }) => String(users), align: 'right' },
  { title: 'Size', text: ({ sizeBytes }) => bytesText(sizeBytes), sort: ({ sizeBytes }) => sizeBytes, align: 'right' },
]
</script>

<template>
  <Panel v-if="chosen" title="Layers" :note="nameOf(chosen)" fill>
    <template #tools><button class="button" @click="chosenId = undefined">All images</button></template>
    <DataTable label="Layers" :columns="layerColumns" :rows="layers" :row-key="({ index }) => String(index)" />
  </Panel>
  <Panel v-else title="Images" :note="String(images.length)" fill>
    <DataTable
      label="Images"
      :columns="imageColumns"
      :rows="images"
      :row-key="({ id }) => id"
      @choose="({ id }) => (chosenId = id)"
    />
  </Panel>
</template>
