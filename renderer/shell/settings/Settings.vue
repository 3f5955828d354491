<script setup lang="ts">
import { ref } from 'vue'
import AddonSettings from '../addons/AddonSettings.vue'
import AssistantSettings from '../assistant/AssistantSettings.vue'
import { isOffered } from '../../shared/bridge/availability.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { speeds, speedText } from '../../shared/stores/time.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import { isMac } from '../../shared/design/keys.ts'
import Panel from '../../shared/design/Panel.vue'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import HostFeature from '../../shared/design/HostFeature.vue'
import DownloadSettings from '../downloads/DownloadSettings.vue'
import { showLabs } from '../labs/labs.ts'
import { resetLab, restartRunningLab } from '../labs/restart-lab.ts'
import KubeconfigCommand from './KubeconfigCommand.vue'

const settings = useSettings()
const lab = useLab()
const busy = ref(false)

async function restart(): Promise<void> {
  busy.value = true
  await restartRunningLab()
  busy.value = false
}
const themes = [
  ['system', 'System'],
  ['dark', 'Dark'],
  ['light', 'Light'],
] as const
const motions = [
  ['system', 'System'],
  ['full', 'Full'],
  ['reduced', 'Reduced'],
] as const
</script>

<template>
  <Dashboard title="Settings" sentence="Appearance settings apply to all labs.">
    <div class="columns">
      <Panel title="Appearance">
        <div class="rows">
          <div role="radiogroup" aria-label="Theme">
            <span class="second">Theme</span>
            <span class="choice"
              ><label v-for="[value, title] in themes" :key="value"
                ><input
                  type="radio"
                  name="theme"
                  :checked="(settings.all.theme ?? 'system') === value"
                  @change="settings.set({ theme: value })"
                />{{ title }}</label
              ></span
            >
          </div>
          <div role="radiogroup" aria-label="Motion">
            <span class="second">Motion</span>
            <span class="choice"
              ><label v-for="[value, title] in motions" :key="value"
                ><input
                  type="radio"
                  name="motion"
                  :checked="(settings.all.motion ?? 'system') === value"
                  @change="settings.set({ motion: value })"
                />{{ title }}</label
              ></span
            >
          </div>
          <label class="line"
            ><span class="second">Terminal text</span>
            <select
              class="field"
              :value="settings.terminalFontSize"
              @change="settings.set({ terminalFontSize: Number(($event.target as HTMLSelectElement).value) })"
            >
              <option v-for="size in [11, 12, 12.5, 13, 14, 16, 18]" :key="size" :value="size">{{ size }} px</option>
            </select>
          </label>
          <label class="line"
            ><span class="second">Terminal output</span>
            <select
              class="field"
              :value="settings.all.terminalScreenReader === true"
              @change="settings.set({ terminalScreenReader: ($event.target as HTMLSelectElement).value === 'true' })"
            >
              <option :value="false">On the screen</option>
              <option :value="true">Also for screen readers</option>
            </select>
          </label>
          <label v-if="isMac" class="line"
            ><span class="second">Option key</span>
            <select
              class="field"
              :value="settings.all.terminalOptionIsMeta === true"
              @change="settings.set({ terminalOptionIsMeta: ($event.target as HTMLSelectElement).value === 'true' })"
            >
              <option :value="false">Types characters</option>
              <option :value="true">Meta in the terminal</option>
            </select>
          </label>
          <label class="line"
            ><span class="second">Hints after mistakes</span>
            <select
              class="field"
              :value="settings.all.terminalHints !== false"
              @change="settings.set({ terminalHints: ($event.target as HTMLSelectElement).value === 'true' })"
            >
              <option :value="true">On</option>
              <option :value="false">Off</option>
            </select>
          </label>
          <label class="line"
            ><span class="second">Speed of new labs</span>
            <select
              class="field"
              :value="settings.all.speed ?? 1"
              @change="settings.set({ speed: Number(($event.target as HTMLSelectElement).value) })"
            >
              <option v-for="speed in speeds" :key="speed" :value="speed">{{ speedText(speed) }}</option>
            </select>
          </label>
        </div>
      </Panel>
      <Panel v-if="lab.remote" title="This connection">
        <dl class="facts selectable">
          <template v-for="field in ['context', 'server', 'user', 'version'] as const" :key="field">
            <dt>{{ field }}</dt>
            <dd class="fact">{{ lab.remote[field] }}</dd>
          </template>
        </dl>
      </Panel>
      <Panel v-else-if="lab.state" title="This lab">
        <dl class="facts selectable">
          <dt>name</dt>
          <dd class="fact">{{ lab.state.name }}{{ lab.state.ephemeral ? ' (ephemeral)' : '' }}</dd>
          <dt>created with</dt>
          <dd class="fact">Kubernetes {{ lab.state.kubernetesVersion }}</dd>
          <template v-if="hostHas('kubeconfig')">
            <dt>server</dt>
            <dd class="fact">{{ lab.state.server }}</dd>
            <dt>kubeconfig</dt>
            <dd class="fact">{{ lab.state.kubeconfigPath }}</dd>
          </template>
          <dt>machines</dt>
          <dd class="fact">
            {{ lab.state.nodes.length > 12 ? `${lab.state.nodes.length}` : lab.state.nodes.join(', ') }}
          </dd>
          <dt>seed</dt>
          <dd class="fact">{{ lab.state.seed }}</dd>
          <dt v-if="lab.state.startupMs !== undefined">ready after</dt>
          <dd v-if="lab.state.startupMs !== undefined" class="fact">{{ Math.round(lab.state.startupMs) }} ms</dd>
          <dt>Orrery</dt>
          <dd class="fact">{{ lab.state.version }}</dd>
        </dl>
        <div class="do">
          <HostFeature needs="kubeconfig">
            <KubeconfigCommand :path="lab.state.kubeconfigPath" :platform="lab.state.platform" />
          </HostFeature>
          <span class="buttons">
            <button class="button" @click="showLabs()">Manage labs</button>
            <button
              class="button"
              :disabled="busy"
              title="Stops the cluster and starts it from its disk"
              @click="restart"
            >
              Restart
            </button>
            <button
              class="button danger"
              :disabled="busy"
              title="Erases the cluster; workspace files stay"
              @click="resetLab"
            >
              Reset…
            </button>
          </span>
        </div>
      </Panel>
      <AddonSettings v-if="isOffered('addons.list')" class="wide" />
      <Panel v-if="!hostHas('downloads')" title="Downloads" class="wide"
        ><p class="second missing">{{ whyMissing('downloads') }}</p></Panel
      >
      <DownloadSettings v-else-if="isOffered('downloads.state')" class="wide" />
      <AssistantSettings class="wide" />
    </div>
  </Dashboard>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr));
  gap: var(--space-3);
  align-items: start;
  max-width: 980px;
}
.missing {
  padding: 0 var(--space-3) var(--space-3);
}
.wide {
  grid-column: 1 / -1;
}
.rows {
  display: grid;
  gap: var(--space-3);
  padding: var(--space-3);
}
.rows > * {
  display: grid;
  grid-template-columns: 130px 1fr;
  align-items: center;
}
.choice {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-3);
}
.choice label {
  display: flex;
  align-items: center;
  gap: 5px;
}
input {
  margin: 0;
  accent-color: var(--accent);
}
.line .field {
  width: 190px;
}
.facts {
  display: grid;
  grid-template-columns: 100px minmax(0, 1fr);
  gap: 5px 10px;
  padding: var(--space-3);
}
.facts dt {
  color: var(--text-third);
}
.facts dd {
  overflow-wrap: anywhere;
}
.do {
  display: grid;
  gap: 8px;
  padding: 8px var(--space-3) var(--space-3);
  border-top: 1px solid var(--hairline);
}
.buttons {
  display: flex;
  gap: 6px;
}
</style>
