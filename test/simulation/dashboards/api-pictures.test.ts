import { afterAll, beforeAll, expect, test } from 'vitest'
import { shownKeys } from '../../../main/explain/story/history-feed.ts'
import { workOf } from '../../../main/explain/story/work/work.ts'
import { clientLines } from '../../../renderer/dashboards/api-server/connected-clients.ts'
import { valueLines } from '../../../renderer/dashboards/etcd/value-lines.ts'
import { endedSender, requestOutcome, requestSentence } from '../../../renderer/dashboards/api-server/request-text.ts'
import { heldSentence, keySentence, writeSentence } from '../../../renderer/dashboards/etcd/write-text.ts'
import { wasDeletedLater } from '../../../renderer/dashboards/api-server/shown-requests.ts'
import { loadKinds } from '../../../renderer/shared/api/kinds.ts'
import { lastCommand, recordsOf, storyOf } from '../support/history.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { commandOf, shownRequest, shownWrite } from '../support/story-records.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab
beforeAll(async () => {
  await loadKinds()
  lab = await bootedLab()
  await lab.cluster.kernel.runFor(20_000)
  await run('kubectl run web --image=nginx --port=80; kubectl expose pod web; sleep 20')
})
afterAll(() => lab.cluster.stop())

async function run(line: string) {
  const { code } = await runOnMachine(lab, line, 'controlplane')
  await lab.cluster.kernel.runFor(3_000)
  return { code, subject: lastCommand(lab) }
}
function outcomeOf(subject, at?: number): string {
  const { facts, commandId } = shownRequest(lab, { subject, at })!
  return requestOutcome(facts, endedSender(facts, commandOf(lab, commandId), at))
}
/** The sentence's outcome, and then the error that the picture shows. */
const toldOf = (subject): string => `${outcomeOf(subject)} ${shownRequest(lab, { subject })!.facts.error}`.trim()
async function expectTold(line: string, outcome: RegExp, lastStep: string) {
  const { code, subject } = await run(line)
  const { steps } = storyOf(lab, subject)
  expect(toldOf(subject)).toMatch(outcome)
  const last = steps.findLast(({ actor }) => actor === 'API server' || actor === 'kubectl')!
  expect(last.title).toBe(lastStep)
  expect(steps[0]!.failed).toBe(code !== 0)
  expect(last.failed).toBe(code !== 0)
}

test('a pod that its command removes again is shown by its deletion', async () => {
  const { subject } = await run('kubectl run once --image=busybox --rm -i --restart=Never -- echo hi')
  const shown = shownRequest(lab, { subject })!
  expect(shown.facts).toMatchObject({ key: '/registry/pods/default/once', effect: 'deleted' })
  const { records } = recordsOf(lab, 'request', { subject, limit: 200 })
  const creation = records.find(({ facts }) => facts.key === shown.facts.key)!
  expect([creation, shown].map((each) => wasDeletedLater(each, records))).toEqual([true, false])
})

test.each([
  ['exec web -- true', /^and the command exited with code 0\.$/, 'Relayed to the kubelet'],
  [`exec web -- sh -c 'exit 3'`, /exited with code 3\.$/, 'Relayed, exit code 3'],
  [
    'exec web -- absent',
    /kubelet on worker-\d ended in an error\. .*executable file not found/,
    'Relay to the kubelet failed',
  ],
  ['logs web --previous', /ended in an error\. previous terminated/, 'Relay to the kubelet failed'],
  [
    'get --raw /api/v1/namespaces/default/services/web:80/proxy/absent',
    /service web:80 ended in an error\. HTTP 404$/,
    'Relay to a backend failed',
  ],
  ['wait --for=delete pod/web --timeout=3s', /The command then failed, with exit code 1\.$/, 'Exit code 1'],
  ['auth can-i get pods --as=jane', /nothing was stored\. The command then failed/, 'Exit code 1'],
  [
    'delete pod absent --ignore-not-found',
    /not found \(404\)\. The command still succeeded\./,
    'Request rejected (404)',
  ],
])('the caption and the story of kubectl %s agree with its exit code', (command, outcome, lastStep) =>
  expectTold(`kubectl ${command}`, outcome, lastStep),
)

test('a watch counts the events that it sent, at each time', async () => {
  const startedAt = lab.cluster.kernel.now()
  const { subject } = await run(
    'timeout 20 kubectl get configmaps --watch-only & sleep 5; ORRERY_UNTRACED=1 kubectl create configmap one; sleep 5; ORRERY_UNTRACED=1 kubectl delete configmap one; wait',
  )
  expect(shownRequest(lab, { subject })!.facts.events).toEqual({ count: 2, last: ['ADDED one', 'DELETED one'] })
  expect(outcomeOf(subject)).toContain('sent 2 events before it closed')
  expect(outcomeOf(subject, startedAt + 3_000)).toBe('and the open watch had sent 0 events.')
  expect(outcomeOf(subject, startedAt + 8_000)).toBe('and the open watch had sent 1 event.')
})

test('each write of a story has its entry in etcd’s log, also for a followed pod', async () => {
  const { subject } = await run('kubectl create deployment shop --image=nginx --replicas=10; sleep 20')
  const { steps, lead } = storyOf(lab, subject)
  const keyAt = (title: RegExp, followed = subject) => {
    const step = storyOf(lab, followed).steps.find((each) => title.test(each.title))!
    return shownWrite(lab, { subject: followed, step })!.facts.key
  }
  const podKey = `/registry/pods/default/${lead!.split('/')[2]}`
  expect(keyAt(/Change committed/)).toBe('/registry/deployments/default/shop')
  expect(keyAt(/Pods scheduled/)).toBe(podKey)
  expect(keyAt(/Pod created/, { type: 'object', key: lead! })).toBe(podKey)
  const { revision } = shownWrite(lab, { subject })!.facts
  expect(steps.find(({ component }) => component === 'etcd')!.sentence).toContain(`revision ${revision},`)
  expect(shownRequest(lab, { subject })!.facts.summary).toMatchObject({
    client: 'kubectl create deployment',
    name: 'shop',
  })
  expect(recordsOf(lab, 'etcd-write').records.filter(({ facts }) => /leases/.test(facts.key))).toEqual([])
})

/** Only commands that are typed at a prompt form a line. */
async function runLine(line: string) {
  const terminal = new TestTerminal(lab, { machine: 'controlplane' })
  await terminal.type(`${line}\r`, 18_000)
  terminal.close()
  return { ...lastCommand(lab), withLine: true } as const
}
const stepKeys = (component, subject): string[] =>
  workOf(lab.cluster.observer.history, { component, subject }).steps.map(({ pick }) => pick.key)

test.each([
  [
    'create configmap first; kubectl create configmap second',
    /^You asked to create ConfigMap `first`, and etcd stored it\.$/,
  ],
  ['get secrets --as=jane; kubectl create configmap third', /^You asked to list `secrets`, but Authorization refused/],
])('the request that stands for the line kubectl %s is a step of its work', async (line, sentence) => {
  const subject = await runLine(`kubectl ${line}`)
  const { key, facts } = shownRequest(lab, { subject })!
  expect(requestSentence(facts, undefined)).toMatch(sentence)
  expect(stepKeys('api-server', subject)).toContain(key)
})

test('etcd lists a line’s keys in the order of its steps, and opens the user’s first as the line left it', async () => {
  await runLine('kubectl create deployment cart --image=nginx')
  const subject = await runLine('kubectl scale deployment cart --replicas=2; kubectl expose deployment cart --port=80')
  const { changed, opened } = shownKeys(lab.cluster.observer, { subject })
  expect(changed.map(({ last }) => last.key)).toEqual(stepKeys('etcd', subject))
  expect(keySentence(changed[0]!)).toMatch(/^etcd changed the key `deployments\/default\/cart` \d times\.$/)
  expect(valueLines(opened!.value).map(({ path, change }) => `${path.join('.')} ${change}`)).toEqual(
    expect.arrayContaining(['spec.replicas was 1', 'status.readyReplicas was 1']),
  )
})

test('a changed EndpointSlice counts the pods of all of a command’s writes', async () => {
  await runLine('kubectl create namespace many; kubectl -n many create deployment few --image=nginx --replicas=4')
  await runLine('kubectl -n many expose deployment few --port=80')
  const subject = await runLine('kubectl -n many scale deployment few --replicas=1')
  const slice = shownKeys(lab.cluster.observer, { subject }).changed.find(({ last }) =>
    last.facts.key.startsWith('/registry/endpointslices/'),
  )!
  expect(slice.writeCount).toBeGreaterThan(1)
  expect(slice.change).toMatch(/^3 pods/)
  await runLine('kubectl delete namespace many --wait=false')
})

test('without a subject, etcd lists the keys that it holds, with the user’s first', async () => {
  const { held, opened } = shownKeys(lab.cluster.observer, {})
  const namesIn = (prefix: string) => held!.find((each) => each.prefix === prefix)!.names
  expect(held![0]).toMatchObject({ prefix: '/registry/deployments/default/', count: 2, isSystem: false })
  expect(namesIn('/registry/services/specs/default/')).toEqual([
    { name: 'cart', isSystem: false },
    { name: 'web', isSystem: false },
    { name: 'kubernetes', isSystem: true },
  ])
  expect(namesIn('/registry/pods/kube-system/').every(({ isSystem }) => isSystem)).toBe(true)
  const { out } = await runOnMachine(
    lab,
    'kubectl get deploy cart -o jsonpath={.metadata.resourceVersion}',
    'controlplane',
  )
  expect(heldSentence(opened!)).toBe(`etcd holds Deployment \`cart\` at revision ${out.trim()}.`)
})

test('the API server lists a client for as long as its watch is open', async () => {
  const server = lab.cluster.machines.get('controlplane').process('kube-apiserver')
  const ofPods = () => clientLines(server.view('watchers').filter(({ watchesPods }) => watchesPods))
  const before = ofPods()
  expect(before).toEqual(expect.arrayContaining(['kube-controller-manager', 'kube-scheduler']))
  expect(before).toContain(`kubelet on ${lab.cluster.machines.size} nodes`)
  let during: string[] = []
  lab.cluster.kernel.schedule(3_000, () => (during = ofPods()))
  await run('timeout 6 kubectl get pods --watch')
  expect(during).toEqual(['kubectl', ...before])
  expect(ofPods()).toEqual(before)
})

const etcdctl = `etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key`

test.each([
  [`${etcdctl} put /colour/a green`, /^Your write created the key `\/colour\/a`, as revision \d+\.$/],
  [`${etcdctl} put /colour/b red; ${etcdctl} del /colour/ --prefix`, /^Your write deleted 2 keys from `\/colour\/` on/],
  [`${etcdctl} del /colour/a`, /changed nothing \(no key matched `\/colour\/a`\)/],
  ['kubectl run web --image=nginx', /changed nothing, because the key `pods\/default\/web` was not/],
])('etcd’s caption tells what %s did', async (line, text) => {
  const { subject } = await run(line)
  expect(writeSentence(shownWrite(lab, { subject })!.facts)).toMatch(text)
  expect(storyOf(lab, subject).steps).not.toEqual([])
})

test('a request outlives the feed, and says when its diffs are gone', async () => {
  const { subject } = await run('kubectl create configmap early')
  const { spanId } = shownRequest(lab, { subject })!
  await run(
    'head -c 600000 /dev/zero | tr "\\0" a > /tmp/big; for n in 1 2; do kubectl create configmap big$n --from-file=/tmp/big; done',
  )
  await run('for n in $(seq 8); do kubectl label configmap big1 n=$n --overwrite; done')
  expect(lab.cluster.observer.requests.get(spanId)).toBeUndefined()
  let detail
  lab.cluster.observer.listenRequest(spanId, (sent) => (detail = sent))()
  expect(detail).toMatchObject({ diffsDropped: true, effect: 'created', key: '/registry/configmaps/default/early' })
})

test('a session that the kubelet refuses is a failure of the relay, and not of authentication', async () => {
  await run('sed -i s/apiserver-kubelet-client/front-proxy-client/ /etc/kubernetes/manifests/kube-apiserver.yaml')
  await lab.cluster.kernel.runFor(100_000)
  await expectTold('kubectl exec web -- true', /relay to the kubelet .*Unauthorized/, 'Relay to the kubelet failed')
  await expectTold('kubectl logs web', /relay to the kubelet .* error/, 'Relay to the kubelet failed')
})

test('a reconcile tells a StatefulSet’s new pod from the one whose name it took', async () => {
  const spec = {
    selector: { matchLabels: { app: 'db' } },
    template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'db', image: 'nginx' }] } },
  }
  const set = JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec })
  const uids: string[] = []
  for (const line of [`echo '${set}' | kubectl apply -f -`, 'kubectl delete pod db-0 --now']) {
    const { subject } = await run(line)
    const writes = recordsOf(lab, 'reconcile', { subject, limit: 200 }).records.flatMap(({ facts }) => facts.writes)
    const { podUids } = writes.find(({ kind, action }) => kind === 'Pod' && action === 'create')!
    const [decision] = recordsOf(lab, 'decision', { subject }).records
    expect(podUids).toEqual({ 'Pod/default/db-0': decision!.facts.uid })
    uids.push(decision!.facts.uid)
  }
  expect(new Set(uids).size).toBe(2)
})
