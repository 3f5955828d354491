import { expect, it } from 'vitest'
import { releases, type Release } from '../releases.ts'
import { gateState } from './gates.ts'
import { withoutDefaultGates } from './settings.ts'
import { gateHistories } from './table.ts'

it('has a well-formed history for each gate', () => {
  const state = '(alpha|beta|GA|deprecated) (on|off)( locked)?'
  const history = new RegExp(`^(1\\.3[67] )?${state}(, 1\\.3[67] (${state}|removed))*$`)
  expect(Object.entries(gateHistories).filter(([, text]) => !history.test(text))).toEqual([])
})

it("follows a gate's stages", () => {
  const states = (name: string) => releases.map((release) => gateState(name, release))
  expect(states('NodeDeclaredFeatures')).toEqual([
    { stage: 'alpha', isOn: false, isLocked: false },
    { stage: 'beta', isOn: true, isLocked: false },
    { stage: 'GA', isOn: true, isLocked: true },
  ])
  expect(states('SidecarContainers').map(Boolean)).toEqual([true, true, false])
  expect(states('HPAGeneration').map(Boolean)).toEqual([false, false, true])
  expect(states('constructor').map(Boolean)).toEqual([false, false, false])
})

const flag = (value: string, release: Release) => withoutDefaultGates([{ name: '--feature-gates', value }], release)

it('keeps only the gates that differ from their defaults', () => {
  expect(flag('SidecarContainers=true, kube:HPAScaleToZero=true,', '1.36')).toEqual([
    { name: '--feature-gates', value: ' kube:HPAScaleToZero=true' },
  ])
  expect(flag('HPAScaleToZero=true', '1.37')).toEqual([])
  expect(withoutDefaultGates([{ name: 'featureGates.NodeSwap', value: 'true' }], '1.35')).toEqual([])
})

it.each([
  ['SidecarContainers=true', 'unrecognized feature gate: SidecarContainers'],
  ['NodeSwap=false', 'cannot set feature gate NodeSwap to false, feature is locked to true'],
  ['NodeSwap', 'missing bool value for NodeSwap'],
  ['NodeSwap=yes', 'invalid value of NodeSwap=yes, err: strconv.ParseBool: parsing "yes": invalid syntax'],
])('refuses %s', (value, message) => {
  expect(() => flag(value, '1.37')).toThrow(`invalid argument "${value}" for "--feature-gates" flag: ${message}`)
})
