<script setup lang="ts">
import { Copy, SquareTerminal } from '@lucide/vue'
import { computed } from 'vue'
import { isAvailable, isOffered } from '../bridge/availability.ts'
import BreakableText from '../design/BreakableText.vue'
import { useLab } from '../stores/lab.ts'
import { useTerminals } from '../stores/terminals.ts'
import { useToasts } from '../stores/toasts.ts'
import { withContext, withElidedContext } from '../commands/with-context.ts'

/** Shows the command for a view or action, with buttons to copy it or type it into the terminal. */
const props = defineProps<{
  /** Fixed text, or the result of `buildCommand`. */
  command: string
  /** Words to show in place of a command with secret values. Copying and typing still use the command. */
  withheld?: string | undefined
  /** Wrap the command instead of truncating it. */
  wrap?: boolean
  /** Hides the type button. For host commands, because the window never types into the host shell. */
  copyOnly?: boolean
  /** The command changes the shown objects, so it is left out when they are those of the past. */
  changes?: boolean
}>()
const lab = useLab()
const text = computed(() => withContext(props.command, lab.state))
const shown = computed(() => props.withheld ?? text.value)
const parts = computed(() => withElidedContext(props.command, lab.state).split(/(\s+)/))
const terminals = useTerminals()
const toasts = useToasts()
</script>

<template>
  <div v-if="!changes || isAvailable('api.request')" class="hint" :class="{ wrap }">
    <span v-if="withheld" class="withheld second">{{ withheld }}</span>
    <code v-else class="fact selectable" :class="{ clip: !wrap }" :title="shown"
      ><span class="third">$ </span
      ><template v-for="(part, index) in parts" :key="index"
        ><span v-if="wrap && /[-/]/.test(part)" class="word"><BreakableText :text="part" /></span
        ><template v-else>{{ part }}</template></template
      ></code
    >
    <button class="icon-button" aria-label="Copy the command" title="Copy" @click="toasts.copy(text, shown)">
      <Copy :size="13" />
    </button>
    <button
      v-if="!copyOnly && isOffered('terminal.open')"
      class="icon-button"
      aria-label="Type the command into the terminal"
      title="Type into the terminal"
      @click="terminals.type(command)"
    >
      <SquareTerminal :size="14" />
    </button>
  </div>
</template>

<style scoped>
.hint {
  display: flex;
  flex: none;
  align-items: center;
  min-width: 0;
  color: var(--text-second);
}
code {
  min-width: 0;
  margin-right: 4px;
}
.withheld {
  flex: 1;
  padding: 4px 4px 4px 0;
}
.wrap {
  align-items: flex-start;
}
.wrap code {
  flex: 1;
  padding: 4px 0;
  line-height: 1.35;
  overflow-wrap: anywhere;
}
.icon-button {
  flex: none;
  width: 24px;
  height: 22px;
}
</style>
