<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { useActivity } from '../../shared/stores/activity.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTime } from '../../shared/stores/time.ts'
import Sparkline from '../../shared/design/Sparkline.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useTopic } from '../../shared/stores/topic.ts'
import { rateText } from '../../shared/format/number.ts'
import { componentSummary, leaderElected, summaryTopics } from './component-summary.ts'
import VersionTag from './VersionTag.vue'
import { useVersions } from '../../shared/stores/versions.ts'
import { healthProblem } from '../../shared/stores/api-server-health.ts'

/** A control-plane component's card: its role, request rate and, if there is space, its latest requests. */
const props = defineProps<{ name: string; title: string; machine: string; height: number; quiet: boolean }>()

const roles: Readonly<Record<string, string>> = {
  'kube-apiserver': 'Checks every request, stores objects and notifies watchers',
  etcd: 'Stores the cluster’s state',
  'kube-scheduler': 'Chooses a node for each Pod',
  'kube-controller-manager': 'Reconcile to the desired state',
}

const activity = useActivity()
const lab = useLab()
const navigation = useNavigation()
const versions = useVersions()

const version = computed(() => (props.quiet ? undefined : versions.of(props.name, props.machine)))
const id = computed(() => `${props.name}@${props.machine}`)
const process = computed(() => lab.process(id.value))
const problem = computed(() => (process.value ? healthProblem(process.value) : 'not running'))
const chosen = computed(() => navigation.selection?.type === 'process' && navigation.selection.processId === id.value)
const rate = computed(() => rateText(activity.rate(id.value)))
const topic = useTopic(() => (summaryTopics[props.name] ? id.value : undefined), summaryTopics[props.name] ?? 'etcd')
const election = useTopic(() => (leaderElected.has(props.name) ? id.value : undefined), 'leader-election')
const isStandby = computed(() => election.value.value?.isLeader === false)
const time = useTime()
// While the clock runs, the summary updates together with the rates, which saves frames.
const sampled = shallowRef(topic.value.value)
watch([() => activity.tick, topic.state, () => time.paused && topic.value.value], () => {
  sampled.value = topic.value.value
})
const facts = computed(
  () => problem.value ?? (isStandby.value ? 'standby' : componentSummary(summaryTopics[props.name], sampled.value)),
)
/** The number of lines that fit between the summary and the chart. */
const lines = computed(() => Math.max(0, Math.floor((props.height - (props.name === 'kube-apiserver' ? 84 : 68)) / 18)))
const recent = computed(() => (props.quiet ? [] : activity.recent(id.value).slice(0, lines.value)))
</script>

<template>
  <button
    class="component"
    :class="{
      chosen,
      hub: name === 'kube-apiserver',
      small: height < 48,
      down: problem,
      mixed: version && versions.isMixed,
    }"
    data-map-item
    tabindex="-1"
    :aria-label="`${title} on ${machine}, ${problem ?? `${rate} messages a second`}`"
    @click="navigation.selectProcess(id)"
  >
    <span class="top">
      <StateMark :mark="problem ? 'failed' : 'running'" :size="9" />
      <span class="title clip" :class="{ third: isStandby }">{{ title }}</span>
      <VersionTag v-if="version" :of="version" />
      <span v-if="!quiet" class="fact third rate">{{ !process ? 'down' : isStandby ? 'standby' : `${rate}/s` }}</span>
    </span>
    <span v-if="quiet && height >= 48" class="third facts">{{ roles[name] }}</span>
    <span v-else-if="facts && height >= 48" class="third facts clip">{{ facts }}</span>
    <ul v-if="recent.length" class="recent" aria-hidden="true">
      <li
        v-for="request in recent"
        :key="request.key"
        class="fact clip"
        :class="{ user: request.user }"
        :title="request.text"
      >
        <i :style="{ background: `var(--traffic-${request.group})` }" />{{ request.text }}
      </li>
    </ul>
    <Sparkline
      v-if="!quiet && height >= 62"
      class="spark"
      :values="activity.history(id)"
      :colour="name === 'kube-apiserver' ? 'var(--accent)' : 'var(--text-third)'"
    />
  </button>
</template>

<style scoped>
.component {
  position: absolute;
  z-index: 2;
  display: flex;
  flex-direction: column;
  border: 1px solid var(--hairline-strong);
  border-radius: 6px;
  background: var(--depth-2);
  overflow: hidden;
  container-type: inline-size;
}
.component:hover {
  border-color: var(--text-third);
}
.down {
  border: 1px dashed var(--danger) !important;
}
.hub {
  border-color: color-mix(in srgb, var(--accent) 45%, var(--hairline-strong));
}
.chosen {
  border-color: var(--accent);
  box-shadow: inset 0 0 0 1px var(--accent);
}
.top {
  display: flex;
  flex: none;
  align-items: center;
  gap: 7px;
  padding: 8px 10px 0;
}
.small .top {
  height: 100%;
  padding-top: 0;
}
.title {
  flex: 1;
  font-weight: 600;
}
.rate {
  flex: none;
}
.facts {
  flex: none;
  padding: 3px 10px 0 26px;
  font-size: var(--size-1);
}
.recent {
  flex: none;
  padding: 7px 10px 0;
}
.recent li {
  height: 18px;
  color: var(--text-third);
  font-size: var(--size-1);
  line-height: 18px;
}
.recent .user {
  color: var(--text);
}
.recent i {
  display: inline-block;
  width: 6px;
  height: 6px;
  margin-right: 7px;
  border-radius: 2px;
}
.spark {
  flex: 0 1 30px;
  min-height: 0;
  margin-top: auto;
}
/* Without room for both, the version replaces the rate only while versions differ. The tall card has a line for it. */
@container (max-width: 270px) {
  .component:not(.hub).mixed .rate,
  .component:not(.hub, .mixed) .version {
    display: none;
  }
  .hub .top {
    flex-wrap: wrap;
    row-gap: 2px;
  }
  .hub .version {
    flex-basis: 100%;
    order: 1;
  }
}
@container (max-width: 165px) {
  .component:not(.hub) .version :deep(.number) {
    display: none;
  }
}
@container (max-width: 185px) {
  .title {
    font-size: var(--size-2);
  }
  .rate,
  .recent,
  .facts {
    display: none;
  }
  .top {
    gap: 5px;
    padding: 8px 4px 0 5px;
  }
}
@container (max-width: 135px) {
  .title {
    font-size: var(--size-1);
  }
  .hub .title {
    white-space: normal;
  }
}
</style>
