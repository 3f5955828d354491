<script setup lang="ts">
import { appCommands, type CommandId } from '../../../preload/contract/app-commands.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'

/** The inside of a menu item: a command's name and key. */
defineProps<{ id: CommandId; place?: 'terminal' }>()
const commands = useAppCommands()
</script>

<template>
  {{ appCommands[id].title }}<span v-if="commands.whyMissing(id)" class="second key">{{ commands.whyMissing(id) }}</span
  ><span v-else class="second key" aria-hidden="true">{{ commandKeyText(id, place) }}</span>
</template>

<style scoped>
.key {
  padding-left: var(--space-5);
  white-space: nowrap;
}
</style>
