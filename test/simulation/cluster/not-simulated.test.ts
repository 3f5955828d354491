import { beforeAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
const { ok, eventually } = adminShell(() => lab)
const entry = (feature: string) => lab.cluster.kernel.notes.list().entries.find((each) => each.feature === feature)
const line = 'orrery: apk fix is not simulated: only add, del, update and upgrade work'
const ssh = 'ssh -L 1:a:1 a'
const sshLine = 'orrery: ssh forwarding is not simulated: use kubectl port-forward'

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  expect(lab.cluster.kernel.notes.list().entries).toEqual([])
  await ok(`kubectl run box --image alpine -- sleep 1d; kubectl wait --for condition=Ready pod/box`)
  return () => lab.cluster.stop()
})

test.each([
  [ssh, sshLine],
  [`ssh worker-1 ${ssh}`, sshLine],
  [`ssh worker-1 ssh controlplane ${ssh}`, sshLine],
  ['kubectl exec box -- apk fix a', line],
  ['kubectl exec box -- sh -c "apk fix a 2>/dev/null"', line],
  ['docker run --rm alpine apk fix a', line],
])('the note of `%s` reaches the session once, and no pipe or file', async (command, expected) => {
  const script = `${command} &>/tmp/out; cat /tmp/out; echo "$(${command} 2>&1)"; ${command} 2>&1 | cat`
  const { out, err } = await runOnMachine(lab, script, 'controlplane')
  expect(out).not.toContain('simulated')
  expect(err).toBe(`${expected}\n`)
})

test('a terminal shows a note once for each command line, also from a remote terminal', async () => {
  const terminal = new TestTerminal(lab, { machine: 'controlplane' })
  await terminal.type('')
  for (const [command, expected] of [
    [`for i in 1 2 3; do ${ssh} 2>/dev/null; done`, sshLine],
    [ssh, sshLine],
    ['kubectl exec -it box -- apk fix a >/tmp/tty; cat /tmp/tty', line],
  ])
    expect((await terminal.type(`${command}\r`)).split(`${expected}\r\n`)).toHaveLength(2)
  expect(await ok('cat /tmp/tty')).toBe('')
  terminal.close()
})

test("a container's log has the note as a line of its own, and the list counts every use", async () => {
  const script = 'printf a >&2; for i in 1 2 3; do apk info >/tmp/out 2>&1; done; echo b $(cat /tmp/out) >&2'
  await ok(`kubectl run once --image alpine --restart Never -- sh -c '${script}'`)
  await eventually('kubectl get pod once | grep Completed')
  expect(await ok('kubectl logs once')).toBe(`${line.replace('fix', 'info')}\nab`)
  expect(entry('apk info')).toMatchObject({ count: 3, places: ['pod default/once, container once'] })
  expect(await ok('kubectl logs box')).toBe('')
})

test('settings and placeholder images are listed, with their pages of the manual', async () => {
  await ok(`kubectl run op --image quay.io/strimzi/operator:0.49
    kubectl run caps --image nginx --overrides '{"spec":{"securityContext":{"seLinuxOptions":{"level":"s0"}}}}'
    kubectl wait --for condition=Ready pod/op pod/caps`)
  await ok('echo "maxOpenFiles: 5" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 5', 'worker-1')
  expect(entry('the image quay.io/strimzi/operator:0.49')).toMatchObject({ manual: 'images.md#placeholders' })
  expect(entry('pod securityContext.seLinuxOptions.level=s0')).toMatchObject({ places: ['pod default/caps'] })
  expect(entry('kubelet maxOpenFiles=5')).toMatchObject({ count: 1, manual: 'settings.md#kubelet' })
})

test("a component's journal has each note once", () => {
  const kubelet = lab.cluster.machines.get('worker-1').process('kubelet')
  for (let use = 0; use < 2; use++) kubelet.notSimulated('a field', 'it is ignored')
  expect(kubelet.journal.lines().filter(({ text }) => text.includes('a field is not simulated'))).toHaveLength(1)
  expect(entry('a field')).toMatchObject({ count: 2, places: ['kubelet on worker-1'] })
})
