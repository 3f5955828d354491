<script setup lang="ts">
import { X } from '@lucide/vue'
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import { panelSlot } from '../../shared/design/panel-slot.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'

defineOptions({ inheritAttrs: false })
/** The map's part of the window's panel. It takes the focus unless the user works elsewhere, and returns it when it closes. */
const { closeLabel = 'Close' } = defineProps<{
  label: string
  closeLabel?: string
  /** The heading is the first line of the text under it, and may wrap. */
  hasTitle?: boolean
}>()
const navigation = useNavigation()
const windowPanel = usePanel()
const panel = useTemplateRef('panel')
const opener = document.activeElement as HTMLElement | null
function takeFocus(): void {
  if (!navigation.hasMovedOn() && !panel.value?.contains(document.activeElement)) panel.value?.focus()
}
onMounted(takeFocus)
watch(() => navigation.visits, takeFocus, { flush: 'post' })
onBeforeUnmount(() => panel.value?.contains(document.activeElement) && opener?.focus())
</script>

<template>
  <Teleport :to="panelSlot" :disabled="!panelSlot">
    <section
      v-show="windowPanel.shown === 'map'"
      ref="panel"
      v-bind="$attrs"
      class="panel-part side"
      tabindex="-1"
      :aria-label="label"
      @keydown.esc.prevent="navigation.go('map')"
    >
      <header :class="{ title: hasTitle }">
        <slot name="heading"
          ><h2 class="clip">{{ label }}</h2></slot
        >
        <button
          class="icon-button"
          :aria-label="closeLabel"
          :title="`${closeLabel} (Esc)`"
          @click="navigation.go('map')"
        >
          <X :size="15" />
        </button>
      </header>
      <slot />
    </section>
  </Teleport>
</template>

<style scoped>
.side {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 0;
  outline: none;
}
header {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: space-between;
  min-height: 38px;
  padding: 0 6px 0 14px;
  border-bottom: 1px solid var(--hairline);
}
.title {
  align-items: start;
  border: 0;
}
.title > :deep(button) {
  flex: none;
  margin-top: 10px;
}
</style>
