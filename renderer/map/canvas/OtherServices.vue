<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import { referenceOf } from '../../experiments/traffic/actions.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import PopoverButton from '../../shared/design/PopoverButton.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import type { MapService } from './use-map-services.ts'
import { troubleOf } from './use-node-health.ts'

/** The count of the Services that have no place. It opens their list. */
const props = defineProps<{ services: readonly MapService[] }>()
const cluster = useCluster()
const marks = computed(() => props.services.map(({ object }) => (object ? cluster.health(object).mark : 'running')))
const trouble = computed(() => troubleOf(marks.value))
const text = computed(() => {
  const troubled = marks.value.filter((mark) => mark === trouble.value).length
  const what = trouble.value ? `, ${countText(troubled)} ${trouble.value}` : ' Services'
  return `${countText(props.services.length)} more${what}`
})
</script>

<template>
  <div class="other-services">
    <StateMark v-if="trouble" :mark="trouble" :size="11" />
    <PopoverButton :text="text" label="Other Services">
      <span v-for="({ key, target }, index) in services" :key="key" class="line">
        <StateMark :mark="marks[index]!" :size="10" /><ObjectLink :reference="referenceOf(target)" qualified />
      </span>
    </PopoverButton>
  </div>
</template>

<style scoped>
.other-services,
.line {
  display: flex;
  align-items: center;
  gap: 6px;
}
.other-services {
  position: absolute;
  z-index: 2;
  justify-content: center;
  border: 1px solid var(--hairline-strong);
  border-radius: 15px;
}
</style>
