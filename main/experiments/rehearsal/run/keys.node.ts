import type { RehearsalRun } from '../../../../preload/contract/rehearsal.ts'
import { createPki, type Pki } from '../../../control-plane/apiserver/pki/pki.node.ts'
import { RandomSource } from '../../../kernel/random.ts'
import { epochOf } from '../input/cluster-spec.ts'

/**
 * The keys of a run's cluster. Anyone can compute them from the seed, so a listener on a real socket must not trust
 * them.
 */
export function keysOf(run: Pick<RehearsalRun, 'seed'>): Pki {
  return createPki({ now: epochOf(run), random: new RandomSource(run.seed).stream('rehearsal/keys') })
}
