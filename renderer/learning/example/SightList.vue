<script setup lang="ts">
import { componentDeclarations, viewOfComponent } from '../../../preload/contract/components.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import type { Sight } from './suggestions.ts'

/** The dashboards in which a suggestion's effect can be seen. */
defineProps<{ sights: readonly Sight[] }>()
const navigation = useNavigation()
const subject = useSubject()

function show({ component }: Sight): void {
  // The dashboard would otherwise explain the suggestion's command, and not what follows from it.
  subject.showNow()
  navigation.open({ view: viewOfComponent(component), path: [] })
}
</script>

<template>
  <ul class="sights" aria-label="Where to watch">
    <li v-for="each in sights" :key="each.component">
      <button :aria-current="subject.component === each.component" @click="show(each)">
        {{ componentDeclarations[each.component].title }}
      </button>
      <span class="second"><CauseText :text="each.shows" /></span>
    </li>
  </ul>
</template>

<style scoped>
.sights {
  display: grid;
  grid-template-columns: fit-content(40%) minmax(0, 1fr);
  gap: var(--space-1) var(--space-3);
  margin-block: var(--space-2);
}
li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: baseline;
}
button {
  color: var(--accent-text);
  text-align: left;
  text-decoration: underline;
  text-underline-offset: 3px;
}
/* Bolder text would widen the column, and move everything below it. */
[aria-current='true'] {
  color: var(--text);
  text-decoration: none;
}
</style>
