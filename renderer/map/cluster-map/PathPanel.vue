<script setup lang="ts">
import { computed, ref } from 'vue'
import type { PathEnd } from '../../../preload/contract/observe.ts'
import { useActivity } from '../../shared/stores/activity.ts'
import { useComponents } from '../../shared/stores/components.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { requestText } from '../../shared/format/request.ts'
import { clockText } from '../../../main/text/time.ts'
import { usePathMessages } from './path-messages.ts'
import PathFailures from './PathFailures.vue'
import PathList from './PathList.vue'
import { paths, type PathId } from '../canvas/paths.ts'
import SidePanel from '../canvas/SidePanel.vue'
import { trafficGroup } from '../../shared/stores/traffic-groups.ts'

const props = defineProps<{ id: PathId }>()
const components = useComponents()
useActivity()
const store = usePathMessages()
const userOnly = ref(false)
const messages = computed(() => store.recent(props.id, userOnly.value))
const endText = (end: PathEnd): string => end.pod ?? [end.process, end.machine].filter(Boolean).join('@')
</script>

<template>
  <SidePanel label="Connection">
    <div class="body">
      <PathList :ids="Object.keys(paths) as PathId[]" />
      <PathFailures :id="id" />
      <dl class="selectable">
        <dt class="label">{{ components.assembly?.byHand ? 'Usual protocol' : 'Protocol' }}</dt>
        <dd>{{ paths[id].protocol }}</dd>
        <dt class="label">{{ components.assembly?.byHand ? 'Identity under kubeadm' : 'Default identity' }}</dt>
        <dd>{{ paths[id].identity }}</dd>
      </dl>
      <CommandHint v-if="!components.assembly?.byHand" :command="paths[id].command" wrap />
      <div class="row">
        <h3 class="label">Recent messages</h3>
        <label class="row label"><input v-model="userOnly" type="checkbox" />Only from my commands</label>
      </div>
      <ul v-if="messages.length" class="selectable" aria-label="Recent messages">
        <li
          v-for="(flow, index) in messages"
          :key="index"
          :style="{ borderColor: `var(--traffic-${trafficGroup(flow.kind)})` }"
        >
          <p class="fact">{{ flow.count > 1 ? `${flow.count} × ` : '' }}{{ requestText(flow.label) }}</p>
          <p class="label">
            {{ clockText(flow.sentAt) }} from {{ endText(flow.from)
            }}{{ flow.transitMs < 0 ? ', blocked by a partition' : '' }}
          </p>
        </li>
      </ul>
      <p v-else class="second">None yet. Messages are recorded while the window is visible.</p>
    </div>
  </SidePanel>
</template>

<style scoped>
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 10px;
  padding: 12px 14px;
  overflow: auto;
  overflow-wrap: anywhere;
}
dd {
  margin-bottom: 4px;
}
.row {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
input {
  accent-color: var(--accent);
}
li {
  margin-bottom: 7px;
  padding-left: 8px;
  border-left: 2px solid;
}
</style>
