import { join } from 'node:path'
import { afterEach, describe, expect, test } from 'vitest'
import { observedCluster } from '../../../main/cluster/observed-cluster.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { reportOf } from '../../../main/explain/problems/report.ts'
import { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { Survey } from '../../../main/explain/observer/health/survey.ts'
import { naming } from '../../support/facts.ts'
import { runInSequence } from '../../support/sequence.ts'
import { readApplications } from './mutants/application.ts'
import { breakage } from './mutants/ground-truth.ts'
import { TrialLab } from './mutants/trial-lab.ts'
import { applyCommand } from './mutants/user-changes.ts'
import { readLabSnapshot } from './read-snapshot.ts'

const applications = readApplications(join(import.meta.dirname, 'mutants/infrastructure'))
const apply = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl apply -f -`
const patch = (object: string, path: string, value: unknown): string =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'`
const rollout = 'kubectl -n shop set env deployment/orders LOG_LEVEL=debug'

runInSequence()

/** For the test of wording. */
const causes: Record<string, string> = {}

let lab: TrialLab
afterEach(() => lab.close())

const run = (script: string): Promise<unknown> => lab.each([script], (each) => lab.must(each))

/** Returns a function that says why the application does not work. */
async function start(name?: string): Promise<() => Promise<string | undefined>> {
  lab = new TrialLab(1, false, 1)
  await lab.boot()
  const application = applications.find((each) => each.name === name)
  if (!application) return () => Promise.resolve('no application')
  const copy = { application, namespace: 'shop' }
  const parts = [false, true]
    .map((isOwn) => application.objects.filter(({ metadata }) => (metadata.namespace === 'shop') === isOwn))
    .flatMap((objects) => (objects.length > 0 ? `${applyCommand(copy, objects)}\nsleep 25` : []))
  await run(['kubectl create namespace shop', application.setup ?? '', ...parts, 'sleep 20'].join('\n'))
  return async () => (await lab.each([0], () => breakage(lab, 'shop', application)))[0]
}

async function findings(): Promise<Finding[]> {
  const { others, problems } = reportOf(await readLabSnapshot(lab))
  return [...others, ...problems.map(({ diagnosis }) => diagnosis)]
}

async function onlyFinding(): Promise<Finding> {
  const all = await findings()
  expect(all.map(({ cause }) => cause)).toEqual([expect.any(String)])
  return all[0]!
}

function culpritOf({ suspects: [{ target, field = '' } = { target: undefined }] = [] }: Finding): string {
  return target ? `${'kind' in target ? `${target.kind} ${target.name}` : target.path} ${field}`.trim() : ''
}

/** The application, a fault in it that a harmless rollout exposes, the cause’s code, what the cause names, and the culprit. */
const latentFaults = {
  'a CNI range outside the pod CIDR': [
    'cni-file',
    `ssh worker-1 "sed -i -E 's#10.244.[0-9]+.0/24#10.88.0.0/24#' /etc/cni/net.d/10-ptp.conflist"`,
    'no-pod-network',
    naming('10.88.0.0/24', 'pod CIDR', '10.244.1.0/24'),
    '/etc/cni/net.d/10-ptp.conflist subnet',
  ],
  "Flannel's range against the cluster's": [
    'flannel',
    `${patch('-n kube-flannel configmap kube-flannel-cfg', '/data/net-conf.json', '{"Network": "10.99.0.0/16"}')}
    kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds`,
    'exits',
    naming('10.99.0.0/16'),
    'ConfigMap kube-flannel-cfg data["net-conf.json"]',
  ],
  'a CSI DaemonSet that skips a node': [
    'csi',
    `${patch('-n kube-system daemonset disk-plugin', '/spec/template/spec/nodeSelector/disks', 'fast')}
    sleep 45; kubectl -n shop delete pod ledger-0 --wait=false`,
    'node-skipped',
    naming('worker-1', 'disk.csi.orrery'),
    'DaemonSet disk-plugin spec.template.spec.nodeSelector.disks',
  ],
  'a CSI node plugin without its registrar': [
    'csi',
    `kubectl -n kube-system patch daemonset disk-plugin --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
    sleep 45`,
    'mount',
    naming('disk.csi.orrery', 'worker-1', 'DaemonSet', 'disk-plugin'),
    'DaemonSet disk-plugin spec.template.spec.containers',
  ],
  'a deleted CSI DaemonSet': [
    'csi',
    'kubectl -n kube-system delete daemonset disk-plugin; sleep 45; kubectl -n shop delete pod ledger-0 --wait=false',
    'mount',
    naming('DaemonSet', 'disk-plugin'),
    'DaemonSet disk-plugin',
  ],
  'a policy that blocks a webhook': [
    'webhooks',
    `kubectl -n hooks delete networkpolicy only-tls; sleep 5
    ${apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'lockdown', namespace: 'hooks' }, spec: { podSelector: {}, ingress: [{ ports: [{ port: 22 }] }] } })}
    kubectl -n hooks delete pod -l app=reviewer --now; sleep 20`,
    'dropped',
    naming('kube-apiserver-controlplane', 'reviewer', '8443/TCP'),
    'NetworkPolicy lockdown spec.ingress',
  ],
  "a webhook's proxy that misses the port of its own pod": [
    'webhooks',
    `kubectl -n hooks get configmap tls-proxy -o yaml | sed s/8000/8001/ | kubectl replace -f -
    kubectl -n hooks rollout restart deployment reviewer; sleep 20`,
    'wrong-port',
    naming(8001, 'reviewer', 8000),
    'ConfigMap tls-proxy data["default.conf"]',
  ],
  'a webhook that injects a bad image': [
    'webhooks',
    `${patch('-n hooks configmap injection-settings', '/data/SIDECAR_IMAGE', 'busybox:0.0')}
    kubectl -n hooks rollout restart deployment reviewer; sleep 20`,
    'image',
    naming('inject.example.com', 'spec.containers[1].image'),
    'ConfigMap injection-settings data.SIDECAR_IMAGE',
  ],
  'a namespace that a mutating policy no longer selects': [
    'admission-policies',
    'kubectl label namespace shop stage-',
    'exits',
    naming('SALES_REGION', 'MutatingAdmissionPolicy'),
    'Namespace shop metadata.labels.stage',
  ],
  "a validating policy's parameter": [
    'admission-policies',
    patch('configmap image-rules', '/data/prefix', 'registry.example.com'),
    'pods-refused',
    naming('ValidatingAdmissionPolicy', 'approved-pods'),
    'ConfigMap image-rules data.prefix',
  ],
} as const

describe('a latent fault', () => {
  test.each(Object.entries(latentFaults))('%s is one finding, whose undo repairs it', async (name, fault) => {
    const [application, command, code, names, culprit] = fault
    const whyBroken = await start(application)
    await run(`${command}\n${rollout}; sleep 200`)
    const finding = await onlyFinding()
    causes[name] = finding.cause
    expect(finding.code, finding.cause).toBe(code)
    expect(finding.cause).toMatch(names)
    expect(culpritOf(finding)).toBe(culprit)
    expect(finding.warning).toBeFalsy()
    expect(await whyBroken()).toBeDefined()
    await run(`${finding.history!.change!.undo!.map(commandText).join('\n')}\nsleep 30`)
    // The kubelet's longest back-off is five minutes.
    for (let waits = 0; waits < 10 && (await whyBroken()); waits++) await lab.wait(30_000)
    expect(await whyBroken()).toBeUndefined()
    await lab.wait(30_000)
    expect((await findings()).filter(({ warning }) => !warning)).toEqual([])
  })
})

describe('a culprit needs proof', () => {
  test('the only recent edit is nearby, if no evidence leads to it', async () => {
    await start()
    const command = 'test -f /host/stop && { echo "fatal: giving up"; exit 1; }; exec sleep 9999'
    await run(`kubectl create deployment web --image=busybox -- sh -c '${command}'
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"host","hostPath":{"path":"/tmp"}}],
        "containers":[{"name":"busybox","volumeMounts":[{"name":"host","mountPath":"/host"}]}]}}}}'
      sleep 60; ssh worker-1 touch /tmp/stop; kubectl set env deployment/web LOG_LEVEL=debug BASE=busybox; sleep 90`)
    const { code, cause, suspects, history } = await onlyFinding()
    expect(code).toBe('exits')
    expect(cause).toContain('`fatal: giving up`')
    expect(suspects).toBeUndefined()
    expect(history).toMatchObject({ worked: true, nearby: { target: { name: 'web' }, undo: undefined } })
    expect(history?.change).toBeUndefined()
  })

  test('a request that has worked is not blamed when a newcomer takes the room for its next rollout', async () => {
    await start()
    const containers = [{ name: 'c', image: 'nginx', resources: { requests: { cpu: '24' } } }]
    const template = { metadata: { labels: { app: 'filler' } }, spec: { containers } }
    const spec = { selector: { matchLabels: { app: 'filler' } }, template }
    await run(`kubectl create deployment web --image=nginx; sleep 40
      kubectl set resources deployment web --requests=cpu=24; sleep 50; kubectl create namespace batch
      ${apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'filler', namespace: 'batch' }, spec })}
      sleep 10; kubectl set env deployment/web LOG_LEVEL=debug; sleep 90`)
    const web = (await findings()).find(({ origin }) => origin.metadata.namespace === 'default')!
    expect(web).toMatchObject({ code: 'unschedulable', history: { unchanged: { target: { name: 'web' } } } })
    expect([web.suspects, web.history?.change]).toEqual([undefined, undefined])
  })

  test('a namespace label is blamed only for a workload that worked before it', async () => {
    await start()
    await run(`for name in old new; do kubectl create namespace $name; done
      kubectl -n old create deployment site --image=nginx; sleep 40
      kubectl label namespace old new pod-security.kubernetes.io/enforce=restricted; sleep 60
      kubectl -n old scale deployment site --replicas=2; kubectl -n new create deployment site --image=nginx; sleep 30`)
    const { problems } = reportOf(await readLabSnapshot(lab))
    const [old, fresh] = ['old', 'new'].map(
      (name) => problems.find(({ diagnosis }) => diagnosis.origin.metadata.namespace === name)!.diagnosis,
    )
    expect(culpritOf(old!)).toMatch(/^Namespace old/)
    expect(old!.history?.worked).toBe(true)
    expect(culpritOf(fresh!)).toMatch(/^Deployment site/)
    expect(fresh!.history).toEqual({ worked: false })
  })

  test('a file that never existed is no culprit', async () => {
    await start()
    await run(`sed -i 's#--client-ca-file=.*#--client-ca-file=/etc/kubernetes/pki/company-root.crt#' /etc/kubernetes/manifests/kube-controller-manager.yaml
      sleep 60`)
    const snapshot = await readLabSnapshot(lab)
    const [{ fault }] = snapshot.sources.componentProblems() as [
      ReturnType<typeof snapshot.sources.componentProblems>[0],
    ]
    causes['a file that never existed'] = fault.cause
    expect(fault.suspects?.[0]?.target).toMatchObject({
      path: '/etc/kubernetes/manifests/kube-controller-manager.yaml',
    })
    expect(fault.cause).toMatch(naming('kube-controller-manager.yaml', 'company-root.crt'))
  })

  test("a claim's class may come from the beta annotation", async () => {
    await start()
    const accessModes = ['ReadWriteOnce']
    const annotations = { 'volume.beta.kubernetes.io/storage-class': 'manual' }
    const volume = { storageClassName: 'manual', accessModes, capacity: { storage: '1Gi' }, hostPath: { path: '/mnt' } }
    await run(`${apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' }, spec: volume })}
      ${apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'large', annotations }, spec: { accessModes, resources: { requests: { storage: '5Gi' } } } })}
      sleep 45`)
    const { code, cause } = await onlyFinding()
    causes['a claim that is only too large'] = cause
    expect(code).toBe('claim-pending')
    expect(cause).toMatch(naming('disk', '1Gi', '5Gi'))
  })

  test('a kubelet without a serving certificate does not refuse credentials', async () => {
    await start()
    await run(`echo "serverTLSBootstrap: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 20
      kubectl logs -n kube-system etcd-controlplane || true`)
    const { failure } = new Survey(observedCluster(lab.cluster))
      .view()
      .links!.find(({ path }) => path === 'to-kubelet')!
    expect(failure?.code).toBe('no-certificate')
    const [, request] = /certificate approve (csr-\w+)/.exec(failure!.next.command)!
    expect(failure!.cause).toMatch(naming(request))
    await run(`${failure!.next.command}; sleep 10; kubectl logs -n kube-system etcd-controlplane`)
  })
})

describe('nothing unhealthy is silent', () => {
  test('a workload whose controller does not act is listed', async () => {
    await start()
    await run(`kubectl delete clusterrolebinding system:controller:statefulset-controller
      ${apply({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'idle' }, spec: { selector: { matchLabels: { a: 'b' } }, template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } } } })}
      sleep 120`)
    const { problems } = reportOf(await readLabSnapshot(lab))
    expect(problems.flatMap(({ members }) => members.map(({ object }) => object.metadata.name))).toContain('idle')
  })

  test('a pod that is slower to start than its probes allow is a warning, and only after a while', async () => {
    await start()
    const containers = [
      { name: 'web', image: 'nginx', lifecycle: { postStart: { exec: { command: ['sleep', '600'] } } } },
    ]
    await run(`${apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'slow' }, spec: { containers } })}; sleep 30`)
    expect(await findings()).toEqual([])
    await run('sleep 90')
    expect(await onlyFinding()).toMatchObject({ warning: true })
  })

  test('a Job that completed after a retry is no problem', async () => {
    await start()
    const command = ['sh', '-c', 'test -f /state/tried || { touch /state/tried; exit 1; }']
    const spec = {
      restartPolicy: 'Never',
      volumes: [{ name: 'state', hostPath: { path: '/tmp' } }],
      containers: [
        { name: 'import', image: 'busybox', command, volumeMounts: [{ name: 'state', mountPath: '/state' }] },
      ],
    }
    await run(`${apply({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'import' }, spec: { template: { spec } } })}
      kubectl wait --for=condition=Complete job/import --timeout=200s; kubectl get pods | grep Error`)
    expect(await findings()).toEqual([])
  })

  test('a refused write is a warning until the object is written', async () => {
    await start()
    const service = (port: number): string =>
      apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { ports: [{ port }] } })
    await run(`${service(70_000)} --dry-run=server || true`)
    expect(await findings()).toEqual([])
    await run(`${service(70_000)} || true`)
    const finding = await onlyFinding()
    causes['a refused write'] = finding.cause
    expect(finding).toMatchObject({ code: 'write-refused', warning: true, origin: { kind: 'Service' } })
    expect(finding.cause).toMatch(naming('web', 70_000))
    await run(service(80))
    expect(await findings()).toEqual([])
  })

  test('a scale to zero can be marked as expected', async () => {
    await start()
    await run(
      'kubectl create deployment web --image=nginx --replicas=0; kubectl expose deployment web --port=80; sleep 5',
    )
    const { denial } = await onlyFinding()
    const snapshot = await readLabSnapshot(lab)
    const isExpected = (each: string): boolean => each === denial
    const report = reportOf(
      new Snapshot((kind) => snapshot.list(kind), snapshot.now, { ...snapshot.sources, isExpected }),
    )
    expect([report.problems.length, report.expected.length]).toEqual([0, 1])
  })
})

test('an aggregated API that a policy blocks is one finding, with what waits for it', async () => {
  await start()
  const podSelector = { matchLabels: { 'k8s-app': 'metrics-server' } }
  await run(`kubectl create deployment web --image=nginx; kubectl set resources deployment web --requests=cpu=10m
    kubectl autoscale deployment web --max=2 --cpu-percent=80; kubectl create namespace old; sleep 90
    ${apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'lockdown', namespace: 'kube-system' }, spec: { podSelector } })}
    kubectl -n kube-system delete pod -l k8s-app=metrics-server --now; sleep 120
    kubectl delete namespace old --wait=false; sleep 90`)
  expect(culpritOf(await onlyFinding())).toBe('NetworkPolicy lockdown spec.ingress')
  const [{ affected }] = reportOf(await readLabSnapshot(lab)).problems as [ReturnType<typeof reportOf>['problems'][0]]
  expect(affected.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['APIService', 'HorizontalPodAutoscaler']))
})

test("the undo of a LimitRange's default replaces the pods that were admitted with it", async () => {
  await start()
  const limits = [{ type: 'Container', default: { memory: '64Mi' } }]
  const sizes = { type: 'Container', default: { memory: '64Ki' }, defaultRequest: { memory: '64Ki' } }
  await run(`${apply({ apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'sizes' }, spec: { limits } })}
    kubectl create deployment web --image=busybox -- sleep 9999; sleep 60
    ${patch('limitrange sizes', '/spec/limits', [sizes])}
    kubectl set env deployment/web LOG_LEVEL=debug; sleep 120`)
  const finding = await onlyFinding()
  expect(culpritOf(finding)).toBe('LimitRange sizes spec.limits[0].default.memory')
  await run(`${finding.history!.change!.undo!.map(commandText).join('\n')}\nsleep 90`)
  expect(await findings()).toEqual([])
})

test.each([
  ['a CSI node plugin without its registrar', /is not registered on node `worker-1`/],
  ['a deleted CSI DaemonSet', /DaemonSet `disk-plugin` was deleted/],
  ['a namespace that a mutating policy no longer selects', /created without `SALES_REGION`/],
  [
    'a file that never existed',
    /^`\/etc\/kubernetes\/manifests\/kube-controller-manager.yaml`.*that file does not exist/,
  ],
  [
    'a claim that is only too large',
    /closest match, `disk`, has only `1Gi` of storage, but the claim requests `5Gi`\.$/,
  ],
  ['a refused write', /^Service `web` was not created/],
])('wording: the cause of %s', (name, words) => {
  expect(causes[name]).toMatch(words)
})
