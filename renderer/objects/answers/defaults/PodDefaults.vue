<script setup lang="ts">
import { computed, toRaw } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { admissionDefaults } from './admission-defaults.ts'
import { defaultsVerdict } from './defaults-verdict.ts'
import { rangesIn } from './new-pod.ts'
import { requestedSpec, resourceOrigins, type ResourceOrigin } from './resource-origins.ts'

const props = defineProps<{ object: ApiObject }>()
const { reader, loading, gaps } = useLists()
const pod = computed(() => toRaw(props.object) as ApiObject & Pod)
const ranges = computed(() => rangesIn(pod.value.metadata.namespace ?? '', reader))
const requested = computed(() => requestedSpec(pod.value, reader))
const origins = computed(() => resourceOrigins(pod.value, requested.value, ranges.value))
const containers = computed(() => groupBy(origins.value, ({ container }) => [container]))
const others = computed(() => admissionDefaults(pod.value, requested.value, reader))
const originTexts: Readonly<Record<ResourceOrigin['from'], string>> = {
  spec: 'its own spec',
  limit: 'copied from its limit',
  range: 'LimitRange',
  'former-range': 'a former LimitRange',
  'range-or-spec': 'its own spec, or LimitRange',
  other: 'not its template: a resize, a webhook or a policy',
}
</script>

<template>
  <AnswerFrame :verdict="defaultsVerdict(pod, origins, ranges)" :loading="loading" :gaps="gaps">
    <div v-if="containers.size" class="cards resources" data-part="defaults">
      <section v-for="[name, all] in containers" :key="name" class="tile stack">
        <p>
          <span class="label">Container</span> <b class="fact">{{ name }}</b>
        </p>
        <ul>
          <li v-for="{ side, resource, amount, from, range } in all" :key="`${side} ${resource}`" class="origin">
            <span class="fact">{{ side }}.{{ resource }}: {{ amount }}</span>
            <span :class="{ third: from === 'spec' }">
              ← {{ originTexts[from] }} <ObjectLink v-if="range" :reference="referenceTo(range)" />
            </span>
          </li>
        </ul>
      </section>
    </div>
    <template v-if="others.length">
      <p class="heading">Other admission plugins</p>
      <ul class="cards">
        <li v-for="{ field, value, plugin, reason, source } in others" :key="field" class="tile">
          <p class="fact">{{ field }}: {{ value }}</p>
          <p>← {{ plugin }} <ObjectLink v-if="source" :reference="source" /></p>
          <p class="second">{{ reason }}</p>
        </li>
      </ul>
    </template>
  </AnswerFrame>
</template>

<style scoped>
.resources {
  --card-width: 380px;
}
.origin {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: var(--space-2);
}
.origin > .fact {
  min-width: 23ch;
}
</style>
