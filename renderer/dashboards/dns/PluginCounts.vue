<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { LookupLabel, QueryLabel } from '../../../preload/contract/topics/network-tallies.ts'
import type { DnsServer } from '../../../preload/contract/topics/node-network.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'
import CountButton from '../now/CountButton.vue'
import { groupOf, isGap, type Group } from '../now/counts.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import { describeLookup, describeQuery, percentOf, pluginCounts } from './dns-figures.ts'
import { clusterNameserver, pluginRole } from './dns-story.ts'
import { useServerState } from './use-server-state.ts'

/** CoreDNS's plugins in their order, with the share of all its pods' replies that each made. */
const props = defineProps<{
  server: DnsServer | undefined
  queries: TallyView<QueryLabel> | undefined
  misses: Group<LookupLabel>
}>()
const navigation = useNavigation()
const state = useServerState(() => props.server)
const isCounted = computed(() => props.queries !== undefined && !isGap(props.queries))
const all = computed(() => groupOf(props.queries?.rows ?? []))
const plugins = computed(() => pluginCounts(props.server?.plugins ?? [], all.value.rows))
const roleOf = (plugin: string): string | undefined =>
  plugin === 'cache' && props.server?.isDomainUncached
    ? `off for ${props.server.domain}`
    : pluginRole(plugin, props.server)
</script>

<template>
  <div class="server" :class="{ down: state === 'not running' }" data-anchor="server" data-part="plugins">
    <p class="one-line">
      <span class="heading">All CoreDNS pods</span>
      <b v-if="state" :class="state === 'starting' ? 'third' : 'error'">{{ state }}</b>
      <span class="second" data-part="nameserver"
        >nameserver <span class="third">{{ clusterNameserver(server) }}</span></span
      >
    </p>
    <p class="words second">
      <CountButton
        v-if="isCounted"
        data-part="detail"
        :group="all"
        :text="counted(all.count, 'query', 'queries')"
        label="Queries"
        :describe="describeQuery"
      />
      <span v-else>not counted</span>
      <button class="all" title="Open the records" @click="navigation.adjust({ tab: 'records' })">
        {{ counted(server?.serviceCount ?? 0, 'Service') }}
      </button>
    </p>
    <DependencyFault component="api-server" />
    <div class="plugins">
      <div v-for="plugin in plugins" :key="plugin.key" class="plugin">
        <button
          class="one-line"
          title="Open the Corefile"
          @click="navigation.selectObject(coreReference('ConfigMap', 'kube-system/coredns'))"
        >
          <b>{{ plugin.key || 'no plugin' }}</b><span class="third">{{ roleOf(plugin.key) }}</span>
        </button>
        <template v-if="isCounted">
          <span class="track" data-part="detail"
            ><i :style="{ width: `${percentOf(plugin.count, all.count)}%` }"
          /></span>
          <span class="second share" data-part="detail">{{
            all.count > 0 ? `${percentOf(plugin.count, all.count)}%` : ''
          }}</span>
          <CountButton
            data-part="detail"
            :group="plugin"
            :label="`Replies of ${plugin.key || 'no plugin'}`"
            :describe="describeQuery"
          />
        </template>
      </div>
    </div>
    <p v-if="isCounted" class="words second" data-part="detail">
      <span>Normal search-list misses</span>
      <CountButton :group="misses" label="Misses of search lists" :describe="describeLookup" />
    </p>
  </div>
</template>

<style scoped>
.server {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 4px;
  padding: 7px 10px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.down {
  border: 1px dashed var(--danger);
}
b {
  font-weight: 600;
}
.plugins {
  display: grid;
  grid-template-columns: minmax(0, max-content) minmax(16px, 1fr) auto minmax(3ch, auto);
  grid-auto-rows: clamp(24px, 7cqh, 34px);
  column-gap: var(--space-2);
}
.plugin {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
}
.plugin > .one-line {
  justify-content: start;
  height: 24px;
  line-height: 24px;
}
.words {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
}
.all {
  min-height: 24px;
  text-decoration: underline dotted;
  text-underline-offset: 2px;
}
.all:hover {
  color: var(--accent-text);
}
.plugin > .count,
.share {
  justify-self: end;
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
.track,
i {
  display: block;
  height: 10px;
  border-radius: 3px;
  background: var(--hairline);
}
i {
  background: var(--traffic-user);
}
</style>
