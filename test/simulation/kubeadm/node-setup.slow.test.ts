import { beforeAll, expect, it } from 'vitest'
import { controlPlaneLab } from '../support/control-plane-lab.ts'

let lab: Awaited<ReturnType<typeof controlPlaneLab>>
beforeAll(async () => {
  lab = await controlPlaneLab()
})

const ssh = (script: string) => `ssh worker-1 <<'END'\n${script}\nEND`
const run = (script: string) => lab.run(ssh(script))
const nodeIs = (state: string) => lab.eventually('kubectl get node worker-1', new RegExp(` ${state} `))
const logs = (unit: string, line: RegExp) => lab.eventually(ssh(`journalctl -n 30 -u ${unit}`), line)

it.each([
  ['rm /etc/cni/net.d/*', /no network config found/],
  ['echo { > /etc/cni/net.d/00-bad.conf', /invalid CNI config file.*00-bad.conf/],
  ['for file in /etc/cni/net.d/*; do echo { > $file; done', /invalid CNI config file.*conflist/],
])('%s makes the node NotReady until it is repaired', async (fault, cause) => {
  await run(fault)
  await nodeIs('NotReady')
  await logs('containerd', cause)
  await run('rm -f /etc/cni/net.d/*; cp /usr/share/cni/* /etc/cni/net.d')
  await nodeIs('Ready')
})

it('pods wait for a missing CNI plugin', async () => {
  await run('mv /opt/cni/bin/ptp /root')
  await lab.run('kubectl run web --image nginx')
  await lab.eventually('kubectl describe pod web', /failed to find plugin "ptp"/)
  await run('mv /root/ptp /opt/cni/bin')
  await lab.eventually('kubectl get pod web', /Running/)
})

it('warns of CNI fields that have no effect', async () => {
  expect(await run('journalctl -u containerd')).not.toContain('not simulated')
  await run('sed -i s/1500/1400/ /etc/cni/net.d/*')
  await logs('containerd', /not simulated.*CNI mtu=1400/)
})

it('needs the CRI plugin of containerd', async () => {
  const apply = '> /etc/containerd/config.toml; service containerd restart; service kubelet restart'
  expect(await run(`echo 'disabled_plugins = ["cri"]' ${apply}; crictl ps`)).toContain('unknown service')
  await logs('kubelet', /unknown service runtime.v1.RuntimeService/)
  await nodeIs('NotReady')
  await run(`containerd config default ${apply}`)
  await nodeIs('Ready')
})

it('fallocate takes disk space, and truncate does not', async () => {
  const usedGiB = async (script: string) => Number(/vda1 +\d+ +(\d+)/.exec(await run(`${script}; df -m /`))![1]) / 1024
  const before = await usedGiB('truncate -s 5G /srv/sparse')
  expect(await usedGiB('fallocate -l 2G /srv/full')).toBeCloseTo(before + 2, 1)
  expect(await run('fallocate -l 900G /srv/full 2>&1')).toContain('No space left on device')
  expect(await usedGiB('rm /srv/sparse /srv/full')).toBeCloseTo(before, 1)
})

it('swap from fstab stops the kubelet unless it is allowed', async () => {
  expect(await run('fallocate -l 1G /swap; swapon /swap')).toContain('run mkswap')
  expect(await run('mkswap /swap; swapon /swap; free -m; swapoff -a; free -m')).toMatch(/Swap: +1023[^]*Swap: +0/)
  await run('echo /swap none swap sw 0 0 >> /etc/fstab; reboot')
  await logs('kubelet', /running with swap on/)
  await nodeIs('NotReady')
  await run('echo failSwapOn: false >> /var/lib/kubelet/config.yaml')
  await nodeIs('Ready')
})

it('sysctl --system applies files in order', async () => {
  const file = `printf '\uFEFF# off\\r\\nnet.ipv4.ip_forward = 0\\r\\n' > /etc/sysctl.d/z.conf`
  expect(await run(`${file}; sysctl -q --system && sysctl net.ipv4.ip_forward`)).toMatch(/ip_forward = 0\n/)
})
