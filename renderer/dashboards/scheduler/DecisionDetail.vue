<script setup lang="ts">
import { computed } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import Panel from '../../shared/design/Panel.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { durationText } from '../../../main/text/time.ts'
import FilterMatrix from './FilterMatrix.vue'
import { outcomeMark, outcomeText, scoringPlugins, shortPluginName, requeueText } from './scheduler-views.ts'

/** One scheduling decision, with the filter and score results for each node. */
const props = defineProps<{ decision: Decision }>()
const plugins = computed(() => scoringPlugins(props.decision))
const best = computed(() => Math.max(1, ...props.decision.scored.map((node) => node.total)))
/** The chosen node comes first among equal scores. */
const ranked = computed(() => {
  const { scored, node } = props.decision
  return [...scored].sort((a, b) => Number(b.node === node) - Number(a.node === node))
})
const pod = computed(() => {
  const [namespace = '', name = ''] = props.decision.pod.split('/')
  return { group: '', kind: 'Pod', namespace, name }
})
</script>

<template>
  <Panel
    title="Decision"
    :note="`attempt ${decision.attempt}, queued for ${durationText(decision.waitedMs)}, ${decision.profile}`"
    fill
  >
    <div class="why">
      <p class="what">
        <StateMark :mark="outcomeMark(decision.outcome)" :size="12" /><ObjectLink
          :reference="pod"
          :text="decision.pod"
        />
      </p>
      <p class="selectable second">
        {{ outcomeText(decision)
        }}<template v-if="decision.nominatedNode"> Nominated for {{ decision.nominatedNode }}.</template>
      </p>
      <p v-if="requeueText(decision)" class="selectable third wakes">{{ requeueText(decision) }}</p>
      <section v-if="decision.scored.length" aria-label="Scores">
        <h2>{{ decision.scored.length + decision.more.scored }} passed all filters</h2>
        <div class="scroll">
          <table>
            <thead>
              <tr>
                <th scope="col">Node</th>
                <th scope="col" class="right">Score</th>
                <th v-for="plugin in plugins" :key="plugin" scope="col" class="right">{{ shortPluginName(plugin) }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="node in ranked" :key="node.node" :class="{ picked: node.node === decision.node }">
                <th scope="row">
                  <ObjectLink :reference="nodeReference(node.node)" />
                </th>
                <td class="right total">
                  <i :style="{ width: `${(node.total / best) * 100}%` }" /><span class="fact">{{
                    decision.feasible === 1 ? 'not scored' : Math.round(node.total)
                  }}</span>
                </td>
                <td
                  v-for="plugin in node.plugins"
                  :key="plugin.plugin"
                  class="right fact"
                  :title="`raw ${plugin.raw}, normalised ${plugin.normalized}, weight ${plugin.weight}`"
                >
                  {{ Math.round(plugin.weighted) }}
                </td>
              </tr>
            </tbody>
          </table>
        </div>
      </section>
      <FilterMatrix v-if="decision.explained?.length" :nodes="decision.explained" />
      <section v-if="decision.preemption?.length" aria-label="Preemption">
        <h2>Dry run of a preemption</h2>
        <ul>
          <li v-for="trial in decision.preemption" :key="trial.node">
            <StateMark :mark="trial.victims.length ? 'terminating' : 'failed'" :size="10" /><span
              ><ObjectLink :reference="nodeReference(trial.node)" />
              <span class="second">{{
                trial.victims.length ? `${trial.victims.join(', ')} would be preempted` : trial.reason
              }}</span><span v-if="trial.violations" class="third"
                >, against {{ trial.violations }} disruption budget{{ trial.violations === 1 ? '' : 's' }}</span
              ></span
            >
          </li>
        </ul>
      </section>
      <section v-if="decision.rejected.length && !decision.explained?.length" aria-label="Rejected nodes">
        <h2>{{ decision.rejected.length + decision.more.rejected }} rejected</h2>
        <ul>
          <li v-for="node in decision.rejected" :key="node.node">
            <StateMark mark="failed" :size="10" /><span
              ><ObjectLink :reference="nodeReference(node.node)" />
              <span class="second">{{ node.reasons.join('; ') }}</span>
              <span class="third"
                >by {{ node.plugin }}{{ node.resolvable ? ', preemption might help' : '' }}</span
              ></span
            >
          </li>
        </ul>
      </section>
    </div>
  </Panel>
</template>

<style scoped>
.why {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  padding: var(--space-3);
}
.what {
  display: flex;
  align-items: center;
  gap: 8px;
  font-weight: 600;
}
h2 {
  margin-bottom: 5px;
  color: var(--text-third);
  font-weight: 500;
}
.wakes {
  overflow-wrap: anywhere;
}
.scroll {
  overflow-x: auto;
}
table {
  border-collapse: collapse;
  width: 100%;
}
th {
  font-weight: 400;
  text-align: left;
}
thead th {
  padding: 2px 10px 6px 0;
  color: var(--text-third);
  line-height: 1.2;
  vertical-align: bottom;
}
tbody th,
td {
  height: 26px;
  padding: 0 10px 0 0;
  border-top: 1px solid color-mix(in srgb, var(--hairline) 60%, transparent);
  white-space: nowrap;
}
.right {
  text-align: right;
}
.total {
  position: relative;
  min-width: 70px;
}
.total i {
  position: absolute;
  inset: 4px auto 4px 0;
  border-radius: 3px;
  background: color-mix(in srgb, var(--accent) 16%, transparent);
}
.total span {
  position: relative;
}
.picked td,
.picked th {
  font-weight: 600;
}
.picked .total i {
  background: color-mix(in srgb, var(--accent) 42%, transparent);
}
li {
  display: grid;
  grid-template-columns: 12px minmax(0, 1fr);
  gap: 8px;
  padding: 3px 0;
  overflow-wrap: anywhere;
}
li :deep(.mark) {
  margin-top: 4px;
}
</style>
