/**
 * CPU cost of live traffic to a Service, and through an Ingress and an HTTPRoute, on a virtual clock, with the state
 * read twice a second as a window does.
 */
import { parseAllDocuments } from 'yaml'
import { serviceKind } from '../../main/api/kinds/core/service/service.ts'
import type { KubeObject } from '../../main/api/machinery/object.ts'
import { adminCertificate } from '../../main/cluster/external-input/external-inputs.ts'
import { HttpClient } from '../../main/kernel/http.ts'
import { trafficKinds } from '../../preload/contract/traffic.ts'
import gatewayApi from '../../resources/manifests/gateway-api.yaml?raw'
import ingressNginx from '../../resources/manifests/ingress-nginx.yaml?raw'
import { bootBenchCluster, cpuMsOf } from './bench-cluster.ts'

const rate = Number(process.argv[2] ?? 100)
const seconds = Number(process.argv[3] ?? 120)
const kinds = trafficKinds.filter((kind) => process.argv.length <= 4 || process.argv.includes(kind))

const manifests = {
  Service: '',
  Ingress: `${ingressNginx}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: default}
spec:
  ingressClassName: nginx
  rules: [{host: web.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]`,
  HTTPRoute: `${gatewayApi}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: bench}
spec: {controllerName: orrery.example/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: web, namespace: default}
spec: {gatewayClassName: bench, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web, namespace: default}
spec: {parentRefs: [{name: web}], hostnames: [web.test], rules: [{backendRefs: [{name: web, port: 80}]}]}`,
}

const { cluster, client, deploy } = await bootBenchCluster(3)
const { kernel, load } = cluster
const metadata = { name: 'web', namespace: 'default' }
let http!: HttpClient
cluster.machines.get('controlplane')!.start('bench-apply', (process) => {
  http = new HttpClient(process, cluster.server, adminCertificate)
  return {}
})

async function create(text: string): Promise<void> {
  for (const document of parseAllDocuments(text)) {
    const object = document.toJS() as KubeObject | null
    if (!object) continue
    const { apiVersion = '', kind = '', metadata: own } = object
    const plural = `${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`.replace('policys', 'policies')
    const scope = own.namespace ? `/namespaces/${own.namespace}` : ''
    const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${plural}`
    // A CRD or a webhook takes a moment to serve.
    for (let tries = 1; ; tries++) {
      const { status } = await kernel.settle(http.request({ method: 'POST', path, headers: {}, body: object }))
      if (status < 300) break
      if (tries === 60) throw new Error(`${kind} ${own.name} was refused with status ${status}`)
      await kernel.runFor(1_000)
    }
  }
}

async function percentOfCore(): Promise<number> {
  const cpuMs = await cpuMsOf(async () => {
    for (let half = 0; half < 2 * seconds; half++) {
      await kernel.runFor(500)
      JSON.stringify(load.state())
    }
  })
  return cpuMs / seconds / 10
}

await deploy('web', 3, {})
const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] }
await kernel.settle(client.create(serviceKind, { apiVersion: 'v1', kind: 'Service', metadata, spec }))

let lost = 0
for (const kind of kinds) {
  await create(manifests[kind])
  await kernel.runFor(kind === 'Service' ? 30_000 : 60_000)
  const idle = await percentOfCore()
  const { id } = await kernel.settle(load.start({ target: { kind, ...metadata }, rate }))
  const loaded = await percentOfCore()
  const { ok, failed } = load.results({ id })[0]!.summary
  await kernel.settle(load.remove(id))
  lost += failed
  console.log(
    `${kind}: ${rate} requests a second for ${seconds} s (${ok} ok, ${failed} failed): ${loaded.toFixed(2)} % of a ` +
      `core, ${(loaded / idle).toFixed(1)}× the idle lab's ${idle.toFixed(2)} %`,
  )
}
await cluster.stop()
process.exit(lost === 0 ? 0 : 1)
