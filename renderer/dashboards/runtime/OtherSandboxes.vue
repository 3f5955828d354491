<script setup lang="ts">
import { computed } from 'vue'
import type { CriView } from '../../../preload/contract/topics/node.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../../main/text/number.ts'
import { firstWith } from '../node/use-choice.ts'
import PodChip from '../picture/PodChip.vue'
import { containerMark, containersOf, sandboxesOf } from './runtime-story.ts'

/** The node's sandboxes, with a mark for each container. Those that do not fit are in a menu. */
const props = defineProps<{ view: CriView; chosen: string | undefined; rooms: number }>()
defineEmits<{ choose: [pod: string] }>()
const all = computed(() => sandboxesOf(props.view))
const shown = computed(() =>
  firstWith(
    all.value.filter(({ pod }) => pod === props.chosen || !isSystemPod(pod)),
    props.rooms,
    all.value.find(({ pod }) => pod === props.chosen),
  ),
)
const hidden = computed(() => all.value.filter((sandbox) => !shown.value.includes(sandbox)))
const restText = computed(() =>
  hidden.value.every(({ pod }) => isSystemPod(pod)) ? `+ ${counted(hidden.value.length, 'system pod')}` : undefined,
)
</script>

<template>
  <div class="sandboxes" role="group" aria-label="Sandboxes" data-part="sandboxes">
    <span class="heading">{{ counted(all.length, 'pod') }} on this node</span>
    <PodChip
      v-for="sandbox in shown"
      :key="sandbox.pod"
      :pod="sandbox.pod"
      :lit="sandbox.pod === chosen"
      @choose="$emit('choose', sandbox.pod)"
    >
      <StateMark
        v-for="container in containersOf(view, sandbox).slice(0, 4)"
        :key="container.name"
        :mark="containerMark(container)"
        :size="8"
      />
    </PodChip>
    <MoreItems v-slot="{ close }" :count="hidden.length" :text="restText" label="More sandboxes">
      <PodChip v-for="{ pod } in hidden" :key="pod" :pod="pod" @choose="(close(), $emit('choose', pod))" />
    </MoreItems>
  </div>
</template>

<style scoped>
.sandboxes {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}
.sandboxes > :deep(.lit) {
  flex-shrink: 0;
  max-width: 40%;
}
</style>
