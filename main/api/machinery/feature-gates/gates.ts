import { defaultRelease, existsIn, isRelease, releases, type Lifetime, type Release } from '../releases.ts'
import { gateHistories } from './table.ts'

export type FeatureGate = keyof typeof gateHistories

export interface GateState {
  readonly stage: 'alpha' | 'beta' | 'GA' | 'deprecated'
  readonly isOn: boolean
  readonly isLocked: boolean
}

const known = Object.fromEntries(releases.map((release) => [release, new Map<string, GateState | undefined>()]))

/** A gate's state in a release, or undefined if the release does not have the gate. */
export function gateState(name: string, release: Release): GateState | undefined {
  const states = known[release]!
  if (!states.has(name) && Object.hasOwn(gateHistories, name))
    states.set(name, stateIn(gateHistories[name as FeatureGate], release))
  return states.get(name)
}

function stateIn(history: string, release: Release): GateState | undefined {
  let state: GateState | undefined
  for (const entry of history.split(', ')) {
    const words = entry.split(' ')
    const since = isRelease(words[0]!) ? (words.shift() as Release) : releases[0]
    if (!existsIn({ since }, release)) break
    const [stage, value, lock] = words
    state =
      stage === 'removed'
        ? undefined
        : { stage: stage as GateState['stage'], isOn: value === 'on', isLocked: lock === 'locked' }
  }
  return state
}

/** Whether a gate is on by default. Components run with their release's defaults. */
export const isEnabled = (gate: FeatureGate, release: Release): boolean => gateState(gate, release)?.isOn ?? false

/** The gates of a release, by name. */
export function gatesOf(release: Release): [name: string, state: GateState][] {
  return Object.keys(gateHistories)
    .sort()
    .flatMap((name) => {
      const state = gateState(name, release)
      return state ? [[name, state] as [string, GateState]] : []
    })
}

/** The releases that have something: those in its lifetime in which its gate is on. */
export interface Availability extends Lifetime {
  readonly gate?: FeatureGate
}

export function isAvailable(declared: Availability, release: Release = defaultRelease): boolean {
  return existsIn(declared, release) && (declared.gate === undefined || isEnabled(declared.gate, release))
}
