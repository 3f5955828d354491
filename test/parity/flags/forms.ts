import type { Flag } from '../../../main/api/machinery/flags/flag.ts'
import type { Command } from '../../../main/cli/kubectl/command.ts'

const deployment = (name: string, tier: string, image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name}, labels: { tier: ${tier} } }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: "${image}", ports: [{ containerPort: 80 }], env: [{ name: A, value: a }] }] }
`
const both = (image: string): string => `${deployment('web', 'front', image)}---\n${deployment('api', 'back', image)}`
const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
`

export const files: Readonly<Record<string, string>> = {
  'old.yaml': both('nginx:1.25'),
  'live.yaml': `${both('nginx:1.26')}---\n${binding}subjects: [{ kind: User, name: ann }]\n`,
  'in/two.yaml': both('nginx:1.27'),
  'in/below/one.yaml': deployment('web', 'front', 'nginx:1.28'),
  'binding.yaml': binding,
  'new.json': '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"new"}}',
  'new.yaml': `${deployment('one', 'front', 'nginx')}---\n${deployment('two', 'back', 'nginx')}`,
  'k/kustomization.yaml': 'resources: [web.yaml]\n',
  'k/web.yaml': deployment('web', 'front', 'nginx:1.27'),
  sample: 'a=b\n',
}

export const setup = [
  'apply -f old.yaml',
  'rollout status deployment/web',
  'apply -f live.yaml',
  'run solo --image=nginx --labels=tier=front',
  'expose deployment web',
  'rollout status deployment',
  'wait pod/solo --for=condition=Ready --timeout=100s',
]

/** Commands that run until interrupted, or need a session or data that the recording proxy does not have. */
export const notDriven =
  /^(proxy|port-forward|cp|plugin list|certificate .*|top .*|cluster-info dump|create secret tls)$/

const workloads = ['deployment web', '-f in']
const edits = (change: string): string[] => [...workloads, '--local -f in'].map((form) => `${form} ${change}`)
const configMaps = '--raw /api/v1/namespaces/default/configmaps'

/** The ways in which each command is called. Every flag of the command is added to each of them. */
export const forms: Readonly<Record<string, readonly string[]>> = {
  get: ['deployments', ...workloads, 'deployments -o yaml', 'deployments --watch', '--raw /livez'],
  describe: ['deployments', ...workloads],
  create: ['-f new.yaml', '-f new.yaml --edit', `${configMaps} -f new.json`],
  apply: ['-f in', '-f new.yaml', '-f in --server-side', '-f new.yaml --prune -l tier=front'],
  'apply edit-last-applied': workloads,
  'apply set-last-applied': ['-f in'],
  'apply view-last-applied': workloads,
  diff: ['-f in'],
  replace: ['-f in', '-f in --force'],
  delete: [...workloads, 'deployments --all', '--raw /api/v1/namespaces/default/pods/solo'],
  edit: workloads,
  patch: edits(`-p '{"spec":{"replicas":3}}'`),
  label: [...edits('a=b'), 'deployments --all a=b'],
  annotate: edits('a=b'),
  scale: workloads.map((form) => `${form} --replicas=3`),
  autoscale: workloads.map((form) => `${form} --max=9`),
  expose: ['deployment api', '-f k/web.yaml --name=other'],
  run: ['new --image=nginx --pod-running-timeout=1ms', 'new --image=nginx --dry-run=client -o yaml'],
  'set env': edits('B=b'),
  'set image': edits('main=httpd'),
  'set resources': edits('--limits=cpu=1'),
  'set serviceaccount': edits('other'),
  'set selector': ['service web a=b'],
  'set subject': ['rolebinding readers --user=bob', '--local -f binding.yaml --user=bob'],
  'rollout history': workloads,
  'rollout pause': workloads,
  'rollout restart': workloads,
  'rollout resume': ['deployment web'],
  'rollout status': workloads,
  'rollout undo': workloads,
  wait: workloads.map((form) => `${form} --for=condition=Available`),
  taint: ['node controlplane a=b:NoSchedule'],
  cordon: ['controlplane'],
  uncordon: ['controlplane'],
  drain: ['$NODE --force --pod-selector=tier=front'],
  debug: ['', '--copy-to=copy'].map((form) => `solo --image=busybox -c extra --attach=false ${form}`),
  logs: ['solo', '-l tier=front'],
  exec: ['solo -- true'],
  attach: ['solo'],
  events: [''],
  explain: ['pod.metadata'],
  kustomize: ['k'],
  version: [''],
  'api-resources': [''],
  'auth can-i': ['get pods', '--list'],
  'auth reconcile': ['-f binding.yaml'],
  'auth whoami': [''],
  'create clusterrole': ['new --verb=get --resource=pods'],
  'create clusterrolebinding': ['new --clusterrole=view'],
  'create configmap': ['new'],
  'create cronjob': ['new --image=nginx --schedule=@daily'],
  'create deployment': ['new --image=nginx'],
  'create ingress': ['new --rule=a.test/=web:80'],
  'create job': ['new --image=nginx'],
  'create namespace': ['new'],
  'create poddisruptionbudget': ['new --selector=a=b --min-available=1'],
  'create priorityclass': ['new'],
  'create quota': ['new'],
  'create role': ['new --verb=get --resource=pods'],
  'create rolebinding': ['new --clusterrole=view'],
  'create secret docker-registry': ['new --docker-username=u --docker-password=p'],
  'create secret generic': ['new'],
  'create service clusterip': ['new --tcp=80'],
  'create service externalname': ['new --external-name=a.test'],
  'create service loadbalancer': ['new --tcp=80'],
  'create service nodeport': ['new --tcp=80'],
  'create serviceaccount': ['new'],
  'create token': ['default'],
  'config get-contexts': [''],
  'config set': ['users.u.client-key-data YQ=='],
  'config set-cluster': ['new'],
  'config set-context': ['new'],
  'config set-credentials': ['new', 'new --exec-command=login --auth-provider=oidc'],
  'config view': [''],
}

const values: Readonly<Record<string, readonly string[]>> = {
  selector: ['tier=front'],
  'field-selector': ['metadata.name=web'],
  'dry-run': ['client', 'server'],
  output: ['json'],
  template: ['{{.kind}}'],
  validate: ['warn'],
  cascade: ['orphan'],
  subresource: ['status'],
  filename: ['k/web.yaml'],
  kustomize: ['k'],
  'sort-by': ['.metadata.labels.tier'],
  overrides: ['{"metadata":{"name":"overridden"}}'],
  'chunk-size': ['1'],
  env: ['C=c'],
  labels: ['a=b'],
  annotations: ['a=b'],
  port: ['81'],
  raw: ['/livez'],
}

/** Flags that only modify another flag, which is then added to the command line too. */
const modified: Readonly<Record<string, string>> = {
  'show-managed-fields': '--output=json',
  'allow-missing-template-keys': '--output=jsonpath={.absent}',
  'override-type': '--overrides={}',
}

/** A command line without and with one flag. */
export interface Trial {
  readonly without: string
  readonly flag: string
}

export function trialsOf(path: string, command: Command): Trial[] {
  const flags = command.flags ?? []
  return (forms[path] ?? []).flatMap((form) =>
    flags.flatMap((flag) => {
      const words = form.split(/[ =]/)
      if (words.includes(`--${flag.name}`) || words.includes(`-${flag.short}`)) return []
      // A replacement always waits for the deletion; the real kubectl merely waits twice.
      if (path === 'replace' && flag.name === 'wait') return []
      if (flag.name === 'recursive' && flags.some(({ name }) => name === 'filename') && !form.includes('-f in'))
        return []
      const other = flags.some(({ name }) => modified[flag.name]?.startsWith(`--${name}=`)) ? modified[flag.name]! : ''
      return valuesOf(flag).map((value) => ({ without: `${path} ${other} ${form}`, flag: `--${flag.name}=${value}` }))
    }),
  )
}

function valuesOf({ name, type, default: standard }: Flag): readonly string[] {
  if (type === 'bool') return [String(standard !== 'true')]
  return values[name] ?? [type === 'int' ? '7' : type === 'duration' ? '7s' : 'sample']
}

/** Every runnable command, by its path. */
export function commandsOf(command: Command, path = ''): [string, Command][] {
  const below = (command.subcommands ?? []).flatMap((inner) => commandsOf(inner, `${path} ${inner.name}`.trim()))
  return command.run ? [[path, command], ...below] : below
}
