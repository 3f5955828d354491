import { afterAll, beforeAll, expect, test } from 'vitest'
import { choicesCommand, type Candidate, type Choices } from '../../../main/api/machinery/flags/candidate.ts'
import { matching } from '../../../main/programs/shell/interactive/completion-offer.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
const run = (command: string): ReturnType<typeof runOnMachine> => runOnMachine(lab, command, 'controlplane')

/** What the program offers for the last word of a line without quotes. */
async function choices(line: string): Promise<Choices> {
  const [program, ...words] = line.split(' ')
  const { out } = await run(`${program} ${choicesCommand} ${words.map((word) => `'${word}'`).join(' ')}`)
  const found = JSON.parse(out) as Choices
  return { ...found, candidates: matching(found.candidates, words.at(-1)!) }
}
const listed = async (line: string): Promise<readonly Candidate[]> => (await choices(line)).candidates

const widgets = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets', shortNames: ['wg'] },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        selectableFields: [{ jsonPath: '.colour' }],
        schema: {
          openAPIV3Schema: { type: 'object', properties: { colour: { type: 'string', description: 'Its paint.' } } },
        },
      },
    ],
  },
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  const { code, err } = await run(`set -e
    kubectl create deployment shop --image=nginx:1.27 --port=80
    kubectl run web --image=nginx:1.27 --labels=tier=front
    kubectl create secret generic login --from-literal=password=x --from-literal=tls.key=y
    echo '${JSON.stringify(widgets)}' | kubectl apply -f -
    helm repo add orrery https://charts.orrery.internal
    helm install site orrery/nginx -n site --create-namespace
    kubectl wait --for=condition=Ready pods --all
    mkdir tab; touch tab/pod.yaml tab/photo.png tab/busy.txt`)
  expect(code, err).toBe(0)
})
afterAll(() => lab.cluster.stop())

test("a command's own flags come first, each as one described entry", async () => {
  const first = (await listed('kubectl create deployment web --')).slice(0, 6)
  expect(first.map(({ label, description }) => `${label}  ${description}`)).toEqual([
    '--image=  Container image. Required.',
    '-r, --replicas=  Number of replicas. The default is 1.',
    '--port=  Port to declare on the container',
    '--dry-run=  Only show what would happen',
    '-o, --output=  How to print the result, such as yaml',
    '-n, --namespace=  Use a namespace other than default',
  ])
})

test.each([
  ['kubectl ', 'get describe logs'],
  ['kubectl create ', 'deployment namespace'],
  ['kubectl create deployment web --image=nginx --', '--replicas= --port='],
  ['kubectl apply ', '--filename='],
  ['kubectl get ', 'pods deployments services'],
  ['kubectl get sv', 'services'],
  ['kubectl get wg', 'widgets'],
  ['kubectl get pods,sv', 'pods,services'],
  ['kubectl get deploy/', 'deploy/shop'],
  ['kubectl -n kube-system get deploy cor', 'coredns'],
  ['kubectl get pods --label', '--selector= --label-columns='],
  ['kubectl logs web --crashed', '--previous'],
  ['kubectl get pods -o ', 'wide yaml json'],
  ['kubectl get pods -oy', '-oyaml'],
  ['kubectl run a --dry-run=', '--dry-run=client --dry-run=server'],
  ['kubectl create cronjob a --restart ', 'Never OnFailure'],
  ['kubectl expose deploy shop --type=', '--type=ClusterIP --type=NodePort'],
  ['kubectl expose deploy shop --port ', '80'],
  ['kubectl patch deploy shop --type ', 'merge json strategic'],
  ['kubectl wait pod/web --for=condition=', '--for=condition=Ready'],
  ['kubectl get pods -n kube-s', 'kube-system'],
  ['kubectl get pods --context ', 'kubernetes-admin@kubernetes'],
  ['kubectl logs deploy/shop -c ', 'nginx'],
  ['kubectl exec w', 'web'],
  ['kubectl drain w', 'worker-1'],
  ['kubectl rollout undo ', 'deployments statefulsets daemonsets'],
  ['kubectl set image deploy/shop ', 'nginx='],
  ['kubectl set image deploy shop nginx=', 'nginx=nginx:1.27'],
  ['kubectl rollout undo deploy/shop --to-revision=', '--to-revision=1'],
  ['kubectl get pods -l ti', 'tier='],
  ['kubectl get pods -l app=shop,tier!=', 'app=shop,tier!=front'],
  ['kubectl get pods -L app,ti', 'app,tier'],
  ['kubectl label pod web ', 'tier= tier-'],
  ['kubectl taint node worker-1 a=b:NoE', 'a=b:NoExecute'],
  ['kubectl explain po', 'pod.'],
  ['kubectl explain pod.spec.toler', 'pod.spec.tolerations.'],
  ['kubectl explain deploy.liveness', 'deploy.spec.template.spec.containers.livenessProbe.'],
  ['kubectl explain widget.col', 'widget.colour'],
  ['kubectl get pods -o jsonpath=', 'jsonpath={.items[*].'],
  ['kubectl get pods -o jsonpath={.items[0].spec.cont', 'jsonpath={.items[0].spec.containers[*].'],
  ['kubectl get pod web -o jsonpath={.status.pha', 'jsonpath={.status.phase}'],
  ['kubectl get secret login -o jsonpath={.data.', 'jsonpath={.data.password} jsonpath={.data.tls\\.key}'],
  ['kubectl get pods -o custom-columns=A:.kind,B:.spec.nodeN', 'custom-columns=A:.kind,B:.spec.nodeName'],
  ['kubectl get pods --sort-by=.metadata.cre', '--sort-by=.metadata.creationTimestamp'],
  ['kubectl get pods --field-selector ', 'status.phase='],
  ['kubectl get pods --field-selector status.phase=R', 'status.phase=Running'],
  ['kubectl get widgets --field-selector ', 'colour= metadata.name='],
  ['kubectl label pod web --', '--overwrite'],
  ['kubectl run a --tag=1 --ima', '--image='],
  ['kubectl get pod web -o jsonpath={.spec.image', 'jsonpath={.spec.containers[*].image}'],
  [
    'kubectl get no -o jsonpath={.items[*].status.conditions[?(@.ty',
    'jsonpath={.items[*].status.conditions[?(@.type==',
  ],
  ['kubectl get po -o jsonpath={.items[?(@.metadata.name=="w', 'jsonpath={.items[?(@.metadata.name=="web")].'],
  ['kubectl patch deploy shop -p ', '{"metadata":{ {"spec":{'],
  ['kubectl patch deploy shop -p {"spec":{"', '{"spec":{"replicas":'],
  ['kubectl patch deploy shop -p {"metadata":{"labels":{"', '{"metadata":{"labels":{"app":'],
  ['kubectl patch svc a -p {"spec":{"ports":[{"port":1}],"type":"N', '{"spec":{"ports":[{"port":1}],"type":"NodePort"'],
  ['kubectl patch deploy shop -p {"spec":{"paused":', '{"spec":{"paused":true {"spec":{"paused":false'],
  ['kubectl patch deploy shop -p {"spec":{"replicas":3', '{"spec":{"replicas":3}}'],
  ['kubectl patch deploy shop --type=json -p ', '[{"op":"'],
  ['kubectl patch deploy shop -p [{"op":"rem', '[{"op":"remove"'],
  ['kubectl patch pod web -p [{"path":"/spec/containers/0/ima', '[{"path":"/spec/containers/0/image"'],
  ['helm ', 'install upgrade list'],
  ['helm install a ', 'orrery/'],
  ['helm install a orrery/ng', 'orrery/nginx'],
  ['helm install a orrery/nginx --', '--set= --values='],
  ['helm install a orrery/nginx --set a=b,service.t', 'a=b,service.type='],
  ['helm -n site upgrade ', 'site'],
  ['helm -n site rollback site ', '1'],
  ['helm repo remove ', 'orrery'],
  ['helm list -o ', 'yaml json table'],
])('%s⇥ begins with %s', async (line, expected) => {
  const words = expected.split(' ')
  expect((await listed(line)).slice(0, words.length).map(({ text }) => text)).toEqual(words)
})

test.each([
  ['kubectl get pod web', 'Running, 1/1 ready'],
  ['kubectl get deploy shop', '1/1 ready'],
  ['kubectl rollout history deploy shop --revision ', 'nginx:1.27'],
  ['helm install a orrery/nginx --set replicaC', 'The default is 1'],
  ['kubectl logs web -c w', 'Runs nginx:1.27'],
  ['kubectl explain widget.col', 'Its paint'],
])('%s⇥ says %s', async (line, description) => expect((await listed(line))[0]?.description).toBe(description))

test('no list shows a secret', async () => {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' }, data: { pin: btoa('hunter2-x9') } }
  const { code, err } = await run(`set -e; echo '${JSON.stringify(secret)}' | kubectl apply -f -
    kubectl create deployment db --image=nginx:1.27 --replicas=0; kubectl set env deploy/db DB_PASSWORD=hunter2-x9 A=b
    kubectl annotate deploy/db url=https://me:hunter2-x9@db
    helm create own; echo '{password: hunter2-x9, size: 1}' > own/values.yaml`)
  expect(code, err).toBe(0)
  const terminal = new TestTerminal(lab, { machine: 'controlplane', takesMarks: true })
  await terminal.type("alias kt='kubectl --token hunter2-x9'; alias ktwo=ls\r")
  terminal.marks.length = 0
  for (const line of [
    'kubectl annotate secret a ',
    'kubectl annotate deploy db ',
    'kubectl get secrets --field-selector data.pin=',
    'kubectl get deploy db --field-selector spec.template.spec.containers.env.value=',
    "kubectl get deploy db -o jsonpath='{.spec.template.spec.containers[0].env[?(@.value==",
    "kubectl get deploy -o jsonpath='{.items[?(@.metadata.annotations.url==",
    'kubectl set env deploy/db ',
    'helm install a ./own --set ',
    'kt',
  ])
    for (const keys of [`\x15${line}`, '\t', '\t']) await terminal.type(keys, 500)
  terminal.close()
  const lists = JSON.stringify(terminal.marks)
  expect(lists.match(/.{30}(?:hunter2|aHVudGVy)/g)).toBeNull()
  for (const kept of ['Now b', 'DB_PASSWORD=', 'The default is', 'Alias for kubectl --token'])
    expect(lists).toContain(kept)
})

test.each([
  ['kubectl run a --tag', '--image='],
  ['kubectl run a --cmd', '--command'],
  ['kubectl run a --dryrun', '--dry-run='],
  ['kubectl run a --restart=no', '--restart=Never'],
  ['kubectl run a --dry-run=true', '--dry-run=client'],
  ['kubectl create deploy a replicas', '--replicas='],
  ['kubectl create deploy a --replcias=3', '--replicas='],
  ['kubectl label pod web --force', '--overwrite'],
  ['kubectl expose deploy shop --service-name', '--name='],
  ['kubectl expose deploy shop --targetPort', '--target-port='],
  ['kubectl rollout undo deploy shop --version', '--to-revision='],
  ['kubectl create secret docker-registry a --username', '--docker-username='],
  ['kubectl explain job.retries', 'job.spec.backoffLimit'],
  ['kubectl get deploy shop -o jsonpath={.spec.image', 'jsonpath={.spec.template.spec.containers[*].image}'],
  ['kubectl get pods --field-selector status=Running', 'status.phase='],
  ['kubectl get pods --ns', '--namespace='],
  ['kubectl get pods --kubecfg', '--kubeconfig='],
  ['kubectl taint node worker-1 a=b:Never', 'a=b:NoSchedule'],
  ['kubectl get pod web -o jsonpath={.status.ip', 'jsonpath={.status.podIP}'],
  ['kubectl get nodes -o jsonpath={.items[*].status.os', 'jsonpath={.items[*].status.nodeInfo.osImage}'],
  ['kubectl get pods -o jsonpath={.metadata.name', 'jsonpath={.items[*].metadata.name}'],
  ['kubectl get pods -o custom-columns=A:.node', 'custom-columns=A:.spec.nodeName'],
  ['kubectl get pods --sort-by=.status.restarts', '--sort-by=.status.containerStatuses[0].restartCount'],
  ['kubectl get pods --sort-by=age', '--sort-by=metadata.creationTimestamp'],
  ['kubectl explain deploy.spec.containers.image', 'deploy.spec.template.spec.containers.image'],
  ['kubectl patch deploy shop -p {"spec":{"surge', '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":'],
])('the guess %s⇥ is nearest to %s', async (line, text) => expect((await listed(line))[0]?.text).toBe(text))

test('a guess that is near nothing lists all that belongs at its place', async () => {
  expect(await listed('kubectl run a --qqq')).toEqual(await listed('kubectl run a --'))
  expect(await listed('kubectl run a --restart=qqq')).toHaveLength(3)
})

test('a name that has the word inside is listed after those that begin with it', async () => {
  const labels = (await listed('kubectl explain svc.spec.ip')).map(({ label }) => label)
  expect(labels.slice(0, 3)).toEqual(['ipFamilies', 'ipFamilyPolicy', 'clusterIP'])
})

test('deprecated fields come last, and say so', async () => {
  const fields = await listed('kubectl explain node.status.')
  const rest = fields.slice(fields.findIndex(({ label }) => label === 'phase'))
  expect(rest.filter(({ description }) => !description?.startsWith('Deprecated'))).toEqual([])
})

test("a filter offers the objects' values, but not what a Secret holds", async () => {
  const types = await listed('kubectl get no -o jsonpath={.items[*].status.conditions[?(@.type==')
  expect(types.map(({ label }) => label)).toContain('Ready')
  expect(await listed('kubectl get secrets -o jsonpath={.items[?(@.data.password==')).toEqual([])
})

test('flags that are not simulated come last, and say so', async () => {
  for (const line of ['kubectl proxy --', 'helm install --']) {
    const says = (await listed(line)).map(({ description }) => /^(Not simulated|Has no effect)/.test(description!))
    expect(says.at(-1)).toBe(true)
    expect(says.lastIndexOf(false)).toBe(says.indexOf(true) - 1)
  }
})

test.each(['kubectl run a --image=', 'kubectl create deployment ', 'kubectl exec web -- ', 'helm install '])(
  '%s⇥ offers no file',
  async (line) => expect((await choices(line)).fileEndings).toBeUndefined(),
)

test('explain takes a path as Tab leaves it, with a dot at its end', async () => {
  expect((await run('kubectl explain pod.spec.')).out).toContain('FIELD: spec <PodSpec>')
})

/** Types into a window's terminal, and returns the words of the line that results. */
async function lineAfter(keys: string, how: 'type' | 'typePaused' = 'type'): Promise<string> {
  const terminal = new TestTerminal(lab, { machine: 'controlplane', takesMarks: true })
  await terminal.type('cd tab\r')
  for (const part of keys.split(/(?=\r)|(?<=\t)/)) await terminal[how](part)
  const shown = await terminal[how]("\x01printf '<%s>' \x05\r")
  terminal.close()
  return [...shown.matchAll(/<([^%>]*)>/g)].map(([, word]) => word).join(' ')
}

test.each([
  ['k run a --image=busyb\t', 'k run a --image=busybox'],
  ['k run a --image redis:lat\t', 'k run a --image redis:latest'],
  ['k apply -f p\t', 'k apply -f pod.yaml'],
  ['k create cm a --from-file=key=bu\t', 'k create cm a --from-file=key=busy.txt'],
  ['k patch svc a -p \tsp\tty\tN\t\t\t\r', 'k patch svc a -p {"spec":{"type":"NodePort"}}'],
  ['kubens kube-s\t', 'kubens kube-system'],
  ["k get po -o jsonpath='{range .items[*]}{.status.pha\t'", 'k get po -o jsonpath={range .items[*]}{.status.phase}'],
])('in a terminal, %j gives %s', async (keys, line) => expect(await lineAfter(keys)).toBe(line))

test('a command is found by what it does', async () => {
  expect(await lineAfter('permissions\t\t\r')).toBe('chmod')
})

test('names are offered while the clock is paused', async () => {
  expect(await lineAfter('kubectl get pods we\t', 'typePaused')).toBe('kubectl get pods web')
})

test("Tab's requests are not traced as the user's", async () => {
  const traced: string[] = []
  const stop = lab.cluster.kernel.trace.onSpan(
    (span) => span.attributes.user === true && traced.push(span.name),
    'start',
  )
  await lineAfter('kubectl get pods we\t')
  await lineAfter('helm -n site status s\t')
  expect(traced).toEqual([])
  await run('kubectl get pods')
  stop()
  expect(traced).not.toEqual([])
})

test('when the API server does not answer, the prompt answers again and flags are still offered', async () => {
  const { out: address } = await run('kubectl get node worker-1 -o jsonpath={.status.addresses[0].address}')
  await run(`kubectl config set-cluster kubernetes --server=https://${address}:6443`)
  lab.cluster.network.partition('controlplane', 'worker-1')
  expect((await run('timeout 5 kubectl get pods')).code).toBe(124)
  for (const how of ['type', 'typePaused'] as const) {
    expect(await lineAfter('kubectl get pods we\t', how)).toBe('kubectl get pods we')
    expect(await lineAfter('kubectl get pods --show-l\t', how)).toBe('kubectl get pods --show-labels')
  }
})
