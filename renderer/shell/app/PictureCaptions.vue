<script setup lang="ts">
import { FilePen } from '@lucide/vue'
import { computed, defineAsyncComponent, nextTick, useTemplateRef, watch } from 'vue'
import { useCommands } from '../../shared/stores/commands.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLeftDocument } from '../../shared/stores/left-document.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTimeline } from '../timeline/store.ts'
import LabNotices from './LabNotices.vue'
import { isOffered } from '../../shared/bridge/availability.ts'

const RemoteNotices = defineAsyncComponent(() => import('../remote/RemoteNotices.vue'))
const StoryCaption = defineAsyncComponent(() => import('../story/StoryCaption.vue'))
const TimelineCaption = defineAsyncComponent(() => import('../timeline/TimelineCaption.vue'))

/** What stands under the picture. The map keeps a line for the story, so that a command moves nothing. */
const props = defineProps<{ isViewShown: boolean }>()
const commands = useCommands()
const diagnosis = useDiagnosisVisibility()
const lab = useLab()
const leftDocument = useLeftDocument()
const navigation = useNavigation()
const player = usePlayer()
const subject = useSubject()
const timeline = useTimeline()
const hasStoryLine = computed(
  () =>
    props.isViewShown &&
    !navigation.showsEditor &&
    subject.hasView &&
    !subject.component &&
    !subject.isInPanel &&
    isOffered('observe.story'),
)
const wayBack = computed(() => (props.isViewShown && !navigation.filled ? leftDocument.current : undefined))
const hasStory = computed(() => subject.offered.subject || subject.isOpen || player.stage !== undefined)
const hasLostStories = computed(() => lab.state?.restarted && commands.all.length === 0)
const idleText = computed(
  () =>
    `${hasLostStories.value ? 'Stories from before the lab’s restart are gone. ' : ''}Run a command, and its story appears here.`,
)
// The caption takes over from the story's panel, and with it the focus that the panel dropped.
const line = useTemplateRef('line')
watch(
  () => subject.isInPanel,
  async () => {
    await nextTick()
    if (document.activeElement?.matches('body, main')) line.value?.querySelector<HTMLElement>('[role=listbox]')?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <div class="captions">
    <RemoteNotices v-if="lab.remote" :remote="lab.remote" />
    <LabNotices />
    <div v-if="hasStoryLine || wayBack" class="line">
      <button v-if="wayBack" class="button way-back" @click="leftDocument.reopen()">
        <FilePen :size="13" aria-hidden="true" /><span class="clip">Back to {{ wayBack.title }}</span>
      </button>
      <div v-if="hasStoryLine" ref="line" class="story-line">
        <StoryCaption v-if="hasStory && !diagnosis.awaitsPrediction" />
        <p v-else class="idle second clip">{{ idleText }}</p>
      </div>
    </div>
    <TimelineCaption v-if="timeline.isShown" />
  </div>
</template>

<style scoped>
.captions {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
  padding: 0 var(--space-3);
}
.captions:has(*) {
  padding-bottom: 2px;
}
.line {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.way-back {
  flex: none;
  max-width: 30%;
}
.way-back svg {
  flex: none;
}
/* Not on the caption itself: in Electron 41, a container that changes its `display` does not lay out a new child. */
.story-line {
  container: caption / inline-size;
  flex: 1;
  min-height: 30px;
}
.idle {
  line-height: 30px;
  text-align: center;
}
/* A notice takes the place of the line that says least. */
:deep(.caption-card) ~ .line:has(.idle):not(:has(.way-back)) {
  display: none;
}
</style>
