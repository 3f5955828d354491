<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { DnsServer, DnsServiceRecord } from '../../../preload/contract/topics/node-network.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { coreReference } from '../node/story.ts'
import { useRows } from '../node/use-rows.ts'
import FittedName from '../../shared/design/FittedName.vue'
import DependencyFault from '../picture/DependencyFault.vue'
import ShortName from '../picture/ShortName.vue'
import { isSystemRecord } from './dns-story.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** The Services that CoreDNS knows, boxed by namespace. `marked` gave the answer, unless it was `missed`. */
const props = defineProps<{
  server: DnsServer | undefined
  home: string | undefined
  marked: string | undefined
  missed: boolean
  lit: boolean
  /** They are those of a lookup's time. */
  isThen: boolean
}>()
const navigation = useNavigation()
const rows = useRows(useTemplateRef('list'))
const keyOf = ({ namespace, name }: DnsServiceRecord): string => `${namespace}/${name}`
const groups = computed(() => {
  const rank = (each: DnsServiceRecord): number =>
    keyOf(each) === props.marked ? 0 : each.namespace === props.home ? 1 : isSystemRecord(each) ? 3 : 2
  const byNamespace = new Map<string, DnsServiceRecord[]>()
  let room = rows.value
  const all = props.server?.services ?? []
  const own = all.filter((each) => !isSystemRecord(each) || keyOf(each) === props.marked)
  for (const service of (all.every(isSystemRecord) ? all : own).toSorted((a, b) => rank(a) - rank(b))) {
    room -= byNamespace.has(service.namespace) ? 1 : 2
    if (room < 0 && byNamespace.size > 0) break
    byNamespace.set(service.namespace, [...(byNamespace.get(service.namespace) ?? []), service])
  }
  return [...byNamespace].sort(([a], [b]) => Number(b === props.home) - Number(a === props.home))
})
const hidden = computed(
  () => (props.server?.serviceCount ?? 0) - groups.value.flatMap(([, services]) => services).length,
)
</script>

<template>
  <div class="records" role="group" aria-label="Services" data-part="services">
    <button class="heading" @click="navigation.adjust({ tab: 'records' })">
      Services{{ isThen ? ' at that time' : '' }} <small>{{ hidden > 0 ? `+${hidden} more` : '' }}</small>
    </button>
    <DependencyFault component="api-server" />
    <div ref="list" class="groups">
      <div v-for="[namespace, services] in groups" :key="namespace" class="namespace">
        <span class="second details-line">
          <b><FittedName :name="namespace" /></b>
          <span>&nbsp;namespace</span>
          <span v-if="namespace === home">&nbsp;(the pod’s)</span>
        </span>
        <button
          v-for="service in services"
          :key="service.name"
          v-draws="coreReference('Service', keyOf(service))"
          class="tile"
          :class="{ lit: lit && keyOf(service) === marked, missing: lit && missed && keyOf(service) === marked }"
          :data-anchor="keyOf(service)"
          @click="navigation.selectObject(coreReference('Service', keyOf(service)))"
        >
          <span class="one-line"
            ><ShortName :name="service.name" />
            <span class="fact second data">{{
              missed && keyOf(service) === marked ? 'not searched' : service.data === 'None' ? 'headless' : service.data
            }}</span></span
          >
        </button>
      </div>
      <span v-if="!server?.serviceCount" class="tile missing">None known</span>
    </div>
  </div>
</template>

<style scoped>
.records {
  display: flex;
  flex-direction: column;
  min-width: 0;
}
.heading {
  text-align: left;
  white-space: normal;
  min-height: 24px;
}
.heading small {
  white-space: nowrap;
}
.groups {
  display: grid;
  flex: 1 1 0;
  grid-template-columns: minmax(0, 1fr);
  min-height: 0;
  align-content: space-evenly;
  gap: 4px;
}
.namespace {
  display: grid;
  gap: 2px;
  grid-template-columns: minmax(0, 1fr);
  min-width: 0;
  padding: 2px 6px 5px;
  border: 1px dashed var(--text-third);
  border-radius: var(--radius-large);
}
.namespace .tile {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
  min-height: 24px;
}
.one-line {
  flex: 1;
}
b {
  max-width: 100%;
  font-weight: 600;
}
</style>
