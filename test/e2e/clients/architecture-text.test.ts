import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { has } from '../../support/host.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { root, run, startLab, type CommandOutcome, type LabProcess } from '../support/lab-process.ts'

runInSequence()

/**
 * Runs a walkthrough of common kubectl commands and manifests, in a shell with the terminal's environment.
 * test/parity compares the same manifests with the real kubectl.
 */
describe.runIf(has('posix', 'bash', 'grep'))('a kubectl walkthrough', () => {
  let lab: LabProcess
  beforeAll(async () => {
    lab = await startLab(['--headless', '--lab', 'text', '--speed', '5'])
  })
  afterAll(async () => {
    await lab.stop()
  })

  const shell = (command: string): Promise<CommandOutcome> => {
    const folder = join(lab.home, 'labs', 'text')
    return run('bash', ['-c', `cd ${join(folder, 'workspace')} && ${command}`], {
      PATH: `${join(root, 'resources/bin')}:${process.env.PATH}`,
      KUBECONFIG: lab.facts.kubeconfig,
      ORRERY_CONSOLE: join(folder, 'console.json'),
      ORRERY_ETCD: join(folder, 'etcd.json'),
      ORRERY_NODE: process.execPath,
      ORRERY_PRODUCT: root,
    })
  }
  const outputOf = async (command: string): Promise<string> => {
    const { code, stdout, stderr } = await shell(command)
    expect({ command, code, stderr }).toEqual({ command, code: 0, stderr: '' })
    return stdout
  }

  test('the control plane is running', async () => {
    const pods = await outputOf('kubectl get pods --all-namespaces')
    for (const name of [
      'etcd-controlplane',
      'kube-apiserver-controlplane',
      'kube-controller-manager-controlplane',
      'kube-scheduler-controlplane',
      'coredns-',
      'kube-proxy-',
    ])
      expect(pods).toContain(name)
    expect((await outputOf('kubectl get pods -n kube-system | grep kube-proxy')).trim().split('\n')).toHaveLength(4)
    expect(await outputOf('kubectl get nodes -o wide')).toContain('containerd://')
    expect(await outputOf('kubectl get namespaces')).toMatch(/^default +Active/m)
    expect(await outputOf('kubectl api-resources')).toMatch(/^deployments +deploy +apps\/v1 +true +Deployment$/m)
    expect(await outputOf('systemctl status kubelet')).toContain('Active: active (running)')
  })

  test('a pod, and its key in etcd', async () => {
    expect(await outputOf('kubectl apply -f nginx-pod.yaml')).toBe('pod/nginx-pod created\n')
    const [key, value] = (await outputOf('etcdctl get /registry/pods/default/nginx-pod')).split('\n')
    expect(key).toBe('/registry/pods/default/nginx-pod')
    expect(JSON.parse(value!)).toMatchObject({ kind: 'Pod', metadata: { name: 'nginx-pod' } })
  })

  test('a pod that selects an SSD node stays Pending until a node has the label', async () => {
    expect(await outputOf('kubectl apply -f nginx-node-selector.yaml')).toBe('pod/nginx created\n')
    await until('the scheduler reports why the pod is Pending', 10_000, async () =>
      (await outputOf('kubectl get events --field-selector involvedObject.name=nginx')).includes(
        "didn't match Pod's node affinity/selector",
      ),
    )
    expect(await outputOf('kubectl label node worker-2 disktype=ssd')).toBe('node/worker-2 labeled\n')
    await until(
      'it runs there',
      20_000,
      async () =>
        (await outputOf('kubectl get pod nginx -o jsonpath={.spec.nodeName}/{.status.phase}')) === 'worker-2/Running',
    )
    await outputOf('kubectl delete pod nginx --wait=false')
    await until('it is gone', 20_000, async () => (await shell('kubectl get pod nginx')).code === 1)
  })

  test('creates a pod imperatively', async () => {
    expect(await outputOf('kubectl run nginx --image=nginx:1.14')).toBe('pod/nginx created\n')
    await until(
      'it runs',
      20_000,
      async () => (await outputOf('kubectl get pod nginx -o jsonpath={.status.phase}')) === 'Running',
    )
  })

  test('creates a Deployment and its Service declaratively', async () => {
    expect(await outputOf('kubectl apply -f nginx-deployment.yaml')).toBe('deployment.apps/nginx-deployment created\n')
    expect(await outputOf('kubectl apply -f nginx-service.yaml')).toBe('service/nginx-service created\n')
    await until(
      'three pods are ready',
      30_000,
      async () =>
        (await outputOf('kubectl get deployment nginx-deployment -o jsonpath={.status.readyReplicas}')) === '3',
    )
    await until(
      'the service has its endpoints',
      10_000,
      async () =>
        (
          await outputOf(
            'kubectl get endpointslices -l kubernetes.io/service-name=nginx-service -o jsonpath={.items[*].endpoints[*].addresses[0]}',
          )
        ).split(' ').length === 3,
    )
    expect(await outputOf('kubectl apply -f nginx-deployment.yaml')).toBe(
      'deployment.apps/nginx-deployment unchanged\n',
    )
    await until('the page is served through the Service name', 10_000, async () =>
      (await shell('kubectl exec nginx-pod -- curl -s nginx-service')).stdout.includes('Welcome to nginx!'),
    )
  })
})
