<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Namespace, NetworkPolicy, Pod } from '../../../main/api/generated/types.ts'
import { compilePolicy } from '../../../main/api/kinds/networking/policy-rules.ts'
import { useCore, usePath } from '../../shared/api/collection.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { unenforcedText } from '../../shared/stores/unenforced-policies.ts'
import { useEvidence } from '../../shared/stores/evidence.ts'
import { counted } from '../../../main/text/number.ts'
import type { PeerGroup } from '../../../main/explain/diagnosis/judges/policies.ts'
import ShortName from '../picture/ShortName.vue'
import { external, peerGroups, reach, type Reach } from './reachability.ts'

const props = defineProps<{ search: string }>()
const evidence = useEvidence()
const pods = useCore('pods')
const namespaces = useCore('namespaces')
const policies = usePath(() => '/apis/networking.k8s.io/v1/networkpolicies')
const sources = [pods, namespaces, policies]
const error = computed(() => sources.find((source) => source.error.value)?.error.value)
/** Further workloads are found by searching. */
const groupsMax = 20

const scopeOf = ({ pod }: PeerGroup): string => pod?.metadata.namespace ?? 'external'
const matching = computed(() => {
  const words = props.search.toLowerCase().trim().split(/\s+/)
  return peerGroups(
    pods.items.value as unknown as Pod[],
    namespaces.items.value as unknown as Namespace[],
    (policies.items.value as unknown as NetworkPolicy[]).map(compilePolicy),
    evidence.unenforced,
  ).filter((group) => words.some((word) => `${scopeOf(group)}/${group.name}`.includes(word)))
})
const groups = computed(() => [...matching.value.slice(0, groupsMax), external])
const reachText = ({ allowed, ports }: Reach): string =>
  ({ all: '✓ All ports', some: ports, none: '✕ Denied' })[allowed]
const rows = computed(() =>
  groups.value.map((from) => ({
    from,
    cells: groups.value.map((to) => {
      const result = reach(from, to)
      return {
        ...result,
        key: `${from.key}>${to.key}`,
        applies: from !== external || to !== external,
        title: `${from.name} to ${to.name}: ${reachText(result)}`,
      }
    }),
  })),
)
const chosenKey = ref('')
const chosen = computed(() => rows.value.flatMap(({ cells }) => cells).find(({ key }) => key === chosenKey.value))
const note = computed(() =>
  matching.value.length > groupsMax
    ? `The first ${groupsMax} of ${matching.value.length} workloads. Search for others, separated by spaces.`
    : `${counted(policies.items.value.length, 'NetworkPolicy', 'NetworkPolicies')}. Host-network pods are not shown.`,
)
</script>

<template>
  <EmptyState v-if="error" title="Reachability could not be computed">{{ error.message }}</EmptyState>
  <EmptyState v-else-if="sources.some(({ state }) => state.value === 'loading')" title="Reading policies" busy />
  <EmptyState v-else-if="matching.length === 0" title="No matching pods" />
  <Panel v-else title="Reachability" :note="note" class="matrix">
    <p class="selectable second" role="status">
      <template v-if="chosen"
        ><b>{{ chosen.title }}.</b> {{ chosen.reasons.join(' ') }}</template
      >
      <template v-else>{{ unenforcedText() || 'Select a cell to see which policies decide it.' }}</template>
    </p>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <td class="third">From ↓ To →</td>
            <th v-for="to in groups" :key="to.key" scope="col" class="fact">
              <ShortName :name="to.name" /><small class="third">{{ scopeOf(to) }}</small>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ from, cells } in rows" :key="from.key">
            <th scope="row" class="fact">
              <ShortName :name="from.name" /><small class="third"
                >{{ scopeOf(from) }}{{ from.count > 1 ? `, ${from.count} pods` : '' }}</small
              >
            </th>
            <td v-for="cell in cells" :key="cell.key">
              <button
                v-if="cell.applies"
                :class="cell.allowed"
                :aria-label="cell.title"
                :aria-pressed="cell.key === chosenKey"
                @click="chosenKey = cell.key"
              >
                {{ reachText(cell) }}
              </button>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </Panel>
</template>

<style scoped>
.matrix {
  flex: none;
}
p,
.scroll {
  padding: var(--space-2) var(--space-3);
}
.scroll {
  padding-top: 0;
  overflow-x: auto;
}
table {
  border-spacing: 3px;
}
th {
  width: 130px;
  min-width: 90px;
  font-weight: 400;
}
th .short-name {
  max-width: 18ch;
}
tbody th .short-name {
  max-width: 26ch;
}
tbody th {
  width: 170px;
  text-align: left;
}
small {
  display: block;
  font: var(--size-text) var(--face-words);
}
button {
  width: 100%;
  min-height: 30px;
  border-radius: 4px;
  text-align: center;
}
button[aria-pressed='true'] {
  box-shadow: inset 0 0 0 2px var(--accent);
}
.all {
  background: var(--added-quiet);
  color: var(--added);
}
.some {
  background: var(--accent-quiet);
}
.none {
  background: var(--danger-quiet);
  color: var(--danger);
}
</style>
