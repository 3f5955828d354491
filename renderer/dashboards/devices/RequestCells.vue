<script setup lang="ts">
import { FileText } from '@lucide/vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import PodChip from '../picture/PodChip.vue'
import ShortName from '../picture/ShortName.vue'
import type { DeviceRequest } from './allocation.ts'
import DeviceChips from './DeviceChips.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** One row of a lane: the pods, their claim or limit, and its devices. */
defineProps<{ request: DeviceRequest; markOf: (pod: string) => HealthMark | undefined }>()
const navigation = useNavigation()
const podsMax = 3
</script>

<template>
  <div class="request">
    <div class="pods" :class="{ several: request.pods.length > 1 }" :data-anchor="`pods ${request.key}`">
      <PodChip v-for="pod in request.pods.slice(0, podsMax)" :key="pod" :pod="pod" :mark="markOf(pod)" />
      <MoreItems :count="request.pods.length - podsMax" label="Other pods" :items="request.pods.slice(podsMax)" />
      <span v-if="request.pods.length === 0" class="tile missing">No pod uses it</span>
    </div>
    <button
      v-if="request.claim"
      v-draws="request.claim"
      class="tile"
      :class="{ own: request.devices.length > 0 }"
      :data-anchor="`request ${request.key}`"
      :title="`ResourceClaim ${request.claim.metadata.name}, for ${request.asksFor}`"
      @click="navigation.selectObject(referenceTo(request.claim))"
    >
      <span class="line">
        <FileText :size="16" aria-hidden="true" />
        <ShortName :name="request.claim.metadata.name" :namespace="request.claim.metadata.namespace" />
      </span>
    </button>
    <div v-else class="tile" :data-anchor="`request ${request.key}`" :title="request.asksFor">
      <span class="line"
        ><span class="second">Limit</span><span class="fact clip">{{ request.asksFor }}</span></span
      >
    </div>
    <DeviceChips
      v-if="request.devices.length > 0"
      class="inset"
      :devices="request.devices"
      state="held"
      :data-anchor="`devices ${request.key}`"
    />
    <div v-else class="tile missing" :data-anchor="`devices ${request.key}`">
      {{ request.pods.length > 0 ? 'Waiting: no device yet' : 'Not allocated' }}
    </div>
  </div>
</template>

<style scoped>
.request {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  padding-bottom: 4px;
}
.request.request .tile {
  padding: 4px 8px;
}
.pods {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
}
/* The arrow starts from all of them. */
.several {
  padding: 3px;
  border: 1px solid var(--wire);
  border-radius: 15px;
}
.inset {
  margin-inline: var(--space-2);
}
svg {
  flex: none;
}
</style>
