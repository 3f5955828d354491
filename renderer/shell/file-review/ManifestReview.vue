<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { hookAnnotation, type OpenedFile } from '../../../preload/contract/files.ts'
import { useCurrentNamespace } from '../../objects/editor/current-namespace.ts'
import { inNamespace, type Manifest } from '../../objects/editor/manifest.ts'
import { useReview } from '../../objects/editor/use-review.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import TabRow from '../../shared/design/TabRow.vue'
import { podOf } from '../../../main/explain/objects/relations/pod-template.ts'
import { readJson } from '../../shared/api/client.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { counted } from '../../../main/text/number.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { secretMask } from '../../../main/explain/objects/secret-mask.ts'
import { maskOf } from '../../../main/explain/diagnosis/secret-masking.ts'
import { asTextMask } from '../../../main/api/machinery/masking/text-mask.ts'
import { useSnapshot } from '../../objects/diagnosis/use-snapshot.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import ManifestImages from './ManifestImages.vue'
import ManifestWarnings from './ManifestWarnings.vue'
import ObjectRow from './ObjectRow.vue'
import ReviewFrame from './ReviewFrame.vue'
import { useShowApplied } from './show-applied.ts'
import { useAttempt } from './use-attempt.ts'
import { useTarget } from './use-target.ts'

const ManifestPicture = defineAsyncComponent(() => import('../../map/application/ManifestPicture.vue'))

/** Use the file's id as the Vue `key`. */
const props = defineProps<{ file: OpenedFile & { type: 'manifests' } }>()
const { id, name, chart } = props.file
const objects = props.file.objects as readonly Manifest[]
const lab = useLab()
const showApplied = useShowApplied()
const { writesFromNow } = useCommands()
const target = useTarget(chart !== undefined)
const { obstacle } = target
const { busy, error, attempt, isClosed } = useAttempt()

// Helm deletes a hook before it creates it again, so a dry run against the old one would mislead.
const isHook = (object: Manifest): boolean =>
  chart !== undefined && Boolean(object.metadata.annotations?.[hookAnnotation])
const checked = objects.filter((object) => !isHook(object))
const current = useCurrentNamespace('file')
const namespace = computed(() => (chart ? (chart.namespace ?? 'default') : current.value))
const review = useReview(() => namespace.value)
const changes = computed(() => review.changes.value && new Map(review.changes.value.map((each) => [each.object, each])))
const isUpgrade = ref(false)
const checks = ref(0)
const discovery = useDiscovery()
const tab = ref('Objects')
const hasPicture = objects.some((object) => podOf(object))

const { snapshot } = useSnapshot()
const ofFile = secretMask(
  objects.filter(({ kind }) => kind === 'Secret'),
  () => objects,
)
const masked = computed(() => {
  const known = maskOf(snapshot)
  return asTextMask((text) => known(ofFile(text)))
})

async function releaseExists(release: string): Promise<boolean> {
  const selector = encodeURIComponent(`owner=helm,name=${release}`)
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace.value)}/secrets?labelSelector=${selector}`
  // If the API server fails, the dry run says why.
  const list = await readJson<{ items: readonly unknown[] }>(path).catch(() => undefined)
  return Boolean(list?.items.length)
}

watch(
  [() => obstacle.value === undefined, checks],
  async ([isFree], _, onCleanup) => {
    review.close()
    if (!isFree) return
    const stale = new AbortController()
    onCleanup(() => stale.abort())
    // The lab reads a chart before it knows the window's namespace, on which the templates may depend.
    if (chart && !chart.namespace && current.value !== namespace.value)
      return void attempt('The chart was not read', () => call('files.placeChart', { id, namespace: current.value }))
    if (chart) isUpgrade.value = await releaseExists(chart.releaseName)
    if (!stale.signal.aborted) await review.open(checked)
  },
  { immediate: true },
)

const isRejected = (object: Manifest): boolean => changes.value?.get(object)?.outcome === 'Rejected'
const accepted = computed(() => checked.filter((object) => !isRejected(object)))
const rejectedCount = computed(() => checked.length - accepted.value.length)
/** Rejected objects come first, so that none hides below the fold. */
const listed = computed(() => [...checked.filter(isRejected), ...accepted.value, ...objects.filter(isHook)])
/** Only a dry run fills in the namespace, and some objects have had none. */
const placed = (object: ApiObject): ApiObject =>
  discovery.forKind(referenceTo(object))?.namespaced ? inNamespace(object, namespace.value) : object
const asStored = computed(() =>
  objects.filter((object) => !isRejected(object)).map((object) => placed(changes.value?.get(object)?.result ?? object)),
)
/** Like kubectl, a review applies what it can. Helm installs all or fails. */
const canApply = computed(() => changes.value && (chart ? rejectedCount.value === 0 : accepted.value.length > 0))
const verb = computed(() => (!chart ? 'Apply' : isUpgrade.value ? 'Upgrade' : 'Install'))
const action = computed(() =>
  canApply.value && rejectedCount.value > 0 ? `Apply the other ${accepted.value.length}` : verb.value,
)
const status = computed(() => {
  if (obstacle.value) return obstacle.value.text
  if (busy.value) return chart ? 'Helm is running…' : 'Applying…'
  if (!changes.value) return 'Checking with the API server…'
  return rejectedCount.value > 0 ? `The API server rejects ${counted(rejectedCount.value, 'object')}.` : ''
})

async function submit(): Promise<void> {
  const succeeded = await attempt(chart ? 'Helm failed' : `${name} was not fully applied`, async () => {
    const upgrade = isUpgrade.value
    const writes = writesFromNow()
    let made: readonly Manifest[] = accepted.value
    if (chart) await review.applyWith(() => call('files.installChart', { id, upgrade }))
    else made = await review.apply()
    const title = chart ? `${upgrade ? 'Upgraded' : 'Installed'} the release ${chart.releaseName}` : `Applied ${name}`
    // A user who has hidden the review is doing something else by now.
    const takesView = !isClosed()
    await call('files.close', { id })
    await showApplied(title, made, takesView, writes)
  })
  // A failed install leaves a release behind.
  if (!succeeded && chart) isUpgrade.value = await releaseExists(chart.releaseName)
}
</script>

<template>
  <ReviewFrame
    :title="`Review ${name}`"
    :file="busy ? undefined : file"
    :error="error && masked(error)"
    :close-label="busy ? 'Hide' : 'Cancel'"
  >
    <template #description>
      <template v-if="chart">
        {{ isUpgrade ? 'Upgrades' : 'Installs' }} the Helm release <b>{{ chart.releaseName }}</b> in
        <b :class="{ real: lab.remote }">{{ target.name.value }}</b>, with chart version {{ chart.version }} and its
        default values. Its namespace is <b>{{ namespace }}</b>.
      </template>
      <template v-else>
        Applies {{ counted(objects.length, 'object') }} to <b :class="{ real: lab.remote }">{{ target.name.value }}</b>.
        <template v-if="review.usedNamespace.value">
          Objects that name no namespace go to <b>{{ review.usedNamespace.value }}</b>.
        </template>
      </template>
    </template>
    <TabRow v-if="hasPicture" v-model="tab" class="views" :tabs="['Objects', 'Picture']" label="Show" />
    <ManifestImages v-if="changes && isAvailable('images.setPlaceholder')" :objects="asStored" />
    <ManifestPicture v-if="tab === 'Picture'" :objects="asStored" />
    <ManifestWarnings v-else-if="changes" :objects="asStored" :masked="masked" />
    <ul v-show="tab === 'Objects'" aria-label="Objects">
      <ObjectRow
        v-for="object in listed"
        :key="objects.indexOf(object)"
        :object="object"
        :change="changes?.get(object)"
        :is-hook="isHook(object)"
        :masked="masked"
      />
    </ul>
    <p v-for="note in chart?.notes" :key="note" class="second">{{ note }}</p>
    <template #status>{{ status }}</template>
    <template #actions>
      <button v-if="obstacle?.remedy" class="button" @click="obstacle.remedy.run">{{ obstacle.remedy.label }}</button>
      <button v-else-if="changes && !canApply" class="button" @click="checks++">Check again</button>
      <button class="button primary" :disabled="!canApply || busy" @click="submit">{{ action }}</button>
    </template>
  </ReviewFrame>
</template>

<style scoped>
.views {
  margin-top: calc(-1 * var(--space-2));
  padding: 0;
}
ul {
  min-height: 36px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  overflow: auto;
}
b {
  color: var(--text);
  font-weight: 600;
}
.real {
  color: var(--danger);
}
</style>
