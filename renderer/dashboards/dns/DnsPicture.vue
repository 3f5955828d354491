<script setup lang="ts">
import { computed } from 'vue'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { attemptText, decisiveAttempt, namesake } from '../../../preload/contract/network-wording.ts'
import type { DnsAttempt, DnsServer } from '../../../preload/contract/topics/node-network.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useWork } from '../../shared/stores/work.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ClientChip from '../node/ClientChip.vue'
import { coreReference, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { firstWith, useChoice } from '../node/use-choice.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import {
  clusterNameserver,
  fullName,
  lookupStory,
  nameChangeOf,
  nameChangeStory,
  pluginRole,
  standingRecords,
} from './dns-story.ts'
import QueryRow from './QueryRow.vue'
import ServiceRecords from './ServiceRecords.vue'
import { useServerState } from './use-server-state.ts'

/** Draws a lookup, or else a request. */
const props = defineProps<{
  record: HistoryRecord<'lookup'> | undefined
  server: DnsServer | undefined
  /** The request that created or deleted a Service, if that is the work to draw. */
  request: HistoryRecord<'request'> | undefined
}>()
const lookup = computed(() => props.record?.facts)
const change = computed(() => props.request && nameChangeOf(props.request))
const changedName = computed(() => change.value && fullName(change.value, props.server))
const work = useWork()
/** Today's other names do not belong in the picture of an earlier change. */
const known = computed(() => {
  const { server } = props
  if (!server || !change.value || !work.isEarlier) return server
  const services = server.services.filter(
    (each) => change.value?.isLearned && fullName(each, server) === changedName.value,
  )
  return { ...server, services, serviceCount: services.length }
})
const navigation = useNavigation()
const proxyOutage = useOutage('kube-proxy', () => lookup.value?.client.machine)
const subject = (): string => props.record?.key ?? ''
const choice = useChoice(subject)
const attempts = computed(() => lookup.value?.attempts ?? standingRecords(known.value, change.value!))
const decisive = computed(() => lookup.value && decisiveAttempt(lookup.value))
const chosen = computed(() => attempts.value.find(({ name }) => name === choice.value))
const story = computed<Story>(() => {
  if (!lookup.value) return nameChangeStory(change.value!)
  const whole = lookupStory(lookup.value)
  return chosen.value ? { ...whole, text: prose`${code(chosen.value.name)}: ${attemptText(chosen.value)}` } : whole
})
const playback = usePlayback(subject, () => story.value.steps)
const current = computed(() => (playback.step === undefined ? chosen.value : attempts.value[playback.step - 1]))
const focus = computed(() => current.value ?? decisive.value)
const attemptOf = (name: string): DnsAttempt | undefined =>
  attempts.value.find((each, index) => each.name === name && playback.reached(index + 1))

const domain = computed(() => props.server?.domain ?? 'cluster.local')
const candidates = computed(() => lookup.value?.candidates ?? attempts.value.map(({ name }) => name))
const tried = computed(() => candidates.value.filter((name) => attempts.value.some((each) => each.name === name)))
const shown = (height: number): readonly string[] =>
  firstWith(tried.value.length > 0 ? tried.value : candidates.value, fitting(height - 102, 24), focus.value?.name)
const rest = (height: number): string[] => candidates.value.filter((name) => !shown(height).includes(name))
function restText(height: number): string {
  const names = rest(height)
  const isUntried = !names.some((name) => tried.value.includes(name))
  return `+ ${counted(names.length, 'more name')}${isUntried ? ', not tried' : ''}`
}
const plugins = computed(() => [
  ...new Set([...(props.server?.plugins ?? []), ...attempts.value.flatMap((each) => each.plugins)]),
])
const lastReached = computed(() =>
  plugins.value.findLastIndex((plugin) => attempts.value.some((each) => each.plugins.includes(plugin))),
)
const nameserver = computed(() => {
  if (lookup.value && focus.value) return { address: focus.value.nameserver, service: focus.value.via }
  const address = clusterNameserver(props.server)
  return { address, service: address && 'kube-system/kube-dns' }
})
const serverPod = computed(() => (lookup.value ? focus.value?.server : props.server?.pod))
const missed = computed(() => (lookup.value ? namesake(lookup.value) : undefined))
const isLit = (name: string): boolean => name === changedName.value
const wires = computed<Wire[]>(() => {
  if (!lookup.value)
    return attempts.value.flatMap(({ service, name }): Wire | [] =>
      service ? { from: service, to: `reply ${name}`, tone: isLit(name) ? 'accent' : 'quiet' } : [],
    )
  const { service, name } = decisive.value ?? {}
  return service
    ? [{ from: service, to: `reply ${name}`, tone: 'accent', travelling: current.value === decisive.value }]
    : []
})

function choose(name: string): void {
  const service = attemptOf(name)?.service
  if (lookup.value) choice.value = choice.value === name ? undefined : name
  else if (service) navigation.selectObject(coreReference('Service', service))
}

const serverState = useServerState(() => props.server)
</script>

<template>
  <StoryCard
    v-slot="{ height }"
    label="How a pod looks up a name"
    :story="story"
    :playback="playback"
    :wires="wires"
    :record="record ?? request"
    :is-last-known="server?.running === false"
  >
    <div class="dns">
      <div class="path" :style="{ '--plugins': plugins.length || 1, '--rows': shown(height).length || 1 }">
        <div class="client" data-part="search-list">
          <span v-if="lookup" class="who"
            ><ClientChip :client="lookup.client" lit /><span class="details-line"
              ><span
                >asks for <b class="fact">{{ lookup.name }}</b></span
              ></span
            ><DependencyFault
              v-if="decisive?.obstacle || proxyOutage?.state === 'down'"
              component="kube-proxy"
              :machine="lookup.client.machine"
          /></span>
          <span v-else class="who second" data-part="explanation">A short name works within its namespace.</span>
          <span v-if="!lookup" class="heading clip"
            >Names of Services <small class="wide">service.namespace.svc.{{ domain }}</small></span
          >
          <span v-else class="heading clip"
            >Names tried in turn
            <small>{{
              candidates.length > 1 ? '(the search list in /etc/resolv.conf)' : '(no search list for this name)'
            }}</small></span
          >
        </div>
        <div class="gate" data-part="nameserver">
          <button
            class="column"
            :disabled="!nameserver.service"
            @click="navigation.selectObject(coreReference('Service', nameserver.service!))"
          >
            <b>nameserver</b><span class="third">{{ nameserver.address }}</span>
          </button>
        </div>
        <i class="post" />
        <div class="server" :class="{ down: serverState === 'not running' }" data-part="plugins" />
        <div class="title">
          <span class="heading">CoreDNS<span class="wide"> plugins</span></span>
          <span v-if="serverState === 'starting'" class="third">starting</span>
          <b v-else-if="serverState" class="error">not running</b>
          <PodChip v-else-if="serverPod" :pod="serverPod" />
          <span v-else class="third">not reached</span>
        </div>
        <template v-for="(plugin, index) in plugins" :key="plugin">
          <i class="slab" :class="{ unused: index > lastReached }" :style="{ gridColumn: index + 3 }" />
          <button
            class="column plugin"
            :style="{ gridColumn: index + 3 }"
            :title="`The ${plugin} plugin in the Corefile`"
            @click="navigation.selectObject(coreReference('ConfigMap', 'kube-system/coredns'))"
          >
            <b class="clip">{{ plugin }}</b><span class="third clip wide">{{
              lookup && index > lastReached ? 'not asked' : pluginRole(plugin, server)
            }}</span>
          </button>
        </template>
        <QueryRow
          v-for="(name, index) in shown(height)"
          :key="index"
          :style="{ gridRow: index + 3 }"
          :position="lookup && candidates.indexOf(name) + 1"
          :typed="lookup?.name ?? name.split('.')[0]!"
          :standing="!lookup && !isLit(name)"
          :name="name"
          :attempt="attemptOf(name)"
          :plugins="plugins"
          :current="name === current?.name"
          :note="lookup && playback.step === undefined && !attemptOf(name) ? 'not tried' : ''"
          @click="choose(name)"
        />
        <MoreItems
          class="rest"
          :count="rest(height).length"
          label="Other names"
          :text="restText(height)"
          :items="rest(height)"
        />
      </div>
      <ServiceRecords
        :server="known"
        :is-then="lookup !== undefined"
        :home="lookup?.client.pod?.split('/')[0]"
        :marked="missed ? `${missed.namespace}/${missed.name}` : (decisive ?? (change && attempts[0]))?.service"
        :missed="missed !== undefined"
        :lit="change !== undefined || (decisive !== undefined && attemptOf(decisive.name) !== undefined)"
      />
    </div>
  </StoryCard>
</template>

<style scoped>
.dns {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) 20%;
  align-self: center;
  gap: 2.6cqw;
  height: clamp(130px, 100cqh - 2 * var(--space-2), 380px);
}
.path {
  display: grid;
  grid-template-columns: minmax(0, 3.4fr) minmax(64px, 0.9fr) repeat(var(--plugins), minmax(0, 1fr));
  grid-template-rows: auto auto repeat(var(--rows), minmax(24px, 1fr)) auto;
}
.rest {
  grid-area: -2 / 1;
}
.client {
  display: grid;
  grid-area: 1 / 1 / 3;
  align-content: space-between;
}
.who {
  margin-right: -60px;
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  min-height: 28px;
}
.who .details-line {
  flex: 1 1 0;
}
.gate {
  display: flex;
  grid-area: 2 / 2;
  flex-direction: column;
  align-items: center;
  justify-content: end;
}
.who .dependency-fault {
  flex: none;
  margin-left: auto;
}
.post {
  z-index: -2;
  grid-area: 3 / 2 / -1;
  justify-self: center;
  margin: 2px 0 6px;
  border-left: 2px solid var(--hairline);
}
.column {
  display: grid;
  align-content: center;
  min-height: 24px;
  text-align: center;
}
b {
  font-weight: 600;
}
.server {
  z-index: -3;
  grid-area: 1 / 3 / -1 / -1;
  margin: 0 -3px -3px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.down {
  border: 1px dashed var(--danger);
}
.title {
  display: flex;
  grid-area: 1 / 3 / 2 / -1;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
  height: 32px;
  padding: 0 3px 0 6px;
}
.slab {
  z-index: -2;
  grid-row: 2 / -1;
  margin: 0 3px 3px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-1);
}
.slab.unused {
  grid-row: 2;
  margin-bottom: -3px;
  border-style: dashed;
  background: none;
}
.plugin {
  grid-row: 2;
  padding-top: 3px;
}
@container picture (max-width: 960px) {
  .wide {
    display: none;
  }
  .dns {
    grid-template-columns: minmax(0, 1fr) 160px;
  }
  .path {
    grid-template-columns: minmax(0, 2.8fr) 76px repeat(var(--plugins), minmax(0, 1fr));
  }
}
@container picture (max-height: 210px) {
  .plugin .wide {
    display: none;
  }
  .title {
    height: 28px;
  }
}
</style>
