<script setup lang="ts">
import { computed } from 'vue'
import type { Service } from '../../../../main/api/generated/types.ts'
import { field } from '../frame/field.ts'
import { stateOf, type Hop } from './hops.ts'
import type { PortModel } from './service-model.ts'
import './service.css'

/** The hops as stops on one line, from the outside in. */
const props = defineProps<{ service: Service; model: PortModel; hops: readonly Hop[]; direct: string | undefined }>()
const route = computed(() => props.model.routes[0])
</script>

<template>
  <div class="service-path path">
    <ol>
      <li
        :class="route ? stateOf(route.fault) : 'unused'"
        data-part="route"
        v-bind="route && field(route.path, route.object)"
      >
        <span class="title">{{ route?.object.kind ?? 'Route' }}</span>
        <template v-if="route">
          <span class="fact clip" :title="route.fault?.label">{{ route.match }}</span>
          <span class="fact port"><span class="key">port:</span> {{ route.wanted }}</span>
        </template>
        <span v-else>none</span>
      </li>
      <li v-for="hop in hops" :key="hop.part" :class="hop.state" :data-part="hop.part" :title="hop.note">
        <span class="title" v-bind="field(hop.path)">{{ hop.title }}</span>
        <span v-if="hop.state === 'unused'" v-bind="field(hop.path)">{{
          direct === undefined ? 'not used' : 'skipped'
        }}</span>
        <template v-else>
          <span class="fact clip selectable" v-bind="hop.address && field(hop.address.path)">{{
            hop.address?.text
          }}</span>
          <span v-if="hop.port" class="fact port" v-bind="field(hop.port.path)">
            <span class="key">{{ hop.port.name }}:</span> {{ hop.port.value }}
          </span>
        </template>
      </li>
      <li v-if="direct !== undefined" class="used" data-part="dns">
        <span class="title">DNS returns</span><span class="fact answer selectable">{{ direct }}</span>
      </li>
    </ol>
    <div class="end"><slot /></div>
  </div>
</template>

<style scoped>
.path {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px var(--space-5);
}
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  --stop: var(--accent);
  position: relative;
  display: flex;
  align-items: baseline;
  gap: 6px;
  padding: 1px 0 1px 16px;
}
/* The stop, and the line to the next one. */
li::before,
li::after {
  position: absolute;
  content: '';
}
li::before {
  top: 5px;
  left: 0;
  width: 8px;
  height: 8px;
  border: 1px solid var(--stop);
  border-radius: 50%;
  background: var(--stop);
}
li::after {
  top: 13px;
  bottom: -5px;
  left: 3px;
  border-left: 2px solid var(--stop);
}
.unused {
  --stop: var(--hairline-strong);
  color: var(--text-third);
}
.waiting {
  --stop: var(--warning);
}
.broken {
  --stop: var(--danger);
  color: var(--danger);
}
:is(.unused, .waiting)::before {
  background: none;
}
.broken::before {
  border-radius: 0;
}
:is(.unused, .waiting, .broken)::after {
  border-left-style: dotted;
}
.title {
  flex: none;
  width: 94px;
}
.answer {
  min-width: 0;
  overflow-wrap: anywhere;
}
.port {
  flex: none;
  margin-left: auto;
}
@container picture (width >= 640px) {
  .path {
    grid-template-columns: repeat(2, minmax(0, 400px));
  }
}
</style>
