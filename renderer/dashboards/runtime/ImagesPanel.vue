<script setup lang="ts">
import { computed } from 'vue'
import type { CriImage, CriLayer } from '../../../preload/contract/topics/node.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, counted } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { noteText, withNodeColumn, type OnNode } from '../node/node-tables.ts'
import { useNodeTopics } from '../node/use-node-topics.ts'
import { imageName } from './runtime-story.ts'

type Row = OnNode<CriImage>

/** The images of one node or of all, with the last pulled first. Choosing one shows its layers. */
const props = defineProps<{ instance: InstanceChoice }>()
const chosenKey = defineModel<string | undefined>()
const topics = useNodeTopics(props.instance, 'cri')
const keyOf = ({ node, id }: Row): string => `${node} ${id}`
const images = computed(() =>
  topics.views
    .flatMap(({ node, value }) => value.images.map((image) => ({ ...image, node })))
    .sort((a, b) => (b.pulledAt ?? 0) - (a.pulledAt ?? 0)),
)
const chosen = computed(() => images.value.find((image) => keyOf(image) === chosenKey.value))
const layers = computed(() => chosen.value?.layers.map((layer, index) => ({ ...layer, index })) ?? [])

const origins: Readonly<Record<CriImage['origin'], string>> = {
  catalogue: 'Catalogue',
  spec: 'Spec file',
  registry: 'Registry',
  imported: 'Imported',
  placeholder: 'Placeholder',
}
const imageColumns: readonly DataColumn<Row>[] = [
  { title: 'Image', text: imageName, grows: true },
  {
    title: 'Last pulled',
    hint: 'Only pulls since the lab last started have a time',
    text: ({ pulledAt }) => (pulledAt === undefined ? '–' : clockText(pulledAt)),
    sort: ({ pulledAt }) => pulledAt ?? 0,
  },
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
  <Panel v-if="chosen" title="Layers" :note="imageName(chosen)" fill>
    <template #tools><button class="button" @click="chosenKey = undefined">All images</button></template>
    <DataTable label="Layers" :columns="layerColumns" :rows="layers" :row-key="({ index }) => String(index)" />
  </Panel>
  <Panel v-else title="Images" :note="noteText(topics.gap, String(images.length))" fill>
    <DataTable
      label="Images"
      :columns="withNodeColumn(imageColumns, instance.isAll)"
      :rows="images"
      :row-key="keyOf"
      @choose="(image) => (chosenKey = keyOf(image))"
    />
  </Panel>
</template>
