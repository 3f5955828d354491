<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import { computed, ref } from 'vue'
import { buildCommand } from '../../../main/text/build-command.ts'
import { usePath } from '../../shared/api/collection.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** The active shell's namespace, and its context if it has a choice. A choice runs kubectl's own command in sight. */
const terminals = useTerminals()
const shownMax = 200
/** The namespaces are watched only once the user shows an interest in them. */
const isWanted = ref(false)
const namespaces = usePath(() => (isWanted.value ? '/api/v1/namespaces' : undefined))
const current = computed(() => terminals.kubeconfig?.current)
const contexts = computed(() => terminals.kubeconfig?.contexts ?? [])

function choices(
  names: readonly string[],
  chosen: string | undefined,
  commandOf: (name: string) => string,
): MenuAction[][] {
  const all = [...new Set(chosen === undefined ? names : [chosen, ...names])]
  const shown = all.slice(0, shownMax).sort()
  const actions = shown.map((name) => ({
    title: name,
    note: name === chosen ? 'current' : undefined,
    run: () => terminals.run(commandOf(name), {}),
  }))
  const rest = { title: `${all.length - shown.length} more: type the command`, disabled: true, run: () => {} }
  return [actions, all.length > shown.length ? [rest] : []]
}

const namespaceChoices = computed(() =>
  choices(
    namespaces.items.value.map(({ metadata }) => metadata.name),
    current.value?.namespace,
    (name) => buildCommand('kubectl config set-context', [], { '--current': true, '--namespace=': name }),
  ),
)
const contextChoices = computed(() =>
  choices(contexts.value, current.value?.context, (name) => buildCommand('kubectl config use-context', [name])),
)
</script>

<template>
  <div v-if="terminals.kubeconfig" class="kubeconfig" :class="{ both: contexts.length > 1 }">
    <ActionMenu
      v-if="contexts.length > 1 || !current"
      class="choice"
      :aria-label="`context ${current?.context ?? 'not set'}`"
      :title="current ? `kubectl uses the context ${current.context}` : 'kubectl has no current context'"
      description="A context is a cluster, a user and a namespace. Choose one to run kubectl config use-context."
      :groups="contextChoices"
    >
      <span class="second">context</span>
      <span class="name clip">{{ current?.context ?? 'not set' }}</span>
      <ChevronDown :size="12" aria-hidden="true" />
    </ActionMenu>
    <ActionMenu
      v-if="current"
      class="choice namespace"
      :aria-label="`namespace ${current.namespace}`"
      :title="`Without -n, kubectl uses the namespace ${current.namespace}`"
      description="Without -n, kubectl uses this namespace. Choose one to run kubectl config set-context."
      :groups="namespaceChoices"
      @pointerenter="isWanted = true"
      @pointerdown="isWanted = true"
      @focus="isWanted = true"
    >
      <span class="second">namespace</span> <span class="name clip">{{ current.namespace }}</span>
      <ChevronDown :size="12" aria-hidden="true" />
    </ActionMenu>
  </div>
</template>

<style scoped>
.kubeconfig {
  display: contents;
}
.kubeconfig :deep(.choice) {
  display: flex;
  align-items: center;
  gap: 4px;
  min-width: 56px;
  max-width: 320px;
  overflow: hidden;
  height: 26px;
  padding: 0 6px;
  border-radius: var(--radius);
  white-space: nowrap;
}
/* The context's name shortens first. */
.kubeconfig :deep(.choice:not(.namespace)) {
  flex-shrink: 100;
}
/* The status beside it is a sentence, which can lose its end. */
.kubeconfig :deep(.choice.namespace) {
  flex: none;
  max-width: min(320px, 32cqw);
}
.kubeconfig :deep(.choice:is(:hover, [aria-expanded='true'])) {
  background: var(--depth-hover);
}
.kubeconfig :deep(svg) {
  flex: none;
}
.name {
  font-weight: 600;
}
/* Two labels would leave no room for the names. */
@container terminal-bar (width < 900px) {
  .both .second {
    display: none;
  }
}
@container terminal-bar (width < 560px) {
  .second {
    display: none;
  }
}
</style>
