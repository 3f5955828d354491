import { beforeAll, describe, expect, test } from 'vitest'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)
const kubelets = "kubectl get nodes -o 'jsonpath={..kubeletVersion}'"

runInSequence()

describe('a patch upgrade', () => {
  beforeAll(async () => void (lab = await bootedLab({ workers: 1 })), 60_000)

  test('apt needs an index, and protects held packages and against downgrades', async () => {
    expect(await fails("apt-get install -y 'kubeadm=1.36.3-*'")).toContain('was not found')
    expect(await ok('apt-get update; apt-cache madison kubeadm')).toContain('kubeadm | 1.36.3-1.1 |')
    expect(await fails('apt-get install -y kubeadm')).toContain('--allow-change-held-packages')
    expect(await fails('apt-get install -y kubeadm=1.36.1-1.1')).toContain('--allow-downgrades')
    expect(await fails("apt-get install -y 'kubeadm=('")).toContain('was not found')
    expect(await fails('echo n | apt-get install kubeadm')).toContain('Abort.')
    expect(await ok('apt-get upgrade -y')).toContain('kept back:\n  kubeadm kubectl kubelet')
    expect(await ok('kubeadm version -o short')).toBe('v1.36.2')
  })

  test('kubeadm is upgraded first, then the control plane', async () => {
    expect(await ok('kubeadm upgrade plan')).toMatch(/kubelet +worker-1 +v1.36.2 +v1.36.3.*update kubeadm/s)
    expect(await fails('kubeadm upgrade apply -y v1.36.3')).toContain('Upgrade kubeadm first')
    await ok("apt-mark unhold kubeadm; apt-get install -y 'kubeadm=1.36.3-*'")
    expect(await fails('echo n | kubeadm upgrade apply v1.36.3')).toContain("won't proceed")
    const certificate = await ok('cat /etc/kubernetes/pki/apiserver.crt')
    await ok('echo y | kubeadm upgrade apply v1.36.3')
    expect(await ok('cat /etc/kubernetes/pki/apiserver.crt')).not.toBe(certificate)
    expect(await ok('kubectl version')).toMatch(/Client Version: v1.36.2.*Server Version: v1.36.3/s)
    await ok('kubectl -n kube-system rollout status ds/kube-proxy --timeout=2m')
    expect(await ok('kubectl -n kube-system logs ds/kube-proxy')).toContain('version="v1.36.3"')
  })

  test('a kubelet reports the new version only after its restart', async () => {
    await ok(
      'apt-get update; apt-mark unhold kubeadm kubelet kubectl; apt-get upgrade -y; kubeadm upgrade node',
      'worker-1',
    )
    expect(await ok('kubelet --version; kubectl version --client', 'worker-1')).toContain(
      'v1.36.3\nClient Version: v1.36.3',
    )
    expect(await ok(`sleep 15; ${kubelets}`)).toBe('v1.36.2 v1.36.2')
    await ok('systemctl restart kubelet', 'worker-1')
    await eventually(`${kubelets} | grep -x 'v1.36.2 v1.36.3'`)
  })

  test('an edited manifest is written anew, with a backup', async () => {
    const path = '/etc/kubernetes/manifests/kube-scheduler.yaml'
    await ok(`sed -i 's/--leader-elect=true/&\\n    - --v=2/' ${path}`)
    const output = await ok('kubeadm upgrade apply -y v1.36.1')
    expect(await ok(`cat ${path}`)).toContain('kube-scheduler:v1.36.1')
    expect(await ok(`cat ${path}`)).not.toContain('--v=2')
    expect(await ok(`cat ${/old manifest to "(\S+scheduler.yaml)"/.exec(output)![1]}`)).toContain('--v=2')
  })

  test('an upgrade to the same version applies extraArgs, and rolls back those that stop a component', async () => {
    const edit = (script: string) =>
      `kubectl -n kube-system get cm kubeadm-config -o yaml | sed '${script}' | kubectl replace -f -`
    const upgrade = 'kubeadm upgrade apply -y v1.36.1'
    await ok(`${edit('s/scheduler: {}/scheduler: {extraArgs: [{name: kube-api-qps, value: "70"}]}/')}; ${upgrade}`)
    expect(await ok('kubectl -n kube-system get pod kube-scheduler-controlplane -o yaml')).toContain(
      '--kube-api-qps=70',
    )
    expect(await fails(`${edit('s/api-qps/api-pqs/')}; ${upgrade}`)).toContain('has tried to recover')
    await ok(`grep qps=70 /etc/kubernetes/manifests/kube-scheduler.yaml && ${edit('s/api-pqs/api-qps/')}`)
  })

  test('the health check finds a stopped scheduler', async () => {
    await ok('mv /etc/kubernetes/manifests/kube-scheduler.yaml /root; sleep 10')
    expect(await fails('kubeadm upgrade apply -y v1.36.3')).toMatch(
      /ERROR CreateJob.* did not complete in 1m0s.*ERROR StaticPodManifest/s,
    )
  })

  test('the package index of a lab from Orrery 0.3 still counts', async () => {
    await ok('cd /var/lib/apt/lists; mv pkgs.k8s.io_core* pkgs.k8s.io_Packages')
    expect(await ok('apt-cache madison kubeadm')).toContain('1.36.3-1.1')
  })
})

describe('a minor upgrade from 1.35', () => {
  const spec = parseSpec({ nodes: 1, kubernetesVersion: '1.35' }, 'test', 1)
  const repository = (folder: string) =>
    `sed -i -E 's|stable:/[^/]+|stable:/${folder}|' /etc/apt/sources.list.d/kubernetes.list`
  const install = (release: string, packages: string) =>
    `${repository(`v${release}`)}; apt-get update
    apt-get install -y --allow-change-held-packages --allow-downgrades ${packages}`
  const images = () => ok("kubectl -n kube-system get ds,deploy,pods -o 'jsonpath={..spec.containers[*].image}'")
  beforeAll(async () => void (lab = await bootedLab({ spec })), 60_000)

  test('the lab starts with the packages and images of 1.35', async () => {
    expect(await ok(`kubeadm version -o short; ${kubelets}`)).toBe('v1.35.6\nv1.35.6 v1.35.6')
    expect(await ok('kubeadm version -o json')).toContain('"minor": "35"')
    const running = await images()
    for (const image of ['kube-apiserver:v1.35.6', 'kube-proxy:v1.35.6', 'etcd:3.6.6-0', 'coredns:v1.13.1'])
      expect(running).toContain(image)
    expect(await ok('crictl images')).not.toMatch(/1\.36|3\.6\.8|1\.14\.2/)
    expect(await ok('. /etc/profile; etcdctl endpoint status')).toContain(', 3.6.6,')
    await eventually('kubectl -n kube-system logs deploy/coredns | grep CoreDNS-1.13.1')
  })

  test('each release has its own repository', async () => {
    await ok('apt-get update')
    expect(await fails("apt-get install -y 'kubeadm=1.36.3-*'")).toContain(
      "Version '1.36.3-*' for 'kubeadm' was not found",
    )
    expect(await ok('kubeadm upgrade plan')).toMatch(/falling back to: stable-1.35\n.*Target version: v1.35.7/)
    expect(await ok(`${repository('v1.36')}; apt-cache madison kubeadm`)).toBe('')
    expect(await ok('apt-get update >/dev/null; apt-cache madison kubeadm | head -1')).toBe(
      'kubeadm | 1.36.3-1.1 | https://pkgs.k8s.io/core:/stable:/v1.36/deb  Packages',
    )
    expect(await fails(`${repository('v1.36.3')}; apt-get update`)).toContain('403  Forbidden')
    expect(await ok(`${repository('v1.38')}; apt-get update`)).toContain('v1.38/deb is not simulated')
    expect(await ok('apt-cache madison kubeadm')).toBe('')
  })

  test('kubeadm refuses a target that is newer than itself, and a skipped release', async () => {
    expect(await fails('kubeadm upgrade apply -y v1.36.3')).toContain('higher than the kubeadm minor release (36 > 35)')
    expect(await fails('kubeadm upgrade apply -f v1.37.0')).toContain('can upgrade only 1 minor version at a time')
    await ok(install('1.37', 'kubeadm'))
    for (const command of ['plan', 'diff', 'apply -f v1.37.0', 'node'])
      expect(await fails(`kubeadm upgrade ${command}`)).toContain(
        'only supports deploying clusters with the control plane version >= 1.36.0. Current version: v1.35.6',
      )
  })

  test('kubeadm 1.37 drops v1beta3, which 1.36 deprecates', async () => {
    await ok("printf 'apiVersion: kubeadm.k8s.io/v1beta3\\nkind: ClusterConfiguration\\n' > /tmp/old.yaml")
    const init = 'kubeadm init phase certs ca --config /tmp/old.yaml'
    expect(await fails(init)).toContain('uses an old API spec: "kubeadm.k8s.io/v1beta3"')
    expect(await ok(`${install('1.36', "'kubeadm=1.36.3-*'")}; ${init}`)).toContain('uses a deprecated API spec')
  })

  test('a kubelet that is too new runs, and only init objects to it', async () => {
    await ok(`${install('1.36', 'kubelet')}; systemctl restart kubelet`, 'worker-1')
    await eventually(`${kubelets} | grep -x 'v1.35.6 v1.36.3'`)
    await ok('kubectl wait --for=condition=Ready node/worker-1')
    expect(await fails('kubeadm init phase preflight', 'worker-1')).toContain(
      '[ERROR KubeletVersion]: the kubelet version is higher',
    )
  })

  test('plan, diff and a dry run change nothing', async () => {
    const before = await ok('md5sum /etc/kubernetes/manifests/* /etc/kubernetes/pki/*.crt')
    expect(await ok('kubeadm upgrade plan')).toMatch(
      /latest version in the v1.35 series.*latest stable version:.*CoreDNS +v1.13.1 +v1.14.2\netcd +controlplane +3.6.6-0 +3.6.8-0\n.*apply v1.36.3/s,
    )
    expect(await ok('kubeadm upgrade diff v1.36.3 -c 0')).toMatch(
      /\n\+ +image: registry.k8s.io\/kube-apiserver:v1.36.3\n.*\n- +name: flexvolume-dir/s,
    )
    expect(await ok('kubeadm upgrade apply v1.36.3 --dry-run')).toContain('Finished dryrunning')
    expect(await ok('md5sum /etc/kubernetes/manifests/* /etc/kubernetes/pki/*.crt')).toBe(before)
  })

  test('apply upgrades etcd and the control plane, and the add-ons can follow as a phase', async () => {
    expect(await ok('kubeadm upgrade apply -y v1.36.3 --skip-phases addon')).toMatch(/"etcd" upgraded.*SUCCESS/s)
    expect(await ok('. /etc/profile; etcdctl endpoint status')).toContain(', 3.6.8,')
    expect(await ok('find /etc/kubernetes/tmp -type f')).toMatch(/backup-etcd-.*\.wal.*backup-manifests-.*\/etcd.yaml/s)
    expect(await images()).not.toContain('kube-proxy:v1.36.3')
    await ok('kubeadm upgrade apply phase addon all v1.36.3')
    expect(await images()).toMatch(/kube-proxy:v1.36.3.*coredns:v1.14.2/)
  })

  test.each(['apply -f v1.35.7', 'apply -f v1.38.0', 'plan v1.38.0', 'diff v1.35.6'])(
    'upgrade %s is refused with a note',
    async (command) => expect(await fails(`kubeadm upgrade ${command}`)).toContain('is not simulated'),
  )

  test.each([
    ['completion bash', 'orrery: kubeadm completion is not simulated'],
    ['reset phase cleanup-node', 'orrery: kubeadm reset phase cleanup-node is not simulated'],
    ['upgrade node --patches /tmp', 'orrery: kubeadm upgrade node --patches is not simulated'],
    ['token --dry-run create', 'orrery: kubeadm token create --dry-run is not simulated'],
    ['token list -o json', 'orrery: kubeadm token list --output is not simulated'],
    ['upgrade node --yes', 'error: unknown flag: --yes'],
    ['init phase certs sa --token x', 'error: unknown flag: --token'],
    ['init phase nothing', 'error: unknown command "nothing" for "kubeadm init phase"'],
    ['upgrade node v1.36.3', 'error: unknown command "v1.36.3" for "kubeadm upgrade node"'],
    ['upgrade apply 1.37', "doesn't match patterns"],
    ['upgrade', 'error: subcommand is required'],
  ])('kubeadm %s fails', async (command, message) => expect(await fails(`kubeadm ${command}`)).toContain(message))

  test('flags may precede a subcommand, and help marks what is refused', async () => {
    expect(await ok('kubeadm -v 5 version -o short')).toBe('v1.36.3')
    expect(await ok('kubeadm help upgrade node')).toMatch(/--etcd-upgrade\n.*--patches string +\(not simulated\)/s)
  })
})
