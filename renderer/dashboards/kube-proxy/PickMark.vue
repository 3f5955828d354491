<script setup lang="ts">
import { ArrowRight, Ban } from '@lucide/vue'
import { computed } from 'vue'
import { choiceText } from '../../../preload/contract/network-wording.ts'
import type { ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'

/** How a rule picks an endpoint, or what it does without one. `--pick` sets its size. */
const props = defineProps<{ rule: ServiceRule; isDropped: boolean; isReached: boolean; isCrowded?: boolean }>()
const navigation = useNavigation()
const pick = computed(() => {
  const { endpointCount } = props.rule
  if (endpointCount === 0) return { icon: Ban, text: props.isDropped ? 'ignore (DROP)' : 'refuse (REJECT)' }
  return endpointCount === 1 ? { icon: ArrowRight, text: 'only one' } : { text: choiceText(props.rule) }
})

function openService(): void {
  const { namespace, name } = coreReference('Service', props.rule.name)
  navigation.go('network', namespace, name)
}
</script>

<template>
  <button
    class="pick"
    :class="{ reached: isReached, refused: rule.endpointCount === 0 }"
    data-anchor="pick"
    data-part="pick"
    title="Open Service"
    @click="openService"
  >
    <component :is="pick.icon" v-if="pick.icon" :size="20" />
    <b v-else>1 in {{ rule.endpointCount }}</b>
    <span :class="isCrowded ? 'visually-hidden' : 'second how'">{{ pick.text }}</span>
  </button>
</template>

<style scoped>
.pick {
  position: relative;
  display: grid;
  place-items: center;
  min-width: var(--pick, 52px);
  height: var(--pick, 52px);
  padding: 0 4px;
  border: 2px solid;
  border-radius: 26px;
  white-space: nowrap;
  background: var(--depth-2);
  color: var(--text-third);
}
.reached {
  color: var(--accent);
}
.refused {
  color: var(--danger);
}
b {
  color: var(--text);
  font-weight: 400;
}
.how {
  position: absolute;
  top: var(--pick, 52px);
}
</style>
