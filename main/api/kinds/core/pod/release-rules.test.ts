/** Rules that differ from the 1.34 server of test/parity/api-server.slow.test.ts, or that must hold in each release. */
import { expect, test } from 'vitest'
import type { Container, Pod, PodSpec } from '../../../generated/types.ts'
import { releases, type Release } from '../../../machinery/releases.ts'
import { kindIn } from '../../kind-in-release.ts'
import { created, errorsOf } from '../../testing/run-strategy.ts'
import { podKind } from './pod.ts'

const pod = (spec: Partial<PodSpec>, annotations = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', annotations },
  spec: { containers: [{ name: 'web', image: 'nginx' }], ...spec },
})
const init = (fields: Partial<Container>): Partial<PodSpec> => ({
  initContainers: [{ name: 'init', image: 'busybox', ...fields }],
})
const restartPolicyRules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [1] } }]

test.each(releases)('%s validates the AppArmor annotation and copies it to the field', (release) => {
  const kind = kindIn(podKind, release)
  const annotated = (value: string): Pod => pod({}, { 'container.apparmor.security.beta.kubernetes.io/web': value })
  expect(created(kind, annotated('localhost/strict')).spec!.containers[0]!.securityContext).toEqual({
    appArmorProfile: { type: 'Localhost', localhostProfile: 'strict' },
  })
  expect(errorsOf(kind, annotated('strict'))).toEqual([expect.stringContaining('invalid AppArmor profile name')])
})

test.each<[string, Partial<PodSpec>, Release[]]>([
  ['restart rules without a policy', init({ restartPolicyRules }), []],
  ['restart rules in a sidecar', init({ restartPolicy: 'Always', restartPolicyRules }), ['1.36', '1.37']],
  [
    'an init container that restarts on resize',
    init({ resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }),
    ['1.35'],
  ],
  ['the SELinux mount option', { securityContext: { seLinuxChangePolicy: 'MountOption' } }, ['1.37']],
])('the releases that accept %s', (_, spec, accepting) => {
  expect(releases.filter((release) => errorsOf(kindIn(podKind, release), pod(spec)).length === 0)).toEqual(accepting)
})
