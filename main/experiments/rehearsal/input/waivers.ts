import type { Finding, ObjectId, Waiver } from '../../../../preload/contract/rehearsal.ts'
import { namesOf } from './objects.ts'

export const waiverSelectors = ['id', 'workload', 'target', 'scenario', 'kind'] as const

/** A finding, or a target that was not tested. */
type Waivable = Partial<Pick<Finding, (typeof waiverSelectors)[number]>>

const isNamed = (id: ObjectId | undefined, name: string | undefined): boolean =>
  name === undefined || (id !== undefined && namesOf(id).some((each) => each.toLowerCase() === name.toLowerCase()))

/** The first waiver whose fields all match. */
export const waiverFor = (waivers: readonly Waiver[], subject: Waivable): Waiver | undefined =>
  waivers.find(
    (waiver) =>
      isNamed(subject.workload, waiver.workload) &&
      isNamed(subject.target, waiver.target) &&
      (['id', 'scenario', 'kind'] as const).every((field) => (waiver[field] ?? subject[field]) === subject[field]),
  )
