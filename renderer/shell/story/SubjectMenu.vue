<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { clockText } from '../../../main/text/time.ts'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useSubject } from '../../shared/stores/subject.ts'

const commands = useCommands()
const subject = useSubject()
const texts = computed(() =>
  subject.lineParts.length > 0 ? subject.lineParts.map(({ command }) => commandText(command)) : [subject.offered.text],
)
/** Each command of a line is cut by itself, so that more than the first can be seen. */
const shown = computed(() =>
  texts.value.length > 2 ? [texts.value[0], `${texts.value.length - 1} more`] : texts.value,
)
function placeOf({ id }: CommandSummary): string {
  const index = subject.lineParts.findIndex(({ command }) => command.id === id)
  return index < 0 ? '' : `command ${index + 1} · `
}
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger
      class="subject"
      :aria-label="`Story of ${texts.join('; ')}`"
      :title="texts.join('\n')"
      :disabled="commands.everything.length === 0"
    >
      <template v-for="(text, index) in shown" :key="index">
        <span v-if="index > 0" class="fact second" aria-hidden="true">;</span>
        <b class="fact clip" :class="{ count: index > 0 && texts.length > 2 }">{{ text }}</b>
      </template>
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
          <span class="third"
            >{{ placeOf(command) }}{{ command.failed ? 'failed · ' : '' }}{{ clockText(command.startedAt) }}</span
          >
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
.subject > :not(b),
.count {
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
