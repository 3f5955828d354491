<script setup lang="ts">
import { Cable, Tag, TriangleAlert } from '@lucide/vue'
import { computed, defineAsyncComponent, shallowRef, useTemplateRef } from 'vue'
import { identityOf, referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { commandStepKey } from '../../../preload/contract/story.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useKeptPicture } from '../../shared/stores/kept-picture.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { mapPictures, useMapPicture } from '../../shared/stores/map-picture.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { storyPictures } from '../../shared/stores/story-pictures.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { closeUpOf } from '../canvas/close-up.ts'
import MapCanvas from '../canvas/MapCanvas.vue'
import MapFrame from '../canvas/MapFrame.vue'
import { usePathMessages } from './path-messages.ts'
import { isPathId, numberOf } from '../canvas/paths.ts'
import { selects } from '../../../main/explain/objects/workloads.ts'
import PictureSwitch from './PictureSwitch.vue'
import { useSidePanel } from './use-side-panel.ts'
import WorkloadStrip from './WorkloadStrip.vue'
import { useVersions } from '../../shared/stores/versions.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

const ApplicationPicture = defineAsyncComponent(() => import('../application/ApplicationPicture.vue'))
const StoryPanel = defineAsyncComponent(() => import('../story/StoryPanel.vue'))
const StoryPicture = defineAsyncComponent(() => import('../story/StoryPicture.vue'))
const AssemblyCaption = defineAsyncComponent(() => import('./AssemblyCaption.vue'))
const AssemblyTrack = defineAsyncComponent(() => import('./AssemblyTrack.vue'))
const FaultPanel = defineAsyncComponent(() => import('./FaultPanel.vue'))
const PathPanel = defineAsyncComponent(() => import('./PathPanel.vue'))
const VersionPanel = defineAsyncComponent(() => import('./VersionPanel.vue'))

const cluster = useCluster()
const components = useComponents()
const lesson = useLesson()
const mapPicture = useMapPicture()
const navigation = useNavigation()
const player = usePlayer()
const subject = useSubject()
const faults = useFaults()
const versions = useVersions()
usePathMessages()
// Restores the workloads' colours, which both pictures share.
useKeptPicture()

const applicationPanels = new Map([
  ['call', 'Call'],
  ['policies', 'Policies'],
  ['corrections', 'Corrections'],
])
const mode = computed(() => (isOffered('observe.machinery') ? navigation.place.path[0] : undefined))
const argument = computed(() => navigation.place.path[1] ?? '')
const path = computed(() => (mode.value === 'path' && isPathId(argument.value) ? argument.value : undefined))
const picture = computed(() => (mode.value && !subject.offered.isWithheld ? subject.picture : undefined))
const shown = computed(() => picture.value ?? mapPicture.shown)
const side = computed(() => {
  if (mode.value && subject.isOnMap) return player.hasPanel ? 'Story' : undefined
  if (path.value) return lesson.litParts.includes('paths') && numberOf(path.value) ? undefined : 'Connection'
  if (mode.value === 'faults') return 'Faults'
  const [first, second = ''] = navigation.place.path
  if (first === 'application') return applicationPanels.get(second)
  return first === 'versions' ? 'Versions' : undefined
})
useSidePanel(() => side.value)
const closeUp = computed(() => closeUpOf(navigation.place.path))
const canvas = useTemplateRef('canvas')
const pointed = shallowRef<ApiObject>()
/** The command's own step changes nothing, so the map stays live. */
const step = computed(() => (!picture.value || player.step?.key === commandStepKey ? undefined : player.step))
const stepsShown = computed(() => (player.inner ? [player.inner] : (player.chapter?.steps ?? [])))
const written = computed(() =>
  stepsShown.value.flatMap(({ deltas }) => deltas.flatMap(({ after }) => (after ?? []) as ApiObject[])),
)
const highlighted = computed(() => {
  if (step.value) {
    const identities = new Set(written.value.map(identityOf))
    return new Set(cluster.pods.filter((pod) => identities.has(identityOf(pod))))
  }
  const owner = pointed.value
  return owner && new Set(cluster.pods.filter((pod) => selects(owner, pod)))
})
/** An EndpointSlice is drawn as its Service. */
function drawnAs(object: ApiObject): ObjectReference {
  const name = object.metadata.labels?.['kubernetes.io/service-name']
  return { ...referenceTo(object), ...(name && { group: '', kind: 'Service', name }) }
}
const touched = computed(() => step.value && written.value.map(drawnAs))
</script>

<template>
  <MapFrame>
    <template #caption>
      <div v-if="picture" class="above">
        <PictureSwitch :pictures="storyPictures" :shown="picture" @choose="player.showIn" />
        <span class="fact second clip" :title="subject.text">{{ subject.current && subject.text }}</span>
      </div>
      <AssemblyCaption v-else-if="components.assembly?.byHand" />
    </template>
    <StoryPicture v-if="shown === 'story'" />
    <ApplicationPicture v-else-if="shown === 'application'" :touched="touched">
      <template v-if="!picture" #switch>
        <PictureSwitch :pictures="mapPictures" :shown="mapPicture.shown" @choose="mapPicture.choose" />
      </template>
      <template #tools>
        <button v-if="faults.active.length && !step" class="button primary" @click="faults.healAll()">Heal all</button>
      </template>
    </ApplicationPicture>
    <MapCanvas
      v-else
      ref="canvas"
      :pods="cluster.pods"
      :step="step"
      :highlighted="highlighted"
      :path="path"
      :close-up="closeUp"
    >
      <template v-if="!picture" #switch>
        <PictureSwitch :pictures="mapPictures" :shown="mapPicture.shown" @choose="mapPicture.choose" />
      </template>
      <template #tools>
        <button v-if="faults.active.length" class="button primary" @click="faults.healAll()">Heal all</button>
        <button
          v-if="versions.range.length > 1 || versions.isUnsupported"
          class="button"
          :class="{ danger: versions.isUnsupported }"
          title="Versions of the components"
          @click="navigation.go('map', 'versions')"
        >
          <template v-if="versions.isUnsupported"><TriangleAlert :size="13" />Version skew</template>
          <template v-else><Tag :size="13" />{{ versions.range[0] }} to {{ versions.range.at(-1) }}</template>
        </button>
        <button
          v-if="isOffered('observe.machinery')"
          class="icon-button"
          aria-label="Connections"
          title="Connections: who talks to whom"
          @click="navigation.go('map', 'path', 'kubectl')"
        >
          <Cable :size="15" />
        </button>
      </template>
    </MapCanvas>
    <template v-if="shown === 'cluster'" #bar>
      <AssemblyTrack v-if="components.assembly?.byHand" />
      <WorkloadStrip :drawn="canvas?.drawnServices" :steps="step ? stepsShown : []" @point="pointed = $event" />
    </template>
    <template #side>
      <StoryPanel v-if="side === 'Story'" :root-id="Number(argument) || 0" />
      <PathPanel v-else-if="side === 'Connection' && path" :id="path" />
      <FaultPanel v-else-if="side === 'Faults'" :name="argument" />
      <VersionPanel v-else-if="side === 'Versions'" />
    </template>
  </MapFrame>
</template>

<style scoped>
.above {
  display: flex;
  align-items: center;
  gap: var(--space-3);
  padding: 6px 16px 0;
}
.track:has(+ .strip .button + .button) :deep(span) {
  display: none;
}
@container (max-width: 1084px) {
  .track :deep(span) {
    display: none;
  }
}
</style>
