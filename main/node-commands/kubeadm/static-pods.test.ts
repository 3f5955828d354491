import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { standardSpec } from '../../cluster/spec/spec.ts'
import { controlPlaneManifests } from './static-pods.ts'

/**
 * Manifests recorded from kubeadm 1.36.2 (`kubeadm init phase control-plane all` and `etcd local`), for the node
 * controlplane at 192.168.64.10 in a cluster named standard.
 */
const recorded = new URL('./testing/kubeadm-manifests/', import.meta.url)

test('the static pod manifests match those of real kubeadm', () => {
  const spec = standardSpec('standard', 1, 1)
  const machine = spec.machines.find(({ role }) => role === 'control-plane')!
  const ours = controlPlaneManifests(spec, machine)
  const names = readdirSync(recorded)
  expect(Object.keys(ours).sort()).toEqual(names.sort())
  for (const name of names) expect(ours[name], name).toEqual(parse(readFileSync(new URL(name, recorded), 'utf8')))
})
