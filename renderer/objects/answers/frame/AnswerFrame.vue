<script setup lang="ts">
import { computed } from 'vue'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { findingId } from '../../../../main/explain/diagnosis/brief.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { prose } from '../../../../main/text/marked-text.ts'
import '../../../dashboards/picture/picture.css'
import EmptyState from '../../../shared/design/EmptyState.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { useNotice } from '../../../shared/stores/notices.ts'
import { captionOf } from '../../diagnosis/caption.ts'
import CauseText from '../../../shared/design/CauseText.vue'
import DiagnosisGate from '../../diagnosis/DiagnosisGate.vue'
import PartialNotice from '../../parts/PartialNotice.vue'
import './answer.css'

/** An answer: the verdict, what it could not take into account, and its picture. A lesson can hide all three. */
const props = defineProps<{
  verdict: string
  mark?: HealthMark | undefined
  /** For a question about why something is broken. It leads the verdict. */
  finding?: Diagnosis | undefined
  loading?: boolean
  gaps?: readonly string[]
}>()
const caption = computed(() => captionOf(props.verdict, props.mark, props.finding))
useNotice('inspector', () => (props.finding && !props.loading ? [{ findingId: findingId(props.finding) }] : []))
</script>

<template>
  <div class="answer-frame picture" tabindex="-1">
    <DiagnosisGate>
      <EmptyState v-if="loading" title="Reading" busy />
      <template v-else>
        <p class="verdict selectable">
          <StateMark v-if="caption.mark" :mark="caption.mark" /><CauseText
            v-if="caption.finding"
            :text="prose`${caption.finding.cause} `"
          />{{ caption.text }}
        </p>
        <PartialNotice :gaps="gaps ?? []" />
        <slot />
      </template>
    </DiagnosisGate>
  </div>
</template>

<style scoped>
.verdict {
  font-size: var(--size-text);
}
.verdict svg {
  margin-right: 6px;
}
@container answer (min-width: 640px) {
  .verdict {
    font-size: var(--size-lead);
  }
}
</style>
