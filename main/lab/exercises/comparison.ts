import type { Omission } from '../../../preload/contract/exercise.ts'
import type { LabCapture, MachineCapture } from '../../cluster/console/lab-capture.ts'
import { LabKeys } from './lab-keys.ts'
import { changedKeyFiles, completed, withoutPodCidrs } from './node-files.ts'
import { writtenObjects, type Objects } from './objects.ts'
import { SecretValues } from './secret-values.ts'

export interface Moment {
  readonly capture: LabCapture
  readonly objects: Objects
  /** In the order of the spec. */
  readonly machines: readonly MachineCapture[]
}

/** A new cluster, and the teacher's at the start and after the repair. It collects what the exercise has to omit. */
export class Comparison {
  readonly baseline: Moment
  readonly start: Moment
  readonly end: Moment
  readonly keys: LabKeys
  readonly secrets: SecretValues
  /** Where a lesson's scripts run. */
  readonly firstMachine: string
  /** Added to the lab's spec after the start. */
  readonly addedMachines: readonly string[]
  readonly #omissions = new Map<string, Omission>()

  constructor(baseline: LabCapture, start: LabCapture, end: LabCapture) {
    const machinesOf = (capture: LabCapture): MachineCapture[] =>
      capture.machines.map((machine) => withoutPodCidrs(machine, capture))
    const machines = machinesOf(baseline).slice(0, baseline.spec.machines.length)
    const momentOf = (capture: LabCapture): Moment => {
      const given = machinesOf(capture)
      return {
        capture,
        objects: writtenObjects(capture),
        machines: machines.map((own) => completed(given.find(({ name }) => name === own.name) ?? own, own)),
      }
    }
    this.baseline = momentOf(baseline)
    // No API server has served the objects since the lab started.
    this.start = momentOf(start.objects.length > 0 ? start : { ...start, objects: end.objects })
    this.end = momentOf(end)
    this.keys = new LabKeys([start, end])
    this.secrets = new SecretValues([start, end])
    this.firstMachine = machines[0]?.name ?? ''
    this.addedMachines = end.spec.machines
      .map(({ name }) => name)
      .filter((name) => !start.spec.machines.some((machine) => machine.name === name))
    this.#omitFaults(start, end)
  }

  get omissions(): Omission[] {
    return [...this.#omissions.values()]
  }

  /** The first reason for a subject counts. */
  omit(...omissions: readonly Omission[]): void {
    for (const each of omissions) if (!this.#omissions.has(each.subject)) this.#omissions.set(each.subject, each)
  }

  /** False, with an omission, if the text holds one of the lab's keys. */
  admits(subject: string, text: string): boolean {
    if (!this.keys.areIn(text)) return true
    this.omit({ subject, reason: 'It holds a key or a token of this lab.' })
    return false
  }

  #omitFaults(start: LabCapture, end: LabCapture): void {
    for (const name of this.addedMachines)
      this.omit({ subject: `Node ${name}`, reason: 'You added it after you marked the start.' })
    for (const [a, b] of start.partitions)
      this.omit({ subject: `The partition between ${a} and ${b}`, reason: 'A lesson starts with its network whole.' })
    for (const machine of start.machines) {
      if (!machine.poweredOn)
        this.omit({ subject: `Node ${machine.name}`, reason: 'It is off, and a lesson’s nodes are on.' })
      const later = end.machines.find(({ name }) => name === machine.name)
      for (const path of later ? changedKeyFiles(machine, later) : [])
        this.omit({ subject: `${machine.name}:${path}`, reason: 'Each lesson has its own keys and certificates.' })
    }
  }
}
