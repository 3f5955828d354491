<script setup lang="ts">
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTimeline } from '../../shell/timeline/store.ts'

/** Pods that lost requests have often been deleted. The link then moves the timeline back to `at`. */
const props = defineProps<{ namespace: string; name: string; at: number }>()
const cluster = useCluster()
const navigation = useNavigation()
const timeline = useTimeline()

function open(): void {
  const { namespace, name, at } = props
  if (!cluster.pods.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace))
    timeline.seek(at, `Before pod ${name} was deleted`)
  navigation.selectObject({ group: '', kind: 'Pod', namespace, name })
}
</script>

<template>
  <a class="fact" href="#" :title="`Pod ${namespace}/${name}`" @click.prevent="open"
    ><slot>{{ name }}</slot></a
  >
</template>
