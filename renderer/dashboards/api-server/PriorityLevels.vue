<script setup lang="ts">
import { computed } from 'vue'
import type { PriorityLevelView } from '../../../preload/contract/topics/api-server.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { counted, countText } from '../../../main/text/number.ts'

/** The API Priority and Fairness levels, busiest first. Each links to its PriorityLevelConfiguration. */
const props = defineProps<{ levels: readonly PriorityLevelView[] }>()
const navigation = useNavigation()

const shown = computed(() => [...props.levels].sort((a, b) => b.waiting - a.waiting || b.dispatched - a.dispatched))
const mark = (level: PriorityLevelView) => (level.waiting === 0 ? 'running' : level.rejected > 0 ? 'failed' : 'pending')
const share = (level: PriorityLevelView): number =>
  level.exempt || level.limit === 0 ? 0 : Math.min(1, level.seats / level.limit)
const seatsText = (level: PriorityLevelView): string =>
  level.exempt ? `${counted(level.seats, 'seat')}, exempt` : `${level.seats} of ${counted(level.limit, 'seat')}`
</script>

<template>
  <ul class="levels">
    <li v-for="level in shown" :key="level.name">
      <button
        :title="level.schemas.map((schema) => `${schema.name}: ${schema.dispatched}`).join('\n')"
        @click="
          navigation.selectObject({
            group: 'flowcontrol.apiserver.k8s.io',
            kind: 'PriorityLevelConfiguration',
            namespace: '',
            name: level.name,
          })
        "
      >
        <span class="line"
          ><StateMark :mark="mark(level)" :size="10" /><span class="fact clip name">{{ level.name }}</span
          ><span class="fact third">{{ countText(level.dispatched) }} dispatched</span></span
        >
        <span class="bar" aria-hidden="true"><i :style="{ width: `${share(level) * 100}%` }" /></span>
        <span class="line third small"
          >{{ seatsText(level)
          }}<template v-if="level.waiting">
            · <strong>{{ level.waiting }} queued</strong></template
          ><template v-if="level.rejected">
            · <strong class="bad">{{ level.rejected }} rejected</strong></template
          ></span
        >
      </button>
    </li>
  </ul>
</template>

<style scoped>
.levels {
  padding: 4px 6px;
}
button {
  display: grid;
  gap: 3px;
  width: 100%;
  padding: 5px 6px 6px;
  border-radius: 5px;
}
button:hover {
  background: var(--depth-hover);
}
.line {
  display: flex;
  gap: 7px;
  align-items: center;
  min-width: 0;
}
.name {
  flex: 1;
}
.small {
  gap: 4px;
}
.small strong {
  color: var(--text);
}
.small .bad {
  color: var(--danger);
}
.bar {
  height: 3px;
  border-radius: 2px;
  background: var(--hairline);
  overflow: hidden;
}
.bar i {
  display: block;
  height: 100%;
  background: var(--accent);
}
</style>
