import { beforeAll, describe, expect, test } from 'vitest'
import { bareSpec, standardSpec } from '../../../main/cluster/spec/spec.ts'
import type { Addons } from '../../../main/lab/addons/addons.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { calico } from '../support/calico.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)
/** Retries a command until it succeeds, and returns its output. */
const soon = (command: string) => eventually(command).then(() => ok(command))
const externalIp = (name: string) => `kubectl get service ${name} -o 'jsonpath={.status.loadBalancer.ingress[0].ip}'`

runInSequence()

describe('add-ons', () => {
  let addons: Addons
  const status = async (name: string) => (await lab.settle(addons.list())).find((each) => each.name === name)?.status
  const enable = (name: Parameters<Addons['enable']>[0]) => enableAddon(lab, addons, name)

  beforeAll(async () => {
    const spec = standardSpec('test', 1, 1)
    lab = await bootedLab({ spec })
    addons = addonsOf(lab, spec)
    await ok(`kubectl run web --image=registry.k8s.io/serve_hostname
      kubectl expose pod web --port=80 --target-port=9376 --type=LoadBalancer`)
  }, 120_000)

  test('a LoadBalancer Service gets an address that works, and loses it with the add-on', async () => {
    expect(await status('load-balancer')).toBe('disabled')
    await enable('load-balancer')
    expect(await soon(`curl -sSm 1 $(${externalIp('web')})`)).toBe('web')
    await lab.settle(addons.disable('load-balancer'))
    expect([await status('load-balancer'), await ok(`sleep 5; ${externalIp('web')}`)]).toEqual(['disabled', ''])
    await enable('load-balancer')
    expect(await soon(`${externalIp('web')} | grep .`)).toBe('172.30.255.1')
  })

  test("MetalLB's webhook validates pools, and its speaker announces advertised addresses", async () => {
    const inSystem = 'kubectl -n metallb-system'
    await ok(
      apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: l2advertisements.metallb.io }
spec:
  group: metallb.io
  scope: Namespaced
  names: { kind: L2Advertisement, plural: l2advertisements }
  versions: [{ name: v1beta1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: metallb-webhook-configuration }
webhooks:
  - name: pools.metallb.io
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: { service: { name: metallb-webhook-service, namespace: metallb-system } }
    rules: [{ apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE], resources: [ipaddresspools] }]`) +
        `kubectl create clusterrolebinding metallb --clusterrole=cluster-admin \\
          --group=system:serviceaccounts:metallb-system
        ${inSystem} expose deployment controller --name=metallb-webhook-service --port=443 --target-port=9443
        ${inSystem} patch deployment controller --type=json \\
          -p '[{"op":"remove","path":"/spec/template/spec/containers/0/args"}]'
        ${inSystem} run speaker --image=quay.io/metallb/speaker:v0.16.1 --env METALLB_NODE_NAME=worker-1
        ${inSystem} rollout status deployment/controller; sleep 10`,
    )
    const object = (kind: string, rest: string, namespace = 'metallb-system') =>
      apply(
        `{ apiVersion: metallb.io/v1beta1, kind: ${kind}, metadata: { name: more, namespace: ${namespace} }, ${rest} }`,
      )
    const pool = (range: string, namespace?: string) =>
      object('IPAddressPool', `spec: { addresses: [${range}] }`, namespace)
    expect(await fails(pool('172.30.255.0/28'))).toContain('overlaps with already defined CIDR')
    expect(await fails(pool('10.0.0.9-10.0.0.1'))).toContain('is after the end IP')
    expect(await fails(pool('10.0.0.0/30', 'default'))).toContain('must be created in metallb-system')
    await ok(pool('10.0.0.0/30'))
    const announced = `kubectl get events | grep -o 'announcing from node.*'`
    await fails(announced)
    await ok(object('L2Advertisement', ''))
    expect(await soon(announced)).toBe('announcing from node "worker-1" with protocol "layer2"')
  })

  test('MetalLB finds its webhook configuration under the name of release 0.13.3', async () => {
    const get = 'kubectl get validatingwebhookconfiguration'
    await ok(`${get} metallb-webhook-configuration -o json |
      jq '.metadata = { name: "validating-webhook-configuration" } | del(.webhooks[].clientConfig.caBundle)' | kubectl create -f -`)
    await eventually(`${get} validating-webhook-configuration -o yaml | grep caBundle`)
    await ok('kubectl delete validatingwebhookconfiguration validating-webhook-configuration')
  })

  test("an Ingress without a class is served on the node's port 80", async () => {
    await ok(`kubectl create ingress web --rule='shop.test/=web:80'`)
    await enable('ingress')
    const address = `$(kubectl get ingress web -o 'jsonpath={.status.loadBalancer.ingress[0].ip}')`
    expect(await soon(`curl -fsSm 1 -H 'Host: shop.test' ${address}`)).toBe('web')
    await lab.settle(addons.disable('ingress'))
    expect(await ok(`sleep 40; echo ${address}`)).toBe('')
  })

  test('an image from before the oldest release gets a note', async () => {
    await ok(
      `for tag in v1.3.1 v1.4.0; do kubectl run \${tag//./-} --image=registry.k8s.io/ingress-nginx/controller:$tag; done; sleep 20`,
    )
    expect(await ok('kubectl logs v1-3-1')).toContain(
      'orrery: ingress-nginx 1.3.1 is not simulated: a simulation of ingress-nginx 1.15 runs in its place; use 1.4 or later',
    )
    expect(await ok('kubectl logs v1-4-0; kubectl delete pod v1-3-1 v1-4-0 --now')).not.toContain('in its place')
  })

  test('software that the user installed is neither replaced nor removed', async () => {
    await ok(apply(sample('ingress-nginx.yaml')))
    expect(await status('ingress')).toBe('installed')
    await expect(lab.settle(addons.enable('ingress'))).rejects.toThrow('already installed')
    await expect(lab.settle(addons.disable('ingress'))).rejects.toThrow('remove it the same way')
    await ok('kubectl -n metallb-system get deployment controller -o yaml | kubectl apply -f -')
    expect(await status('load-balancer')).toBe('installed')
  })

  test('a Gateway is programmed, and outlives the add-on', async () => {
    await enable('gateway-api')
    await ok(
      apply(`{ apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: { name: web },
        spec: { gatewayClassName: orrery, listeners: [{ name: http, port: 80, protocol: HTTP }] } }`) +
        'kubectl wait --for=condition=Programmed gateway/web',
    )
    await lab.settle(addons.disable('gateway-api'))
    expect(await ok('sleep 5; kubectl get gateways -o name')).toBe('gateway.gateway.networking.k8s.io/web')
  })

  test('a volume is snapshotted, and keeps its driver from being removed', async () => {
    await enable('volume-snapshots')
    await ok(
      apply(`
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data },
  spec: { storageClassName: disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: user }, spec: { containers: [{ name: c, image: nginx,
  volumeMounts: [{ name: data, mountPath: /data }] }],
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
---
{ apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: { name: data },
  spec: { source: { persistentVolumeClaimName: data } } }`),
    )
    await eventually(`kubectl get volumesnapshot data -o 'jsonpath={.status.readyToUse}' | grep true`)
    await expect(lab.settle(addons.disable('volume-snapshots'))).rejects.toThrow('still need its driver')
  })
})

test('Calico provides the pod network for a kubeadm cluster that has none', async () => {
  lab = await bootedLab({ spec: bareSpec('test', 1, 0) })
  await ok(
    'kubeadm init; mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config\n' +
      `${calico}kubectl -n kube-system rollout status deploy/coredns --timeout=2m`,
  )
  expect(await ok('kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide')).toContain(' 10.244.0.')
})
