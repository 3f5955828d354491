import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'

export interface RefusalCase {
  /** The lines on which the refusal must stand end in `#!`. */
  readonly text: string
  /** A name or figure that the sentences must have. */
  readonly names: string
  readonly type?: ManifestMistake['type']
  readonly namespace?: string
  readonly object?: number
  readonly isPatch?: boolean
  readonly user?: string
}

const policy = (name: string, resource: string, validations: string): string => `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ${name}}
spec:
  matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [${resource}]}]}
  validations: ${validations}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ${name}}
spec:
  policyName: ${name}
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ruled}}}`

export const refusingScene = `set -e
for name in small full bounded baseline restricted ruled hooked leaving; do kubectl create namespace $name; done
kubectl label namespace baseline pod-security.kubernetes.io/enforce=baseline
kubectl label namespace restricted pod-security.kubernetes.io/enforce=restricted
kubectl create quota tight -n small --hard=requests.memory=1Gi,requests.storage=1Gi,services.nodeports=0
kubectl create quota none -n full --hard=pods=0
kubectl create deployment web --image=nginx --replicas=0
kubectl run solo --image=nginx --env=A=1
kubectl create service nodeport first --tcp=80 --node-port=30080
kubectl create secret generic fixed --from-literal=password=hunter2-old
kubectl patch secret fixed -p '{"immutable":true}'
kubectl apply -f - <<'END'
apiVersion: v1
kind: Service
metadata: {name: pinned}
spec: {clusterIP: 10.96.7.7, ports: [{port: 80}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: held, namespace: leaving, finalizers: [example.com/hold]}
---
apiVersion: v1
kind: LimitRange
metadata: {name: bounds, namespace: bounded}
spec:
  limits:
    - {type: Container, max: {memory: 256Mi}, min: {memory: 16Mi}}
    - {type: PersistentVolumeClaim, max: {storage: 1Gi}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties: {spec: {type: object, properties: {size: {type: integer, maximum: 5}}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: absent}
webhooks:
  - name: absent.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: absent, namespace: hooked}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: hooked}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
${policy('few', 'deployments', `[{expression: "object.spec.replicas <= 5", message: Too many.}, {expression: "!object.spec.?paused.orValue(false)"}]`)}
${policy('never', 'services', '[{expression: "false"}]')}
${policy('telling', 'secrets', `[{expression: "false", messageExpression: "'not ' + object.data.password"}]`)}
END
kubectl delete namespace leaving --wait=false`

const head = (kind: string, name: string, marked?: 'kind' | 'name'): string =>
  `apiVersion: ${{ Deployment: 'apps/v1', Widget: 'example.com/v1' }[kind] ?? 'v1'}
kind: ${kind}${marked === 'kind' ? ' #!' : ''}
metadata:
  name: ${name}${marked === 'name' ? ' #!' : ''}
`

/** A pod whose first container is fine in every namespace. `second` continues its second container. */
const pod = (second: string, spec = '', marked?: 'kind'): string => `${head('Pod', 'two', marked)}spec:
${spec}  containers:
    - name: first
      image: nginx
      resources: {limits: {memory: 64Mi}}
      securityContext:
        allowPrivilegeEscalation: false
        runAsNonRoot: true
        capabilities: {drop: [ALL]}
        seccompProfile: {type: RuntimeDefault}
    - name: second${second}
      image: nginx
`

export const deployment = (name: string, spec: string, container = ''): string => `${head('Deployment', name)}spec:
  ${spec}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: nginx
          image: nginx
${container && `          ${container}\n`}`

const claim = `${head('PersistentVolumeClaim', 'data')}spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi #!
`
const configMap = head('ConfigMap', 'fine')

export const refusalCases: Readonly<Record<string, RefusalCase>> = {
  'a negative count': { text: deployment('web', 'replicas: -1 #!'), isPatch: true, type: 'invalid', names: '-1' },
  'two invalid fields': {
    text: deployment('new', 'replicas: -1 #!', 'ports: [{containerPort: 80800}] #!'),
    type: 'invalid',
    names: '80800',
  },
  'an unknown field in a patch': {
    text: deployment('web', 'replicas: 0', 'imagePulPolicy: Always #!'),
    isPatch: true,
    type: 'unknown-field',
    names: 'imagePullPolicy',
  },
  'a word for a number': {
    text: deployment('web', 'replicas: three #!'),
    isPatch: true,
    type: 'wrong-type',
    names: 'replicas',
  },
  'a number for a string': {
    text: deployment('new', 'replicas: 0', 'env: [{name: A, value: 5}] #!'),
    type: 'wrong-type',
    names: '"5"',
  },
  'a number in a Secret': {
    text: `${head('Secret', 'a')}stringData: {pin: 90210471} #!\n`,
    type: 'wrong-type',
    names: 'stringData.pin',
  },
  'a wrong unit': {
    text: deployment('web', 'replicas: 0', 'resources: {limits: {memory: 128MB}} #!'),
    isPatch: true,
    type: 'wrong-type',
    names: '128MB',
  },
  "a custom resource's bound": { text: `${head('Widget', 'a')}spec:\n  size: 9 #!\n`, type: 'invalid', names: '5' },
  'a changed selector': {
    text: deployment('web', 'replicas: 0')
      .replace('matchLabels: {app: web}', 'matchLabels:\n      app: new #!')
      .replace('{app: web}', '{app: new}'),
    isPatch: true,
    type: 'immutable',
    names: 'spec.selector.matchLabels.app',
  },
  "a pod's changed variable": {
    text: `${head('Pod', 'solo')}spec:\n  containers:\n    - name: solo\n      image: httpd\n      env:\n        - name: A\n          value: "2" #!\n`,
    isPatch: true,
    type: 'immutable',
    names: 'env[0].value',
  },
  'an immutable Secret': {
    text: `${head('Secret', 'fixed')}data: {password: hunter2hunter2AA} #!\n`,
    isPatch: true,
    type: 'immutable',
    names: 'fixed',
  },
  'a request above the quota': {
    text: pod('\n      resources:\n        requests:\n          cpu: 1\n          memory: 2Gi #!'),
    namespace: 'small',
    names: '1Gi',
  },
  'a limit that becomes a request above the quota': {
    text: pod('\n      resources:\n        limits:\n          memory: 2Gi #!'),
    namespace: 'small',
    names: 'tight',
  },
  'a request that the quota needs': { text: pod(' #!'), namespace: 'small', names: 'resources.requests.memory' },
  'one pod too many': { text: pod('', '', 'kind'), namespace: 'full', names: '`pods`' },
  'a claim above the quota': { text: claim, namespace: 'small', names: 'requests.storage' },
  'a node port above the quota': {
    text: `${head('Service', 'a')}spec:\n  ports: [{port: 80}]\n  type: NodePort #!\n`,
    namespace: 'small',
    names: 'services.nodeports',
  },
  'a limit above the LimitRange': {
    text: pod(
      '\n      resources:\n        limits:\n          memory: 1Gi #!\n        requests:\n          memory: 1Mi #!',
    ),
    namespace: 'bounded',
    names: '256Mi',
  },
  'a claim above the LimitRange': { text: claim, namespace: 'bounded', names: 'bounds' },
  'a privileged container': {
    text: pod('\n      securityContext:\n        privileged: true #!'),
    namespace: 'baseline',
    names: 'securityContext.privileged',
  },
  'several things of the host': {
    text: pod(
      '\n      ports:\n        - containerPort: 80\n        - {containerPort: 81, hostPort: 81} #!\n      securityContext:\n        capabilities:\n          add:\n            - CHOWN\n            - SYS_ADMIN #!',
      '  hostPID: true #!\n  volumes:\n    - {name: a, emptyDir: {}}\n    - name: b\n      hostPath: {path: /} #!\n',
    ),
    namespace: 'baseline',
    names: 'hostPID',
  },
  'missing restrictions': {
    text: pod('\n      securityContext: #!\n        runAsUser: 0 #!\n        runAsNonRoot: true'),
    namespace: 'restricted',
    names: '`securityContext.allowPrivilegeEscalation` to `false`',
  },
  'a missing ServiceAccount': { text: pod('', '  serviceAccountName: defualt #!\n'), names: '`default`?' },
  'a missing PriorityClass': { text: pod('', '  priorityClassName: gold #!\n'), names: 'gold' },
  'a missing namespace': { text: `${configMap}  namespace: smal #!\n`, names: '`small`' },
  'a missing current namespace': { text: head('ConfigMap', 'a', 'name'), namespace: 'gone', names: 'gone' },
  'a namespace that is being deleted': { text: `${configMap}  namespace: leaving #!\n`, names: 'leaving' },
  'a taken node port': {
    text: `${head('Service', 'a')}spec:\n  type: NodePort\n  ports:\n    - {name: a, port: 80}\n    - name: b\n      port: 81\n      nodePort: 30080 #!\n`,
    names: '`first`',
  },
  'a taken cluster IP': {
    text: `${head('Service', 'a')}spec:\n  ports: [{port: 80}]\n  clusterIP: 10.96.7.7 #!\n`,
    names: '`pinned`',
  },
  "a policy's expression": { text: deployment('a', 'paused: true #!'), namespace: 'ruled', names: 'few' },
  "a policy's own message": { text: deployment('a', 'replicas: 9 #!'), namespace: 'ruled', names: 'Too many' },
  'a policy that names no field': {
    text: `${head('Service', 'a', 'kind')}spec: {ports: [{port: 80}]}\n`,
    namespace: 'ruled',
    names: 'never',
  },
  "a policy that repeats a Secret's value": {
    text: `${head('Secret', 'a', 'kind')}data: {password: hunter2hunter2AA}\n`,
    namespace: 'ruled',
    names: 'telling',
  },
  'a webhook that does not answer': {
    text: head('Secret', 'a', 'kind'),
    namespace: 'hooked',
    names: 'absent.example.com',
  },
  'a user without a role': { text: head('ConfigMap', 'a', 'kind'), user: 'jane', names: 'jane' },
  'a name that is taken': { text: head('Secret', 'fixed', 'name'), names: 'fixed' },
  'an old copy': { text: `${head('Deployment', 'web')}  resourceVersion: "1" #!\n`, isPatch: true, names: 'web' },
  'the second object, after an empty document': {
    text: `${configMap}---\n# Nothing\n---\n${configMap}  namespace: gone #!\n`,
    object: 1,
    names: 'gone',
  },
  "a list's item": {
    text: `apiVersion: v1\nkind: List\nitems:\n  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n  - {apiVersion: v1, kind: ConfigMap, metadata: {name: B}} #!\n`,
    object: 1,
    type: 'invalid',
    names: '`b`',
  },
}
