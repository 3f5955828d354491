<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import type { ViewTab } from '../../shared/design/view-content.ts'

/** The way from a dashboard's picture to its other tabs. */
defineProps<{ tabs: readonly ViewTab[] }>()
defineEmits<{ choose: [id: string] }>()
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="button" :title="tabs.map(({ title }) => title).join(', ')">
      More<ChevronDown :size="14" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="dropdown-menu" align="end" :side-offset="4" :collision-padding="8">
        <DropdownMenuItem v-for="{ id, title } in tabs" :key="id" @select="$emit('choose', id)">{{
          title
        }}</DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
