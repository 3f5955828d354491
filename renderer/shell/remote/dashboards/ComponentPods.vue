<script setup lang="ts">
import { usePath } from '../../../shared/api/collection.ts'
import { referenceTo } from '../../../../main/explain/objects/object.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import StateMark from '../../../shared/design/StateMark.vue'

/** A component's static pods, as kubeadm labels them. */
const props = defineProps<{ component: string }>()
const [cluster, navigation] = [useCluster(), useNavigation()]
const { items, state } = usePath(
  () => `/api/v1/namespaces/kube-system/pods?labelSelector=component%3D${props.component}`,
)
</script>

<template>
  <p v-if="items.length" class="pods">
    <span class="second">Pods and logs:</span>
    <button
      v-for="pod in items"
      :key="pod.metadata.uid"
      class="button"
      @click="navigation.selectObject(referenceTo(pod))"
    >
      <StateMark :mark="cluster.health(pod).mark" :size="10" /><span class="fact">{{ pod.metadata.name }}</span>
    </button>
  </p>
  <p v-else-if="state === 'live'" class="second">
    No pod in kube-system is labelled component={{ component }}, as is usual on a managed cluster.
  </p>
</template>

<style scoped>
.pods {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
</style>
