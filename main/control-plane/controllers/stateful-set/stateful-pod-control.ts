import type { Because, ControllerContext, Decided } from '../../../api/client/controller.ts'
import type { ApiClient, EventRecorder, Informer } from '../../../api/client/contract.ts'
import type { PersistentVolumeClaim, Pod, PodTemplateSpec, StatefulSet } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { aggregateText } from '../../../api/machinery/go-text.ts'
import { isAlreadyExists, isConflict, isNotFound, StatusError } from '../../../api/machinery/status-error.ts'
import { claimFacts, ownersOf } from '../../../api/workloads/stateful-set/claim-retention.ts'
import type { ClaimFacts, Step } from '../../../api/workloads/stateful-set/plan.ts'
import {
  claimsOf,
  hasIdentity,
  hasStorage,
  ordinalOf,
  statefulPod,
  withIdentity,
  isInRange,
} from '../../../api/workloads/stateful-set/stateful-pods.ts'
import { keyOf } from '../../../api/machinery/object.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { withFailureOf } from '../../../api/machinery/typed-failure.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { keepsClaims, reusesClaims } from './decisions.ts'

const updateTriesMax = 4

/** Creates, updates and deletes StatefulSet pods and their claims, and records events. Follows stateful_pod_control. */
export class StatefulPodControl {
  readonly #client: ApiClient
  readonly #events: EventRecorder
  readonly #because: Because
  readonly #decided: Decided
  readonly #claims: Informer<PersistentVolumeClaim>

  constructor({ client, events, because, decided }: ControllerContext, claims: Informer<PersistentVolumeClaim>) {
    this.#client = client
    this.#events = events
    this.#because = because
    this.#decided = decided
    this.#claims = claims
  }

  facts(set: StatefulSet): ClaimFacts {
    return claimFacts(set, (name) => this.#claims.get(set.metadata.namespace, name))
  }

  /** Records that the claims outlive their StatefulSet. */
  setDeleted(set: StatefulSet): void {
    const { persistentVolumeClaimRetentionPolicy: policy, volumeClaimTemplates = [] } = set.spec!
    if (policy?.whenDeleted === 'Delete' || volumeClaimTemplates.length === 0) return
    const prefixes = volumeClaimTemplates.map(({ metadata }) => `${metadata.name}-${set.metadata.name}-`)
    const claims = this.#claims
      .list(set.metadata.namespace)
      .filter(({ metadata }) => !metadata.deletionTimestamp && prefixes.includes(metadata.name.replace(/\d+$/, '')))
    if (claims.length > 0) this.#decided(keyOf(set), keepsClaims(set, 'whenDeleted', claims))
  }

  async take(step: Step, set: StatefulSet, templateOf: (revision: string) => PodTemplateSpec): Promise<void> {
    switch (step.do) {
      case 'create':
        return this.#create(set, statefulPod(set, templateOf(step.revision), step.revision, step.ordinal))
      case 'delete':
        return this.#delete(set, step.pod)
      case 'claim':
        await this.#createClaims(set, step.pod)
        return this.#recordFailure('Update', set, step.pod, () => this.#updateClaimOwners(set, step.pod))
      case 'update':
        return this.#update(set, step.pod)
      case 'retain':
        return this.#updateClaimOwners(set, step.pod)
    }
  }

  async #create(set: StatefulSet, pod: Pod): Promise<void> {
    const existing = this.#claimsOf(set, pod)
    await this.#recordFailure('Create', set, pod, () => this.#createClaims(set, pod))
    let made: Pod
    try {
      made = await this.#client.create(podKind, pod)
    } catch (error) {
      // The pod is either ours and not cached yet, or another owner's. The next sync finds out.
      if (!isAlreadyExists(error)) this.#podEvent('Create', set, pod, error)
      throw error
    }
    if (existing.length > 0) this.#decided(keyOf(set), reusesClaims(set, pod, existing))
    await this.#recordFailure('Update', set, pod, () => this.#updateClaimOwners(set, made))
    this.#podEvent('Create', set, pod)
  }

  async #delete(set: StatefulSet, pod: Pod): Promise<void> {
    await this.#recordFailure('Delete', set, pod, () =>
      this.#client.delete(podKind, pod.metadata.name, pod.metadata.namespace).catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      }),
    )
    this.#podEvent('Delete', set, pod)
    if (isInRange(set, pod) || set.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete') return
    const claims = this.#claimsOf(set, pod)
    if (claims.length > 0) this.#decided(keyOf(set), keepsClaims(set, 'whenScaled', claims))
  }

  #claimsOf(set: StatefulSet, pod: Pod): PersistentVolumeClaim[] {
    return claimsOf(set, ordinalOf(set, pod)!).flatMap(
      ({ metadata }) => this.#claims.get(metadata.namespace, metadata.name) ?? [],
    )
  }

  async #update(set: StatefulSet, given: Pod): Promise<void> {
    for (let pod = given, tries = 1; ; tries++) {
      await this.#recordFailure('Update', set, pod, async () => {
        if (!hasStorage(set, pod)) await this.#createClaims(set, pod)
        await this.#updateClaimOwners(set, pod)
      })
      const updated = hasIdentity(set, pod) && hasStorage(set, pod) ? pod : withIdentity(set, pod)
      try {
        await this.#client.update(podKind, updated)
        return this.#podEvent('Update', set, pod)
      } catch (error) {
        if (!isConflict(error) || tries >= updateTriesMax) {
          this.#podEvent('Update', set, pod, error)
          throw error
        }
        pod = await this.#client.get(podKind, pod.metadata.name, pod.metadata.namespace)
      }
    }
  }

  /** Tries to create every missing claim. A terminating claim is an error. */
  async #createClaims(set: StatefulSet, pod: Pod): Promise<void> {
    const failures: string[] = []
    let refusal: unknown
    for (const claim of claimsOf(set, ordinalOf(set, pod)!)) {
      const { name, namespace } = claim.metadata
      const present = this.#claims.get(namespace, name)
      if (present?.metadata.deletionTimestamp) failures.push(`pvc ${name} is being deleted`)
      if (present) continue
      this.#because(
        keyOf(set),
        `PersistentVolumeClaim/${name}`,
        () => prose`each pod of StatefulSet ${code(set.metadata.name)} gets its own claim from volumeClaimTemplates`,
      )
      try {
        await this.#client.create(persistentVolumeClaimKind, claim)
        this.#events.event(
          set,
          'Normal',
          'SuccessfulCreate',
          `Create Claim ${name} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} success`,
        )
      } catch (error) {
        failures.push(`failed to create PVC ${name}: ${errorMessage(error)}`)
        if (error instanceof StatusError) refusal ??= error.status
        if (!isAlreadyExists(error))
          this.#events.event(
            set,
            'Warning',
            'FailedCreate',
            `Create Claim ${name} for Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} failed error: ${errorMessage(error)}`,
          )
      }
    }
    if (failures.length > 0) throw withFailureOf(new Error(aggregateText(failures)), refusal)
  }

  /** Sets the claims' owner references according to the retention policy. */
  async #updateClaimOwners(set: StatefulSet, pod: Pod): Promise<void> {
    for (const { metadata } of claimsOf(set, ordinalOf(set, pod)!)) {
      const claim = this.#claims.get(metadata.namespace, metadata.name)
      if (!claim) continue
      const { wanted, conflicting } = ownersOf(claim, set, pod)
      if (conflicting)
        this.#events.event(
          set,
          'Warning',
          'ConflictingController',
          `PersistentVolumeClaim ${metadata.name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`,
        )
      if (!wanted) continue
      const { whenDeleted = 'Retain', whenScaled = 'Retain' } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {}
      this.#because(
        keyOf(set),
        `PersistentVolumeClaim/${metadata.name}`,
        () => `the retention policy is ${whenDeleted} when deleted and ${whenScaled} when scaled`,
      )
      try {
        await this.#client.update(persistentVolumeClaimKind, {
          ...claim,
          metadata: { ...claim.metadata, ownerReferences: [...wanted] },
        })
      } catch (error) {
        throw new Error(`could not update claim ${metadata.name} for delete policy ownerRefs: ${errorMessage(error)}`)
      }
    }
  }

  async #recordFailure(verb: string, set: StatefulSet, pod: Pod, act: () => Promise<void>): Promise<void> {
    try {
      await act()
    } catch (error) {
      this.#podEvent(verb, set, pod, error)
      throw error
    }
  }

  #podEvent(verb: string, set: StatefulSet, pod: Pod, failure?: unknown): void {
    const what = `${verb} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`
    if (failure === undefined) this.#events.event(set, 'Normal', `Successful${verb}`, `${what} successful`)
    else this.#events.event(set, 'Warning', `Failed${verb}`, `${what} failed error: ${errorMessage(failure)}`)
  }
}
