import type { ControllerContext } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { Deployment, DeploymentStatus, ReplicaSet } from '../../../api/generated/types.ts'
import { deploymentKind } from '../../../api/kinds/apps/deployment.ts'
import { replicaSetKind } from '../../../api/kinds/apps/replica-set.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { podTemplateHash } from '../../../api/machinery/template-hash.ts'
import { keyOf, controllerReference, isControlledBy } from '../../../api/machinery/object.ts'
import { hasCause, isAlreadyExists } from '../../../api/machinery/status-error.ts'
import { newReplicaSetAnnotations, withSizes } from '../../../api/workloads/deployment/annotations.ts'
import { newReplicaSetSize, type Scaling } from '../../../api/workloads/deployment/plan.ts'
import {
  maxRevisionOf,
  newReplicaSetOf,
  replicasOf,
  sameTemplate,
  templateHashLabel,
} from '../../../api/workloads/deployment/replicas.ts'
import { revisionAnnotation, revisionOf } from '../../../api/workloads/deployment/revision.ts'
import { deploymentCondition, hasDeadline, withDeploymentCondition } from '../../../api/workloads/deployment/status.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import type { Reason } from '../../../api/client/reconcile-record.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { reusesReplicaSet } from './decisions.ts'

/** The maximum length of a DNS subdomain. */
const nameLengthMax = 253

/** A Deployment as last written, with its new ReplicaSet, if any, and its old ones. */
export interface Generations {
  readonly deployment: Deployment
  readonly newSet: ReplicaSet | undefined
  readonly old: readonly ReplicaSet[]
}

/** Creates, annotates and scales the ReplicaSets of Deployments. */
export class ReplicaSetControl {
  readonly #context: ControllerContext
  readonly #sets: Informer<ReplicaSet>

  constructor(context: ControllerContext, sets: Informer<ReplicaSet>) {
    this.#context = context
    this.#sets = sets
  }

  /**
   * Separates the new ReplicaSet from the old ones and updates its revision and annotations. Creates it if it is
   * missing and `create` is true.
   */
  async generations(deployment: Deployment, sets: readonly ReplicaSet[], create: boolean): Promise<Generations> {
    const present = newReplicaSetOf(deployment, sets)
    const old = sets.filter((set) => set.metadata.uid !== present?.metadata.uid)
    const revision = maxRevisionOf(old) + 1n
    if (present) return this.#refresh(deployment, present, old, revision)
    if (!create) return { deployment, newSet: undefined, old }
    return this.#create(deployment, old, revision)
  }

  async #refresh(
    deployment: Deployment,
    present: ReplicaSet,
    old: readonly ReplicaSet[],
    revision: bigint,
  ): Promise<Generations> {
    const annotations = newReplicaSetAnnotations(deployment, present.metadata.annotations, revision, false)
    const minReadySeconds = deployment.spec?.minReadySeconds ?? 0
    if (
      annotations !== (present.metadata.annotations ?? annotations) ||
      (present.spec?.minReadySeconds ?? 0) !== minReadySeconds
    ) {
      const changed: ReplicaSet = {
        ...present,
        metadata: { ...present.metadata, annotations: { ...annotations } },
        spec: { ...present.spec!, minReadySeconds },
      }
      this.#context.because(
        keyOf(deployment),
        'ReplicaSet',
        () =>
          prose`ReplicaSet ${code(present.metadata.name)} has the current pod template, which is revision ${revisionOf(changed)}`,
      )
      if (revisionOf(present) > 0n && revisionOf(changed) > revisionOf(present))
        this.#context.decided(keyOf(deployment), reusesReplicaSet(deployment, present))
      const newSet = await this.#context.client.update(replicaSetKind, changed)
      return { deployment, newSet, old }
    }
    let conditions = deployment.status?.conditions
    if (hasDeadline(deployment) && !conditionOf(conditions, 'Progressing')) {
      conditions = withDeploymentCondition(
        conditions,
        deploymentCondition(
          'Progressing',
          'True',
          'FoundNewReplicaSet',
          `Found new replica set ${quote(present.metadata.name)}`,
          this.#now(),
        ),
      )
    }
    return {
      deployment: await this.#record(deployment, String(revisionOf(present) || revision), conditions),
      newSet: present,
      old,
    }
  }

  async #create(deployment: Deployment, old: readonly ReplicaSet[], revision: bigint): Promise<Generations> {
    const set = newReplicaSet(deployment, old, revision)
    const name = set.metadata.name
    let made: ReplicaSet
    let existed = false
    this.#context.because(
      keyOf(deployment),
      'ReplicaSet',
      () => ({
        clause: 'no ReplicaSet has the Deployment’s pod template',
        values: { type: 'no-replica-set', deployment: deployment.metadata.name },
      }),
      () => prose`creates ${code(name)} with ${counted(replicasOf(set), 'replica')}`,
    )
    try {
      made = await this.#context.client.create(replicaSetKind, set)
    } catch (error) {
      if (hasCause(error, 'NamespaceTerminating')) throw error
      if (!isAlreadyExists(error)) return this.#failed(deployment, name, error)
      // Either the cache had not seen our own ReplicaSet yet, or this is a hash collision.
      const found =
        this.#sets.get(deployment.metadata.namespace, name) ??
        (await this.#context.client.get(replicaSetKind, name, deployment.metadata.namespace))
      if (!isControlledBy(found, deployment) || !sameTemplate(found.spec?.template, deployment.spec?.template))
        return this.#handleHashCollision(deployment, error)
      made = found
      existed = true
    }
    const size = replicasOf(made)
    if (!existed && size > 0) this.#event(deployment, `Scaled up replica set ${name} from 0 to ${size}`)
    let conditions = deployment.status?.conditions
    if (!existed && hasDeadline(deployment)) {
      conditions = withDeploymentCondition(
        conditions,
        deploymentCondition(
          'Progressing',
          'True',
          'NewReplicaSetCreated',
          `Created new replica set ${quote(name)}`,
          this.#now(),
        ),
      )
    }
    return { deployment: await this.#record(deployment, String(revision), conditions), newSet: made, old }
  }

  /** Increments collisionCount to change the hash, then throws so that the sync is retried. */
  async #handleHashCollision(deployment: Deployment, error: unknown): Promise<never> {
    const collisionCount = (deployment.status?.collisionCount ?? 0) + 1
    await this.#update(
      deployment,
      { ...deployment.status, collisionCount },
      'another ReplicaSet has the same template hash',
    )
    this.#context.process.journal.info('Found a hash collision for deployment - bumping collisionCount to resolve it', {
      deployment: deployment.metadata.name,
      newCollisionCount: collisionCount,
    })
    throw error
  }

  async #failed(deployment: Deployment, name: string, error: unknown): Promise<never> {
    const message = `Failed to create new replica set ${quote(name)}: ${errorMessage(error)}`
    if (hasDeadline(deployment)) {
      const condition = deploymentCondition('Progressing', 'False', 'ReplicaSetCreateError', message, this.#now())
      // Recording the condition is best effort; the original error is what is thrown.
      await this.#update(
        deployment,
        {
          ...deployment.status,
          conditions: withDeploymentCondition(deployment.status?.conditions, condition),
        },
        'the new ReplicaSet was refused',
      ).catch(() => undefined)
    }
    this.#context.events.event(deployment, 'Warning', 'ReplicaSetCreateError', message)
    throw error
  }

  /** Writes the revision and the conditions when they differ. */
  async #record(
    deployment: Deployment,
    revision: string,
    conditions: DeploymentStatus['conditions'],
  ): Promise<Deployment> {
    const revised = deployment.metadata.annotations?.[revisionAnnotation] !== revision
    if (!revised && conditions === deployment.status?.conditions) return deployment
    const metadata = revised
      ? { ...deployment.metadata, annotations: { ...deployment.metadata.annotations, [revisionAnnotation]: revision } }
      : deployment.metadata
    return this.#update(
      { ...deployment, metadata },
      { ...deployment.status, ...(conditions ? { conditions } : {}) },
      `the current revision is ${revision}`,
    )
  }

  /** Scales the ReplicaSets in order, with an event for each change. Returns the updated objects. */
  async scaleAll(
    found: Generations,
    scalings: readonly Scaling[],
    reasonOf: (scaling: Scaling) => Reason,
  ): Promise<Generations> {
    const { deployment } = found
    let { newSet, old } = found
    for (const scaling of scalings) {
      const { set, size } = scaling
      const current = [newSet, ...old].find((each) => each?.metadata.uid === set.metadata.uid) ?? set
      const sized = await this.#scale(deployment, current, size, () => reasonOf(scaling))
      if (newSet?.metadata.uid === sized.metadata.uid) newSet = sized
      else old = old.map((each) => (each.metadata.uid === sized.metadata.uid ? sized : each))
    }
    return { deployment, newSet, old }
  }

  async #scale(deployment: Deployment, set: ReplicaSet, size: number, reason: () => Reason): Promise<ReplicaSet> {
    const before = replicasOf(set)
    const annotations = withSizes(set.metadata.annotations, deployment)
    if (before === size && annotations === set.metadata.annotations) return set
    this.#context.because(keyOf(deployment), 'ReplicaSet', reason, () =>
      before === size
        ? prose`annotates ${code(set.metadata.name)}`
        : prose`scales ${code(set.metadata.name)} from ${before} to ${size}`,
    )
    const sized = await this.#context.client.update(replicaSetKind, {
      ...set,
      metadata: { ...set.metadata, annotations: { ...annotations } },
      spec: { ...set.spec!, replicas: size },
    })
    if (before !== size)
      this.#event(
        deployment,
        `Scaled ${size > before ? 'up' : 'down'} replica set ${set.metadata.name} from ${before} to ${size}`,
      )
    return sized
  }

  #update(deployment: Deployment, status: DeploymentStatus, reason: string): Promise<Deployment> {
    this.#context.because(keyOf(deployment), 'Deployment', () => reason)
    return this.#context.client.update(deploymentKind, { ...deployment, status }, { subresource: 'status' })
  }

  #event(deployment: Deployment, message: string): void {
    this.#context.events.event(deployment, 'Normal', 'ScalingReplicaSet', message)
  }

  #now(): number {
    return this.#context.process.clock.now()
  }
}

/**
 * Builds the ReplicaSet for the Deployment's template. The template hash goes into its name, selector and pod labels.
 */
function newReplicaSet(deployment: Deployment, old: readonly ReplicaSet[], revision: bigint): ReplicaSet {
  const template = deployment.spec!.template
  const hash = podTemplateHash(template, deployment.status?.collisionCount)
  const labels = { ...template.metadata?.labels, [templateHashLabel]: hash }
  const { matchLabels, ...selector } = deployment.spec!.selector
  const minReadySeconds = deployment.spec!.minReadySeconds
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${deployment.metadata.name.slice(0, nameLengthMax - hash.length - 1)}-${hash}`,
      namespace: deployment.metadata.namespace ?? '',
      labels,
      annotations: { ...newReplicaSetAnnotations(deployment, undefined, revision, true) },
      ownerReferences: [controllerReference(deployment)],
    },
    spec: {
      replicas: newReplicaSetSize(deployment, old, 0),
      selector: { ...selector, matchLabels: { ...matchLabels, [templateHashLabel]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
      ...(minReadySeconds ? { minReadySeconds } : {}),
    },
  }
}
