import { hostPrograms } from './host-programs.ts'
import { Host, type HostFacts } from './host/host.ts'
import { installTools } from './installed-tools.ts'

/** Creates a machine's login environment, with the standard node commands. */
export function createHost(facts: HostFacts): Host {
  return new Host(facts, { programs: hostPrograms, install: installTools })
}
