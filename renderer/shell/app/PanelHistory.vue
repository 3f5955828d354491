<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { computed } from 'vue'
import { commandKeyText } from '../../shared/design/keys.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { availableViews } from './views.ts'

/** Leads back to what the panel showed before, or to the picture that an object's YAML covers. */
const navigation = useNavigation()
const panel = usePanel()
const covered = computed(() => {
  if (navigation.underYaml) return navigation.underYaml === 'files' ? 'Files' : 'the picture'
  return availableViews().find(({ name }) => name === navigation.place.view)?.title ?? 'Map'
})
</script>

<template>
  <button
    v-if="navigation.filled === 'yaml'"
    class="button uncover"
    :title="`Back to ${covered} (${commandKeyText('inspector.back')})`"
    @click="navigation.leaveYaml()"
  >
    <ChevronLeft :size="16" aria-hidden="true" />Back to {{ covered }}
  </button>
  <div v-else-if="panel.previous || panel.next" class="history" :class="{ brief: navigation.filled }">
    <button
      v-if="panel.previous"
      class="back"
      :aria-label="`Back to ${panel.previous.title}`"
      :title="`Back to ${panel.previous.title} (${commandKeyText('inspector.back')})`"
      data-repeats
      @click="panel.back()"
    >
      <ChevronLeft :size="16" aria-hidden="true" /><span class="clip">Back to {{ panel.previous.title }}</span>
    </button>
    <button
      v-if="panel.next"
      class="icon-button"
      :aria-label="`Forward to ${panel.next.title}`"
      :title="`Forward to ${panel.next.title} (${commandKeyText('inspector.forward')})`"
      data-repeats
      @click="panel.forward()"
    >
      <ChevronRight :size="16" />
    </button>
  </div>
</template>

<style scoped>
.history {
  display: flex;
  flex: none;
  align-items: center;
  padding: 2px 6px;
  border-bottom: 1px solid var(--hairline);
}
.back {
  display: flex;
  align-items: center;
  gap: 2px;
  min-width: 0;
  height: 24px;
  padding: 0 var(--space-2) 0 4px;
  border-radius: var(--radius);
  color: var(--text-second);
  outline-offset: -2px;
}
.back:hover {
  background: var(--depth-hover);
  color: var(--text);
}
svg {
  flex: none;
}
.icon-button {
  flex: none;
  width: 24px;
  height: 24px;
  margin-left: auto;
  outline-offset: -2px;
}
.uncover {
  position: absolute;
  z-index: 4;
  top: 3px;
  right: 36px;
  height: 24px;
  min-height: 0;
  padding-left: 4px;
}
/* A picture that fills the view needs the height, so the arrows join the inspector's own buttons. */
.brief {
  position: absolute;
  z-index: 4;
  top: 3px;
  right: 54px;
  padding: 0;
  border: 0;
}
.brief .back {
  padding: 0 4px;
}
.brief span {
  display: none;
}
</style>
