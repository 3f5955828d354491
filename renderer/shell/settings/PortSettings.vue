<script setup lang="ts">
import { closesPort } from '../../../preload/contract/settings.ts'
import Panel from '../../shared/design/Panel.vue'
import { useSettings } from '../../shared/stores/settings.ts'

const settings = useSettings()
</script>

<template>
  <Panel title="Access from this computer">
    <div class="body">
      <p class="second">
        A lab's port accepts the tokens and certificates that you set up in its cluster, such as a token file. Other
        users of this computer could use one that they know or guess, such as a tutorial's.
      </p>
      <label>
        <input
          type="checkbox"
          :checked="closesPort(settings.all)"
          @change="settings.set({ labCredentialsOnly: ($event.target as HTMLInputElement).checked })"
        />
        In every lab, accept only the credentials that the lab's own keys signed
      </label>
    </div>
  </Panel>
</template>

<style scoped>
.body {
  display: grid;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-3) var(--space-3);
}
label {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
input {
  margin: 0;
  accent-color: var(--accent);
}
</style>
