import { afterAll, beforeAll, expect, it } from 'vitest'
import { metricsServerObjects } from '../../../main/addons/metrics-server/manifest.ts'
import { haSpec } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

/** The cases share one lab of 1.36, and change the image tags of its first control-plane node. */
let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)
let direct: string[]
let first: string

const onFirst = (script: string) => ok(script, first)
const retag = (component: string, version: string) =>
  `sed -i 's|/${component}:v.*|/${component}:${version}|' /etc/kubernetes/manifests/${component}.yaml`
async function runApiServer(version: string) {
  await onFirst(retag('kube-apiserver', version))
  await eventually(`${direct[0]} get --raw /version | grep ${version}`)
}
/** Runs the kubectl of another version in a pod, as an administrator. */
const kubectlOf = (version: string, command: string) =>
  ok(
    `kubectl exec kubectl-${version.replaceAll('.', '-')} -- kubectl --server=${direct[0]!.split('=')[1]} --token=$(kubectl create token default) --certificate-authority=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt ${command} 2>&1 || true`,
  )

runInSequence()

beforeAll(async () => {
  lab = await bootedLab({ spec: haSpec('test', 3, 1) })
  const planes = lab.cluster.options.spec.machines.filter(({ role }) => role === 'control-plane')
  first = planes[0]!.name
  direct = planes.map(({ address }) => `kubectl --server=https://${address}:6443`)
  await ok(`kubectl create clusterrolebinding test --clusterrole=cluster-admin --serviceaccount=default:default
    for v in 1.35.6 1.37.0; do kubectl run kubectl-\${v//./-} --image=bitnami/kubectl:$v --command -- sleep infinity; done
    kubectl wait --for=condition=Ready pod --all --timeout=120s`)
})
afterAll(() => lab.cluster.stop())

const set = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'nginx:missing', livenessProbe: {tcpSocket: {port: 80}}}]}`

it('runs API servers of 1.35 and 1.36 side by side', async () => {
  await runApiServer('v1.35.6')
  await fails(`${direct[0]} get mutatingadmissionpolicies`)
  await ok(`${direct[1]} get mutatingadmissionpolicies`)
  await ok(apply(set).replace('kubectl', direct[0]!))
  const spec = (kubectl: string) => ok(`${kubectl} get sts web -o jsonpath='{.spec}'`)
  expect(await spec(direct[1]!)).toBe(await spec(direct[0]!))
  expect(await kubectlOf('1.37.0', 'version')).toContain(
    'Warning: version difference between client (1.37) and server (1.35) exceeds the supported minor version skew of +/-1',
  )
  expect(await kubectlOf('1.35.6', 'version')).not.toContain('Warning')
})

it('reads and updates on 1.37 what 1.35 stored', async () => {
  const spec = (kubectl: string) => ok(`${kubectl} get sts web -o jsonpath='{.metadata.generation} {.spec}'`)
  const stored = await spec(direct[0]!)
  await runApiServer('v1.37.0')
  expect(await spec(direct[0]!)).toMatch(/^1 .*"maxUnavailable":1/)
  expect(await spec(direct[1]!)).toBe(stored)
  await ok(`${direct[0]} label sts web a=b; ${direct[0]} get clustertrustbundles`)
  expect(await spec(direct[1]!)).toMatch(/^1 .*"maxUnavailable":1/)
  await fails(`${direct[1]} get clustertrustbundles`)
  // Both pods are broken, which must not use up the new default budget.
  await ok('kubectl set image sts/web web=nginx; kubectl rollout status sts/web --timeout=200s')
})

it('refuses a flag or gate that the release has removed', async () => {
  const exec = (component: string, flag: string) =>
    fails(`kubectl -n kube-system exec ${component}-${first} -- ${component} ${flag}`)
  await onFirst(`${retag('kube-controller-manager', 'v1.37.0')}; ${retag('kube-scheduler', 'v1.37.0')}`)
  for (const component of ['kube-controller-manager', 'kube-scheduler'])
    await eventually(`kubectl -n kube-system exec ${component}-${first} -- ${component} --version | grep v1.37.0`)
  expect(await exec('kube-controller-manager', '--concurrent-service-syncs=1')).toContain(
    'unknown flag: --concurrent-service-syncs',
  )
  expect(await exec('kube-scheduler', '--feature-gates=SidecarContainers=true')).toContain(
    'unrecognized feature gate: SidecarContainers',
  )
})

it("lists each component's own gates", async () => {
  const gate = `grep 'kubernetes_feature_enabled{name="HPAScaleToZero"'`
  const token = '-H "Authorization: Bearer $(kubectl create token default)"'
  const value = async (command: string) => (await onFirst(`${command} | ${gate}`)).at(-1)
  expect(await value(`curl -sk ${token} https://127.0.0.1:10257/metrics`)).toBe('1')
  expect(await value(`curl -sk ${token} https://127.0.0.1:10259/metrics`)).toBe('1')
  expect(await value('curl -s http://127.0.0.1:10249/metrics')).toBe('0')
  expect(await value(`kubectl get --raw /api/v1/nodes/${first}/proxy/metrics`)).toBe('0')
})

it.each([10257, 10259])('delegates access to port %i to the API server', async (port) => {
  const get = (path: string, options = '') => onFirst(`curl -sk ${options} https://127.0.0.1:${port}${path}`)
  for (const path of ['/healthz', '/livez', '/readyz']) expect(await get(path)).toBe('ok')
  expect(JSON.parse(await get('/metrics'))).toMatchObject({
    code: 403,
    message: 'forbidden: User "system:anonymous" cannot get path "/metrics"',
  })
  expect(JSON.parse(await get('/metrics', '-H "Authorization: Bearer wrong"')).code).toBe(401)
  const token = '-H "Authorization: Bearer $(kubectl -n kube-system create token default)"'
  expect(await get('/metrics', token)).toContain('kube-system:default\\" cannot get path')
  const pair = '/etc/kubernetes/pki/apiserver-kubelet-client'
  await ok(
    `kubectl create clusterrolebinding scrape-${port} --clusterrole=system:monitoring --user=kube-apiserver-kubelet-client`,
  )
  expect(await get('/metrics', `--cert ${pair}.crt --key ${pair}.key`)).toContain('kubernetes_feature_enabled')
})

it('marks unused claims once a controller manager of 1.37 leads', async () => {
  for (const { name, role } of lab.cluster.options.spec.machines)
    if (role === 'control-plane' && name !== first)
      await ok('rm /etc/kubernetes/manifests/kube-controller-manager.yaml', name)
  await ok(
    apply(`
{apiVersion: v1, kind: PersistentVolume, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], storageClassName: '', resources: {requests: {storage: 1Gi}}}}`),
  )
  await ok('kubectl wait --for=condition=Unused pvc/data --timeout=120s')
  await ok(`kubectl run user --image=nginx --overrides='{"spec":{"volumes":[{"name":"d","persistentVolumeClaim":{"claimName":"data"}}]}}'
    kubectl wait --for=condition=Unused=False pvc/data --timeout=60s
    kubectl delete pod user; kubectl wait --for=condition=Unused pvc/data --timeout=60s`)
  await ok('kubectl create ns gone; kubectl -n gone create configmap a; kubectl delete ns gone --timeout=120s')
})

it("keeps the API server's CA published", async () => {
  const get = `${direct[0]} get clustertrustbundles`
  await eventually(`${get} -o name | grep -E 'kubernetes.io:kube-apiserver-serving:[0-9a-f]{24}$'`)
  const name = await ok(`${get} -o name`)
  await ok(`${direct[0]} delete ${name} --wait=false`)
  await eventually(`${direct[0]} get ${name}`)
  expect(await ok(`${get} -o jsonpath='{.items[*].spec.trustBundle}'`)).toBe(await ok('cat /etc/kubernetes/pki/ca.crt'))
})

it('serves metrics.k8s.io/v1, which kubectl 1.37 prefers', async () => {
  const services = (version: string) => metricsServerObjects({ version }).filter(({ kind }) => kind === 'APIService')
  expect(services('v1.36.2').map(({ metadata }) => metadata.name)).toEqual(['v1beta1.metrics.k8s.io'])
  await ok(apply(JSON.stringify(services('v1.37.0')[0])))
  await eventually(`${direct[0]} get --raw /apis/metrics.k8s.io/v1/nodes/${first} | grep '"metrics.k8s.io/v1"'`)
  expect(await kubectlOf('1.37.0', 'top nodes -v=6')).toContain('/metrics.k8s.io/v1/nodes')
  expect(await kubectlOf('1.35.6', 'top nodes -v=6')).toContain('/metrics.k8s.io/v1beta1/nodes')
})

it("has each release's kubectl flags and output", async () => {
  const explain = 'explain clustertrustbundle --recursive --max-depth=1'
  const fields = await kubectlOf('1.37.0', explain)
  expect(fields).toContain('spec\t<ClusterTrustBundleSpec> -required-')
  expect(fields).not.toContain('trustBundle\t')
  expect(await kubectlOf('1.35.6', explain)).toContain('unknown flag: --max-depth')
  expect(await kubectlOf('1.35.6', 'explain pod -R')).toContain("unknown shorthand flag: 'R'")
  expect(await kubectlOf('1.37.0', 'describe sts web')).toMatch(
    /Pod Management Policy: +Parallel[^]*successThreshold=1/,
  )
  expect(await kubectlOf('1.35.6', 'describe sts web')).toContain('#success=1 #failure=3')
})

it.each([
  ['v1.35.6', '', 'v1beta1.metrics.k8s.io'],
  ['v1.37.0', 'RestartAllContainersOnContainerExits', 'v1.metrics.k8s.io v1beta1.metrics.k8s.io'],
])(
  'starts a lab of %s with its own node features and metrics API',
  async (kubernetesVersion, feature, services) => {
    const own = await bootedLab({ spec: { ...haSpec('test', 1, 1), kubernetesVersion } })
    const shell = adminShell(() => own)
    await shell.eventually('kubectl top nodes')
    expect(await shell.ok("kubectl get nodes -o jsonpath='{.items[0].status.declaredFeatures[-1]}'")).toBe(feature)
    expect(await shell.ok("kubectl get apiservices -o name | grep -o 'v1.*metrics.*' | xargs")).toBe(services)
    expect(own.cluster.kernel.notes.list().entries).toEqual([])
    const isNew = kubernetesVersion === 'v1.37.0'
    expect(
      await shell.ok(`printf '#!/bin/sh\\necho "$1:$KUBECTL_PATH"' > /usr/local/bin/kubectl-my_tool
        chmod +x /usr/local/bin/kubectl-my_tool; kubectl my-tool a
        kubectl cluster-info dump --namespaces=default --output-directory=dump > /dev/null
        stat -c %a dump/default dump/nodes.json`),
    ).toBe(isNew ? 'a:/usr/bin/kubectl\n700\n600' : 'a:\n755\n644')
    const warnings = () => shell.ok("kubectl -n kube-system logs ds/kube-proxy 2>&1 | grep -c 'No proxy mode' || true")
    expect(await warnings()).toBe('0')
    await shell.ok(`kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: iptables/mode: ""/' | kubectl replace -f -
      kubectl -n kube-system rollout restart ds/kube-proxy; kubectl -n kube-system rollout status ds/kube-proxy; sleep 5`)
    expect(await warnings()).toBe(isNew ? '1' : '0')
    expect(await shell.fails('kubectl plugin list')).toContain('kubectl plugin list on a node is not simulated')
    const logs = await shell.ok('kubectl -n kube-system logs -l tier=control-plane --tail=-1')
    expect(logs).not.toMatch(/forbidden|could not find the requested resource/)
    await own.cluster.stop()
  },
  120_000,
)

it("checks the kubelet's gates, also in quotes", async () => {
  const restart = (gates: string) =>
    onFirst(`echo 'KUBELET_EXTRA_ARGS=--feature-gates="${gates}"' > /etc/default/kubelet
      systemctl restart kubelet; sleep 3; journalctl -u kubelet`)
  expect(await restart('NodeSwap=true')).not.toContain('feature gate')
  expect(await restart('NodeSwap=false')).toContain('cannot set feature gate NodeSwap to false')
})

it('warns that MemoryQoS settings are not simulated', async () => {
  const log = await onFirst(`rm /etc/default/kubelet
    printf 'memoryThrottlingFactor: 0.8\\nmemoryReservationPolicy: TieredReservation\\n' >> /var/lib/kubelet/config.yaml
    systemctl restart kubelet; sleep 3; journalctl -u kubelet | grep 'not simulated'`)
  expect(log).toContain('memoryThrottlingFactor')
  expect(log).toContain('memoryReservationPolicy')
})
