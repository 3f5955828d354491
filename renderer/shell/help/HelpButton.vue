<script setup lang="ts">
import { CircleHelp } from '@lucide/vue'
import { shallowRef, type Component } from 'vue'
import { useEvents } from '../../shared/bridge/stream.ts'
import { showHelp } from './actions.ts'

useEvents('help.requests', () => null, showHelp)

/** The menu's library is large, so this button stands in for the menu's own until the first use. */
const menu = shallowRef<Component>()
const load = () => import('./HelpMenu.vue')
const open = async (): Promise<void> => void (menu.value = (await load()).default)
</script>

<template>
  <component :is="menu" v-if="menu" />
  <button
    v-else
    class="icon-button"
    aria-label="Help"
    title="Help"
    aria-haspopup="menu"
    aria-expanded="false"
    @pointerenter="load"
    @focus="load"
    @click="open"
    @keydown.down.prevent="open"
  >
    <CircleHelp :size="16" :stroke-width="1.75" />
  </button>
</template>
