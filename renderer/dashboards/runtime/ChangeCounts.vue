<script setup lang="ts">
import { countText } from '../../../main/text/number.ts'
import CountButton from '../now/CountButton.vue'
import { describeChange, type Changes } from './runtime-figures.ts'

/** Two cells: the last minute's starts and exits. `of` names the containers, and `none` stands for a count of zero. */
defineProps<{ changes: Changes; of: string; none: string }>()

function exitsText({ exits: { count }, failed }: Changes): string {
  if (failed === 0) return countText(count)
  return failed === count ? `${countText(count)} failed` : `${countText(count)} (${countText(failed)} failed)`
}
</script>

<template>
  <CountButton
    class="starts"
    :group="changes.starts"
    :label="`Starts of ${of}`"
    :describe="describeChange"
    :text="changes.starts.count > 0 ? undefined : none"
  />
  <CountButton
    class="exits"
    :class="{ error: changes.failed > 0 }"
    :group="changes.exits"
    :label="`Exits of ${of}`"
    :describe="describeChange"
    :text="changes.exits.count > 0 ? exitsText(changes) : none"
  />
</template>

<style scoped>
.count {
  justify-self: end;
}
.count :deep(> button) {
  min-width: 24px;
  min-height: 24px;
  text-align: right;
}
</style>
