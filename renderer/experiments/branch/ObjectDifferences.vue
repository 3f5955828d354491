<script setup lang="ts">
import { computed, reactive } from 'vue'
import { keyOf } from '../../../main/explain/objects/object.ts'
import type { ObjectComparison, ObjectDifference } from '../../../preload/contract/comparison.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import DeltaDiff from '../../shared/components/DeltaDiff.vue'
import FittedName from '../../shared/design/FittedName.vue'
import { countText } from '../../../main/text/number.ts'
import { foldedText } from './comparison-text.ts'

/** `side`: the lab that the window shows, and so the one whose objects the inspector can open. */
const props = defineProps<{ objects: ObjectComparison; side: 'branch' | 'original' }>()
const navigation = useNavigation()

const signs = { changed: '~', added: '+', removed: '−' }
const meanings = { changed: 'changed', added: 'only in the branch', removed: 'only in the original' }

/** Diffs are computed only for open rows. Until the user chooses, the first row is open if it is a change. */
const opened = reactive(new Map<string, boolean>())
const isOpen = (difference: ObjectDifference, index: number): boolean =>
  opened.get(keyOf(difference)) ?? (index === 0 && difference.type === 'changed')
const unlisted = computed(() => {
  const { changed, added, removed } = props.objects.counts
  return changed + added + removed - props.objects.differences.length
})
const folded = computed(() => foldedText(props.objects.folded))

function inspect({ group, kind, namespace, name }: ObjectDifference): void {
  navigation.selectObject({ group, kind, namespace, name })
}
</script>

<template>
  <p v-if="objects.differences.length === 0" class="note">No object differs.</p>
  <details v-for="(each, index) in objects.differences" :key="keyOf(each)" :open="isOpen(each, index)">
    <summary @click.prevent="opened.set(keyOf(each), !isOpen(each, index))">
      <span class="sign fact" :class="each.type" aria-hidden="true">{{ signs[each.type] }}</span>
      <span class="second">{{ each.kind }}</span>
      <FittedName
        class="fact"
        :name="each.name"
        :namespace="each.namespace"
        :title="each.owner && `Controlled by ${each.owner}`"
      />
      <span class="second meaning">{{ meanings[each.type] }}</span>
    </summary>
    <template v-if="isOpen(each, index)">
      <p class="legend second">
        <span>− original, + branch</span>
        <button v-if="each[side]" class="link" @click="inspect(each)">Inspect in the {{ side }}</button>
      </p>
      <DeltaDiff class="selectable" :delta="{ before: each.original, after: each.branch }" />
    </template>
  </details>
  <p v-if="unlisted > 0" class="note">{{ countText(unlisted) }} more objects differ and are not listed.</p>
  <p v-if="folded" class="note second">
    Not listed: Events, and objects that differ only in timestamps, heartbeats or IDs ({{ folded }}).
  </p>
</template>

<style scoped>
details {
  border-bottom: 1px solid var(--hairline);
  overflow-wrap: anywhere;
}
details[open] {
  padding-bottom: var(--space-2);
}
summary {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
  padding: 5px var(--space-3);
  outline-offset: -2px;
  white-space: nowrap;
}
summary:hover {
  background: var(--depth-hover);
}
summary::after {
  color: var(--text-third);
  content: '▸';
}
[open] > summary::after {
  content: '▾';
}
.sign {
  flex: none;
  width: 1ch;
  font-weight: 700;
}
.changed {
  color: var(--warning);
}
.added {
  color: var(--added);
}
.removed {
  color: var(--danger);
}
.meaning {
  margin-left: auto;
}
.legend {
  display: flex;
  justify-content: space-between;
  padding: 0 var(--space-3) var(--space-1);
}
.link {
  color: var(--accent-text);
}
.link:hover {
  text-decoration: underline;
}
.note {
  padding: var(--space-2) var(--space-3);
}
</style>
