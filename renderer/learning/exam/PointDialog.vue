<script setup lang="ts">
import { X } from '@lucide/vue'
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
  DialogTrigger,
} from 'reka-ui'
import type { ExamPoint } from '../../../preload/contract/exam.ts'
import type { PointPicture } from '../../../preload/contract/point-picture.ts'
import CauseText from '../../shared/design/CauseText.vue'
import PathBox from '../../objects/pictures/files/PathBox.vue'
import CallPicture from '../../shared/components/storyboard/CallPicture.vue'
import PointFound from './PointFound.vue'

/** A lost point's picture. It is a dialog, because a column of the review is too narrow for five parties. */
defineProps<{ point: ExamPoint; picture: PointPicture }>()
</script>

<template>
  <DialogRoot>
    <DialogTrigger class="button show">Show the {{ picture.type === 'call' ? 'request' : 'container' }}</DialogTrigger>
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog point-dialog selectable" :class="{ wide: picture.type === 'call' }">
        <DialogClose class="icon-button close" aria-label="Close"><X :size="16" /></DialogClose>
        <div class="point">
          <DialogTitle as="h1">{{ point.guard ? 'Broken' : 'Missed' }}: {{ point.text }}</DialogTitle>
          <DialogDescription class="second"><PointFound :point="point" /></DialogDescription>
        </div>
        <div>
          <h2>{{ picture.title }}</h2>
          <p><CauseText :text="picture.sentence" /></p>
        </div>
        <CallPicture
          v-if="picture.type === 'call'"
          class="drawing way"
          :picture="picture.call"
          is-preview
          role="group"
          aria-label="The request’s way"
          tabindex="0"
        />
        <figure v-else-if="picture.refusal" class="drawing">
          <figcaption>
            <p class="fact">{{ picture.refusal.subject }}</p>
            <p class="error">{{ picture.refusal.error }}</p>
          </figcaption>
          <PathBox :box="{ label: picture.refusal.caller, look: 'plain' }" />
          <span class="error" aria-hidden="true">✕</span>
          <PathBox :box="{ label: picture.refusal.obstacle, look: 'refused' }" />
        </figure>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.show {
  display: flex;
  margin-block: var(--space-1);
}
.point-dialog {
  --top: 6vh;
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  width: min(780px, calc(100vw - 32px));
  padding: var(--space-5);
  overflow-wrap: anywhere;
}
.wide {
  width: min(1040px, calc(100vw - 32px));
}
.close {
  position: absolute;
  top: var(--space-3);
  right: var(--space-3);
}
.point {
  padding-right: var(--space-5);
}
h2 {
  font-size: var(--size-lead);
}
.drawing {
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.drawing.way {
  flex: 0 1 auto;
  min-height: 120px;
  padding-block: var(--space-2);
}
.way :deep(.number) {
  cursor: auto;
}
figure {
  display: grid;
  grid-template-columns: 1fr 1fr auto 1fr;
  align-items: center;
  margin: 0;
  padding: var(--space-3);
}
figure :deep(.clip) {
  white-space: normal;
}
.error {
  color: var(--danger);
}
</style>
