<script setup lang="ts">
import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import {
  defaultAssumptions,
  defaultSeeds,
  rehearsalLimits,
  scenarioNames,
  scenarioTitles,
  sigtermBehaviors,
  type AppAssumptions,
  type ObjectId,
} from '../../../preload/contract/rehearsal.ts'
import type { RehearsalPreview, RehearsalRequest } from '../../../preload/contract/rehearsal-window.ts'
import { call } from '../../shared/bridge/bridge.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { draftTarget, targetText } from '../../shared/stores/rehearsal.ts'
import { sigtermTexts } from './assumptions.ts'
import { lastRequest } from './memory.ts'
import { targetKey, useRehearsalTargets } from './targets.ts'

const navigation = useNavigation()
const { busy, error, run } = useAction()
const listed = useRehearsalTargets()
const last = lastRequest.value
const seconds = { type: 'number', required: true, min: 0, max: rehearsalLimits.secondsMax, step: 'any' }
const whole = { type: 'number', required: true, min: 1 }

const targets = computed(() => {
  const all = [...(draftTarget.value ? [draftTarget.value] : []), ...listed.value]
  return new Map(all.map((each) => [targetKey(each), each]))
})
const chosen = ref<string>()
const key = computed({
  get: () => chosen.value ?? [...targets.value.keys()][0] ?? '',
  set: (next) => (chosen.value = next),
})
const target = computed(() => targets.value.get(key.value))

// The lab has no previous release to upgrade from.
const offered = scenarioNames.filter((name) => name !== 'upgrade')
const scenarios = ref([...(last?.scenarios ?? offered)])
const seedCount = ref(last?.seedCount ?? defaultSeeds.length)
const shape = reactive({ nodes: 3, zones: 3 })
const limitZones = (): void => void (shape.zones = Math.min(shape.zones, shape.nodes || 1))

const { propagationSeconds, workloads, ...defaults } = { ...defaultAssumptions, ...last?.assumptions }
const propagation = reactive({ ...propagationSeconds })
const shared = reactive<AppAssumptions>(defaults)
const overrides = reactive<Record<string, Partial<AppAssumptions>>>({ ...workloads })
/** The key of the workload whose assumptions are shown, or '' for all. */
const scope = ref('')
const keyOf = ({ namespace, kind, name }: ObjectId): string => `${namespace}/${kind}/${name}`
const assumption = <K extends keyof AppAssumptions>(field: K) =>
  computed({
    get: (): AppAssumptions[K] => ({ ...shared, ...overrides[scope.value] })[field],
    set: (value) => {
      if (scope.value) overrides[scope.value] = { ...overrides[scope.value], [field]: value }
      else Object.assign(shared, { [field]: value })
    },
  })
const startup = assumption('startupSeconds')
const request = assumption('requestSeconds')
const sigterm = assumption('sigterm')
const shutdown = assumption('shutdownSeconds')

const preview = shallowRef<RehearsalPreview>()
const copied = computed(() => {
  const kinds = preview.value?.objects.map(({ kind }) => kind) ?? []
  return [...new Set(kinds)].map((kind) => {
    const count = kinds.filter((each) => each === kind).length
    return count > 1 ? `${kind} ×${count}` : kind
  })
})
watch(key, collect, { immediate: true })

async function collect(wanted: string): Promise<void> {
  preview.value = undefined
  error.value = scope.value = ''
  if (!target.value) return
  try {
    const found = await call('rehearsal.preview', target.value)
    if (key.value !== wanted) return
    const { nodes, zones } = { ...found.cluster, ...(last && targetKey(last.target) === wanted && last.cluster) }
    Object.assign(shape, { nodes, zones })
    preview.value = found
  } catch (cause) {
    const { message } = cause as Error
    if (key.value === wanted) error.value = capitalized(message)
  }
}

function start(): void {
  if (!target.value || !preview.value) return
  const own = preview.value.workloads.map(keyOf).filter((each) => overrides[each])
  const next: RehearsalRequest = {
    target: { ...target.value },
    scenarios: [...scenarios.value],
    seedCount: seedCount.value,
    cluster: { ...shape },
    assumptions: {
      ...shared,
      propagationSeconds: { ...propagation },
      workloads: Object.fromEntries(own.map((each) => [each, { ...overrides[each] }])),
    },
  }
  void run(async () => {
    await call('rehearsal.start', next)
    lastRequest.value = next
    overlay.value = undefined
    navigation.clear()
    navigation.go('rehearse')
  })
}
</script>

<template>
  <OverlayDialog title="Rehearse" :error="error">
    <template #description>Runs each scenario on a copy, in a cluster of its own. This lab is not changed.</template>
    <p v-if="targets.size === 0">This lab has no workload to rehearse. Create a Deployment, or install a chart.</p>
    <form v-else @submit.prevent="start">
      <div class="row">
        <label class="wide"
          >Target
          <select v-model="key" class="field">
            <option v-for="[value, each] in targets" :key="value" :value="value">
              {{ targetText(each) }}{{ each.type === 'namespace' ? '' : ` in ${each.namespace}` }}
            </option>
          </select></label
        >
        <label
          >Seeds <input v-model.number="seedCount" class="field" v-bind="whole" :max="rehearsalLimits.seedsMax"
        /></label>
        <label
          >Workers
          <input
            v-model.number="shape.nodes"
            class="field"
            v-bind="whole"
            :max="rehearsalLimits.nodesMax"
            @change="limitZones"
        /></label>
        <label>Zones <input v-model.number="shape.zones" class="field" v-bind="whole" :max="shape.nodes" /></label>
      </div>
      <p class="second small" role="status">
        <template v-if="preview"
          >Copies {{ counted(preview.objects.length, 'object') }}: {{ copied.join(', ') }}.</template
        >
        <template v-else-if="!error">Reading the lab…</template>
      </p>
      <fieldset class="scenarios">
        <legend>Scenarios</legend>
        <label v-for="name in offered" :key="name"
          ><input v-model="scenarios" type="checkbox" :value="name" />{{ scenarioTitles[name] }}</label
        >
      </fieldset>
      <fieldset>
        <legend>Assumptions <span class="second">(your images run as placeholders that behave like this)</span></legend>
        <div class="row">
          <label>Start-up time (s) <input v-model.number="startup" class="field" v-bind="seconds" /></label>
          <label>Request time (s) <input v-model.number="request" class="field" v-bind="seconds" /></label>
          <label class="sigterm"
            >On SIGTERM
            <select v-model="sigterm" class="field">
              <option v-for="each in sigtermBehaviors" :key="each" :value="each">{{ sigtermTexts[each] }}</option>
            </select></label
          >
          <label v-if="sigterm === 'serve'"
            >Serves for (s) <input v-model.number="shutdown" class="field" v-bind="seconds"
          /></label>
        </div>
        <div class="row">
          <label v-if="preview && preview.workloads.length > 1"
            >These apply to
            <select v-model="scope" class="field">
              <option value="">All workloads</option>
              <option v-for="each in preview.workloads" :key="keyOf(each)" :value="keyOf(each)">
                {{ each.kind }} {{ each.name }}{{ overrides[keyOf(each)] ? ' (changed)' : '' }}
              </option>
            </select></label
          >
          <label
            >Endpoint delay, min (s) <input v-model.number="propagation.min" class="field" v-bind="seconds"
          /></label>
          <label
            >Endpoint delay, max (s)
            <input v-model.number="propagation.max" class="field" v-bind="seconds" :min="propagation.min"
          /></label>
        </div>
      </fieldset>
      <div class="row">
        <button class="button primary" :disabled="busy || !preview || scenarios.length === 0">Start</button>
      </div>
    </form>
  </OverlayDialog>
</template>

<style scoped>
form,
fieldset {
  display: grid;
  gap: var(--space-2);
}
form {
  padding: 2px;
  overflow-y: auto;
}
fieldset {
  min-width: 0;
  margin: var(--space-1) 0 0;
  padding: 0;
  border: 0;
}
legend {
  margin-bottom: var(--space-1);
  padding: 0;
  font-weight: 600;
}
legend span {
  font-weight: 400;
}
.scenarios {
  grid-template-columns: repeat(3, 1fr);
  gap: var(--space-1);
}
form .scenarios label {
  display: flex;
  align-items: center;
}
input[type='checkbox'] {
  accent-color: var(--accent);
}
form .wide {
  flex: 4;
}
form .sigterm {
  flex: 1.4;
}
.field {
  width: 100%;
}
.small {
  min-height: 1.45em;
}
</style>
