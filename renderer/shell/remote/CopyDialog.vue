<script setup lang="ts">
import { computed, ref, shallowRef, watchEffect } from 'vue'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { counted } from '../../../main/text/number.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { freeName, nameInput } from '../labs/labs.ts'
import { useCopy } from './copy-store.ts'
import NamespaceInput from './NamespaceInput.vue'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'

const [lab, copy] = [useLab(), useCopy()]
const namespace = ref(lab.scope ?? '')
const name = ref('')
const labs = shallowRef<readonly LabSummary[]>([])
const notListed = reportFailure('The labs were not listed')
watchEffect(async () => (labs.value = copy.report ? [] : ((await call('lab.list', null).catch(notListed)) ?? [])))
const suggested = computed(() => namespace.value && freeName(`${namespace.value.slice(0, 30)}-copy`, labs.value))
const sections = computed(() =>
  Object.entries({ Skipped: copy.report?.skipped ?? [], Changed: copy.report?.changed ?? [] })
    .filter(([, notes]) => notes.length > 0)
    .map(([title, notes]) => ({ title, groups: groupBy(notes, ({ reason }) => [reason]) })),
)
</script>

<template>
  <OverlayDialog
    :title="copy.report ? `Lab ${copy.report.lab} is ready` : 'Copy a namespace into a lab'"
    :error="copy.error"
  >
    <template #description>
      <template v-if="copy.report"
        >Copied {{ counted(copy.report.copied.length, 'object') }}. The real cluster was not changed.</template
      >
      <template v-else>
        Secrets and passwords get made-up values, unknown images run as placeholders and volumes start empty.
      </template>
    </template>
    <template v-if="copy.report">
      <div class="report selectable" role="region" aria-label="Copy report" tabindex="0">
        <section v-for="{ title, groups } in sections" :key="title">
          <h2>{{ title }}</h2>
          <dl>
            <template v-for="[reason, notes] in groups" :key="reason">
              <dt>{{ reason }}</dt>
              <dd class="fact second">{{ notes.map(({ subject }) => subject).join(', ') }}</dd>
            </template>
          </dl>
        </section>
        <section>
          <h2>Copied</h2>
          <p class="fact second">{{ copy.report.copied.join(', ') }}</p>
        </section>
      </div>
      <p v-if="lab.state?.ephemeral" class="error">Your current lab is ephemeral. Opening this one discards it.</p>
      <div class="row">
        <button class="button" @click="copy.report = undefined">Copy another</button>
        <button v-focus class="button primary" @click="copy.open()">Disconnect and open the lab</button>
      </div>
    </template>
    <form v-else class="row" @submit.prevent="copy.start(namespace, name || suggested)">
      <label>Namespace<NamespaceInput v-model="namespace" required /></label>
      <label
        >New lab<input v-model.trim="name" v-bind="nameInput" :required="false" class="field" :placeholder="suggested"
      /></label>
      <button class="button primary" aria-live="polite">{{ copy.busy ? 'Copying…' : 'Copy' }}</button>
    </form>
  </OverlayDialog>
</template>

<style scoped>
.report {
  display: grid;
  gap: var(--space-3);
  overflow: auto;
}
h2 {
  margin-bottom: var(--space-2);
  border-bottom: 1px solid var(--hairline);
}
dl {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--space-2) var(--space-4);
}
</style>
