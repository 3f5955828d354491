import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { Crossing } from './crossing.ts'
import { grantedNames } from './granted-names.ts'
import { namesakes, privateNames, stoppedReferences } from './private-names.ts'
import { aliases, anyServiceName, exampleService, failedLookups, serviceNames } from './service-names.ts'

/** The names at a namespace's edge: failing ones first, then the rules, then the exceptions. */
export function nameCrossings(
  namespace: string,
  reader: ObjectReader,
  calls: readonly FailingCall[],
  isLab: boolean,
): Crossing[] {
  const service = exampleService(namespace, reader)
  const [qualified, short] = service ? serviceNames(namespace, service, reader) : [anyServiceName(namespace)]
  const lookups = failedLookups(namespace, calls, reader)
  const stopped = stoppedReferences(namespace, reader)
  // A real cluster's Secrets are too many to list without need.
  const references = stopped.length === 0 && isLab ? namesakes(namespace, reader) : stopped
  const all = [
    ...lookups,
    qualified,
    lookups.length > 0 ? undefined : short,
    ...references,
    ...aliases(namespace, reader),
    ...grantedNames(namespace, reader),
    references.length > 0 ? undefined : privateNames(namespace, reader),
  ].filter((each) => each !== undefined)
  return all.sort((a, b) => Number(b.state === 'failing') - Number(a.state === 'failing'))
}
