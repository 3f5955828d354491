<script setup lang="ts">
import { computed } from 'vue'
import { withoutTemplateHash } from '../../../main/text/pod-name.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import { allNodes, type InstanceChoice } from './use-instance.ts'

/** Chooses one of a component's instances or all nodes, and says which leads and how many others are unhealthy. */
const props = defineProps<{ instance: InstanceChoice }>()
const navigation = useNavigation()
const subject = useSubject()
const work = useWork()
const shown = computed(() => (props.instance.isAll ? undefined : props.instance.chosen))
const failing = computed(() => props.instance.all.filter((each) => each.state !== 'running' && each !== shown.value))

function choose(on: string): void {
  if (on !== allNodes || props.instance.tabOffersAll) return navigation.adjust({ on, path: [] })
  // From here, only the picture of the present can show all nodes.
  if (!work.isIdle) subject.showNow()
  navigation.adjust({ on, path: [], tab: undefined })
}
</script>

<template>
  <select
    class="field fact"
    :class="{ fitted: !instance.offersAll }"
    aria-label="Instance"
    :title="shown?.name"
    :value="shown?.name ?? allNodes"
    @change="choose(($event.target as HTMLSelectElement).value)"
  >
    <option v-if="instance.offersAll" :value="allNodes">all nodes</option>
    <option v-for="each in instance.all" :key="each.name" :value="each.name">
      {{ withoutTemplateHash(each.name) }}{{ each === instance.leader ? ' · leader' : ''
      }}{{ each.state === 'running' || each === shown ? '' : ` · ${each.summary}` }}
    </option>
  </select>
  <span v-if="failing.length > 0" class="others" :title="`Failing: ${failing.map(({ name }) => name).join(', ')}`">
    <StateMark mark="failed" :size="10" />{{ failing.length
    }}<span class="words">{{ shown ? ' other failing' : ' failing' }}</span>
  </span>
</template>

<style scoped>
select {
  max-width: min(240px, 26cqw);
  text-overflow: ellipsis;
}
/* Otherwise a tab would change its width, as it goes from all nodes to one. */
.fitted {
  field-sizing: content;
}
.others {
  display: flex;
  align-items: center;
  gap: 5px;
  margin-left: var(--space-2);
}
@container main (max-width: 700px) {
  .words {
    display: none;
  }
}
</style>
