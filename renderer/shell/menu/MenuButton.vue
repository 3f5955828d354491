<script setup lang="ts">
import { Menu } from '@lucide/vue'
import { defineAsyncComponent, ref, useTemplateRef } from 'vue'
import { commandKeyText } from '../../shared/design/keys.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { overlay } from '../../shared/stores/overlay.ts'

// The menu's library is large, so it loads at the first use.
const load = () => import('./AppMenu.vue')
const AppMenu = defineAsyncComponent(load)
const button = useTemplateRef('button')
const isOpen = ref(false)
provideCommands({ 'view.menu': { when: () => !overlay.value && !isOpen.value, run: () => (isOpen.value = true) } })
</script>

<template>
  <button
    ref="button"
    class="icon-button"
    aria-label="Menu"
    :title="`Menu (${commandKeyText('view.menu')})`"
    aria-haspopup="menu"
    :aria-expanded="isOpen"
    @pointerenter="load"
    @focus="load"
    @mousedown.prevent
    @click="isOpen = !isOpen"
    @keydown.down.prevent="isOpen = true"
  >
    <Menu :size="17" :stroke-width="1.75" />
  </button>
  <AppMenu v-if="isOpen && button" :anchor="button" @close="isOpen = false" />
</template>
