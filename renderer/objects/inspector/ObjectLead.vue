<script setup lang="ts">
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { healthOf } from '../../shared/api/kinds.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ObjectDiagnosis from '../diagnosis/ObjectDiagnosis.vue'
import type { ObjectFinding } from '../diagnosis/use-object-finding.ts'
import { machineOf } from './machine-of.ts'
import { purposeOf } from './purposes.ts'

/** What stands above the tabs: the finding, or else what a healthy object does, or else the object's own status. */
const props = defineProps<{ object: ApiObject; finding: ObjectFinding | undefined }>()
const cluster = useCluster()
const lab = useLab()
const time = useTime()
const health = computed(() => cluster.health(props.object, healthOf(props.object, time.second)))
/** The Node's status lags behind a power-off, so this reads the lab's machine state. */
const isOff = computed(() => machineOf(props.object, lab.machines)?.poweredOn === false)
const purpose = computed(() => (health.value.mark === 'running' && !isOff.value ? purposeOf(props.object) : undefined))
</script>

<template>
  <div class="object-lead">
    <!-- A finding need not say that the object is being deleted. -->
    <template v-if="!finding || health.mark === 'terminating'">
      <p v-if="isOff && !finding" class="state">
        <StateMark mark="failed" :size="12" /><span
          >Its machine is powered off. Until the node controller notices, the API server shows the last reported
          status.</span
        >
      </p>
      <p class="state selectable">
        <StateMark :mark="health.mark" :size="12" :label="health.mark" />
        <CauseText v-if="purpose" :text="purpose" />
        <span v-else class="status" :title="health.sentence">{{ health.sentence }}</span>
      </p>
    </template>
    <ObjectDiagnosis :object="object" :finding="finding" />
  </div>
</template>

<style scoped>
/* Long evidence scrolls here, so that the tabs stay in view. */
.object-lead {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 900px);
  gap: 6px;
  max-height: 60%;
  margin-top: 6px;
  padding: 0 var(--space-4) 2px;
  overflow: auto;
}
.state {
  display: flex;
  align-items: flex-start;
  gap: 8px;
}
.state :deep(.mark) {
  margin-top: 3px;
}
/* The Overview has the whole message. */
.status {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  overflow: hidden;
  overflow-wrap: anywhere;
}
@media (max-height: 560px) {
  .object-lead {
    max-height: 46%;
  }
}
</style>
