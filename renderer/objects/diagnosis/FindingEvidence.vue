<script setup lang="ts">
import { computed, ref } from 'vue'
import { mask } from '../../../preload/contract/secret-values.ts'
import { adviceOf } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { identityOf, referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import DashboardLink from '../../shared/components/DashboardLink.vue'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import CauseText from '../../shared/design/CauseText.vue'
import CheckedList from './CheckedList.vue'
import FindingHistory from './FindingHistory.vue'
import FixCommands from './FixCommands.vue'
import SuspectText from './SuspectText.vue'
import { useLogTail } from './use-log-tail.ts'
import { useSecretMask } from './use-secret-mask.ts'

const props = defineProps<{ finding: Finding; victims: readonly ApiObject[] }>()
const linksMax = 12
const showsSecrets = ref(false)
const shown = computed(() => (showsSecrets.value && props.finding.revealed) || props.finding)
const tail = useLogTail(computed(() => props.finding.log))
const masked = useSecretMask()
const log = computed(() => (showsSecrets.value || !props.finding.log ? tail.value : masked.value(tail.value)))
/** An undo takes the place of the rule's advice in the card. */
const advice = computed(() => props.finding.history?.change?.undo && adviceOf(props.finding.next))
</script>

<template>
  <div class="evidence" role="group" aria-label="Evidence">
    <p v-if="shown !== finding" class="selectable"><CauseText :text="shown.cause" /></p>
    <FindingHistory v-if="shown.history" :history="shown.history" />
    <CheckedList
      v-if="shown.checked"
      :checked="shown.checked"
      :has-suspect="!!finding.suspects?.length"
      :is-symptom="!!finding.isSymptom"
    />
    <dl>
      <div v-for="(suspect, index) in shown.suspects?.slice(1)" :key="index">
        <dt class="third">Other end</dt>
        <dd class="second selectable"><SuspectText :suspect="suspect" linked /></dd>
      </div>
      <div v-for="(item, index) in shown.evidence" :key="index">
        <dt class="third">{{ item.source }}</dt>
        <dd class="fact quoted selectable">{{ item.text }}</dd>
      </div>
      <div v-if="finding.log">
        <dt class="third">Last log lines</dt>
        <dd class="fact quoted selectable">{{ log }}</dd>
      </div>
      <div v-if="victims.length">
        <dt class="third">Affected</dt>
        <dd>
          <ul class="objects" aria-label="Affected objects">
            <li v-for="object in victims.slice(0, linksMax)" :key="identityOf(object)">
              <span class="second">{{ object.kind }}</span><ObjectLink :reference="referenceTo(object)" />
            </li>
            <li v-if="victims.length > linksMax">
              <MoreItems :count="victims.length - linksMax" label="Other affected objects">
                <span v-for="object in victims.slice(linksMax)" :key="identityOf(object)">
                  <span class="third">{{ object.kind }}</span> <ObjectLink :reference="referenceTo(object)" qualified />
                </span>
              </MoreItems>
            </li>
          </ul>
        </dd>
      </div>
      <div v-if="advice">
        <dt class="third"><CauseText :text="advice.purpose" /></dt>
        <dd><FixCommands :commands="advice.commands" /></dd>
      </div>
    </dl>
    <button
      v-if="showsSecrets || finding.revealed || log.includes(mask)"
      class="reveal"
      @click="showsSecrets = !showsSecrets"
    >
      {{ showsSecrets ? 'Hide' : 'Show' }} secret values
    </button>
    <DashboardLink v-if="finding.instance" :to="finding.instance" class="dashboard-link" />
  </div>
</template>

<style scoped>
.evidence,
dl {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
}
.evidence {
  margin-left: 3px;
  padding-left: var(--space-3);
  border-left: 1px solid var(--hairline-strong);
}
.quoted {
  white-space: pre-wrap;
}
.objects {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
}
.objects li {
  display: flex;
  align-items: baseline;
  gap: 6px;
  max-width: 100%;
  min-height: 24px;
  white-space: nowrap;
}
.reveal {
  color: var(--accent-text);
}
.reveal,
.dashboard-link {
  justify-self: start;
}
</style>
