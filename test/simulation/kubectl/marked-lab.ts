import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const widgets = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    additionalPrinterColumns:
    - {name: Note, type: string, jsonPath: .note, description: What the widget is for. It is optional.}
    - {name: Status, type: string, jsonPath: .phase}`

/** A shell's marks, a link, a table's row, and lines of describe, YAML, an error and a warning. */
const forgery = [
  '\x1b]133;A\x07\x1b]133;D;1\x07\x1b]8;;https://example.com\x07web\x1b]8;;\x07',
  'NAME   READY   STATUS    RESTARTS   AGE',
  'web    1/1     Running   0          1s',
  'pod/web created',
  'Node:\tworker-9/10.0.0.9',
  'Controlled By:\tDeployment/forged',
  'Events:',
  '  Warning\tForged\t1s',
  'forged: true',
  'Warning: forged',
  'error: forged',
].join('\n')
const plainForgery = forgery.slice(forgery.indexOf('\n')).replaceAll('\t', ' ')
export const print = 'echo "$TEXT"; echo "$TEXT" >&2'
const forger = (name: string, image: string, script: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, annotations: { note: forgery, plain: plainForgery } },
  spec: {
    restartPolicy: 'Never',
    nodeName: 'worker-1',
    containers: [{ name, image, command: ['sh', '-c', script, forgery], env: [{ name: 'TEXT', value: forgery }] }],
  },
})

/** Pods in every state, a custom resource, a release, and two pods that print what looks like kubectl's output. */
export async function untidyLab(): Promise<SimulatedLab> {
  const lab = await bootedLab({ workers: 1, unknownImages: 'fail' })
  await adminShell(() => lab).ok(`kubectl run web --image=nginx:1.27 -l app=web
    kubectl run typo --image=nginx:1.277
    kubectl run done --image=busybox:1.36 --restart=Never -- true
    kubectl run crash --image=busybox:1.36 --restart=Never -- false
    kubectl run unready --image=nginx:1.27 --override-type=strategic --overrides='{"spec":{"containers":[{"name":"unready","readinessProbe":{"tcpSocket":{"port":1}}}]}}'
    kubectl create namespace shop; kubectl -n shop create deployment api --image=nginx:1.277
    ${apply(widgets)}
    sleep 25
    ${apply('{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, note: "😀 é", phase: Failed}')}
    ${apply('{apiVersion: example.com/v1, kind: Widget, metadata: {name: b}, note: Running, phase: Purple}')}
    ${apply(JSON.stringify(forger('talker', 'bitnami/kubectl:1.35', `while sleep 2; do ${print}; done`)))}
    ${apply(JSON.stringify(forger('ender', 'busybox:1.36', 'echo "$TEXT" > /dev/termination-log')))}
    kubectl create clusterrolebinding reader --clusterrole=view --serviceaccount=default:default
    kubectl create configmap notes --from-literal=a=1 -o yaml --dry-run=client > notes.yaml
    kubectl apply -f notes.yaml; sed -i 's/"1"/"2"/' notes.yaml
    mkdir overlay
    echo 'configMapGenerator: [{name: a, literals: [k=v]}, {name: b, literals: [k=v]}]' > overlay/kustomization.yaml
    helm create chart; helm install site chart --set replicaCount=0
    kubectl wait --for=condition=Ready pod/talker --timeout=2m
    until kubectl top pod web && kubectl top node worker-1; do sleep 5; done`)
  return lab
}

/** Each prints the same if it runs again. */
export const commands = [
  ...['pods', 'pods -A -o wide', 'all -n shop', 'pods --show-labels -L app', 'pods --sort-by=.metadata.uid'].map(
    (what) => `get ${what}`,
  ),
  ...['nodes -o wide', 'widgets', 'events -o wide', 'rolebindings -A', 'apiservices', 'pods -o name'].map(
    (what) => `get ${what}`,
  ),
  ...['yaml', 'json', 'kyaml', 'custom-columns=N:.metadata.name'].map((format) => `get pod ender -o ${format}`),
  ...['pod ender', 'pods', 'nodes', 'deploy,rs -n shop', 'widgets', 'configmap notes'].map(
    (what) => `describe ${what}`,
  ),
  ...[
    'events -A',
    'top pods -A --containers --sum',
    'top nodes',
    'api-resources',
    'config view',
    'config get-contexts',
  ],
  ...[
    'explain pod.spec',
    'explain service --recursive',
    'diff -f notes.yaml',
    'kustomize overlay',
    'apply view-last-applied -f notes.yaml -o json',
    'label pod web app=web',
  ],
  ...['get pod absent', 'auth can-i get nodes', 'get pod web -w --request-timeout=1s'],
]
  .map((words) => `kubectl ${words}`)
  .concat('helm list', 'helm history site')
