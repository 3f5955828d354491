<script setup lang="ts">
import type { AddonState, AddonStatus } from '../../../preload/contract/addons.ts'
import Panel from '../../shared/design/Panel.vue'
import { useAddons } from './use-addons.ts'

const { addons, error, busy, change, command } = useAddons()
const statusTexts: Readonly<Record<AddonStatus, string>> = {
  disabled: 'Disabled',
  starting: 'Starting',
  enabled: 'Enabled',
  installed: 'Installed by you',
  unavailable: 'Not needed',
}
const verbOf = ({ status }: AddonState): 'enable' | 'disable' => (status === 'disabled' ? 'enable' : 'disable')
const labels = { enable: 'Enable', disable: 'Disable' }
</script>

<template>
  <Panel title="Add-ons" note="For this lab">
    <p v-if="error" class="second error" role="status">The add-ons cannot be read: {{ error }}</p>
    <ul v-else>
      <li v-for="addon in addons" :key="addon.name">
        <span>{{ addon.title }}</span>
        <span class="second">{{ addon.summary }}</span>
        <span :class="{ third: addon.status === 'disabled' }" role="status">{{ statusTexts[addon.status] }}</span>
        <button
          v-if="addon.status !== 'installed' && addon.status !== 'unavailable'"
          class="button"
          :disabled="!!busy"
          :aria-label="`${labels[verbOf(addon)]} ${addon.title}`"
          :title="command(verbOf(addon), addon.name)"
          @click="change(verbOf(addon), addon)"
        >
          {{ labels[verbOf(addon)] }}
        </button>
      </li>
    </ul>
  </Panel>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: minmax(90px, 170px) minmax(0, 1fr) 100px 72px;
  align-items: center;
  gap: var(--space-3);
  min-height: 40px;
  padding: 6px var(--space-3);
}
li + li {
  border-top: 1px solid var(--hairline);
}
.button {
  justify-content: center;
}
.error {
  padding: var(--space-3);
}
</style>
