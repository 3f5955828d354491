<script setup lang="ts">
import { computed } from 'vue'
import { isAliasOfAddress } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import type { Service } from '../../../../main/api/generated/types.ts'
import { hasSelector } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { keyOf } from '../../../../main/api/machinery/object.ts'
import PodChip from '../../../dashboards/picture/PodChip.vue'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { countText } from '../../../../main/text/number.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { field } from '../frame/field.ts'
import { declaredPort, type EndpointRow } from './endpoint-rows.ts'
import type { PortModel } from './service-model.ts'
import { selectorText } from './verdict.ts'

/** Where the traffic ends. `rows` are those of the model that have room. */
const props = defineProps<{
  service: Service
  model: PortModel
  rows: readonly EndpointRow[]
  slices: readonly ApiObject[]
}>()
const navigation = useNavigation()
const marks: Readonly<Record<EndpointRow['state'], HealthMark>> = {
  serving: 'running',
  failing: 'failed',
  lacking: 'failed',
  held: 'pending',
  unselected: 'unknown',
}
const drawn = computed(() =>
  props.rows.map((row) => ({
    ...row,
    declared: row.state !== 'unselected' && row.state !== 'held' ? declaredPort(row) : undefined,
  })),
)
const listed = computed(() => props.model.rows.filter(({ state }) => state !== 'unselected'))
const rest = computed(() => listed.value.length - props.rows.filter(({ state }) => state !== 'unselected').length)
</script>

<template>
  <div
    v-if="service.spec?.type === 'ExternalName'"
    class="tile hop used"
    data-anchor="external-name"
    data-part="endpoints"
    v-bind="field(['spec', 'externalName'])"
  >
    <p class="fact selectable"><span class="key">externalName:</span> {{ service.spec.externalName }}</p>
    <p v-if="isAliasOfAddress(service)" class="note">For an IP address, use a Service without a selector.</p>
    <p v-else class="note">The client looks this name up, and connects to it on whichever port it chooses.</p>
  </div>
  <div v-else class="endpoints" data-part="endpoints">
    <div>
      <p class="line wrapping" data-part="selector" v-bind="field(['spec', 'selector'])">
        <span class="heading"
          >Endpoints<small>{{ countText(model.traffic.used.size) }} in use</small></span
        >
        <span v-if="hasSelector(service)" class="fact clip selectable" :title="selectorText(service)">
          <span class="key">selector:</span> {{ selectorText(service) }}
        </span>
        <span v-else class="second">no selector</span>
      </p>
      <p v-if="slices[0]" class="line second" data-part="detail" v-bind="field(['endpoints'], slices[0])">
        <span class="whole">in EndpointSlice</span><ObjectLink :reference="referenceTo(slices[0])" />
        <span v-if="slices.length > 1" class="whole">+{{ slices.length - 1 }}</span>
      </p>
    </div>
    <div v-for="row in drawn" :key="row.key" class="row tile" :class="row.state" :data-anchor="`row ${row.key}`">
      <PodChip v-if="row.pod" :pod="keyOf(row.pod)" v-bind="field(['metadata', 'labels'], row.pod)" />
      <span class="fact address selectable" v-bind="row.pod && field(['status', 'podIP'], row.pod)">
        {{ row.address }}
      </span>
      <p class="status" :title="row.label">
        <span class="result"><StateMark :mark="marks[row.state]" :size="9" /> {{ row.label }}</span>
        <span v-if="row.hostname" class="fact second selectable">DNS: {{ row.hostname }}</span>
        <span
          v-else-if="row.declared"
          class="fact"
          data-part="container-port"
          v-bind="field(row.declared.path, row.pod)"
        >
          <span class="key">containerPort:</span> {{ row.declared.text }}
        </span>
      </p>
    </div>
    <p v-if="listed.length === 0" class="error">
      {{ hasSelector(service) ? 'No pod matches the selector.' : 'No EndpointSlice lists an address.' }}
    </p>
    <button class="why" @click="navigation.ask('service-pods')">
      <template v-if="rest > 0">And {{ countText(rest) }} more. </template>Why not this pod?
    </button>
  </div>
</template>

<style scoped>
.endpoints {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
}
.line {
  display: flex;
  align-items: baseline;
  gap: 6px;
}
.wrapping {
  flex-wrap: wrap;
  row-gap: 0;
}
.whole {
  flex: none;
}
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 1px 6px;
}
/* The address takes a line of its own before the pod's name is cut too far. */
.row > .pod-chip {
  flex: 1 1 10em;
  max-width: max-content;
}
.endpoints .row.tile {
  padding: 2px 6px;
}
.endpoints .row.tile:is(.held, .unselected, .lacking) {
  border-style: dashed;
  background: var(--depth-1);
}
.endpoints .row.tile:is(.failing, .lacking) {
  border-color: var(--danger);
}
.status {
  color: var(--text-second);
  overflow-wrap: anywhere;
  display: flex;
  flex: 1 1 100%;
  flex-wrap: wrap;
  min-width: 0;
  justify-content: space-between;
  gap: 0 6px;
  width: 100%;
}
.result svg {
  display: inline;
}
:is(.failing, .lacking) .result {
  color: var(--danger);
}
.why {
  justify-self: start;
  color: var(--accent-text);
}
.why:hover {
  text-decoration: underline;
}
</style>
