<script setup lang="ts">
import { computed } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { NodeExplanation } from '../../../preload/contract/topics/scheduler.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { appliedFilters, shortPluginName, filterResultMark, filterResultText } from './scheduler-views.ts'

/** A matrix of nodes and filter plugins: which plugin rejected each node, and what would have to change. */
const props = defineProps<{ nodes: readonly NodeExplanation[] }>()
const plugins = computed(() => appliedFilters(props.nodes))
const resultsOf = (node: NodeExplanation): NodeExplanation['verdicts'] =>
  plugins.value.flatMap((plugin) => node.verdicts.find((each) => each.plugin === plugin) ?? [])
</script>

<template>
  <section aria-label="Filters">
    <h2>Every filter on every node</h2>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th scope="col" class="node">Node</th>
            <th v-for="plugin in plugins" :key="plugin" scope="col">{{ shortPluginName(plugin) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="node in nodes" :key="node.node">
            <th scope="row" class="node">
              <ObjectLink :reference="nodeReference(node.node)" />
            </th>
            <td
              v-for="result in resultsOf(node)"
              :key="result.plugin"
              :title="filterResultText(result)"
              :aria-label="`${result.plugin}: ${filterResultText(result)}`"
              :class="result.verdict"
            >
              <StateMark :mark="filterResultMark(result)" :size="11" />
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <template v-if="nodes.some(({ failures }) => failures.some(({ change }) => change))">
      <h2 class="gap">What would have to change</h2>
      <ul aria-label="Changes">
        <li v-for="node in nodes.filter((each) => each.failures.length > 0)" :key="node.node">
          <ObjectLink :reference="nodeReference(node.node)" /><span class="second">{{
            node.failures.map(({ change }) => change).join('; and ')
          }}</span>
        </li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
h2 {
  margin-bottom: 5px;
  color: var(--text-third);
  font-weight: 500;
}
.gap {
  margin-top: var(--space-3);
}
.scroll {
  overflow-x: auto;
}
table {
  border-collapse: collapse;
}
thead th {
  padding: 2px 6px 6px;
  color: var(--text-third);
  font-weight: 400;
  line-height: 1.2;
  text-align: center;
  vertical-align: bottom;
}
tbody th,
td {
  height: 26px;
  padding: 0 6px;
  border-top: 1px solid color-mix(in srgb, var(--hairline) 60%, transparent);
  font-weight: 400;
  text-align: center;
  white-space: nowrap;
}
thead th.node,
tbody th.node {
  padding-left: 0;
  text-align: left;
}
td :deep(.mark) {
  margin-inline: auto;
}
td.rejected {
  background: color-mix(in srgb, var(--state-failed) 10%, transparent);
}
td.skipped {
  opacity: 0.35;
}
li {
  display: grid;
  grid-template-columns: minmax(90px, max-content) minmax(0, 1fr);
  gap: var(--space-3);
  padding: 3px 0;
  overflow-wrap: anywhere;
}
</style>
