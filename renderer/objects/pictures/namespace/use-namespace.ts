import { computed, type ComputedRef, type Ref } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { useAfterPaint } from '../../../shared/design/after-paint.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { enforcementGaps } from '../../answers/reachability/enforcement.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { rangesIn } from '../../answers/defaults/new-pod.ts'
import { isBlocked, nextPods } from '../../answers/quota/next-pod.ts'
import { limitsOf, quotaUsage, type Quota, type QuotaLimit } from '../../answers/quota/quota-users.ts'
import { useTypeLookup } from '../../answers/quota/use-type-lookup.ts'
import { paced } from '../../diagnosis/paced.ts'
import { useLists } from '../../parts/use-lists.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { EdgePolicies, type Connections } from './connections.ts'
import { contentsOf, sharedOf, type KindGroup } from './contents.ts'
import type { Crossing } from './crossing.ts'
import { defaultsOf, type NamespaceDefault } from './defaults.ts'
import { nameCrossings } from './names.ts'
import { boundGrants, rightCrossings } from './rights.ts'
import { exampleService } from './service-names.ts'
import { verdictOf, type NamespaceVerdict } from './verdict.ts'

/** A part is undefined until its lists have been read. */
export interface NamespaceModel {
  readonly verdict: NamespaceVerdict
  readonly inside: readonly KindGroup[]
  readonly shared: readonly KindGroup[]
  readonly limits: readonly QuotaLimit[] | undefined
  readonly defaults: readonly NamespaceDefault[]
  readonly names: readonly Crossing[]
  readonly rights: readonly Crossing[] | undefined
  readonly connections: Connections | undefined
}

export interface LiveNamespace {
  readonly model: Readonly<Ref<NamespaceModel>>
  readonly loading: ComputedRef<boolean>
  readonly gaps: ComputedRef<readonly string[]>
}

const pauseMs = 100

/** Reads nothing until the first frame is painted, and then fills in each part as its lists arrive. */
export function useNamespace(namespace: () => ApiObject): LiveNamespace {
  const [lab, time, evidence, lists, typeFor] = [useLab(), useTime(), useEvidence(), useLists(), useTypeLookup()]
  const painted = useAfterPaint(() => true)
  const reader: ObjectReader = {
    ...lists.reader,
    listOf: (type, scope) => (painted.value ? lists.reader.listOf(type, scope) : undefined),
  }
  const { name } = namespace().metadata

  const grants = computed(() => boundGrants(reader))
  const rights = computed(() => grants.value && rightCrossings(name, grants.value))
  const defaults = computed(() => defaultsOf(namespace(), reader))
  const policies = computed(() => {
    const all = reader.listOf('NetworkPolicy.networking.k8s.io')
    return all && new EdgePolicies(name, all, reader.listOf('Namespace') ?? [], evidence.unenforced)
  })
  // Keeps its identity, so that the clock's ticks do not redraw the picture.
  const lookups = computed<readonly FailingCall[]>((before) => {
    const calls = (evidence.current?.calls ?? []).filter(
      ({ failure, expiresAt }) => failure.type === 'name' && expiresAt >= time.now,
    )
    return before?.length === calls.length && calls.every(({ id }, index) => id === before[index]?.id) ? before : calls
  })

  // What depends on pods is paced, because a large cluster changes them all the time.
  const model = paced(pauseMs, (): NamespaceModel => {
    const quotas = reader.listOf('ResourceQuota', name) as readonly Quota[] | undefined
    const isLimited = Boolean(quotas?.length) || rangesIn(name, reader).length > 0
    const names = nameCrossings(name, reader, lookups.value, lab.mayWatchAhead)
    const connections = policies.value?.connections((reader.listOf('Pod') ?? []) as readonly Pod[])
    return {
      verdict: verdictOf({
        namespace: namespace(),
        pods: reader.listOf('Pod', name) ?? [],
        names,
        service: exampleService(name, reader),
        blocked: isLimited ? nextPods(name, reader).find(isBlocked) : undefined,
        connections,
      }),
      inside: contentsOf(name, reader),
      shared: sharedOf(name, reader, grants.value ?? []),
      limits: quotas
        ?.flatMap((quota) => limitsOf(quotaUsage(quota, reader, typeFor, () => time.now)))
        .sort((a, b) => b.fullness - a.fullness),
      defaults: defaults.value,
      names,
      rights: rights.value,
      connections,
    }
  })
  const gaps = computed(() => [
    ...lists.gaps.value,
    ...enforcementGaps([]),
    ...(model.value.connections?.isCut ? ['its pods differ in too many ways to compare all their connections.'] : []),
  ])
  // The model is paced, so it may still lack a list that has arrived.
  const loading = computed(() => {
    const { limits, rights, connections } = model.value
    return lists.loading.value || (lists.gaps.value.length === 0 && !(limits && rights && connections))
  })
  return { model, loading, gaps }
}
