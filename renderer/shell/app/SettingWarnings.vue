<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../shared/format/number.ts'
import { useLab } from '../../shared/stores/lab.ts'

/** Lists the components' settings that are set but not simulated. */
const lab = useLab()
const nodesNamedMax = 3

const rows = computed(() => {
  const grouped = new Map<string, { key: string; component: string; setting: string; nodes: Set<string> }>()
  for (const machine of lab.machines)
    for (const warning of machine.settingWarnings ?? []) {
      const key = `${warning.component} ${warning.setting}`
      if (!grouped.has(key)) grouped.set(key, { key, ...warning, nodes: new Set() })
      grouped.get(key)!.nodes.add(machine.name)
    }
  return [...grouped.values()]
})
</script>

<template>
  <details v-if="rows.length > 0" class="setting-warnings">
    <summary>{{ counted(rows.length, 'setting') }} not simulated</summary>
    <div class="list" tabindex="0" role="region" aria-label="Settings that are not simulated">
      <p class="second">A real cluster would apply these settings. This lab does not.</p>
      <table>
        <tbody>
          <tr v-for="{ key, component, setting, nodes } in rows" :key="key">
            <th scope="row">{{ component }}</th>
            <td class="fact selectable">{{ setting }}</td>
            <td class="second">
              {{ nodes.size > nodesNamedMax ? counted(nodes.size, 'node') : [...nodes].join(', ') }}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </details>
</template>

<style scoped>
.setting-warnings {
  flex: none;
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--hairline-strong);
  background: var(--depth-1);
}
summary {
  color: var(--warning);
  cursor: pointer;
}
.list {
  max-height: 160px;
  margin-top: 4px;
  overflow: auto;
}
table {
  border-collapse: collapse;
}
th,
td {
  padding: 2px var(--space-4) 2px 0;
  font-weight: normal;
  text-align: left;
}
.fact {
  overflow-wrap: anywhere;
}
</style>
