<script setup lang="ts">
import { computed } from 'vue'
import type { CriContainer, CriRecord } from '../../../preload/contract/topics/node.ts'
import { cpuText } from '../../shared/format/resources.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'
import type { BoxedContainer, PodContents } from '../picture/pod-box.ts'
import PodBox from '../picture/PodBox.vue'
import PodChip from '../picture/PodChip.vue'
import { callsOf, containerMark, shortImage } from './runtime-story.ts'

/** A pod as its runtime has it, at a replay's `step`. */
const props = defineProps<{ name: string; pod: CriRecord; step: number | undefined; width: number; height: number }>()
const navigation = useNavigation()
const isNarrow = computed(() => props.width < 560)
const hasHappened = (method: string, name: string): boolean =>
  callsOf(props.pod).findIndex((call) => call.method === method && call.container === name) <= (props.step ?? Infinity)

function boxed(container: CriContainer): BoxedContainer {
  const { name, attempt, cpuLimitMillis, exitCode, reason } = container
  const mark = hasHappened('StartContainer', name) ? containerMark(container) : 'pending'
  const notes = [attempt && `↻${attempt}`, cpuLimitMillis && `${cpuText(cpuLimitMillis)} CPU`].filter(Boolean)
  return {
    name,
    image: [...notes, shortImage(container.image)].join(' · '),
    mark,
    state: mark === 'pending' ? 'no process yet' : mark === 'running' ? mark : `exit ${exitCode}, ${reason}`,
    processes: mark === 'running' ? container.processes : [],
    memory: { used: mark === 'running' ? container.memoryBytes : undefined, limit: container.memoryLimitBytes },
    mounts: container.mounts,
    isLater: !hasHappened('CreateContainer', name),
  }
}

const contents = computed((): PodContents => {
  const containers = props.pod.sandbox ? props.pod.containers : []
  const volumes = new Set(containers.flatMap(({ mounts }) => mounts.map(({ volume }) => volume)))
  return { containers: containers.map(boxed), volumes: [...volumes].map((name) => ({ name })) }
})
const emptyText = computed(() => {
  if (props.pod.sandbox) return 'No container yet'
  return props.pod.calls.at(-1)?.method === 'RunPodSandbox' ? 'Not created' : 'Removed, with its containers'
})
</script>

<template>
  <PodBox
    class="sandbox"
    :class="{ gone: pod.sandbox?.state !== 'ready' }"
    aria-label="Sandbox"
    data-part="sandbox"
    :contents="contents"
    :width="width"
    :height="height"
    @choose="navigation.selectObject(coreReference('Pod', name))"
  >
    <span class="heading">Pod <small>(sandbox)</small></span
    ><PodChip :pod="name" />
    <template v-if="pod.sandbox" #network>
      <span v-if="pod.sandbox.state === 'ready'" class="details-line">
        <b class="fact">{{ pod.sandbox.ips.join(', ') }}</b>
        <span data-part="explanation">{{
          pod.sandbox.hostNetwork ? ' the node’s own IP ' : isNarrow ? ' shared ' : ' one IP for all its containers '
        }}</span>
        <span v-if="pod.sandbox.ports.length > 0" class="second"
          >· {{ isNarrow ? 'port' : 'listening on' }} {{ pod.sandbox.ports.join(', ') }}</span
        >
      </span>
      <template v-else>No network: the sandbox is not running</template>
    </template>
    <template #empty>{{ emptyText }}</template>
  </PodBox>
</template>

<style scoped>
.sandbox {
  --edge: var(--accent);
}
.pod-box.gone {
  --edge: var(--text-third);
  border-style: dashed;
  background: none;
}
.details-line {
  text-align: right;
}
.pod-chip {
  flex: 0 0 auto;
  max-width: 45%;
}
</style>
