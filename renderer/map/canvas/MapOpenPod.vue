<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import PodBox from '../../dashboards/picture/PodBox.vue'
import { usePodInterior } from '../../objects/parts/use-pod-interior.ts'
import { chosenContainer, containerViews } from '../../objects/pictures/pod/containers.ts'
import { podContents } from '../../objects/pictures/pod/pod-contents.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { place, type Rect } from './geometry.ts'
import MapCountdown from './MapCountdown.vue'
import { podColour } from './pod-colour.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** A pod close up. Choosing a container opens it in the inspector. */
const props = defineProps<{ pod: ApiObject; rect: Rect; /** Its machine is off. */ stale: boolean }>()
const cluster = useCluster()
const countdowns = useCountdowns()
const navigation = useNavigation()
const pod = computed(() => props.pod as Pod)
const { interior } = usePodInterior(() => pod.value)
const contents = computed(() => podContents(pod.value, containerViews(pod.value, interior.value, []), props.stale))
const health = computed(() => cluster.health(props.pod))
const countdown = computed(() => countdowns.of(`Pod/${props.pod.metadata.namespace}/${props.pod.metadata.name}`)[0])

function open(name: string): void {
  chosenContainer.value = { uid: props.pod.metadata.uid, name }
  navigation.selectObject(referenceTo(props.pod))
}
</script>

<template>
  <PodBox
    v-draws="pod"
    class="open-pod"
    :class="{ stale }"
    :style="{ ...place(rect), '--edge': stale || health.mark === 'failed' ? 'var(--danger)' : podColour(props.pod) }"
    :aria-label="`Inside pod ${pod.metadata.name}`"
    :contents="contents"
    :chosen="chosenContainer?.uid === pod.metadata.uid ? chosenContainer?.name : undefined"
    :width="rect.width"
    :height="rect.height"
    @choose="open"
  >
    <StateMark :mark="stale ? 'unknown' : health.mark" :size="12" :label="health.sentence" />
    <b class="fact clip">{{ pod.metadata.name }}</b>
    <MapCountdown v-if="countdown" class="second" :countdown="countdown" />
    <template v-if="pod.status?.podIP" #network>
      <span class="fact">{{ pod.status.podIP }}</span>
    </template>
  </PodBox>
</template>

<style scoped>
.pod-box.open-pod {
  position: absolute;
  z-index: 2;
}
.stale {
  border-style: dashed;
}
b {
  font-size: var(--size-lead);
}
</style>
