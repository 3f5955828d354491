<script setup lang="ts">
import { computed, ref } from 'vue'
import { defaultRelease, releases } from '../../../main/api/machinery/releases.ts'
import type { LabSummary, NewLab } from '../../../preload/contract/lab.ts'
import { onlyLabWorkersMax } from '../../../preload/contract/hosts.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { chooseAndOpen } from '../files/open.ts'
import { freeName, nameInput } from './labs.ts'

const props = defineProps<{ initial: NewLab['template']; labs: readonly LabSummary[] }>()
const emit = defineEmits<{ create: [lab: NewLab]; cancel: [] }>()

const templates = [
  ['standard', 'Standard', 'One control-plane node and workers, as kubeadm sets them up.'],
  ['single', 'Single node', 'One node runs the control plane and your workloads.'],
  ['ha', 'High availability', 'Three control-plane nodes behind a load balancer.'],
  ['cloud', 'Cloud', 'Adds a cloud-controller-manager, zones and load balancers.'],
  ['bare', 'Bare machines', 'No cluster yet: install one with kubeadm init and join.'],
  ['empty', 'Empty machines', 'A jump box, a server and nodes: install each component by hand.'],
] as const
const replaces = !hostHas('savedLabs')
const template = ref(props.initial)
const typedName = ref<string>()
const name = computed({
  get: () => typedName.value ?? freeName(template.value, props.labs),
  set: (value: string) => (typedName.value = value),
})
const typedWorkers = ref<number>()
const workers = computed({
  get: () => (template.value === 'single' ? 0 : (typedWorkers.value ?? (template.value === 'empty' ? 2 : 3))),
  set: (value: number) => (typedWorkers.value = value),
})
const chosenRuntime = ref('containerd')
const containerRuntime = computed({
  get: () => (template.value === 'empty' ? 'containerd' : chosenRuntime.value),
  set: (value: string) => (chosenRuntime.value = value),
})
const kubernetesVersion = ref(defaultRelease)
const dualStack = ref(false)
</script>

<template>
  <form @submit.prevent="emit('create', { name, template, workers, containerRuntime, dualStack, kubernetesVersion })">
    <div class="templates" role="radiogroup" aria-label="Template">
      <label v-for="[value, title, description] in templates" :key="value">
        <input v-model="template" type="radio" name="template" :value="value" />
        <span
          ><b>{{ title }}</b
          ><br /><span class="second">{{ description }}</span></span
        >
      </label>
    </div>
    <div class="fields" :class="{ unnamed: replaces }">
      <label v-if="!replaces">Name <input v-model="name" v-focus class="field fact" v-bind="nameInput" /></label>
      <label>
        Workers
        <input
          v-model.number="workers"
          class="field"
          type="number"
          min="0"
          :max="replaces ? onlyLabWorkersMax : 5000"
          required
          :disabled="template === 'single'"
        />
      </label>
      <label>
        Kubernetes
        <select v-model="kubernetesVersion" class="field">
          <option v-for="release in releases" :key="release">{{ release }}</option>
        </select>
      </label>
      <label>
        Container runtime
        <select v-model="containerRuntime" class="field" :disabled="template === 'empty'">
          <option v-for="runtime in ['containerd', 'cri-o', 'cri-dockerd']" :key="runtime">{{ runtime }}</option>
        </select>
      </label>
    </div>
    <label><input v-model="dualStack" type="checkbox" /> IPv4/IPv6 dual-stack</label>
    <div class="buttons">
      <button type="button" class="button kind" @click="chooseAndOpen('file')">From a kind configuration…</button>
      <button type="button" class="button" @click="emit('cancel')">Cancel</button>
      <button v-if="replaces" class="button danger">Replace the lab…</button>
      <button v-else class="button primary">Create and open</button>
    </div>
  </form>
</template>

<style scoped>
form,
.templates,
.fields {
  display: grid;
  gap: var(--space-3);
}
.templates {
  grid-template-columns: 1fr 1fr;
}
.templates label {
  display: flex;
  align-items: flex-start;
  gap: var(--space-2);
  padding: var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
}
.templates label:has(:checked) {
  border-color: var(--accent);
}
.fields {
  grid-template-columns: 3fr 1fr 1.3fr 2fr;
}
.fields.unnamed {
  grid-template-columns: repeat(3, 1fr);
}
.fields label {
  display: grid;
  gap: var(--space-1);
}
input {
  accent-color: var(--accent);
}
.buttons {
  display: flex;
  justify-content: flex-end;
  gap: 6px;
}
.kind {
  margin-right: auto;
}
</style>
