import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import { prose } from '../../text/marked-text.ts'
import type { ApiObject } from '../objects/object.ts'
import { code, type Diagnosis } from './diagnosis.ts'
import type { Snapshot } from './snapshot.ts'

/** Finds the problem of a component that an object depends on, preferring the instance on `machine`. */
export function causedByComponent(
  snapshot: Snapshot,
  component: ComponentName,
  origin: ApiObject,
  machine?: string,
): Diagnosis | undefined {
  const problems = snapshot.sources
    .componentProblems()
    .filter((each) => each.component === component && each.fault.state !== 'running')
  const problem = problems.find(({ name }) => name === machine) ?? problems[0]
  return (
    problem && {
      ...problem.fault,
      origin,
      effect: prose`It depends on ${code(componentDeclarations[component].process)}, which is not working properly.`,
    }
  )
}
