/**
 * The release whose rules a kind's hooks apply. Upstream reads its feature gates from a global. Servers of different
 * releases share this heap, so `kindIn` sets the release around each hook, and hooks are synchronous.
 */
import { isAvailable, isEnabled, type Availability, type FeatureGate } from '../machinery/feature-gates/gates.ts'
import { defaultRelease, type Release } from '../machinery/releases.ts'

let serving: Release = defaultRelease

export const isGateOn = (gate: FeatureGate): boolean => isEnabled(gate, serving)

export const isServed = (declared: Availability): boolean => isAvailable(declared, serving)

/** Wraps a hook so that it runs under a release's rules. */
export function underRelease<A extends unknown[], R>(release: Release, hook: (...args: A) => R): (...args: A) => R {
  return (...args) => {
    const outer = serving
    serving = release
    try {
      return hook(...args)
    } finally {
      serving = outer
    }
  }
}
