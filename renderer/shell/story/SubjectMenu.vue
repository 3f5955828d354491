<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { clockText } from '../../../main/text/time.ts'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useSubject } from '../../shared/stores/subject.ts'

const commands = useCommands()
const subject = useSubject()
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger
      class="subject"
      :aria-label="`Story of ${subject.offered.text}`"
      :title="subject.offered.text"
      :disabled="commands.everything.length === 0"
    >
      <b class="fact clip">{{ subject.offered.text }}</b>
      <ChevronDown v-if="commands.everything.length > 0" :size="13" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="dropdown-menu command-menu"
        side="top"
        align="start"
        :side-offset="4"
        :collision-padding="8"
      >
        <DropdownMenuItem
          v-for="command in commands.everything"
          :key="command.id"
          :text-value="commandText(command)"
          @select="subject.followCommand(command.id)"
        >
          <span class="fact clip" :class="{ second: !command.notable }">{{ commandText(command) }}</span>
          <span class="third">{{ command.failed ? 'failed · ' : '' }}{{ clockText(command.startedAt) }}</span>
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.subject {
  display: flex;
  flex: 0 1 auto;
  align-items: center;
  gap: 6px;
  min-width: 90px;
  max-width: 30%;
  height: 24px;
  padding: 0 var(--space-1) 0 var(--space-2);
  border-radius: var(--radius);
}
.subject:enabled:hover {
  background: var(--depth-hover);
}
.subject > :not(b) {
  flex: none;
}
b {
  color: var(--accent-text);
  font-weight: 500;
}
</style>

<style>
.command-menu {
  max-width: min(640px, 90vw);
  max-height: min(360px, var(--reka-dropdown-menu-content-available-height));
  overflow: auto;
}
.command-menu .third {
  flex: none;
  padding-left: var(--space-4);
}
</style>
