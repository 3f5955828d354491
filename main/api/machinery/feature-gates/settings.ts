/** Checks a component's `--feature-gates` flag and `featureGates` field against its release. */
import { FlagError } from '../flags/parse.ts'
import { numberError, parseBool } from '../go-strconv.ts'
import type { Release } from '../releases.ts'
import type { Setting } from '../settings/settings.ts'
import { gateState, type GateState } from './gates.ts'

const flag = '--feature-gates'
const field = 'featureGates.'
/** These switch every gate of a stage. */
const groups: readonly string[] = ['AllAlpha', 'AllBeta']
const group: GateState = { stage: 'alpha', isOn: false, isLocked: false }

/**
 * Returns the settings without the gates that are set to their defaults, and with one setting for each other gate.
 * Throws upstream's error for a gate that the release lacks or has locked.
 */
export function withoutDefaultGates(settings: readonly Setting[], release: Release): Setting[] {
  return settings.flatMap((setting) => {
    const { name, value } = setting
    if (name.startsWith(field)) return isDefault(name.slice(field.length), value, release) ? [] : [setting]
    if (name !== flag) return [setting]
    try {
      return value
        .split(',')
        .filter((pair) => {
          // The API server, scheduler and controller manager accept a component prefix.
          const [gate = '', text] = pair.replace(/^\s*(kube)?:/, '').split(/=(.*)/s)
          return pair !== '' && !isDefault(gate.trim(), text?.trim(), release)
        })
        .map((pair) => ({ name, value: pair }))
    } catch (error) {
      const { message } = error as Error
      const invalid = new FlagError(`invalid argument ${JSON.stringify(value)} for "${flag}" flag: ${message}`)
      invalid.cause = error
      throw invalid
    }
  })
}

function isDefault(gate: string, text: string | undefined, release: Release): boolean {
  if (text === undefined) throw new Error(`missing bool value for ${gate}`)
  const value = parseBool(text)
  if (value === undefined) throw new Error(`invalid value of ${gate}=${text}, err: ${numberError('ParseBool', text)}`)
  const state = groups.includes(gate) ? group : gateState(gate, release)
  if (!state) throw new Error(`unrecognized feature gate: ${gate}`)
  if (state.isLocked && value !== state.isOn)
    throw new Error(`cannot set feature gate ${gate} to ${value}, feature is locked to ${state.isOn}`)
  // `AllBeta=false` switches gates off, so it is no default.
  return value === state.isOn && gate !== 'AllBeta'
}
