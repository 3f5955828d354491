<script setup lang="ts">
import { computed, toRaw } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { RecordedRefusal } from '../../../../main/api/machinery/refusal.ts'
import { adviceOf } from '../../../../main/explain/diagnosis/brief.ts'
import { createDiagnoser } from '../../../../main/explain/diagnosis/diagnose.ts'
import { judgeRefusal } from '../../../../main/explain/diagnosis/judges/refusal/judge.ts'
import { lineHasSecrets } from '../../../../main/explain/diagnosis/offered-commands.ts'
import { maskOf } from '../../../../main/explain/diagnosis/secret-masking.ts'
import type { Stored } from '../../../../main/explain/diagnosis/snapshot.ts'
import type { ObjectReference } from '../../../../main/explain/objects/object.ts'
import { maskedData } from '../../../../main/explain/objects/secret-mask.ts'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import CauseText from '../../../shared/design/CauseText.vue'
import FindingFix from '../../diagnosis/FindingFix.vue'
import FixCommands from '../../diagnosis/FixCommands.vue'
import { useSnapshot } from '../../diagnosis/use-snapshot.ts'
import type { ContainerView } from '../pod/containers.ts'
import { refusalKey } from '../../../../main/explain/objects/disagreement.ts'
import { prose } from '../../../../main/text/marked-text.ts'

const props = defineProps<{ pod: Pod; container: ContainerView; refusal: RecordedRefusal }>()
defineEmits<{ showField: [reference: ObjectReference, field: string | undefined] }>()
const { snapshot } = useSnapshot()
const object = computed(() => toRaw(props.pod) as Stored<'Pod'>)
const verdict = computed(() => {
  const { spec, path } = props.container
  const { fix, ...words } = judgeRefusal(props.refusal, { object: object.value, snapshot, spec, path })
  const masked = maskOf(snapshot)
  const hasSecrets = fix.hasSecrets || lineHasSecrets(fix.command, masked)
  const advice = adviceOf({ ...fix, purpose: masked(fix.purpose), hasSecrets })
  return { ...maskedData(words, masked, ['target']), advice }
})
/** Only a fix that Problems has can be tried. */
const finding = computed(() => {
  const found = createDiagnoser(snapshot)(object.value)
  const { container, refusal } = found?.refusal ?? {}
  return container === props.container.name && refusalKey(refusal!) === refusalKey(props.refusal) ? found : undefined
})
const culprit = computed(() => {
  const [first] = verdict.value.suspects
  return first && 'kind' in first.target ? { target: first.target, field: first.field } : undefined
})
const origins = { command: '', probe: ' in a probe or hook', session: ' in kubectl exec' }
const sentence = computed(() => {
  const { program, endedRun } = props.refusal
  return prose`${program} ${verdict.value.what}${endedRun ? ', and the run ended' : ''}. ${verdict.value.why}`
})
</script>

<template>
  <h2>{{ verdict.title }}</h2>
  <p class="selectable"><CauseText :text="sentence" /></p>
  <p class="third">
    Refused{{ origins[refusal.origin] }}
    {{ refusal.count > 1 ? `${counted(refusal.count, 'time')}, last` : 'once,' }} at {{ clockText(refusal.lastAt) }}.
  </p>
  <p v-if="culprit">
    <button class="button" :title="culprit.field" @click="$emit('showField', culprit.target, culprit.field)">
      Show the field
    </button>
  </p>
  <FindingFix v-if="finding" :finding="finding" />
  <template v-else>
    <p><CauseText :text="prose`${verdict.advice.purpose}:`" /></p>
    <FixCommands :commands="verdict.advice.commands" />
  </template>
</template>
