<script setup lang="ts">
import { ShieldCheck, ShieldX } from '@lucide/vue'
import { computed } from 'vue'
import { policyText } from '../../../preload/contract/network-wording.ts'
import type { PolicyVerdict } from '../../../preload/contract/topics/node-network.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from '../picture/ShortName.vue'

/** The NetworkPolicy that allowed or dropped a packet at one end. */
const props = defineProps<{ verdict: PolicyVerdict }>()
const navigation = useNavigation()
const policy = computed(() => ({
  group: 'networking.k8s.io',
  kind: 'NetworkPolicy',
  namespace: props.verdict.pod.replace(/\/.*/, ''),
  name: props.verdict.policies[0] ?? '',
}))
</script>

<template>
  <button
    class="tile"
    :class="{ broken: !verdict.allowed }"
    :title="unmarked(policyText(verdict))"
    @click="navigation.selectObject(policy)"
  >
    <component :is="verdict.allowed ? ShieldCheck : ShieldX" :size="13" />
    <span>{{ verdict.allowed ? 'allowed' : 'dropped' }}<span class="wide"> by</span></span>
    <ShortName :name="policy.name" />
  </button>
  <MoreItems :count="verdict.policies.length - 1" label="Other NetworkPolicies" :items="verdict.policies.slice(1)" />
</template>

<style scoped>
button {
  display: flex;
  align-items: center;
  gap: 4px;
  max-width: 100%;
  min-height: 24px;
  white-space: nowrap;
}
svg {
  flex: none;
}
@container picture (max-width: 960px) {
  .wide,
  svg {
    display: none;
  }
}
</style>
