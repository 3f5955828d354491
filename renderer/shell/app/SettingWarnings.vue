<script setup lang="ts">
import { counted } from '../../../main/text/number.ts'
import { useNotes } from '../../shared/stores/notes.ts'

/** Lists the components' settings that are set but not simulated. */
const notes = useNotes()
const nodesNamedMax = 3
</script>

<template>
  <section v-if="notes.settings.length > 0" aria-label="Settings that are not simulated">
    <p class="second">A real cluster would apply these settings. This lab does not.</p>
    <table>
      <tbody>
        <tr v-for="{ key, component, setting, nodes } in notes.settings" :key="key">
          <th scope="row">{{ component }}</th>
          <td class="fact selectable">{{ setting }}</td>
          <td class="second">{{ nodes.size > nodesNamedMax ? counted(nodes.size, 'node') : [...nodes].join(', ') }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
section {
  margin-top: var(--space-3);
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
