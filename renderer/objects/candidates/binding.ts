import type { Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../main/api/generated/types.ts'
import { storageClassOf } from '../../../main/api/kinds/core/volume/access-modes.ts'
import {
  bestMatch,
  bindCompletedAnnotation,
  boundByControllerAnnotation,
  capacityOf,
  compareVolumes,
  isBoundTo,
  namedObstaclesOf,
  obstaclesOf,
  provisionedByAnnotation,
} from '../../../main/api/kinds/core/volume/volume-match.ts'
import { matchesNodeSelector } from '../../../main/api/machinery/node-selector.ts'
import { compareQuantities } from '../../../main/api/machinery/quantity.ts'
import { listText } from '../../dashboards/picture/words.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { Candidate } from './candidate.ts'
import { describeObstacles } from './volume-obstacles.ts'

export type Claim = ApiObject & PersistentVolumeClaim
export type Volume = ApiObject & PersistentVolume
export type Row = Omit<Candidate, 'reference'> & { readonly obstacles?: number }

export interface Storage {
  readonly volumes: readonly Volume[]
  readonly classes: readonly StorageClass[]
  readonly nodes: readonly Node[]
}

/** What the binder makes of a claim now. */
export class Binding {
  readonly claim: Claim
  readonly storageClass: StorageClass | undefined
  /** WaitForFirstConsumer leaves the choice to the scheduler. */
  readonly isDelayed: boolean
  readonly isComplete: boolean
  /** The user set spec.volumeName. */
  readonly isNamed: boolean
  /** The volume that it has, or gets at the binder's next sync. */
  readonly volume: Volume | undefined
  readonly #nodes: readonly Node[]

  constructor(claim: Claim, { volumes, classes, nodes }: Storage) {
    const { annotations = {} } = claim.metadata
    const volumeName = claim.spec?.volumeName
    this.claim = claim
    this.#nodes = nodes
    this.storageClass = classes.find(({ metadata }) => metadata.name === storageClassOf(claim))
    this.isDelayed = this.storageClass?.volumeBindingMode === 'WaitForFirstConsumer'
    this.isComplete = bindCompletedAnnotation in annotations
    this.isNamed = Boolean(volumeName) && !(boundByControllerAnnotation in annotations)
    const named = volumes.find(({ metadata }) => metadata.name === volumeName)
    if (!volumeName) this.volume = bestMatch(claim, volumes, this.isDelayed) as Volume | undefined
    else this.volume = named && namedObstaclesOf(named, claim).length === 0 ? named : undefined
  }

  /** The result for this claim and one volume. */
  rowOf(volume: Volume): Row {
    const { claim } = this
    if (volume.metadata.name === this.volume?.metadata.name)
      return {
        outcome: 'chosen',
        result: this.isComplete ? 'Bound' : 'To be bound',
        reason: `${this.#choiceText(volume)}${this.#affinityText(volume)}`,
      }
    const isOwnName = volume.metadata.name === claim.spec?.volumeName
    if (this.isNamed && !isOwnName)
      return {
        outcome: 'rejected',
        result: 'Not named',
        reason: `The claim’s spec.volumeName is ${claim.spec?.volumeName}.`,
        obstacles: Infinity,
      }
    const obstacles = isOwnName ? namedObstaclesOf(volume, claim) : obstaclesOf(volume, claim)
    if (obstacles.length > 0) {
      const count = volume.status?.phase === 'Bound' && !isOwnName ? Infinity : obstacles.length
      return { outcome: 'rejected', ...describeObstacles(obstacles, volume, claim), obstacles: count }
    }
    if (this.volume || this.isComplete)
      return { outcome: 'rejected', result: 'Fits too', reason: this.#passedOverText(volume), obstacles: 0 }
    if (this.#reachedFrom(volume)?.length === 0)
      return {
        outcome: 'rejected',
        result: 'No node',
        reason: `They match.${this.#affinityText(volume)}`,
        obstacles: 1,
      }
    return { outcome: 'held', result: 'Waits for a pod', reason: `They match.${this.#affinityText(volume)}` }
  }

  #choiceText(volume: Volume): string {
    const { annotations = {} } = volume.metadata
    const provisioner = annotations[provisionedByAnnotation]
    if (this.isNamed) return 'The claim names the volume in spec.volumeName.'
    if (provisioner && volume.metadata.name.endsWith(this.claim.metadata.uid ?? ''))
      return `${provisioner} created the volume for this claim.`
    if (isBoundTo(volume, this.claim) && !(boundByControllerAnnotation in annotations))
      return 'The volume’s spec.claimRef names the claim.'
    if (this.isDelayed) return 'It was the smallest match that the pod’s node can use.'
    return `It ${this.isComplete ? 'was' : 'is'} the best match: the fewest access modes, and then the smallest.`
  }

  #passedOverText(volume: Volume): string {
    const chosen = this.volume
    if (!chosen || this.isComplete) {
      const isLarger = chosen && compareQuantities(capacityOf(volume), capacityOf(chosen)) > 0
      return `They match, but the claim is already bound${isLarger ? ', to a smaller volume' : ''}.`
    }
    const { name } = chosen.metadata
    if (isBoundTo(chosen, this.claim)) return `They match, but ${name} is reserved for the claim.`
    if (compareVolumes(chosen, volume) === 0)
      return `They match as well as ${name} does, and the binder may take either.`
    const hasFewerModes = chosen.spec?.accessModes?.length !== volume.spec?.accessModes?.length
    return `They match, but ${name} ${hasFewerModes ? 'has fewer access modes' : 'is smaller'}.`
  }

  /** Undefined for a volume without node affinity, or if the nodes are unknown. */
  #reachedFrom({ spec }: Volume): string[] | undefined {
    const required = spec?.nodeAffinity?.required
    if (!required || this.#nodes.length === 0) return undefined
    return this.#nodes.filter((node) => matchesNodeSelector(required, node)).map(({ metadata }) => metadata.name)
  }

  #affinityText(volume: Volume): string {
    const names = this.#reachedFrom(volume)
    if (!names) return ''
    return ` The volume’s node affinity allows ${names.length > 0 ? `only ${listText(names)}` : 'no node'}.`
  }
}
