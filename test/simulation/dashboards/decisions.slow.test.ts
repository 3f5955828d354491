import { beforeAll, describe, expect, test } from 'vitest'
import type { DecisionEvent } from '../../../main/api/machinery/component-record.ts'
import { standardSpec, type ClusterSpec, haSpec } from '../../../main/cluster/spec/spec.ts'
import type { ComponentDecision, DecisionType } from '../../../preload/contract/topics/decisions.ts'
import { naming } from '../../support/facts.ts'
import { healthLab } from '../diagnosis/component-health-lab.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import type { Pod } from '../../../main/api/generated/types.ts'
import { preemptionOf, whyThisNode } from '../../../renderer/objects/answers/pending/placement.ts'
import { unmarked } from '../../../main/text/marked-text.ts'

/**
 * `object`, `awaits` and `others` are patterns for the keys. `values` are the names and figures in the two clauses, and
 * `words` is for what only the clauses tell. Only the tests of wording read it.
 */
type Expected = [
  type: DecisionType,
  object: string,
  values: readonly (string | number)[],
  more?: { awaits?: string; others?: string; isFault?: boolean; words?: RegExp },
]

function decisionLab(spec: ClusterSpec) {
  const lab = healthLab(spec)
  const { kernel } = lab.cluster
  const seen: (ComponentDecision & { spanId: number })[] = []
  kernel.trace.onEvent((spanId, event) => {
    if (event.name === 'component-decision') seen.push({ ...(event as DecisionEvent).decision, spanId })
  })
  const line = ({ type, object, saw, action, awaits = [], others = [], isFault }: ComponentDecision): string =>
    `${type} ${object}: ${saw}, so it ${action} [${awaits}] [${others}]${isFault ? ' fault' : ''}`
  const clausesOf = ({ saw, action }: ComponentDecision): string => unmarked(`${saw}, so it ${action}`)
  const worded: { words: RegExp; clauses: string[] }[] = []
  const check = (expected: readonly Expected[]): void => {
    const is = (pattern: string, text: string): boolean => new RegExp(`^${pattern}$`).test(text)
    const matching = ([type, object, values, { awaits = '', others = '.*', isFault = false } = {}]: Expected) =>
      seen.filter(
        (each) =>
          each.type === type &&
          is(object, each.object) &&
          (values.length === 0 || naming(...values).test(clausesOf(each))) &&
          is(awaits, (each.awaits ?? []).join(' ')) &&
          is(others, (each.others ?? []).join(' ')) &&
          (each.isFault ?? false) === isFault,
      )
    expect(expected.filter(([, , values, more]) => values.length === 0 && !more?.words)).toEqual([])
    for (const each of expected)
      if (each[3]?.words) worded.push({ words: each[3].words, clauses: matching(each).map(clausesOf) })
    const missing = expected.filter((each) => matching(each).length === 0)
    expect(missing, [...new Set(seen.map(line))].join('\n')).toEqual([])
  }
  /** Of the decisions that were checked so far. */
  const checkWording = (): void => {
    expect(worded).not.toEqual([])
    expect(worded.filter(({ words, clauses }) => !clauses.some((each) => words.test(each)))).toEqual([])
  }
  return { lab, cluster: lab.cluster, seen, check, checkWording, ...adminShell(() => lab) }
}

const container = (more = ''): string => `containers: [{name: a, image: nginx, ${more}}]`
const shell = (script: string): string => `containers: [{name: a, image: busybox, command: [sh, -c, "${script}"]}]`
const pod = (name: string, spec: string): string =>
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}`)
const workload = (kind: string, name: string, more = '', spec = container()): string =>
  apply(`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${more} selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {${spec}}}}}`)
const job = (name: string, more: string, script: string): string =>
  apply(
    `{apiVersion: batch/v1, kind: Job, metadata: {name: ${name}}, spec: {${more} template: {spec: {restartPolicy: Never, ${shell(script)}}}}}`,
  )
const claimSpec = (more = ''): string =>
  `spec: {${more} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`
const claims = `volumeClaimTemplates: [{metadata: {name: data}, ${claimSpec()}}],`
const claim = (name: string, more: string): string =>
  apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, ${claimSpec(more)}}`)
const usesClaim = (name: string): string =>
  `volumes: [{name: v, persistentVolumeClaim: {claimName: ${name}}}], ${container('volumeMounts: [{name: v, mountPath: /v}]')}`
const onWorker = (more: string): string =>
  `${more} nodeSelector: {kubernetes.io/hostname: worker-1}, ${container('resources: {requests: {cpu: 3}}')}`
const tolerates = (more: string): string =>
  `nodeName: worker-2, tolerations: [{key: a, operator: Exists, effect: NoExecute${more}}], ${container()}`
const fault = { isFault: true }

/** Each script runs in the namespace `n`, which is deleted afterwards. */
const cases: [name: string, script: string, expected: Expected[]][] = [
  [
    'a Deployment with a bad tag, and its undo',
    `${workload('Deployment', 'web', 'replicas: 3, progressDeadlineSeconds: 30,')} sleep 20
    kubectl set image deployment/web a=nginx:nope; sleep 40; kubectl rollout undo deployment/web; sleep 10`,
    [
      [
        'keeps',
        'Deployment/n/web',
        [1, 0, 3, 1, 4, 3],
        { words: /1 new pod is not .*\(0\) requires 3 .*\(1\) allows 4 .*keeps 3 old pods/ },
      ],
      ['waits', 'Pod/n/web-.*', ['nginx:nope'], { words: /nginx:nope .* no such image or tag/, ...fault }],
      ['gives-up', 'Deployment/n/web', ['30 s'], fault],
      ['reuses', 'Deployment/n/web', ['revision 1'], { others: 'ReplicaSet/n/web-\\w+' }],
      ['keeps', 'Deployment/n/web', [0], { others: 'ReplicaSet/n/web-\\w+' }],
    ],
  ],
  [
    'a paused Deployment, and Recreate',
    `${workload('Deployment', 'web', 'strategy: {type: Recreate},')} sleep 10; kubectl rollout pause deployment/web
    kubectl set env deployment/web A=b; sleep 1; kubectl rollout resume deployment/web; sleep 10`,
    [
      ['waits', 'Deployment/n/web', ['paused'], { words: /paused.*new pod template/, awaits: 'Deployment/n/web' }],
      ['waits', 'Deployment/n/web', ['Recreate'], { awaits: 'Pod/n/web-.*' }],
    ],
  ],
  [
    'admission refuses what controllers create',
    `kubectl create quota size --hard=pods=0,persistentvolumeclaims=0; sleep 1
    ${workload('ReplicaSet', 'web')}${workload('StatefulSet', 'db', claims)}
    ${workload('DaemonSet', 'agent', '', `serviceAccountName: robot, ${container()}`)} sleep 2
    kubectl label namespace n pod-security.kubernetes.io/enforce=restricted; ${job('once', '', 'true')} sleep 2`,
    [
      [
        'waits',
        'ReplicaSet/n/web',
        ['pods=0', 'pods=0', 'pods=1'],
        { words: /limit pods=0, used pods=0, needed pods=1/, awaits: 'ResourceQuota/n/size', ...fault },
      ],
      ['waits', 'StatefulSet/n/db', ['PersistentVolumeClaim'], { awaits: 'ResourceQuota/n/size', ...fault }],
      [
        'waits',
        'DaemonSet/n/agent',
        ['robot'],
        { words: /robot does not exist/, awaits: 'ServiceAccount/n/robot', ...fault },
      ],
      ['waits', 'Job/n/once', ['restricted'], { awaits: 'Namespace//n', ...fault }],
    ],
  ],
  [
    'a StatefulSet goes up, down and up',
    `${workload('StatefulSet', 'db', `replicas: 3, ${claims}`)} kubectl rollout status statefulset/db
    kubectl scale statefulset db --replicas=1; sleep 10; kubectl scale statefulset db --replicas=2; sleep 10
    kubectl patch statefulset db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}'
    kubectl set env statefulset/db A=b; sleep 15
    kubectl patch statefulset db -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'; sleep 1
    kubectl delete statefulset db; sleep 1`,
    [
      [
        'waits',
        'StatefulSet/n/db',
        ['db-0', 'Ready', 'db-1'],
        { words: /db-0`? is not Ready.*creates Pod `?db-1/, awaits: 'Pod/n/db-0' },
      ],
      [
        'waits',
        'StatefulSet/n/db',
        ['db-2', 'db-1'],
        { words: /db-2`? is still Terminating.*deletes Pod `?db-1/, awaits: 'Pod/n/db-2' },
      ],
      ['keeps', 'StatefulSet/n/db', ['whenScaled'], { others: 'PersistentVolumeClaim/n/data-db-2' }],
      ['reuses', 'StatefulSet/n/db', ['db-1'], { others: 'PersistentVolumeClaim/n/data-db-1' }],
      ['keeps', 'StatefulSet/n/db', ['partition', 1], { others: 'Pod/n/db-0' }],
      ['waits', 'StatefulSet/n/db', ['OnDelete'], { awaits: 'Pod/n/db-0' }],
      ['keeps', 'StatefulSet/n/db', ['whenDeleted', 'data-db-0', 'data-db-1', 'data-db-2']],
    ],
  ],
  [
    'pods that cannot start or stay up',
    `kubectl create secret generic login --from-literal=user=ada
    ${pod('files', `volumes: [{name: v, configMap: {name: settings}}], ${container('volumeMounts: [{name: v, mountPath: /v}]')}`)}
    ${pod('key', container('env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: password}}}]'))}
    ${pod('init', `initContainers: [{name: prepare, image: busybox, command: [sleep, "2"]}], ${container()}`)}
    ${pod('probe', container('readinessProbe: {httpGet: {path: /nope, port: 80}, periodSeconds: 2}'))}
    ${pod('crash', shell('exit 3'))}${pod('never', `restartPolicy: Never, ${shell('exit 4')}`)} sleep 30`,
    [
      ['waits', 'Pod/n/files', ['v', 'ConfigMap settings'], { awaits: 'ConfigMap/n/settings', ...fault }],
      ['waits', 'Pod/n/key', ['password'], { awaits: 'Secret/n/login', ...fault }],
      ['waits', 'Pod/n/init', ['prepare']],
      ['waits', 'Pod/n/probe', ['readiness probe'], { words: /has not passed yet/ }],
      ['waits', 'Pod/n/probe', [404], fault],
      ['acts', 'Pod/n/crash', [3, 'Always'], fault],
      ['waits', 'Pod/n/crash', ['10 s'], fault],
      ['gives-up', 'Pod/n/never', [4, 'Never'], fault],
    ],
  ],
  [
    'Jobs',
    `${job('fails', 'backoffLimit: 1,', 'exit 1')}${job('works', '', 'true')}${job('later', 'suspend: true,', 'true')} sleep 40`,
    [
      ['waits', 'Job/n/fails', [1, '10 s']],
      ['gives-up', 'Job/n/fails', ['backoffLimit', 1], fault],
      ['keeps', 'Pod/n/works-.*', ['Never'], { words: /without an error.*Never/ }],
      ['keeps', 'Job/n/works', [1], { others: 'Pod/n/works-.*' }],
      ['waits', 'Job/n/later', ['suspended'], { awaits: 'Job/n/later' }],
    ],
  ],
  [
    'the scheduler leaves pods Pending, and preempts',
    `kubectl create priorityclass high --value=1000; ${pod('humble', onWorker(''))} sleep 5
    ${pod('second', onWorker(''))}${pod('picky', `nodeSelector: {disk: ssd}, ${container()}`)}
    ${pod('gated', `schedulingGates: [{name: example.com/ok}], ${container()}`)}${pod('stored', usesClaim('none'))} sleep 2
    ${pod('urgent', onWorker('priorityClassName: high,'))} sleep 10`,
    [
      [
        'waits',
        'Pod/n/second',
        ['worker-1', 3, 'CPUs'],
        {
          words: /On worker-1, the pod requests 3 CPUs, but at most \d+m is free/,
          awaits: 'Node//\\* .*Pod/n/humble.*',
          ...fault,
        },
      ],
      ['waits', 'Pod/n/picky', ['disk=ssd', 'control-plane taint'], { awaits: 'Node//\\*', ...fault }],
      ['waits', 'Pod/n/second', [], { words: /reserved for a pod that preempted/, awaits: '.*', ...fault }],
      ['waits', 'Pod/n/gated', ['example.com/ok'], { awaits: 'Pod/n/gated' }],
      ['waits', 'Pod/n/stored', ['"none" not found'], { awaits: 'PersistentVolumeClaim/n/none' }],
      ['waits', 'Pod/n/urgent', [1000, 'humble', 0], { awaits: 'Pod/n/humble', others: 'Pod/n/humble' }],
    ],
  ],
  [
    'taints, and a DaemonSet',
    `${pod('brief', tolerates(', tolerationSeconds: 60'))}${pod('stays', tolerates(''))}
    ${workload('DaemonSet', 'agent')} sleep 5; kubectl set image daemonset/agent a=nginx:nope; sleep 5
    kubectl taint node worker-2 a=b:NoExecute; sleep 2; kubectl taint node worker-2 a-`,
    [
      ['waits', 'Pod/n/brief', ['60 s'], { awaits: 'Node//worker-2' }],
      ['keeps', 'Pod/n/stays', [], { words: /without a time limit/ }],
      [
        'waits',
        'DaemonSet/n/agent',
        ['controlplane', 'node-role.kubernetes.io/control-plane'],
        { awaits: 'Node//controlplane' },
      ],
      ['waits', 'DaemonSet/n/agent', ['maxUnavailable', 1], { words: /is not Ready/, awaits: 'Pod/n/agent-\\w+' }],
    ],
  ],
  [
    'CronJobs and autoscalers',
    `kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 999
    kubectl patch cronjob tick -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
    ${workload('Deployment', 'bare')}${workload('Deployment', 'idle', 'replicas: 2,', container('resources: {requests: {cpu: 100m}}'))}
    for name in bare idle; do kubectl autoscale deployment $name --max=3 --cpu=50%; done; sleep 125
    kubectl patch cronjob tick -p '{"spec":{"suspend":true}}'; sleep 1`,
    [
      ['waits', 'CronJob/n/tick', ['Forbid'], { awaits: 'Job/n/tick-\\d+' }],
      ['waits', 'CronJob/n/tick', ['suspended'], { awaits: 'CronJob/n/tick' }],
      ['waits', 'HorizontalPodAutoscaler/n/bare', [], { words: /no request/, awaits: 'Deployment/n/bare', ...fault }],
      ['waits', 'HorizontalPodAutoscaler/n/idle', ['stabilization window', '300 s', 2]],
    ],
  ],
  [
    'deletions that wait or keep',
    `${workload('ReplicaSet', 'one')}${workload('ReplicaSet', 'two')} sleep 5
    kubectl delete rs one --cascade=orphan; kubectl delete rs two --cascade=foreground
    kubectl create configmap held; kubectl patch configmap held -p '{"metadata":{"finalizers":["example.com/hold"]}}'
    kubectl delete namespace n --wait=false; sleep 45; kubectl patch configmap held -p '{"metadata":{"finalizers":null}}'`,
    [
      ['keeps', 'ReplicaSet/n/one', ['Orphan'], { others: 'Pod/n/one-\\w+' }],
      ['waits', 'ReplicaSet/n/two', ['foreground'], { awaits: 'Pod/n/two-\\w+' }],
      ['waits', 'Namespace//n', ['example.com/hold'], { awaits: 'ConfigMap/n/held' }],
    ],
  ],
  [
    'claims and volumes',
    `${claim('late', '')}${claim('odd', 'storageClassName: fast,')}${claim('data', 'storageClassName: "",')} sleep 1
    ${apply('{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/disk}}}')}
    ${pod('app', usesClaim('data'))} sleep 25; kubectl delete pvc data --wait=false; sleep 1; kubectl delete pod app; sleep 2`,
    [
      ['waits', 'PersistentVolumeClaim/n/late', ['WaitForFirstConsumer'], { awaits: 'Pod/n/\\*' }],
      [
        'waits',
        'PersistentVolumeClaim/n/odd',
        ['fast'],
        { words: /fast does not exist/, awaits: 'PersistentVolume//\\* StorageClass//fast', ...fault },
      ],
      ['waits', 'PersistentVolumeClaim/n/data', ['1Gi', 'ReadWriteOnce'], { awaits: 'PersistentVolume//\\*' }],
      ['waits', 'PersistentVolumeClaim/n/data', [], { words: /still used/, awaits: 'Pod/n/app' }],
      ['keeps', 'PersistentVolume//disk', ['Retain']],
    ],
  ],
  [
    'Services, policies, budgets and quotas',
    `${workload('Deployment', 'web', '', container('readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 5}'))}
    kubectl expose deployment web --port=80; kubectl create service clusterip lost --tcp=80
    ${apply('{apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {ports: [{port: 80}]}}')} sleep 20
    ${apply('{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}')}
    kubectl create pdb web --selector=app=web --min-available=1; kubectl create quota size --hard=pods=0; sleep 2
    kubectl delete networkpolicy deny; sleep 1`,
    [
      [
        'waits',
        'Service/n/web',
        ['Ready'],
        { words: /not Ready.*out of the Service’s traffic/, awaits: 'Pod/n/web-.*' },
      ],
      ['waits', 'Service/n/lost', ['app=lost'], { words: /\(app=lost\) matches no pod/, awaits: 'Pod/n/\\*' }],
      ['acts', 'Service/n/lost', [], { words: /rejects connections/ }],
      ['keeps', 'Service/n/manual', ['selector'], { words: /no selector/ }],
      ['acts', 'NetworkPolicy/n/deny', [], { words: /blocks .* incoming/, others: 'Pod/n/web-.*' }],
      ['acts', 'NetworkPolicy/n/deny', [], { words: /is gone/, others: 'Pod/n/web-.*' }],
      ['acts', 'PodDisruptionBudget/n/web', [1, 1]],
      ['keeps', 'ResourceQuota/n/size', [1, 'pods', 0]],
    ],
  ],
  [
    'Helm',
    `cd /tmp; helm create shop; cd shop; rm -r templates/tests
    cat > templates/extra.yaml <<'EOF'
{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, annotations: {helm.sh/resource-policy: keep}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: migrate, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}},
  spec: {restartPolicy: Never, ${shell('true')}}}
EOF
    helm install shop . --wait --set replicaCount=2
    helm upgrade shop . --reuse-values --set image.tag=nope --rollback-on-failure --timeout 10s || helm uninstall shop`,
    [
      ['waits', 'Pod/n/migrate', ['pre-install'], { awaits: 'Pod/n/migrate' }],
      ['acts', 'Pod/n/migrate', ['hook-succeeded']],
      [
        'waits',
        'Secret/n/sh.helm.release.v1.shop.v1',
        ['Deployment shop'],
        { words: /Deployment shop is not ready/, awaits: 'Deployment/n/shop' },
      ],
      ['reuses', 'Secret/n/sh.helm.release.v1.shop.v1', ['--reuse-values']],
      [
        'gives-up',
        'Secret/n/sh.helm.release.v1.shop.v2',
        ['revision 1'],
        { words: /rolls back to revision 1/, ...fault },
      ],
      ['keeps', 'ConfigMap/n/kept', ['resource-policy']],
    ],
  ],
  [
    'CoreDNS reloads',
    `kubectl -n kube-system get configmap coredns -o yaml | sed 's/ttl 30/ttl 20/' | kubectl replace -f -; sleep 140`,
    [['acts', 'Pod/kube-system/coredns-.*', [], { words: /reloads/, others: 'ConfigMap/kube-system/coredns' }]],
  ],
]

runInSequence()
describe('one control plane', () => {
  const spec = standardSpec('test', 1, 2)
  const { lab, cluster, seen, check, checkWording, ok } = decisionLab(spec)
  const inNamespace = async (script: string): Promise<void> => {
    await ok(`kubectl delete namespace n --ignore-not-found; kubectl create namespace n
      kubectl config set-context --current --namespace=n; sleep 2`)
    seen.length = 0
    await ok(script)
  }
  beforeAll(() => cluster.kernel.runFor(30_000))

  test('a plain Deployment needs no decision', async () => {
    await inNamespace(
      'kubectl create deployment web --image=nginx --replicas=2; sleep 20; kubectl scale deployment web --replicas=1; sleep 5',
    )
    expect(seen).toEqual([])
  })

  test.each(cases)('%s', async (_, script, expected) => {
    await inNamespace(script)
    check(expected)
  })

  test('a changed Secret reaches files and not variables, in the trace of the change', async () => {
    await inNamespace(`kubectl create secret generic login --from-literal=password=first-value
      ${pod('app', `volumes: [{name: v, secret: {secretName: login}}], ${container('volumeMounts: [{name: v, mountPath: /v}], envFrom: [{secretRef: {name: login}}]')}`)}
      sleep 10; kubectl patch secret login -p '{"stringData":{"password":"second-value"}}'; sleep 95`)
    check([
      ['acts', 'Pod/n/app', ['volume v'], { words: /rewrites .* volume v/, others: 'Secret/n/login' }],
      ['keeps', 'Pod/n/app', [], { words: /old values/, others: 'Secret/n/login' }],
    ])
    expect(seen.map(({ spanId }) => cluster.kernel.trace.userRoot(spanId) !== undefined)).toEqual([true, true])
    expect(JSON.stringify(seen)).not.toContain('-value')
  })

  test('“Why this node?” names the pod that was preempted', async () => {
    await inNamespace(`kubectl create priorityclass top --value=2000; ${pod('humble', onWorker(''))} sleep 5
      ${pod('urgent', onWorker('priorityClassName: top,'))} sleep 10`)
    const urgent = JSON.parse(await ok('kubectl get pod urgent -o json')) as Pod
    const decisions = cluster.machines.get('controlplane')!.process('kube-scheduler')!.view('decisions')!
    const decision = decisions.find(({ uid }) => uid === urgent.metadata.uid)
    const preemption = preemptionOf(decisions, urgent.metadata.uid)
    expect(whyThisNode(urgent, { decision, preemption, trial: undefined }).verdict).toMatch(
      naming('preempted', 'humble'),
    )
  })

  test('add-ons say what they serve, and what they wait for', async () => {
    const addons = addonsOf(lab, spec)
    for (const name of ['load-balancer', 'ingress', 'gateway-api'] as const) await enableAddon(lab, addons, name)
    const gatewayApi = 'apiVersion: gateway.networking.k8s.io/v1'
    await inNamespace(`kubectl create service loadbalancer web --tcp=80
      kubectl create ingress own --class=nginx --rule=shop.test/=web:80; kubectl create ingress other --class=x --rule=a.test/=web:80
      ${apply(`{${gatewayApi}, kind: Gateway, metadata: {name: edge}, spec: {gatewayClassName: orrery, listeners: [{name: http, port: 80, protocol: HTTP}]}}`)}
      ${apply(`{${gatewayApi}, kind: HTTPRoute, metadata: {name: shop}, spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: none, port: 80}]}]}}`)}
      sleep 10`)
    check([
      [
        'acts',
        'Service/n/web',
        [],
        { words: /assigns [\d.]+ to the Service/, others: 'IPAddressPool/metallb-system/.+' },
      ],
      ['acts', 'Ingress/n/own', ['shop.test/', 'Service web']],
      ['waits', 'Ingress/n/other', ['x'], { awaits: 'Ingress/n/other IngressClass//x' }],
      ['acts', 'Gateway/n/edge', [], { words: /listen/ }],
      ['waits', 'HTTPRoute/n/shop', ['ResolvedRefs', 'False'], { awaits: 'HTTPRoute/n/shop Service/n/\\*', ...fault }],
    ])
  })

  test('the eviction rate holds back the second failed node', async () => {
    await inNamespace('true')
    const workers = ['worker-1', 'worker-2']
    for (const machine of workers) await ok('systemctl stop kubelet', machine)
    await cluster.kernel.runFor(60_000)
    for (const machine of workers) await ok('systemctl start kubelet; sleep 5', machine)
    check([['waits', 'Node//worker-\\d', [], { words: /eviction rate/ }]])
  })

  test('a kubelet outlasts its restart and the API server', async () => {
    await inNamespace('true')
    await ok('systemctl restart kubelet; sleep 15', 'worker-1')
    cluster.fault({ type: 'powerOff', machine: 'controlplane' })
    await cluster.kernel.runFor(40_000)
    check([
      ['reuses', 'Node//worker-1', [], { words: /without a restart/, others: '.*Pod/kube-system/kube-proxy-.*' }],
      ['keeps', 'Node//worker-2', [], { words: /keeps running the pods/ }],
    ])
  })

  test('wording: what only the clauses tell', checkWording)
})

describe('three control planes', () => {
  const { cluster, seen, check, checkWording, ok } = decisionLab(haSpec('test', 1, 0))

  test('elect leaders, until the majority is lost', async () => {
    await cluster.kernel.runFor(30_000)
    const powerOff = async (machine: string): Promise<void> => {
      cluster.fault({ type: 'powerOff', machine })
      await cluster.kernel.runFor(30_000)
    }
    const holder = await ok('kubectl -n kube-system get lease kube-scheduler -o jsonpath={.spec.holderIdentity}')
    const first = holder.split('_')[0]!
    await ok('pkill -STOP kube-scheduler; sleep 30', first)
    check([
      ['elected', 'Lease/kube-system/kube-scheduler', ['15 s'], { words: /expired.*15 s/, others: `Node//${first}` }],
    ])

    const leader = (): string =>
      seen.findLast(({ type, actor }) => type === 'elected' && actor === 'etcd')!.object.slice(6)
    await ok('pkill -STOP etcd; sleep 5; pkill -CONT etcd; sleep 5', first)
    const former = leader()
    await powerOff(former)
    const next = leader()
    await powerOff(next)
    check([
      [
        'elected',
        `Node//${next}`,
        [2, 3, 'quorum', 'term'],
        { words: /2 of 3 votes, which is a majority \(quorum\).*term \d+/, others: `Node//${former}` },
      ],
      ['keeps', `Node//${next}`, [2, 3], { others: `Node//${former}` }],
      ['waits', 'Node//.*', [1, 3], { awaits: 'Node//\\S+ Node//\\S+', ...fault }],
    ])
  })

  test('wording: what only the clauses tell', checkWording)
})
