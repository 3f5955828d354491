<script setup lang="ts">
import { Database } from '@lucide/vue'
import { computed } from 'vue'
import type { StatefulSet } from '../../../../main/api/generated/types.ts'
import { replicasOf, startOf } from '../../../../main/api/workloads/stateful-set/stateful-pods.ts'
import ShortName from '../../../dashboards/picture/ShortName.vue'
import type { Wire } from '../../../dashboards/picture/wire.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { counted } from '../../../../main/text/number.ts'
import { podsOf } from '../../answers/rollout/progress.ts'
import { firstUpdatedOrdinal, isOnDelete, isOrdered } from '../../answers/rollout/stateful-set-progress.ts'
import { useProgress } from '../../answers/rollout/use-progress.ts'
import { useLists } from '../../parts/use-lists.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { ordinalsOf, statefulVerdict } from './ordinals.ts'
import { useHistory } from './use-history.ts'
import WorkloadPod from './WorkloadPod.vue'
import './workloads.css'

const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const { reader, loading, gaps } = useLists()
const set = computed(() => props.object as StatefulSet)
const progress = useProgress(() => props.object, reader)
const { history, deleterOf } = useHistory(
  () => props.object,
  () => podsOf(props.object, reader),
)
const lives = computed(() => history.value?.lives ?? [])
const ordinals = computed(() => ordinalsOf(set.value, reader, progress.value, lives.value, 6))
/** The row above which the partition's line is drawn. It may be one past the last. */
const partitionIndex = computed(() => {
  const first = firstUpdatedOrdinal(set.value)
  return first > startOf(set.value) ? ordinals.value.rows.filter(({ ordinal }) => ordinal < first).length : undefined
})
const dnsHeading = computed(() => {
  const [{ service }, name] = [ordinals.value, set.value.spec?.serviceName]
  if (!name) return 'No DNS names: serviceName is not set'
  if (service === null) return `No DNS names: no Service ${name}`
  return service && service.spec?.clusterIP !== 'None' ? `Service ${name} is not headless` : 'Stable DNS name'
})
const hasClaims = computed(() => Boolean(set.value.spec?.volumeClaimTemplates?.length))
const keepsClaims = computed(() => set.value.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete')
const wires = computed(() =>
  ordinals.value.rows.flatMap(({ name, pod, claims, isResolvable }): Wire[] => [
    { from: `dns ${name}`, to: name, tone: isResolvable ? 'quiet' : 'missing' },
    {
      from: name,
      to: `claims ${name}`,
      tone: pod && claims.every(({ claim }) => claim) ? 'quiet' : 'missing',
      plain: true,
    },
  ]),
)
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Ordinals with their DNS names, pods and claims"
    :object="object"
    :verdict="statefulVerdict(set, progress, lives, deleterOf)"
    :mark="progress.mark"
    :finding="finding"
    :loading="loading"
    :gaps="gaps"
    :wires="wires"
  >
    <div class="inline wide-only">
      <span class="tile" v-bind="field(['spec', 'replicas'])">
        <span class="heading">StatefulSet</span> <b class="fact">{{ object.metadata.name }}</b> wants
        {{ counted(replicasOf(set), 'pod') }}
      </span>
      <span class="tile" data-part="order" v-bind="field(['spec', 'podManagementPolicy'])">
        {{ isOrdered(set) ? 'OrderedReady' : 'Parallel'
        }}<span class="second"
          >: {{ isOrdered(set) ? 'each starts after the one before is ready' : 'all start at once' }}</span
        >
      </span>
      <span class="tile" data-part="update" v-bind="field(['spec', 'updateStrategy', 'type'])">
        {{ set.spec?.updateStrategy?.type
        }}<span class="second"
          >: {{ isOnDelete(set) ? 'you delete a pod to update it' : 'highest ordinal first' }}</span
        >
      </span>
    </div>
    <div class="ordinals" :class="{ claimless: !hasClaims }" data-part="ordinals">
      <span class="heading clip dns" :title="dnsHeading" v-bind="field(['spec', 'serviceName'])">{{ dnsHeading }}</span>
      <span class="heading pod">Pod<span class="wide-only">, named by its ordinal</span></span>
      <span
        v-if="hasClaims"
        class="heading clip claims"
        v-bind="field(['spec', 'persistentVolumeClaimRetentionPolicy'])"
      >
        Its own claim<small class="wide-only" data-part="explanation">{{
          keepsClaims ? 'outlives the pod' : 'deleted on scale-down'
        }}</small>
      </span>
      <template v-for="(row, index) in [...ordinals.rows, undefined]" :key="row?.ordinal ?? 'end'">
        <span
          v-if="index === partitionIndex"
          class="partition emphasis"
          data-part="partition"
          v-bind="field(['spec', 'updateStrategy', 'rollingUpdate', 'partition'])"
        >
          partition: only ordinals from {{ firstUpdatedOrdinal(set) }} up are updated
        </span>
        <template v-if="row">
          <span
            v-if="set.spec?.serviceName"
            class="tile dns fact clip"
            :class="{ missing: !row.isResolvable }"
            :data-anchor="`dns ${row.name}`"
            data-part="dns"
            v-bind="field(['spec', 'serviceName'])"
          >
            {{ row.name }}.{{ set.spec.serviceName
            }}<span class="third wide-only">.{{ object.metadata.namespace }}.svc</span>
          </span>
          <WorkloadPod v-if="row.pod" class="pod" :pod="row.pod" :lit="row.isLit" :data-anchor="row.name" />
          <span v-else class="tile missing pod absent" :data-anchor="row.name" v-bind="field(['spec', 'replicas'])"
            ><ShortName :name="row.name"
          /></span>
          <span v-if="hasClaims" class="claims stacked" :data-anchor="`claims ${row.name}`" data-part="claims">
            <span
              v-for="({ name, claim }, position) in row.claims"
              :key="name"
              class="tile claim"
              :class="{ missing: !claim }"
              v-bind="field(['spec', 'volumeClaimTemplates', position])"
            >
              <Database :size="12" class="wide-only" />
              <ObjectLink v-if="claim" :reference="referenceTo(claim)" />
              <ShortName v-else :name="name" />
              <span v-if="claim" class="second wide-only">{{
                claim.status?.capacity?.['storage'] ?? claim.status?.phase
              }}</span>
            </span>
          </span>
          <span class="note second clip" :class="{ plain: !row.note && !row.isOutdated }">
            <span
              v-if="row.revision"
              data-part="detail"
              :class="{ emphasis: row.isOutdated }"
              v-bind="field(['status', row.isOutdated ? 'currentRevision' : 'updateRevision'])"
            >
              revision {{ row.revision }}{{ row.isOutdated ? ' (old)' : '' }}{{ row.note ? ',' : '' }}
            </span>
            <span :class="{ emphasis: row.isLit }">{{ ` ${row.note}` }}</span>
          </span>
        </template>
      </template>
      <span v-if="ordinals.unshown > 0" class="pod third">and {{ ordinals.unshown }} more</span>
    </div>
    <p v-if="ordinals.rows.length < 5" class="third wide-only" data-part="explanation">
      A Deployment's pods are interchangeable instead: they get random names, start at once, and share any claim.
    </p>
  </ObjectPicture>
</template>

<style scoped>
.ordinals {
  display: grid;
  grid-template-columns: fit-content(27%) fit-content(22%) fit-content(25%) minmax(0, 1fr);
  align-items: center;
  gap: 5px 28px;
}
.dns {
  grid-column: 1;
}
.pod {
  grid-column: 2;
}
.absent {
  padding-left: 22px;
  border-radius: 12px;
}
.claims {
  grid-column: 3;
  gap: 2px;
}
.claim {
  display: flex;
  align-items: center;
  gap: 6px;
  width: 100%;
}
.claim svg {
  flex: none;
  color: var(--text-third);
}
.note {
  grid-column: 4;
  margin-left: -16px;
}
.claimless .note {
  grid-column: 3 / -1;
}
.partition {
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  gap: var(--space-2);
}
.partition::before {
  flex: 1;
  border-top: 1px dashed var(--accent);
  content: '';
}
@container picture (width < 640px) {
  .ordinals {
    grid-template-columns: repeat(3, minmax(0, auto));
    gap: 3px 14px;
  }
  .ordinals .note {
    grid-column: 1 / -1;
    margin: -2px 0 0;
    text-align: center;
  }
  .claimless .note {
    grid-column: 3;
    text-align: left;
  }
  .note.plain {
    display: none;
  }
}
</style>
