<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { ageText, clockText } from '../../../../main/text/time.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { usePodInterior } from '../../parts/use-pod-interior.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { outdated, unpublished, useEvents } from '../frame/sources.ts'
import RunLane from './RunLane.vue'
import { nextStartText, restartFinding, responsibleText, whyFinal } from './restart-text.ts'
import { runsOf, withEarlierEvents } from './runs.ts'
import { sourceUid } from '../../../../main/api/machinery/pod.ts'

const props = defineProps<{ object: ApiObject }>()
const time = useTime()
const pod = computed(() => props.object as Pod)
const { value: published, state } = useTopic(() => `kubelet@${pod.value.spec?.nodeName}`, 'restarts')
const recorded = computed(() => (published.value ?? []).filter(({ uid }) => uid === sourceUid(props.object.metadata)))
// A kubelet that has restarted no longer knows why it killed a container, but the Events may.
const events = useEvents(() => props.object)
const { interior, loading } = usePodInterior(() => pod.value)
const lanes = computed(() => runsOf(pod.value, withEarlierEvents(recorded.value, events.items.value), interior.value))
const exits = computed(() =>
  lanes.value
    .filter(({ restarts }) => restarts > 0)
    .flatMap((lane) => lane.runs.flatMap(({ end, ...run }) => (end ? { ...run, end, lane } : [])))
    .sort((a, b) => b.end - a.end || b.start - a.start),
)
/** The last exit that a restart followed or will follow, which a final success is not. */
const latest = computed(() => {
  const isFinal = ({ lane, exit }: (typeof exits.value)[number]): boolean =>
    exit?.exitCode === 0 && !lane.waiting && lane.runs.at(-1)?.exit === exit
  return exits.value.find((each) => !isFinal(each)) ?? exits.value[0]
})
const range = computed(() => {
  const [first, last] = [exits.value.at(-1), exits.value[0]]
  if (!first || !last) return undefined
  // A long run before or after the restarts would squeeze them into a corner.
  const margin = Math.max(120_000, last.end - first.end)
  const from = Math.max(first.start, first.end - margin)
  const ends = lanes.value.map(({ waiting }) => waiting?.until ?? 0)
  return { from, to: Math.max(from + 1_000, last.end, Math.min(time.now, last.end + margin), ...ends) }
})
const listed = useFinding(() => props.object)
const finding = computed(() => restartFinding(listed.value, pod.value))
const verdict = computed(() => {
  if (!latest.value) return "The pod's status no longer records how its containers ended."
  const { lane, cause, ending, exit, end } = latest.value
  const ago = `${ageText(Math.max(0, time.now - end))} ago`
  if (finding.value)
    return `Container ${lane.container.name} last ended ${ago}. ${nextStartText(pod.value, lane, time.now)}`
  const policy =
    exit?.exitCode === 0 && ending === 'exited' && !whyFinal(pod.value, lane.container, 0)
      ? 'Its restart policy restarts it even after success.'
      : ''
  // Events are rate-limited, so the one for the last kill may be missing.
  const doubt =
    state.value !== 'live' && lane.killedBy && ending === 'exited'
      ? `A failed ${lane.killedBy} probe ended an earlier run, and may have ended this one.`
      : ''
  const own = interior.value?.containers.find(({ name }) => name === lane.container.name)
  return [
    `${ago}, container ${lane.container.name} ${cause}.`,
    doubt || responsibleText(lane.container, latest.value, own),
    policy,
    nextStartText(pod.value, lane, time.now),
  ]
    .filter(Boolean)
    .join(' ')
})
const gaps = computed(() =>
  published.value
    ? []
    : [
        `${unpublished('kubelet', 'history')}, so this shows the last exit and the remaining Events.`,
        ...events.gaps.value,
      ],
)
const probes = computed(() =>
  (['startup', 'liveness'] as const).flatMap((type) => {
    const probe = latest.value?.lane.container[`${type}Probe`]
    if (!probe) return []
    return `The ${type} probe runs every ${probe.periodSeconds ?? 10}s after a delay of ${probe.initialDelaySeconds ?? 0}s, with a failure threshold of ${probe.failureThreshold ?? 3}.`
  }),
)
const command = computed(() => {
  const { name, namespace } = props.object.metadata
  return buildCommand('kubectl logs', [name], {
    '-n': namespace,
    '-c': latest.value?.lane.container.name,
    '--previous': true,
  })
})
</script>

<template>
  <AnswerFrame
    :verdict="verdict"
    :finding="finding"
    :loading="loading || state === 'loading'"
    :gaps="[...outdated('kubelet', state), ...gaps]"
  >
    <template v-if="range">
      <div class="tile stack" role="group" aria-label="Timeline of its containers">
        <RunLane v-for="lane in lanes" :key="lane.container.name" :lane="lane" v-bind="range" :now="time.now" />
        <p class="spread axis third">
          <span v-for="part in [0, 0.5, 1]" :key="part">{{
            clockText(range.from + part * (range.to - range.from))
          }}</span>
        </p>
        <p class="flow legend second">
          <span><i class="run" /> Running</span><span><i class="probe" /> Failed probe</span>
          <span><StateMark mark="failed" :size="10" /> Exit</span><span><i class="wait" /> Back-off</span>
        </p>
      </div>
      <FirstFew v-slot="{ shown }" :items="exits" :count="4">
        <ul class="stack selectable" aria-label="Exits">
          <li v-for="({ lane, start, end, exit, cause, ending, detail }, index) in shown" :key="index">
            <span class="fact third">{{ clockText(end) }}</span>
            <p>
              After {{ ageText(end - start) }}, <span class="fact">{{ lane.container.name }}</span> {{ cause }}.
              <span v-if="ending !== 'exited' && ending !== 'stopped'" class="third"
                >Exit code {{ exit?.exitCode }}.</span
              >
            </p>
            <p v-if="detail && detail !== shown[index - 1]?.detail" class="fact second detail">{{ detail }}</p>
          </li>
        </ul>
      </FirstFew>
      <p v-if="probes.length" class="third">{{ probes.join(' ') }}</p>
      <CommandHint :command="command" wrap />
    </template>
  </AnswerFrame>
</template>

<style scoped>
.axis {
  border-top: 1px solid var(--hairline-strong);
}
.legend {
  column-gap: var(--space-3);
}
i {
  display: inline-block;
  width: 12px;
  height: 8px;
}
.run {
  border-radius: 2px;
  background: var(--state-running);
}
.probe {
  width: 2px;
  background: var(--warning);
}
.wait {
  height: 5px;
  border-top: 2px dotted var(--text-third);
}
li {
  display: grid;
  grid-template-columns: max-content 1fr;
  align-items: baseline;
  column-gap: var(--space-2);
}
.detail {
  grid-column: 2;
}
</style>
