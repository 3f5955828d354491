<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '../../../shared/bridge/bridge.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'

const props = defineProps<{ machine: { name: string; poweredOn: boolean } }>()
const lab = useLab()
const toasts = useToasts()

const others = computed(() =>
  lab.machines.map((candidate) => candidate.name).filter((name) => name !== props.machine.name),
)
const other = ref(others.value[0] ?? '')
const isCut = computed(() =>
  lab.partitions.some(([a, b]) => [a, b].includes(props.machine.name) && [a, b].includes(other.value)),
)

function cut(): void {
  const path = { a: props.machine.name, b: other.value }
  call(isCut.value ? 'faults.heal' : 'faults.partition', path).catch((error: unknown) =>
    toasts.failure('The path did not change', error),
  )
}

function power(on: boolean): void {
  const name = props.machine.name
  call(on ? 'faults.powerOn' : 'faults.powerOff', { machine: name }).catch((error: unknown) =>
    toasts.failure(`${name} did not change`, error),
  )
}
</script>

<template>
  <div class="faults" role="group" aria-label="Machine">
    <button
      class="button"
      :class="{ danger: machine.poweredOn }"
      :title="machine.poweredOn ? 'Without a graceful shutdown' : 'Boots the machine'"
      @click="power(!machine.poweredOn)"
    >
      {{ machine.poweredOn ? 'Power off' : 'Power on' }}
    </button>
    <template v-if="others.length">
      <button class="button" :class="{ danger: !isCut }" @click="cut">
        {{ isCut ? 'Heal the link' : 'Cut the link' }}
      </button>
      <span class="third">to</span>
      <select v-model="other" class="field" aria-label="The other machine">
        <option v-for="candidate in others" :key="candidate">{{ candidate }}</option>
      </select>
    </template>
  </div>
</template>

<style scoped>
.faults {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
</style>
