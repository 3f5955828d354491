<script setup lang="ts">
import type { Application } from '../../../main/explain/application/application.ts'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { cardColour } from './card-colour.ts'
import CorrectionMark from './CorrectionMark.vue'
import type { Hub } from './hubs.ts'

/** What the lines mean, and the pods that have no card. */
defineProps<{ system: Application['system']; calls: Application['calls']; hubs: readonly Hub[] }>()
const corrections = [
  ['added', 'you added'],
  ['left-out', 'you left out'],
] as const
const navigation = useNavigation()
</script>

<template>
  <div class="legend second">
    <p
      v-for="{ card, name, letter } in hubs"
      :key="letter"
      class="hub"
      :title="`A card marked ${letter} calls ${card.name}`"
    >
      <span
        ><b class="hub-mark" :style="{ '--hub': cardColour(card) }">{{ letter }}</b
        >calls</span
      >
      <b class="clip">{{ name }}</b>
    </p>
    <template v-for="[type, text] in corrections" :key="type">
      <span v-if="calls.some(({ correction }) => correction === type)"
        ><svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true"><CorrectionMark :type="type" /></svg
        >{{ text }}</span
      >
    </template>
    <template v-if="calls.length > 0">
      <span title="Calls that the lab has seen, with their rate"><i />seen</span>
      <span title="A variable, an argument or a file names the Service"><i class="dashed" />configured</span>
    </template>
    <button
      v-if="system.pods > 0"
      :title="`${system.ready} of the ${counted(system.pods, 'pod')} of Kubernetes and its add-ons are ready`"
      @click="navigation.go('map', 'cluster')"
    >
      Kubernetes:<br />{{
        system.ready < system.pods ? `${system.ready} of ${system.pods} up` : counted(system.pods, 'pod')
      }}
    </button>
  </div>
</template>

<style scoped>
.legend {
  position: absolute;
  bottom: 8px;
  left: 6px;
  display: grid;
  gap: 2px;
  font-size: 13px;
  line-height: 16px;
}
span {
  display: flex;
  align-items: center;
  gap: 4px;
}
.hub {
  display: grid;
  max-width: 92px;
  margin-bottom: 4px;
}
.hub b {
  font-weight: 600;
}
i {
  width: 16px;
  border-top: 2px solid;
}
.dashed {
  border-top-style: dashed;
}
button {
  margin-top: 6px;
  text-align: left;
}
button:hover {
  color: var(--text);
}
</style>
