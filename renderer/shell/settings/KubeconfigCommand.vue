<script setup lang="ts">
import { ref } from 'vue'
import { exportKubeconfig } from '../../../main/text/build-command.ts'
import type { Shell } from '../../../main/text/quote.ts'
import CommandHint from '../../shared/components/CommandHint.vue'

/** The command that points a shell on this computer at the lab. */
const props = defineProps<{ path: string; platform: string }>()
const shell = ref<Shell>(props.platform === 'win32' ? 'powershell' : 'posix')
</script>

<template>
  <div class="kubeconfig-command">
    <select v-model="shell" class="field" aria-label="Shell on this computer">
      <option value="posix">bash, zsh</option>
      <option value="fish">fish</option>
      <option value="powershell">PowerShell</option>
    </select>
    <CommandHint wrap copy-only :command="exportKubeconfig(path, shell)" />
  </div>
</template>

<style scoped>
.kubeconfig-command {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 8px;
  align-items: center;
  min-width: 0;
}
</style>
