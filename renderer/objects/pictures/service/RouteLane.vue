<script setup lang="ts">
import { computed } from 'vue'
import { referenceTo } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import MoreItems from '../../../shared/design/MoreItems.vue'
import { field } from '../frame/field.ts'
import { stateOf } from './hops.ts'
import type { RouteIn } from './routes.ts'

const props = defineProps<{ routes: readonly RouteIn[] }>()
const shownMax = 2
const first = computed(() => props.routes[0])
const others = computed(() =>
  props.routes
    .slice(shownMax)
    .map(
      ({ object, match, fault }) =>
        `${object.kind} ${object.metadata.name}: ${match}${fault ? ` (${fault.label})` : ''}`,
    ),
)
</script>

<template>
  <div class="tile hop" :class="first ? stateOf(first.fault) : 'unused'" data-anchor="route" data-part="route">
    <template v-if="first">
      <p
        v-for="(route, index) in routes.slice(0, shownMax)"
        :key="index"
        class="line"
        v-bind="field(route.path, route.object)"
      >
        <span class="heading">{{ route.object.kind }}</span>
        <ObjectLink :reference="referenceTo(route.object)" qualified />
        <span class="fact clip selectable">{{ route.match }}</span>
        <span class="fact wanted"
          >→ <span class="key">port:</span> <b>{{ route.wanted }}</b></span
        >
      </p>
      <MoreItems :count="others.length" label="Other routes" :items="others" />
      <p v-if="first.fault" class="note">{{ first.object.metadata.name }}: {{ first.fault.label }}.</p>
      <template v-else>
        <p class="selectable">
          Outside → <template v-if="first.address">{{ first.address }} → </template>
          {{ first.proxy?.proxy ?? 'its controller' }} → an endpoint
        </p>
        <p class="note" data-part="explanation">
          Many Services can share this proxy and its address.
          <template v-if="['Ingress', 'HTTPRoute'].includes(first.object.kind)"
            >It routes by HTTP host and path.</template
          >
        </p>
      </template>
    </template>
    <p v-else class="note" data-part="explanation">
      <b>Route</b>: none. An Ingress or HTTPRoute would share one proxy and external address among many Services, by
      HTTP host and path.
    </p>
  </div>
</template>

<style scoped>
.line {
  display: flex;
  align-items: baseline;
  gap: 6px;
}
.wanted {
  flex: none;
}
</style>
