<script setup lang="ts">
import { RefreshCw } from '@lucide/vue'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** The head of the loop's box, which chooses the controller. `chosen` is '' for all of them. */
defineProps<{ names: readonly string[]; chosen: string; offersAll: boolean }>()
const debug = useDebugger()
const navigation = useNavigation()

function choose(event: Event): void {
  const { value } = event.target as HTMLSelectElement
  navigation.adjust({ path: value ? [value] : [] })
}
</script>

<template>
  <header>
    <RefreshCw :size="14" class="third" />
    <select class="field" aria-label="Controller" :value="chosen" data-part="controller" @change="choose">
      <option v-if="offersAll" value="">Every controller</option>
      <option v-for="each in names" :key="each" :value="each">
        {{ each }}{{ each !== chosen && debug.holdOf(each) ? ' (held)' : '' }}
      </option>
    </select>
    <slot />
  </header>
</template>

<style scoped>
header {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
}
svg {
  flex: none;
}
select {
  flex: none;
  max-width: 60%;
  min-height: 24px;
  font-weight: 600;
  field-sizing: content;
}
</style>
