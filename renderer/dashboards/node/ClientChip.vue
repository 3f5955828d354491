<script setup lang="ts">
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { partyName } from '../../../preload/contract/network-wording.ts'
import type { NetworkClient } from '../../../preload/contract/topics/node-network.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import NodeName from '../picture/NodeName.vue'
import WorkedPod from '../picture/WorkedPod.vue'

/** One end of a connection: a pod, a node, or a machine outside the cluster. */
defineProps<{ client: NetworkClient; lit?: boolean }>()
const cluster = useCluster()
</script>

<template>
  <WorkedPod v-if="client.pod" :pod="client.pod" :lit="lit" />
  <NodeName v-else-if="cluster.nodes.some(({ metadata }) => metadata.name === client.machine)" :name="client.machine" />
  <span v-else class="tile clip">{{ capitalized(unmarked(partyName(client))) }}</span>
</template>
