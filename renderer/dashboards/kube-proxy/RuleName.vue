<script setup lang="ts">
import { computed } from 'vue'
import type { ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import ShortName from '../picture/ShortName.vue'

/** A rule by its Service's name. Its port and IP family are named only to tell it from the Service's other rules. */
const props = defineProps<{ name: string; clusterIp?: string | undefined; among: readonly ServiceRule[] }>()
const serviceOf = (name: string): string => name.replace(/:.*/, '')
const parts = computed(() => {
  const { name, clusterIp, among } = props
  const service = serviceOf(name)
  const hasOtherPort = among.some((each) => each.name !== name && serviceOf(each.name) === service)
  const hasOtherFamily = among.some((each) => each.name === name && each.clusterIp !== clusterIp)
  const [namespace, own] = (hasOtherPort ? name : service).split('/')
  const family = hasOtherFamily && clusterIp?.includes(':') ? ' IPv6' : ''
  return own === undefined ? { name: 'many others' } : { namespace, name: own + family }
})
</script>

<template>
  <ShortName v-bind="parts" />
</template>
