<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { addressOf, keyOfRule } from './proxy-story.ts'

/** The rules that a picture leaves out. `count` includes those that are too many to list. */
const props = defineProps<{ rules: readonly ServiceRule[]; count: number; systemCount: number }>()
defineEmits<{ choose: [key: string] }>()
const text = computed(() =>
  props.systemCount === props.count ? `+ ${counted(props.count, 'system rule')}` : undefined,
)
</script>

<template>
  <MoreItems :count="count" :text="text" label="Other rules">
    <button v-for="rule in rules" :key="keyOfRule(rule)" class="fact" @click="$emit('choose', keyOfRule(rule))">
      {{ rule.name }} {{ addressOf(rule) }}
    </button>
    <span v-if="count > rules.length" class="third">{{ count - rules.length }} more are not listed.</span>
  </MoreItems>
</template>
