import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Node, Pod } from '../../../main/api/generated/types.ts'
import { nodeKind } from '../../../main/api/kinds/core/cluster/node.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

let lab: SimulatedLab
beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
})
afterAll(() => lab.cluster.stop())

const run = async (command: string, machine = 'worker-1'): Promise<string> => {
  const { out, err } = await runOnMachine(lab, command, machine)
  return out + err
}

test('a log that was opened without appending starts empty after its rotation', async () => {
  const write =
    'seq 200000 > /run/part; { for i in $(seq 14); do cat /run/part; done; sleep 25; echo late; } > /var/log/big.log'
  expect(await run(`${write}; wc -c < /var/log/big.log; head -1 /var/log/big.log.1; rm /var/log/big.log*`)).toBe(
    '5\n1\n',
  )
})

async function nodeIs(status: string, node = 'worker-1'): Promise<boolean> {
  const found = await lab.settle(lab.client.get<Node>(nodeKind, node))
  return found.status?.conditions?.find((condition) => condition.type === 'Ready')?.status === status
}

async function podsNamed(prefix: string): Promise<string[]> {
  const { items } = await lab.settle(lab.client.list<Pod>(podKind, { namespace: 'kube-system' }))
  return items
    .filter((pod) => pod.metadata.name!.startsWith(prefix))
    .map((pod) => `${pod.metadata.name} ${pod.status?.phase}`)
}

describe('the kubelet and its files', () => {
  test("files are at kubeadm's paths", async () => {
    expect(
      await run('ls /etc/kubernetes /var/lib/kubelet /etc/cni/net.d /etc/kubernetes/manifests', 'controlplane'),
    ).toMatch(
      /controller-manager\.conf\nkubelet\.conf\nmanifests\npki\nscheduler\.conf[\s\S]*config\.yaml\ncpu_manager_state\ndevice-plugins\ninstance-config\.yaml\nkubeadm-flags\.env\nmemory_manager_state[\s\S]*10-ptp\.conflist[\s\S]*etcd\.yaml\nkube-apiserver\.yaml/,
    )
    expect(await run('grep server: /etc/kubernetes/kubelet.conf')).toBe('    server: https://192.168.64.10:6443\n')
    expect(await run('grep subnet /etc/cni/net.d/*')).toMatch(/10\.244\.\d\.0\/24/)
    expect(await run('systemctl status kubelet | head -4')).toContain(
      '    Drop-In: /usr/lib/systemd/system/kubelet.service.d\n             └─10-kubeadm.conf',
    )
    expect(await run('ls /var/log/pods')).toContain('kube-system_kube-proxy-')
  })

  test.each([
    [
      'echo "maxPods: many" >> /var/lib/kubelet/config.yaml',
      'json: cannot unmarshal string into Go struct field KubeletConfiguration.maxPods of type int32',
    ],
    [
      'sed -i "s/^kind: Kubelet.*/kind: Nonsense/" /var/lib/kubelet/config.yaml',
      'no kind \\"Nonsense\\" is registered for version \\"kubelet.config.k8s.io/v1beta1\\"',
    ],
    [
      'sed -i "s/ca.crt/WRONG-CA-FILE.crt/" /var/lib/kubelet/config.yaml',
      'unable to load client CA file /etc/kubernetes/pki/WRONG-CA-FILE.crt: open /etc/kubernetes/pki/WRONG-CA-FILE.crt: no such file or directory',
    ],
    ['echo "  bad: - yaml: [" >> /var/lib/kubelet/config.yaml', 'error converting YAML to JSON: yaml: '],
    ['mv /var/lib/kubelet/config.yaml /tmp/away', 'open /var/lib/kubelet/config.yaml: no such file or directory'],
    [
      'echo \'KUBELET_KUBEADM_ARGS="--improve-speed"\' > /var/lib/kubelet/kubeadm-flags.env',
      'failed to parse kubelet flag: unknown flag: --improve-speed',
    ],
    [
      'sed -i "s|/usr/bin/kubelet|/usr/local/bin/kubelet|" /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf',
      "kubelet.service: Unable to locate executable '/usr/local/bin/kubelet': No such file or directory",
    ],
  ])('%s: the journal shows why it does not start', async (breaking, message) => {
    await run(
      'mkdir -p /tmp/kept; cp /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf /tmp/kept',
    )
    await run(`${breaking}; systemctl daemon-reload; systemctl restart kubelet; sleep 1`)
    expect(await run('journalctl -u kubelet -n 20')).toContain(message)
    expect(await run('systemctl is-active kubelet')).toBe('activating\n')
    await run(
      'cd /tmp/kept; cp config.yaml kubeadm-flags.env /var/lib/kubelet; cp 10-kubeadm.conf /usr/lib/systemd/system/kubelet.service.d; systemctl daemon-reload; systemctl restart kubelet; sleep 1',
    )
    expect(await run('systemctl is-active kubelet')).toBe('active\n')
  })

  test('a broken configuration makes the node NotReady until it is fixed, and containers keep running', async () => {
    const before = await run('crictl ps -q')
    await run('sed -i "s/ca.crt/none.crt/" /var/lib/kubelet/config.yaml; systemctl restart kubelet')
    await lab.pollEachSecond(() => nodeIs('Unknown'), 120_000)
    expect(await run('crictl ps -q')).toBe(before)
    await run('sed -i "s/none.crt/ca.crt/" /var/lib/kubelet/config.yaml')
    // systemd restarts the kubelet automatically.
    await lab.pollEachSecond(() => nodeIs('True'), 60_000)
  })

  test('a kubelet.conf with a wrong server disconnects the node', async () => {
    await run('sed -i s/:6443/:6444/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet')
    await lab.pollEachSecond(() => nodeIs('Unknown'), 120_000)
    expect(await run('journalctl -u kubelet -n 30')).toContain('192.168.64.10:6444')
    await run('sed -i s/:6444/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet')
    await lab.pollEachSecond(() => nodeIs('True'), 60_000)
  })
})

describe('static pod manifests', () => {
  test('a new one starts a pod on any node, and removing it stops the pod', async () => {
    await run(`cat > /etc/kubernetes/manifests/web.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: kube-system
spec:
  containers:
  - name: web
    image: nginx:1.27
EOF`)
    await lab.pollEachSecond(
      async () => (await podsNamed('web-worker-1')).join() === 'web-worker-1 Running',
      120_000,
      'the static pod to run',
    )
    await run('rm /etc/kubernetes/manifests/web.yaml')
    await lab.pollEachSecond(
      async () => (await podsNamed('web-worker-1')).length === 0,
      120_000,
      'the static pod to be removed',
    )
  })

  test('editing one restarts its component', async () => {
    const old = await run('crictl ps -q --name kube-scheduler', 'controlplane')
    await run(
      "sed -i 's/- --leader-elect=true/- --leader-elect=true\\n    - --v=4/' /etc/kubernetes/manifests/kube-scheduler.yaml",
      'controlplane',
    )
    await lab.pollEachSecond(
      async () => {
        const now = await run('crictl ps -q --name kube-scheduler', 'controlplane')
        return now !== '' && now !== old
      },
      120_000,
      'another scheduler',
    )
    expect(await run('crictl inspect $(crictl ps -q --name kube-scheduler) | grep -- --v=4', 'controlplane')).toContain(
      '--v=4',
    )
    await lab.pollEachSecond(
      async () => (await podsNamed('kube-scheduler')).join() === 'kube-scheduler-controlplane Running',
      120_000,
    )
  })

  test('one in Windows-1252 is logged with its line, and does not run', async () => {
    const path = '/etc/kubernetes/manifests/menu.yaml'
    const pod = 'kubectl run menu -n kube-system --image=nginx --env=NAME=CafX --dry-run=client -o yaml'
    await run(`text=$(${pod}); printf "\${text/X/\\\\351}" > ${path}; sleep 5`, 'controlplane')
    expect(await run('journalctl -u kubelet -n 50', 'controlplane')).toMatch(
      /menu\.yaml: .*line \d+ is not valid UTF-8/,
    )
    expect(await podsNamed('menu')).toEqual([])
    await run(`rm ${path}`, 'controlplane')
  })

  test('an invalid one is logged in the journal and does not run; restoring the file starts the pod again', async () => {
    const path = '/etc/kubernetes/manifests/kube-scheduler.yaml'
    await run(`cp ${path} /root/; echo '  oops: [' >> ${path}; sleep 5`, 'controlplane')
    expect(await run('journalctl -u kubelet -n 50', 'controlplane')).toMatch(
      /"Could not process manifest file" err="\/etc\/kubernetes\/manifests\/kube-scheduler\.yaml: couldn't parse as pod\(/,
    )
    await lab.pollEachSecond(
      async () => (await run('crictl ps -q --name kube-scheduler', 'controlplane')) === '',
      60_000,
      'the scheduler to stop',
    )
    await run(`mv /root/kube-scheduler.yaml ${path}`, 'controlplane')
    await lab.pollEachSecond(
      async () => (await podsNamed('kube-scheduler')).join() === 'kube-scheduler-controlplane Running',
      120_000,
      'the scheduler to be back',
    )
  })
})
