<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, reactive } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import type { MissingImage } from '../../../preload/contract/images.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useImages } from '../../shared/stores/images.ts'
import ImageRemedies from '../../objects/diagnosis/ImageRemedies.vue'
import { failureOf } from '../../../main/explain/diagnosis/rules/failures.ts'
import { looksMistyped, notInCatalogue } from '../../../main/explain/diagnosis/rules/image.ts'
import { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { useEvidence } from '../../shared/stores/evidence.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { countedProblems } from '../../objects/diagnosis/counted-problems.ts'
import MoreItems from '../../shared/design/MoreItems.vue'

/** kubectl shows only ImagePullBackOff, which would make a limit of Orrery look like the user's error. */
const cluster = useCluster()
const images = useImages()
const visibility = useDiagnosisVisibility()
const evidence = useEvidence()
const snapshot = new Snapshot(() => undefined, Date.now, { evidence: () => evidence.current })
const dismissed = reactive(new Set<string>())

const waiting = computed(() => {
  if (images.missing.length === 0) return []
  const found = new Map<MissingImage, string>()
  for (const pod of cluster.pods) {
    const { initContainerStatuses = [], containerStatuses = [] } = (pod as Pod).status ?? {}
    for (const { name, image, state } of [...initContainerStatuses, ...containerStatuses]) {
      const { reason = '' } = state?.waiting ?? {}
      const missing = reason.includes('ImagePull') && images.missingFor(image)
      if (!missing || dismissed.has(missing.image)) continue
      const failure = failureOf({ object: pod, container: name, snapshot }, 'pull')
      // The command's own notice tells of a mistake, and leads to its correction.
      if (!failure || looksMistyped(image, failure)) continue
      if (failure.reason === 'image-not-in-catalogue') found.set(missing, notInCatalogue)
      // A rejection by the registry may be the fault that a lesson asks the user to find.
      else if (visibility.visible) found.set(missing, 'cannot be pulled from its registry')
    }
  }
  for (const missing of images.missing) {
    if (missing.byDocker && !dismissed.has(missing.image)) found.set(missing, notInCatalogue)
  }
  return [...found].map(([missing, problem]) => ({ missing, problem }))
})
/** A pod pulls again by itself, which ends the notice. Docker waits for the user's next command. */
function afterChoice({ image, byDocker }: MissingImage): void {
  if (byDocker) dismissed.add(image)
}
const isRepeat = useNotice('missing-image', () =>
  countedProblems.value
    .filter(
      ({ diagnosis: { image } }) => image && waiting.value[0] && images.missingFor(image) === waiting.value[0].missing,
    )
    .map(({ id }) => ({ findingId: id })),
)
</script>

<template>
  <section v-if="waiting[0] && !isRepeat" class="notice" aria-label="Missing image">
    <p role="status">
      <span class="fact selectable">{{ waiting[0].missing.image }}</span> {{ waiting[0].problem }}.
      <MoreItems
        :count="waiting.length - 1"
        label="Other missing images"
        :text="`${waiting.length - 1} more missing.`"
        :items="waiting.slice(1).map(({ missing }) => missing.image)"
      />
    </p>
    <ImageRemedies
      :missing="waiting[0].missing"
      :all="waiting.map(({ missing }) => missing.image)"
      brief
      @chosen="afterChoice(waiting[0].missing)"
    />
    <button class="icon-button" aria-label="Dismiss" title="Dismiss" @click="dismissed.add(waiting[0].missing.image)">
      <X :size="14" />
    </button>
  </section>
</template>

<style scoped>
.notice {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  padding: 3px 6px 3px var(--space-3);
  background: color-mix(in srgb, var(--warning) 9%, var(--depth-2));
}
p {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}
</style>
