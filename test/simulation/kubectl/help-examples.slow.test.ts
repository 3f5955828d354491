import { stripVTControlCharacters } from 'node:util'
import { beforeAll, expect, test } from 'vitest'
import { allExamples } from '../../../main/cli/kubectl/help-examples.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab

/** Writes the files that the examples name, and fills the namespace team-a. */
const sharedScript = String.raw`
mkdir -p /opt/files && cd /opt/files && mkdir conf manifests overlay
draft() { kubectl "$@" --dry-run=client -o yaml; }
echo hello | tee notes.txt conf/a.conf conf/b.conf; echo LEVEL=debug > app.env; echo '{"auths":{}}' > config.json
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout tls.key -out tls.crt
draft run single --image=nginx > pod.yaml
draft run front --image=nginx --labels=app=front | sed '/image:/{n;s/front/nginx/}' > front.yaml
draft create deployment web --image=nginx --port=80 > web.yaml
draft create deployment shop --image=nginx | tee manifests/shop.yaml > app.yaml
draft create configmap theme | tee overlay/theme.yaml > config.yaml
draft create role lister --verb=list --resource=pods > rbac.yaml
echo 'resources: [theme.yaml]' > overlay/kustomization.yaml
kubectl cordon worker-2; kubectl create namespace team-a; sleep 1
kubectl -n team-a apply -f front.yaml -f web.yaml
kubectl -n team-a create rolebinding robot --clusterrole=view --serviceaccount=team-a:robot
kubectl -n team-a wait --for=condition=Ready pod/front --timeout=2m`

const workload = (kind: string, name: string): string =>
  `echo '{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {terminationGracePeriodSeconds: 1,
    containers: [{name: main, image: busybox, command: [sleep, 1d]}]}}}}' | sed '1i ---' | kubectl create -f -`
const signingRequest = (name: string): string =>
  `echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ${name}},
    spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth],
    request: $(openssl req -new -key tls.key -subj /CN=${name} | base64 -w0)}}" | sed '1i ---' | kubectl create -f -`

/** What a page's examples take for granted, by a pattern in them. */
const givens: readonly (readonly [RegExp, string])[] = [
  [
    /\bweb\b/,
    'kubectl apply -f web.yaml; kubectl create service clusterip web --tcp=80 --dry-run=client -o yaml | sed "s/name: \\"80\\"/name: http/" | kubectl create -f -',
  ],
  [/revision/, 'kubectl rollout status deploy/web; kubectl set env deploy/web A=b'],
  [/rollout undo deployment\/web$/m, 'kubectl rollout status deploy/web; kubectl set env deploy/web A=b'],
  [/rollout resume/, 'kubectl rollout pause deploy/web'],
  [/\bfront\b/, 'kubectl apply -f front.yaml'],
  [/\bagent\b/, workload('DaemonSet', 'agent')],
  [/\bdb\b/, workload('StatefulSet', 'db')],
  [/\bcrashing\b/, 'kubectl run crashing --image=busybox -- sh -c "echo oops; exit 1"'],
  [/\bconsole\b/, 'kubectl run console --image=busybox -it --attach=false'],
  [/\bbackup\b/, 'kubectl create job backup --image=busybox -- echo saved'],
  [/\bclock\b/, 'kubectl create cronjob clock --image=busybox --schedule=@daily'],
  [/\bsettings\b/, 'kubectl create configmap settings --from-literal=size=big'],
  [/\blogin\b/, 'kubectl create secret generic login --from-literal=password=x'],
  [/\brobot\b/, 'kubectl create serviceaccount robot'],
  [/\breaders\b/, 'kubectl create rolebinding readers --clusterrole=view --user=ana'],
  [/(?:get|delete) -k/, 'kubectl apply -k overlay'],
  [/approve ana/, signingRequest('ana')],
  [/deny ben/, signingRequest('ben')],
  [
    /config .*(?:staging|delete-user)/,
    `kubectl config set-cluster staging --server=https://staging.example; kubectl config set-credentials ana
    kubectl config set-context staging --cluster=staging --user=ana --namespace=shop`,
  ],
  [/\b(?:web|front|db|agent|console)\b/, 'sleep 25'],
  [/top pod/, 'sleep 45'],
]

/** For examples that wait for the user: the keys that end them. */
const endings: readonly (readonly [RegExp, string])[] = [
  [/nano/, '\x18'],
  [/--edit/, ':%s/theme/edited/\r:wq\r'],
  [/kubectl (?:apply )?edit/, ':q\r'],
  [/--interactive/, 'y\r'],
  [/ -it | -i -t\b/, 'exit\r'],
  [/attach|logs -f|port-forward|proxy --(?!url)|--watch/, '\x03'],
]

async function run(script: string, keys?: string): Promise<{ code: number | undefined; output: string }> {
  const terminal = new TestTerminal(lab, { machine: 'controlplane', command: script })
  if (keys) {
    await lab.cluster.kernel.runFor(keys === 'exit\r' ? 20_000 : 3_000)
    expect.soft(terminal.exit, `${script} waits for the user\n${terminal.text}`).toBeUndefined()
    await terminal.type(keys, 100)
  }
  await lab.until(() => terminal.exit !== undefined, 240_000, script)
  return { code: terminal.exit?.code, output: stripVTControlCharacters(terminal.text) }
}

async function prepare(script: string): Promise<void> {
  const { code, output } = await run(`set -e\n${script}`)
  expect(code, output).toBe(0)
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 2 })
  lab.cluster.observer.close()
  await prepare(sharedScript)
  return () => lab.cluster.stop()
})

// A node does not list plugins. test/parity runs those two commands on the host.
const pages = [...allExamples()].filter(([path]) => !path.startsWith('plugin'))

test.each(pages)('the examples of kubectl %s run', async (path, examples) => {
  const name = path.replaceAll(' ', '-')
  const enter = `export HOME=/tmp/${name} KUBECONFIG=/tmp/${name}/kubeconfig; cd`
  const text = examples.map(({ command }) => command).join('\n')
  await prepare(`cp -r /opt/files /tmp/${name}; cp ~/.kube/config /tmp/${name}/kubeconfig; ${enter}
    kubectl create namespace ${name}; kubectl config set-context --current --namespace=${name}; sleep 0.2
    ${givens.flatMap(([pattern, script]) => (pattern.test(text) ? script : [])).join('\n')}`)
  for (const { command } of examples) {
    const keys = endings.find(([pattern]) => pattern.test(command))?.[1]
    const { code, output } = await run(`set -o pipefail; ${enter}\n${command}`, keys)
    const codes = path === 'diff' ? [1] : keys === '\x03' ? [0, 1, 130] : [0]
    expect.soft(codes, `${command}\n${output.slice(-800)}`).toContain(code)
    expect.soft(output.match(/^(?:error|Error from server|orrery:).*/m)?.[0], command).toBeUndefined()
  }
  await prepare(`kubectl delete namespace ${name} --wait=false; kubectl uncordon worker-2`)
})
