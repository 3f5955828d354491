import { expect, test } from 'vitest'
import { captureLab } from '../../../../main/cluster/console/lab-capture.ts'
import { createLab } from '../../support/simulated-lab.ts'

test('a capture says that it is incomplete until the last add-on is there', async () => {
  const { cluster, until } = createLab()
  const roles = () =>
    captureLab(cluster).objects.flatMap(({ kind, metadata }) => (kind.includes('Role') ? metadata.name : []))
  cluster.boot()
  await until(() => roles().length > 0, 120_000, 'the API server')
  expect(captureLab(cluster).isInstalling).toBe(true)
  await until(() => !captureLab(cluster).isInstalling, 120_000, 'the add-ons')
  const installed = roles()
  expect(installed).toContain('system:metrics-server')
  await cluster.kernel.runFor(20_000)
  expect(roles()).toEqual(installed)
})
