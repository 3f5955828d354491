<script setup lang="ts">
import { computed, ref } from 'vue'
import type { SettingView } from '../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import BreakableText from '../../shared/design/BreakableText.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { describeFile, describeSetting, howChangesApply } from './descriptions.ts'

/** An instance's flags and files as they are now, with what each does. */
const props = defineProps<{ component: ComponentName; instance: ComponentInstance }>()
const lab = useLab()
const { value: setup } = useLatest('observe.instanceSetup', () => ({
  component: props.component,
  name: props.instance.name,
}))
const filter = ref('')
const warnings = computed(() =>
  (lab.machines.find(({ name }) => name === props.instance.machine)?.settingWarnings ?? []).filter(({ component }) =>
    props.instance.processId.startsWith(component),
  ),
)
const isIgnored = ({ name }: SettingView): boolean =>
  warnings.value.some(({ setting }) => `.${setting.split('=')[0]}`.endsWith(`.${name}`))
const settings = computed(() => {
  const wanted = filter.value.trim().toLowerCase()
  return (setup.value?.settings ?? [])
    .map((setting) => ({ ...setting, description: describeSetting(props.component, setting.name) }))
    .filter(({ name, value, description = '' }) => `${name}=${value} ${description}`.toLowerCase().includes(wanted))
})
</script>

<template>
  <div v-if="setup" class="configuration">
    <Panel :title="component === 'dns' ? 'Flags and plugins' : 'Flags and settings'">
      <template #tools
        ><input v-model="filter" type="search" class="field" placeholder="Filter" aria-label="Filter the settings"
      /></template>
      <table v-if="settings.length" class="selectable">
        <thead>
          <tr>
            <th>Setting</th>
            <th>What it does</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(setting, index) in settings" :key="index">
            <th scope="row" class="fact">
              <BreakableText :text="setting.name" />{{ setting.name.startsWith('-') ? '=' : ' '
              }}<span class="value"><BreakableText :text="setting.value" /></span>
            </th>
            <td class="second">
              <span :class="{ third: !setting.description }">{{
                setting.description ?? 'Orrery has no description of it.'
              }}</span>
              <strong v-if="isIgnored(setting)" class="ignored"> Not simulated.</strong>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-else class="empty">{{ setup.settings.length ? 'No setting matches.' : 'There are no settings to read.' }}</p>
    </Panel>
    <Panel title="Files">
      <p class="empty">{{ howChangesApply(component, setup.supervisor) }}</p>
      <details v-for="file in setup.files" :key="file.path">
        <summary>
          <span class="fact"><BreakableText :text="file.path" /></span>
          <span v-if="file.problem" class="problem"> is {{ file.problem }}</span>
          <span class="second purpose">{{ describeFile(component, file.role) }}</span>
        </summary>
        <CommandHint v-if="file.command" :command="commandText(file.command)" wrap />
        <pre v-if="file.text !== undefined" class="fact selectable">{{ file.text }}</pre>
        <p v-else-if="file.withheld" class="third">Its contents are not shown.</p>
        <p v-else class="third">
          {{ file.problem ? `It is ${file.problem}.` : 'Files that may hold credentials are not shown.' }}
        </p>
      </details>
    </Panel>
  </div>
  <EmptyState v-else title="Loading" busy />
</template>

<style scoped src="./fact-table.css"></style>
<style scoped>
.configuration {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 5fr) minmax(0, 3fr);
  align-items: start;
  gap: var(--space-2);
}
.value {
  display: inline-block;
  color: var(--syntax-key);
}
.ignored {
  color: var(--warning);
}
details {
  padding: 5px var(--space-3);
  border-top: 1px solid var(--hairline);
  overflow-wrap: anywhere;
}
summary {
  cursor: pointer;
}
.purpose {
  display: block;
}
pre {
  margin: 0;
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--depth-0);
  white-space: pre-wrap;
}
@container main (max-width: 900px) {
  .configuration {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
