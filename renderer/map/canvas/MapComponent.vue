<script setup lang="ts">
import { CloudCog, Database, RefreshCw, Split } from '@lucide/vue'
import { computed, type Component } from 'vue'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useVersions } from '../../shared/stores/versions.ts'
import MapBody from './MapBody.vue'
import { componentTitles } from './model.ts'
import { componentOfProcess, openDashboard } from './open-dashboard.ts'
import type { Body } from './orbit-layout.ts'
import ProcessMark from './ProcessMark.vue'
import { useBodyState } from './use-body-state.ts'
import { useHold } from './use-hold.ts'
import VersionTag from './VersionTag.vue'

/** A control-plane component, with a mark for its instance on each machine. */
const props = defineProps<{ body: Body; name: string; machines: readonly string[]; quiet: boolean }>()
const player = usePlayer()
const versions = useVersions()
const icons: Readonly<Record<string, Component>> = {
  etcd: Database,
  'kube-scheduler': Split,
  'kube-controller-manager': RefreshCw,
  'cloud-controller-manager': CloudCog,
}

const title = componentTitles[props.name] ?? props.name
const { purpose } = componentDeclarations[componentOfProcess(props.name)!]
const { instances, shown, words } = useBodyState(props)
const hold = useHold({ name: props.name, machine: '' })
const isFailing = computed(() => shown.value.mark === 'failed')
const followed = computed(
  () => !props.quiet && player.steps.some(({ process }) => process?.startsWith(`${props.name}@`)),
)
/** Of several, the one that is furthest from the rest. */
const version = computed(() => {
  if (props.quiet || !versions.differ) return undefined
  const all = props.machines.flatMap((machine) => versions.of(props.name, machine) ?? [])
  return all.find(({ skew }) => skew === 'unsupported') ?? all.find(({ skew }) => skew) ?? all[0]
})
</script>

<template>
  <MapBody
    class="process"
    :class="{ down: isFailing, held: hold && !isFailing, followed, starting: shown.mark === 'pending' }"
    :body="body"
    :icon="icons[name]"
    :title="title"
    :words="isFailing ? words : (hold ?? words)"
    :label="`Open the ${title} dashboard for ${shown.machine}`"
    :tip="purpose"
    @open="openDashboard(name, shown.machine)"
  >
    <template v-if="version" #tag><VersionTag :of="version" /></template>
    <template #marks>
      <ProcessMark
        v-for="instance in instances"
        :key="instance.machine"
        v-bind="instance"
        :name="name"
        :title="title"
        :state="instance.state ?? hold"
        :is-held="!!hold && instance.mark === 'running'"
      />
    </template>
  </MapBody>
</template>
