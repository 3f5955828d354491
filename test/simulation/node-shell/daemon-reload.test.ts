import { beforeAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const units = '/usr/lib/systemd/system'
const dropIn = `${units}/kubelet.service.d/10-kubeadm.conf`
const warning = (unit: string): string =>
  `Warning: The unit file, source configuration file or drop-ins of ${unit}.service changed on disk. Run 'systemctl daemon-reload' to reload units.`
const restart = (unit: string): Promise<string> => ok(`systemctl restart ${unit} 2>&1; sleep 1`)
const commandOf = (unit: string): Promise<string> => ok(`ps -eo args | grep -E '^/usr/bin/${unit}( |$)'`)
const setPods = (count: number): Promise<string> =>
  ok(`sed -i -E 's|(=/usr/bin/kubelet )(--max-pods=[0-9]+ )?|\\1--max-pods=${count} |' ${dropIn}`)

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  return () => lab.cluster.stop()
})

// This runs first, while systemd has not yet loaded the file that the first login installed.
test("an edit of containerd's unit file needs daemon-reload", async () => {
  await ok(`sed -i 's|^ExecStart=.*|& --log-level=debug|' ${units}/containerd.service`)
  expect(await restart('containerd')).toBe(warning('containerd'))
  expect(await commandOf('containerd')).not.toContain('debug')
  await ok('systemctl daemon-reload')
  expect(await restart('containerd')).toBe('')
  expect(await commandOf('containerd')).toContain('--log-level=debug')
})

test("an edit of the kubelet's drop-in needs daemon-reload, also after a stop", async () => {
  await setPods(77)
  expect(await restart('kubelet')).toBe(warning('kubelet'))
  await ok('systemctl stop kubelet; systemctl start kubelet')
  expect(await commandOf('kubelet')).not.toContain('--max-pods')
  expect(await ok('systemctl show -P NeedDaemonReload kubelet')).toBe('yes')
  await ok('systemctl daemon-reload')
  expect(await restart('kubelet')).toBe('')
  expect(await commandOf('kubelet')).toContain('--max-pods=77')
})

test('an environment file is read at each start', async () => {
  await ok('echo KUBELET_EXTRA_ARGS=--v=3 > /etc/default/kubelet')
  expect(await restart('kubelet')).toBe('')
  expect(await commandOf('kubelet')).toContain('--v=3')
})

test('systemctl enable reloads the units', async () => {
  await setPods(78)
  await ok('systemctl enable kubelet')
  expect(await restart('kubelet')).toBe('')
  expect(await commandOf('kubelet')).toContain('--max-pods=78')
})

test('a boot reloads the units', async () => {
  await setPods(79)
  lab.cluster.fault({ type: 'powerOff', machine: 'controlplane' })
  lab.cluster.fault({ type: 'powerOn', machine: 'controlplane' })
  await lab.cluster.kernel.runFor(30_000)
  expect(await commandOf('kubelet')).toContain('--max-pods=79')
})

test('kubeadm reloads the units', async () => {
  await setPods(80)
  await ok('kubeadm reset -f && kubeadm init')
  expect(await commandOf('kubelet')).toContain('--max-pods=80')
})
