<script setup lang="ts">
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import type { QueuedPodView } from '../../../preload/contract/topics/scheduler.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { vDraws } from '../../shared/design/v-draws.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** One scheduling queue: its length and its first pods. */
defineProps<{ title: string; hint: string; pods: readonly QueuedPodView[]; count: number }>()
const navigation = useNavigation()
const shownMax = 4

function referenceOf(pod: string): ObjectReference {
  const [namespace = '', name = ''] = pod.split('/')
  return { group: '', kind: 'Pod', namespace, name }
}
const open = (pod: string): void => navigation.selectObject(referenceOf(pod))
</script>

<template>
  <section class="queue" :aria-label="title">
    <header :title="hint">
      <span class="label">{{ title }}</span><span class="fact count">{{ count }}</span>
    </header>
    <ul>
      <li v-for="entry in pods.slice(0, shownMax)" :key="entry.pod" v-draws="referenceOf(entry.pod)">
        <button class="fact clip" :title="entry.message || entry.pod" @click="open(entry.pod)">{{ entry.pod }}</button>
      </li>
      <li v-if="count > shownMax">
        <MoreItems :count="count - shownMax" :label="`${title}, continued`">
          <button v-for="{ pod } in pods.slice(shownMax)" :key="pod" class="fact" @click="open(pod)">{{ pod }}</button>
          <span v-if="count > pods.length" class="second">Objects lists the other {{ count - pods.length }}.</span>
        </MoreItems>
      </li>
      <li v-if="pods.length === 0" class="third">{{ hint }}: none</li>
    </ul>
  </section>
</template>

<style scoped>
.queue {
  min-height: 66px;
  padding: 9px var(--space-3);
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
header {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
}
.count {
  font-size: var(--size-heading);
  line-height: 1.1;
}
li {
  overflow: hidden;
}
button {
  max-width: 100%;
  color: var(--accent-text);
}
button:hover {
  text-decoration: underline;
}
</style>
