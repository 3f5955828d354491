<script setup lang="ts">
import { computed } from 'vue'
import { stringify } from 'yaml'
import type { Application } from '../../../main/explain/application/application.ts'
import { policyEffect, seenCut, type Paths } from '../../../main/explain/application/policies-effect.ts'
import { draftComments } from '../../../main/explain/application/policies-comments.ts'
import { draftPolicies, type PolicyDraft } from '../../../main/explain/application/policies.ts'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { keyOf } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import { objectsMax } from '../../objects/editor/manifest.ts'
import { openManifest } from '../../objects/editor/new-manifest.ts'
import { isAvailable, mayWrite } from '../../shared/bridge/availability.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { saveFile } from '../../shell/files/save.ts'
import SidePanel from '../canvas/SidePanel.vue'
import PathTable from './PathTable.vue'

const props = defineProps<{ application: Application; snapshot: Snapshot; namespace?: string | undefined }>()
const navigation = useNavigation()
const toasts = useToasts()

const offered = computed(() => {
  const workloads = props.application.cards.filter(({ type }) => type === 'workload')
  return [...new Set(workloads.map((card) => card.namespace))].sort()
})
const chosen = computed({
  get: () => props.namespace ?? '',
  set: (name) => navigation.go('map', 'application', 'policies', ...(name ? [name] : [])),
})
/** It keeps its identity while only the rates change, since its effect costs a look at every pair. */
const draft = computed<PolicyDraft>((before) => {
  const namespaces = offered.value.filter((name) => !props.namespace || name === props.namespace)
  const next = draftPolicies(props.application, props.snapshot, namespaces, isAvailable('observe.calls'))
  return before && JSON.stringify(before) === JSON.stringify(next) ? before : next
})
const paths = computed(() => policyEffect(draft.value, props.snapshot))
const cut = computed(() => seenCut(draft.value, props.snapshot))
const only = computed(() => (draft.value.namespaces.length === 1 ? draft.value.namespaces[0] : undefined))
const fitsEditor = computed(() => draft.value.policies.length <= objectsMax)

const countOf = (list: readonly Paths[]): string =>
  counted(
    list.reduce((total, { from }) => total + from.length, 0),
    'path',
  )
/** Unsorted, so that each policy begins with its pods. kubectl reads YAML 1.1, where a label value `on` needs quotes. */
const yaml = (): string =>
  draftComments(draft.value) +
  draft.value.policies
    .map((policy) => stringify(policy, { version: '1.1', aliasDuplicateObjects: false }))
    .join('---\n')
const policyCount = computed(() => counted(draft.value.policies.length, 'NetworkPolicy', 'NetworkPolicies'))

async function save(): Promise<void> {
  try {
    const type = { name: 'YAML', extensions: ['yaml'] }
    const request = { title: 'Save NetworkPolicies', fileName: 'network-policies.yaml', type, isPrivate: false }
    const file = await saveFile(yaml(), request)
    if (file !== null) toasts.note('Saved the policies', file)
  } catch (error) {
    toasts.failure('The policies were not saved', error)
  }
}
</script>

<template>
  <SidePanel label="Allow only these calls">
    <div class="body">
      <select v-if="offered.length > 1 || namespace" v-model="chosen" class="field" aria-label="Namespace">
        <option value="">All {{ counted(offered.length, 'namespace') }} of the application</option>
        <option v-for="name in offered" :key="name" :value="name">Namespace {{ name }}</option>
      </select>
      <p v-if="draft.policies.length === 0" class="second">There is no workload to write policies for.</p>
      <DiagnosisGate v-else>
        <p>{{ policyCount }} would allow the drawn calls and DNS, and drop the rest. Nothing is applied yet.</p>
        <div class="row">
          <button
            v-if="mayWrite() && fitsEditor"
            class="button primary"
            @click="openManifest('NetworkPolicies', yaml())"
          >
            Review and apply…
          </button>
          <button class="button" @click="toasts.copy(yaml(), policyCount)">Copy</button>
          <button class="button" @click="save">Save…</button>
        </div>
        <p v-if="mayWrite() && !fitsEditor" class="second">
          The editor takes {{ objectsMax }} objects. Choose one namespace, or save the file and apply it with kubectl.
        </p>
        <p class="second"><CauseText :text="draft.warning" /></p>
        <p><button class="button" @click="navigation.go('map', 'application', 'corrections')">Add a call…</button></p>
        <template v-if="cut.length">
          <h3 class="trouble">In use, and would be cut</h3>
          <PathTable :paths="cut" :namespace="only" />
        </template>
        <h3>Limits of this draft</h3>
        <p v-for="note in draft.notes" :key="unmarked(note)"><CauseText :text="note" /></p>
        <template v-if="paths.opened.length">
          <h3>Would open {{ countOf(paths.opened) }}</h3>
          <p class="second">Existing policies drop these calls now.</p>
          <PathTable :paths="paths.opened" :namespace="only" />
        </template>
        <template v-if="paths.stillOpen.length">
          <h3>Existing policies still allow {{ countOf(paths.stillOpen) }}</h3>
          <p class="row">
            <span class="second">Policies add up. To close these, change or delete:</span>
            <ObjectLink v-for="each in paths.allowedBy" :key="keyOf(each)" :reference="each" />
          </p>
          <PathTable :paths="paths.stillOpen" :namespace="only" />
        </template>
        <template v-if="paths.stillClosed.length">
          <h3>Other namespaces still drop {{ countOf(paths.stillClosed) }}</h3>
          <PathTable :paths="paths.stillClosed" :namespace="only" />
        </template>
        <h3>Would close {{ paths.closed.length ? countOf(paths.closed) : 'nothing' }}</h3>
        <p class="second">A path is a caller and a declared port. Undeclared ports close too.</p>
        <PathTable :paths="paths.closed" :namespace="only" />
        <template v-if="paths.replaced.length">
          <h3>Would replace</h3>
          <p class="row"><ObjectLink v-for="each in paths.replaced" :key="keyOf(each)" :reference="each" /></p>
        </template>
      </DiagnosisGate>
    </div>
  </SidePanel>
</template>

<style scoped>
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: 12px 14px;
  overflow: auto;
}
h3 {
  margin-top: 10px;
  font-size: var(--size-text);
}
.trouble {
  color: var(--danger);
}
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 2px 8px;
}
</style>
