<script setup lang="ts">
import { computed } from 'vue'
import { usePath } from '../../shared/api/collection.ts'
import { fieldSelector, withFieldSelector } from '../../shared/api/field-selector.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { useTime } from '../../shared/stores/time.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { ageSince } from '../../../main/text/time.ts'
import { lastSeen, sortEvents } from '../../../main/explain/objects/events.ts'

/** An object's Events, newest first. */
const props = defineProps<{ reference: ObjectReference }>()
const time = useTime()

const path = computed(() => {
  const { kind, name, namespace } = props.reference
  return withFieldSelector(`/api/v1/${namespace ? `namespaces/${encodeURIComponent(namespace)}/` : ''}events`, {
    'involvedObject.kind': kind,
    'involvedObject.name': name,
    'involvedObject.namespace': namespace || undefined,
  })
})
const found = usePath(() => path.value)
const events = computed(() => sortEvents(found.items.value))
const command = computed(() =>
  buildCommand('kubectl get events', [], {
    '-n': props.reference.namespace,
    '-A': !props.reference.namespace,
    '--field-selector': fieldSelector({ 'involvedObject.name': props.reference.name }),
  }),
)
</script>

<template>
  <div class="events">
    <EmptyState v-if="found.error.value && events.length === 0" title="Events could not be read"
      ><span class="fact">{{ found.error.value.message }}</span></EmptyState
    >
    <EmptyState
      v-else-if="events.length === 0"
      :title="found.state.value === 'loading' ? 'Reading events' : 'No events'"
      :busy="found.state.value === 'loading'"
    >
      <template v-if="found.state.value !== 'loading'"
        >Nothing was reported about it recently. By default, events are kept for an hour.</template
      >
    </EmptyState>
    <ul v-else>
      <li v-for="event in events" :key="event.metadata.uid">
        <StateMark :mark="event.type === 'Warning' ? 'failed' : 'completed'" :size="11" />
        <div>
          <p>
            <strong>{{ event.reason }}</strong>
            <span class="third"
              >{{ ageSince(lastSeen(event), time.second)
              }}<template v-if="(event.count ?? 1) > 1"> · {{ event.count }} times</template> ·
              {{ event.source?.component ?? event.reportingComponent }}</span
            >
          </p>
          <p class="second selectable">{{ event.message }}</p>
        </div>
      </li>
    </ul>
    <CommandHint :command="command" class="command" />
  </div>
</template>

<style scoped>
.events {
  display: flex;
  flex: 1;
  flex-direction: column;
  padding: var(--space-3) var(--space-4);
}
ul {
  display: grid;
  gap: 10px;
}
li {
  display: grid;
  grid-template-columns: 12px minmax(0, 1fr);
  gap: 9px;
}
li :deep(.mark) {
  margin-top: 3px;
}
p {
  overflow-wrap: anywhere;
}
strong {
  margin-right: 6px;
  font-weight: 600;
}
.command {
  margin-top: auto;
  padding-top: var(--space-3);
}
</style>
