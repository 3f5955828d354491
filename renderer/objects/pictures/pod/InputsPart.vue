<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import MoreItems from '../../../shared/design/MoreItems.vue'
import { countText } from '../../../../main/text/number.ts'
import { field } from '../frame/field.ts'
import type { ContainerView } from './containers.ts'
import InputRows from './InputRows.vue'
import { mountRows, otherVariableRows, variableRows } from './inputs.ts'

/** A container's variables and mounts, which share `rooms` rows. */
const props = defineProps<{ pod: Pod; container: ContainerView; refresh: string; rooms: number }>()
const variables = computed(() => variableRows(props.container))
const mounts = computed(() => mountRows(props.pod, props.container, props.refresh))
const mountRooms = computed(() =>
  Math.min(mounts.value.length, Math.max(Math.floor(props.rooms / 2), props.rooms - variables.value.length)),
)
const variableRooms = computed(() => props.rooms - mountRooms.value)
const otherVariables = computed(() => [
  ...variables.value.slice(variableRooms.value),
  ...otherVariableRows(props.container),
])
const leftOut = computed(() => props.container.interior?.variablesLeftOut ?? 0)
const usesSecret = computed(() =>
  [...variables.value, ...mounts.value].some(({ source }) => source.startsWith('Secret ')),
)
</script>

<template>
  <div class="part">
    <div role="group" data-part="environment" aria-label="Environment">
      <div class="line" v-bind="field([...container.path, 'env'])">
        <span class="heading"
          >Environment<small data-part="explanation">read once, when the container starts</small></span
        >
        <MoreItems
          class="push"
          :count="otherVariables.length + leftOut"
          :text="`${countText(otherVariables.length + leftOut)} more`"
          label="Other variables"
        >
          <InputRows class="rest" :rows="otherVariables" />
          <span v-if="leftOut" class="third">{{ countText(leftOut) }} are left out.</span>
        </MoreItems>
      </div>
      <InputRows :rows="variables.slice(0, variableRooms)" />
      <p v-if="variables.length === 0" class="third">The manifest sets no variables.</p>
    </div>
    <div role="group" data-part="mounts" aria-label="Mounts">
      <div class="line" v-bind="field([...container.path, 'volumeMounts'])">
        <span class="heading">Mounts<small v-if="mounts.length === 0">none</small></span>
        <MoreItems
          class="push"
          :count="mounts.length - mountRooms"
          :text="`${mounts.length - mountRooms} more`"
          label="Other mounts"
        >
          <InputRows class="rest" :rows="mounts.slice(mountRooms)" />
        </MoreItems>
      </div>
      <InputRows :rows="mounts.slice(0, mountRooms)" />
      <p v-if="usesSecret && rooms > 3" class="third" data-part="explanation">
        A Secret is for confidential values: RBAC can restrict it apart from ConfigMaps. Its base64 is not encryption.
      </p>
    </div>
  </div>
</template>

<style scoped>
.rest {
  width: min(520px, 45vw);
}
</style>
