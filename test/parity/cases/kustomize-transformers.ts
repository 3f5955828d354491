import { bare, type ParityCase } from '../parity-case.ts'

const objects = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {tier: front}}
spec:
  replicas: 1
  template:
    spec:
      containers:
      - {name: web, image: "nginx:1", args: [--host=HOST], env: [{name: PORT, value: "0"}]}
      - {name: web-log, image: "busybox:1"}
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: system}
spec: {ports: [{name: http, port: 80}], selector: {app: web}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: values, annotations: {config.kubernetes.io/local-config: "true"}}
data: {count: "3", image: "app:2.10"}
---
apiVersion: example.com/v1
kind: Probe
metadata: {name: check}
spec: {image: "nginx:1", job: check, url: $(API), services: [api], refs: [{name: api, namespace: system}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks: [{name: a.example.com, clientConfig: {service: {name: api, namespace: system}}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: read}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: other}]
`

/** `more.yaml` is in the base and in the overlay. */
function build(name: string, overlay: string, more = '', base = ''): ParityCase {
  const files = {
    'base/kustomization.yaml': `resources: [all.yaml]\n${base}`,
    'base/all.yaml': objects,
    'base/more.yaml': more,
    'top/kustomization.yaml': `resources: [../base]\n${overlay}`,
    'top/more.yaml': more,
  }
  return { name, files, steps: [bare('kustomize $FILES/top')] }
}

const builtIn = (kind: string, fields: string): string =>
  `apiVersion: builtin\nkind: ${kind}Transformer\nmetadata: {name: t, namespace: prod}\n${fields}\n`
const containers = 'spec.template.spec.containers'
const failing = (name: string, source: string, path = 'spec.replicas'): ParityCase =>
  build(name, `replacements: [{source: {${source}}, targets: [{select: {name: web}, fieldPaths: [${path}]}]}]`)

export const transformerCases: readonly ParityCase[] = [
  build(
    'replacements',
    `namePrefix: a-
replacements:
- path: more.yaml
- source: {kind: Service, name: api, fieldPath: "spec.ports.[name=http].port"}
  targets:
  - {select: {labelSelector: tier=front}, fieldPaths: ["${containers}.*.env.[name=PORT].value"]}
  - select: {kind: Deployment}
    fieldPaths: ["${containers}.1.env.[name=NEW].value", "metadata.annotations.[example.com/port]"]
    options: {create: true}
- source: {kind: Service}
  targets:
  - {select: {name: web}, fieldPaths: [${containers}.0.args.0], options: {delimiter: "=", index: 1}}
  - {select: {kind: Probe}, fieldPaths: [spec.job], options: {delimiter: ., index: -1}}
  - {select: {kind: Probe}, fieldPaths: [spec.url], options: {delimiter: /, index: 9}}
- source: {kind: Service, fieldPath: spec.selector}
  targets: [{select: {}, reject: [{name: api}, {labelSelector: tier}], fieldPaths: [metadata.labels], options: {create: true}}]
`,
    `- source: {name: values, fieldPath: data.count}
  targets: [{select: {name: web}, fieldPaths: [spec.replicas]}]
- source: {name: values, fieldPath: data.image, options: {delimiter: ":", index: 1}}
  targets: [{select: {name: web}, fieldPaths: ["${containers}.[name=web].image"], options: {delimiter: ":", index: 1}}]
`,
  ),
  failing('replacements without a source', 'kind: Secret, fieldPath: data.a'),
  failing('replacements with several sources', 'version: v1'),
  failing('replacements from a missing field', 'name: api, fieldPath: spec.none'),
  failing('replacements into a missing field', 'name: api', 'spec.none'),
  build(
    'built-in transformers',
    `transformers: [more.yaml, ${JSON.stringify(builtIn('Suffix', 'suffix: -z\nfieldSpecs: [{kind: Service, path: metadata/name}]'))}]`,
    [
      builtIn('PrefixSuffix', 'prefix: a-\nsuffix: -b\nfieldSpecs: [{path: metadata/name}]'),
      builtIn('Namespace', 'unsetOnly: true\nsetRoleBindingSubjects: allServiceAccounts'),
      builtIn('Label', 'labels: {team: shop}\nfieldSpecs: [{path: metadata/labels}]'),
      builtIn(
        'Annotations',
        'annotations: {a: b}\nfieldSpecs: [{group: apps, path: spec/template/metadata/annotations, create: true}]',
      ),
      builtIn('ImageTag', 'imageTag: {name: nginx, newTag: "2"}\nfieldSpecs: [{path: spec/image}]'),
      builtIn('ReplicaCount', 'replica: {name: web, count: 4}\nfieldSpecs: [{kind: Deployment, path: spec/replicas}]'),
      builtIn('Patch', `target: {kind: Probe}\npatch: '[{"op": "add", "path": "/spec/a", "value": 1}]'`),
      builtIn('PatchJson6902', `target: {name: check}\njsonOp: '[{"op": "remove", "path": "/spec/url"}]'`),
      builtIn(
        'PatchStrategicMerge',
        'patches: "apiVersion: apps/v1\\nkind: Deployment\\nmetadata: {name: web}\\nspec: {paused: true}"',
      ),
      builtIn(
        'Replacement',
        'replacements: [{source: {name: web}, targets: [{select: {kind: Probe}, fieldPaths: [spec.job]}]}]',
      ),
    ].join('---\n'),
  ),
  build(
    "a base's configurations",
    `namespace: prod
namePrefix: a-
nameSuffix: -z
labels: [{pairs: {team: shop}, includeSelectors: true, fields: [{kind: Probe, path: spec/own, create: true}]}]
commonAnnotations: {a: b}
images: [{name: nginx, newName: caddy}]
replicas: [{name: check, count: 2}]
vars: [{name: API, objref: {version: v1, kind: Service, name: api}}]
`,
    `nameReference: [{kind: Service, fieldSpecs: [{kind: Probe, path: spec/services}, {kind: Probe, path: spec/refs}]}]
namePrefix: [{kind: Probe, path: spec/job}]
nameSuffix: [{kind: Service, path: metadata/name}]
namespace: [{kind: Probe, path: spec/target/namespace, create: true}]
commonLabels: [{kind: Probe, path: spec/selector, create: true}]
commonAnnotations: [{kind: Probe, path: spec/notes, create: true}]
images: [{kind: Probe, path: spec/image}]
replicas: [{kind: Probe, path: spec/size, create: true}]
varReference: [{kind: Probe, path: spec/url}]
`,
    'configurations: [more.yaml]',
  ),
]
