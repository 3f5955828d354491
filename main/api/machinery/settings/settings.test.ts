import { expect, it } from 'vitest'
import { fieldSettings, flagSettings, notSimulated } from './settings.ts'

it('warns about unlisted flags and unsupported values of fixed flags', () => {
  const flags = flagSettings(
    '--oidc-client-id=a --event_ttl 2h --profiling --audit-log-format=legacy --allow-privileged'.split(' '),
  )
  expect(notSimulated('kube-apiserver', flags)).toEqual([
    '--event-ttl=2h',
    '--profiling=true',
    '--audit-log-format=legacy',
  ])
})

it('covers nested fields and ignores empty ones', () => {
  const fields = fieldSettings({
    evictionHard: { 'memory.available': '1Gi' },
    syncFrequency: '0s',
    enableProfilingHandler: false,
    maxPodsx: 1,
  })
  expect(notSimulated('kubelet', fields)).toEqual(['enableProfilingHandler=false', 'maxPodsx=1'])
})

it("compares with the lab's values", () => {
  const check = (ip: string) =>
    notSimulated('cni', [{ name: 'ipam.subnet', value: `${ip}/24` }], { 'ipam.subnet': ['10.0.1.0/24'] })
  expect([check('10.0.1.0'), check('10.0.2.0')]).toEqual([[], ['ipam.subnet=10.0.2.0/24']])
})
