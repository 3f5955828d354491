import { beforeAll, expect, test } from 'vitest'
import { keptCallStory } from '../../../main/cluster/lab-calls.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { storyMarkdown } from '../../../main/cluster/lab-stories.ts'
import { reportOf } from '../../../main/explain/problems/report.ts'
import { tellStory } from '../../../main/explain/story/story.ts'
import { layOutCall } from '../../../main/explain/story/storyboard/call-layout.ts'
import { dialCall } from '../../../main/kernel/network/dial-call.ts'
import { serveWeb } from '../../../main/kernel/web-server.ts'
import { runInSequence } from '../../support/sequence.ts'
import { lastCommand, storyOf } from '../support/history.ts'
import { TestTerminal } from '../support/test-terminal.ts'
import { applied, shopLab, type Shop } from './shop.ts'

let shop: Shop
const inBox = (script: string) => shop.tell(`kubectl exec box -- sh -c '${script}'`)
const throughIngress = (path: string, flags = '') =>
  shop.tell(`curl -s ${flags} -H 'Host: shop.test' '${shop.proxy}${path}'`)
const columns = (story) => story.call.picture.parties.map(({ title }) => title.replace(/-….*/, ''))
const arrows = (story) => story.call.picture.rows.flatMap(({ text }) => text ?? [])
const kept = (key: string) => storyOf(shop.lab, { type: 'command', id: keptCallStory(shop.lab.cluster, key)! })
const findings = () => reportOf(labSnapshot(shop.lab.cluster)).problems.map(({ diagnosis }) => diagnosis)
const pod = (name: string, container: object) =>
  applied({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { name } },
    spec: { containers: [{ name, ...container }] },
  })

const node = `require('http').createServer(async (request, response) => {
  await new Promise((done) => setTimeout(done, 90 - 10 * Number(request.url.slice(1))))
  for (let left = request.url === '/0' ? 60 : 2; left > 0; left--) await fetch('http://cart' + request.url)
  response.end()
}).listen(80); setInterval(() => fetch('http://cart/own').catch(() => {}), 5000)`
const python = `import http.server, time, urllib.request
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        time.sleep(0.09 - 0.01 * int(self.path[1:]))
        for _ in range(2): urllib.request.urlopen('http://cart' + self.path)
        self.send_response(200); self.end_headers()
http.server.ThreadingHTTPServer(('', 80), Handler).serve_forever()`

runInSequence()

beforeAll(async () => {
  shop = await shopLab()
  await shop.sh(`kubectl create ingress shop --class=nginx --rule='shop.test/*=front:80'
    ${pod('node', { image: 'node', command: ['node', '-e', node] })}${pod('python', { image: 'python', command: ['python', '-c', python] })}
    ${pod('db', { image: 'redis', args: ['--requirepass', 'sesame123'] })}
    kubectl expose pod node python --port=80; kubectl expose pod db --name=cache --port=6379
    kubectl wait pods --all --for=condition=Ready --timeout=5m; sleep 5`)
  return () => shop.lab.cluster.stop()
})

test('a plain call has three columns, and names the pod that answered', async () => {
  const story = await inBox('curl -s cart')
  expect(story.lead).toBe(`200 OK from cart. Pod cart-…-${story.printed.slice(-5)} answered GET / with status 200.`)
  expect(columns(story)).toEqual(['curl', 'Service cart', 'Pod cart'])
  expect(story.chapters.map(({ component }) => component)).toEqual(['dns', 'kube-proxy', undefined])
})

test('a way holds on the proxy’s reused connection, and folds into five columns that fit', async () => {
  await throughIngress('/a')
  const story = await throughIngress('/b')
  expect(columns(story)).toEqual(['curl', 'Ingress shop', 'Pod front', 'Service cart', 'Pod cart'])
  expect(arrows(story)[1]).toMatch(/reused$/)
  expect(story.lead).toContain('answered GET /b with status 200')
  const { width, height } = layOutCall(story.call!.picture!, { width: 900, height: 480 })
  expect([width, height <= 480]).toEqual([900, true])
})

test('a 404 says whose it is', async () => {
  const unmatched = await shop.tell(`curl -s ${shop.proxy}`)
  expect(unmatched.lead).toMatch(/^404 .* the host is not shop.test\. The 404 came from the proxy itself/)
  expect(unmatched.blamed).toBe('Ingress shop spec.rules[0].host')
  expect((await throughIngress('/gone')).lead).toMatch(
    /^404 Not Found from cart.*\/none\/gone.* came from the application/,
  )
})

test.each([
  ['nslookup cart', /^cart is 10\.[\d.]+ CoreDNS/],
  ['curl -s crat', /^Could not resolve crat\. .* Did you mean cart/],
  ['curl -s cart; exit 3', /^200 OK .* ended with exit code 3/],
  ['nc -z cart 80', /^Connected to cart/],
  ['nc -z -w1 cart 81', /^No answer from cart\. .* has only 80\/TCP/],
  ['printf "GET /x HTTP/1.0\\r\\n\\r\\n" | nc front 80', /^200 OK from cart\. .* GET \/x/],
  ['curl -s https://cart:80', /^TLS handshake with cart failed\. .* plain HTTP/],
])('%s', async (script, lead) => expect((await inBox(script)).lead).toMatch(lead))

test('a proxy’s default certificate leads to the Ingress', async () => {
  const story = await shop.tell(`curl -s --resolve shop.test:443:${shop.proxy} https://shop.test`)
  expect([story.blamed, story.lead]).toEqual(['Ingress shop spec.tls', expect.stringContaining('default certificate')])
})

test('of two Ingresses for a host, the default certificate leads to the one that decides its TLS', async () => {
  await shop.sh(`kubectl create ingress a-plain --class=nginx --rule='two.test/plain/deep*=cart:80'; sleep 2
    kubectl create ingress secured --class=nginx --rule='two.test/*=cart:80,tls=absent'; sleep 5`)
  const story = await shop.tell(`curl -s --resolve two.test:443:${shop.proxy} https://two.test`)
  await shop.sh('kubectl delete ingress a-plain secured')
  expect(story.blamed).toMatch(/^Ingress secured spec\.tls/)
})

test.each([
  [
    'lost',
    '--rule=lost.test/*=kube-dns:53 --class=nginx',
    /Namespace kube-system has a Service/,
    /backend.service.name$/,
  ],
  [
    'tls',
    '--rule=tls.test/*=cart:80 --class=nginx --annotation=nginx.ingress.kubernetes.io/backend-protocol=HTTPS',
    /^502.*plain HTTP/,
    /backend-protocol/,
  ],
  ['bare', '--rule=bare.test/*=cart:80', /host bare.test and .* has no ingressClassName/, /ingressClassName$/],
])('the Ingress %s leads to its field, and a retry is drawn once', async (name, flags, lead, field) => {
  await shop.sh(`kubectl create ingress ${name} ${flags}; sleep 5`)
  const story = await shop.tell(`curl -s -H 'Host: ${name}.test:80' ${shop.proxy}`)
  await shop.sh(`kubectl delete ingress ${name}`)
  expect([story.lead, story.blamed]).toEqual([expect.stringMatching(lead), expect.stringMatching(field)])
  expect(story.chapters.filter(({ failed }) => failed)).toHaveLength(1)
})

test('a query that a policy drops is drawn as far as it got', async () => {
  const spec = { podSelector: { matchLabels: { app: 'box' } }, policyTypes: ['Egress'] }
  await shop.sh(
    `${applied({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'shut' }, spec })} sleep 2`,
  )
  const story = await inBox('curl -s cart')
  await shop.sh('kubectl delete networkpolicy shut; sleep 2')
  expect([story.outcome.title, ...columns(story)]).toEqual(['Could not resolve cart', 'curl', 'Service kube-dns'])
  expect([story.deciding!.type, story.blamed]).toEqual(['policy', 'NetworkPolicy shut spec.egress'])
})

test('the cluster’s DNS address without a rule is no fault of dnsPolicy', async () => {
  const port = (number: number): string =>
    `kubectl -n kube-system get service kube-dns -o yaml | sed -E 's/ port: 5?53$/ port: ${number}/' | kubectl replace -f -; sleep 3`
  await shop.sh(port(553))
  const story = await inBox('curl -s cart')
  await shop.sh(port(53))
  expect(story.lead).toMatch(
    /^Could not resolve cart\. .* port 53\/UDP of Service kube-dns, but the Service has only 553/,
  )
  expect(story.blamed).toMatch(/^Service kube-dns spec.ports\[\d\].port$/)
})

test('a name server that is not the cluster’s leads to the field that chose it, if one did', async () => {
  const run = (name: string, spec: object): string =>
    `kubectl run ${name} --image=nicolaka/netshoot --overrides='${JSON.stringify({ spec })}' -- sleep 1d\n`
  await shop.sh(`${run('inherits', { dnsPolicy: 'Default' })}
    ${run('custom', { dnsPolicy: 'None', dnsConfig: { nameservers: ['10.96.0.99'] } })}
    kubectl wait pod inherits custom --for=condition=Ready --timeout=5m; sleep 2`)
  const blamed = async (name: string, command: string) => (await shop.tell(`kubectl exec ${name} -- ${command}`)).blamed
  expect(await blamed('inherits', 'curl -s cart')).toBe('Pod inherits spec.dnsPolicy')
  expect(await blamed('custom', 'curl -s cart')).toBe('Pod custom spec.dnsConfig.nameservers[0]')
  expect(await blamed('box', 'nslookup cart 192.168.64.1')).toBe('')
  await shop.sh('kubectl delete pod inherits custom --now')
})

test.each([
  ['an unmapped port', '--cluster-ip=None --port=81 --target-port=80', 'wrong-port', true, 'spec.clusterIP'],
  ['a wrong targetPort', '--port=81 --target-port=82', 'wrong-port', false, 'spec.ports[0].targetPort'],
  ['a port that the Service lacks', '--port=80', 'wrong-port', true, 'spec.ports[0].port'],
])(
  'a command that meets %s gets the finding, and an error only if it is no typo',
  async (_, flags, code, warning, field) => {
    const name = `cart-${flags.length}`
    await shop.sh(`kubectl expose deployment cart --name=${name} ${flags}; sleep 3`)
    const { call } = await inBox(`curl -s -m 2 ${name}:81`)
    await shop.sh(`kubectl delete service ${name}`)
    expect(call!.finding).toMatchObject({ code, warning, culprit: { target: { kind: 'Service', name }, field } })
  },
)

test('a call from a node has a finding, which names the node port', async () => {
  await shop.sh('kubectl expose deployment cart --name=edge --type=NodePort --port=80 --target-port=82; sleep 3')
  const port = await shop.sh('kubectl get service edge -o jsonpath={..nodePort}')
  const { call, blamed, lead } = await shop.tell(`curl -s worker-1:${port}`)
  await shop.sh('kubectl delete service edge')
  expect([call!.finding?.warning, blamed]).toEqual([false, 'Service edge spec.ports[0].targetPort'])
  expect(lead).toContain(`node port ${port}`)
})

test('a refused port forward has a finding, and is no call of its pod', async () => {
  const { call, deciding } = await shop.tell(
    'kubectl port-forward db 8098:81 & sleep 2; curl -s localhost:8098; kill %1',
  )
  expect([call!.finding?.code, deciding!.type]).toEqual(['wrong-port', 'forward'])
  const { calls } = shop.lab.cluster.observer.evidence.failing()
  expect(calls.filter(({ caller }) => caller.type === 'pod' && caller.pod.name === 'db')).toEqual([])
})

test('a hosts entry that hides a Service is the culprit', async () => {
  const spec = { hostAliases: [{ ip: '10.96.0.99', hostnames: ['cart'] }] }
  await shop.sh(`kubectl run aliased --image=nicolaka/netshoot --overrides='${JSON.stringify({ spec })}' -- sleep 1d
    kubectl wait pod aliased --for=condition=Ready --timeout=5m`)
  const { blamed, lead } = await shop.tell('kubectl exec aliased -- curl -s -m 2 cart')
  await shop.sh('kubectl delete pod aliased --now')
  expect([blamed, lead]).toEqual(['Pod aliased spec.hostAliases[0].ip', expect.stringContaining('/etc/hosts')])
})

test('a rule that a frozen kube-proxy left leads to kube-proxy', async () => {
  await shop.sh('kubectl expose deployment cart --name=left --port=80 --target-port=82; sleep 3')
  const address = await shop.sh('kubectl get service left -o jsonpath={.spec.clusterIP}')
  await shop.sh(`kill -STOP $(pgrep kube-proxy)
    kubectl patch service left -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'; sleep 20`)
  const { call } = await shop.tell(`curl -s ${address}`)
  await shop.sh('kill -CONT $(pgrep kube-proxy); kubectl delete service left; sleep 3')
  expect(call!.finding?.sentence).toContain('kube-proxy')
})

test('a response that is cut after its head has failed', async () => {
  const { network } = shop.lab.cluster
  const address = await shop.sh('kubectl get pod db -o jsonpath={.status.podIP}')
  const stop = serveWeb(network.stackAt(address)!, 81, (exchange) => {
    const { path } = exchange.request
    const body = new TextEncoder().encode('half')
    if (path === '/short') return exchange.respond({ status: 200, headers: { 'content-length': '8' }, body })
    exchange.open({ status: 200, headers: {} })
    exchange.send(body)
    if (path === '/whole') exchange.end()
    if (path === '/reset') network.kernel.schedule(100, () => stop())
  })
  const told = async (path: string): Promise<string> => {
    const { printed, outcome } = await inBox(`curl -s -m 2 -o /dev/null ${address}:81${path}; echo $?`)
    return `${printed.trim()} ${outcome.state}: ${outcome.title}`
  }
  expect(await told('/whole')).toBe('0 done: 200 OK from db')
  expect(await told('/short')).toBe('18 failed: Incomplete response from db')
  expect(await told('/stalled')).toBe('28 failed: Incomplete response from db')
  expect(await told('/reset')).toBe('18 failed: Incomplete response from db')
  expect(shop.last().call!.finding).toMatchObject({ code: 'error-answer', reason: 'Incomplete response' })
})

test('Problems lists a response that is cut off, but not a stream that its client leaves', async () => {
  const address = await shop.sh('kubectl get pod db -o jsonpath={.status.podIP}')
  const stop = serveWeb(shop.lab.cluster.network.stackAt(address)!, 82, (exchange) => {
    const body = new TextEncoder().encode('half')
    if (exchange.request.path === '/stream') exchange.open({ status: 200, headers: {} })
    else exchange.respond({ status: 200, headers: { 'content-length': '8' }, body })
  })
  const reader = (path: string): string =>
    pod(path, {
      image: 'curlimages/curl',
      command: ['sh', '-c', `while :; do curl -m 2 ${address}:82/${path}; sleep 2; done`],
    })
  await shop.sh(`${reader('short')}${reader('stream')}sleep 90`)
  const found = findings().filter(({ reason }) => reason === 'Incomplete response')
  await shop.sh('kubectl delete pod short stream --now')
  stop()
  expect(found.map(({ cause }) => cause)).toEqual([expect.stringMatching(/starts to answer .*`\/short`/)])
})

test('a database client has a story, also in a pod’s shell', async () => {
  const terminal = new TestTerminal(shop.lab, { machine: 'controlplane' })
  await terminal.type('kubectl exec -it db -- sh\r')
  await terminal.type('redis-cli -h cache -a wrong ping\r')
  expect(shop.last().outcome.title).toBe('Login to cache refused')
  await terminal.type('redis-cli -h cache -a sesame123 ping\r')
  expect(shop.last().outcome.title).toBe('Logged in to cache')
  terminal.close()
})

test('a port forward passes no Service', async () => {
  const story = await shop.tell('kubectl port-forward service/cart 8099:80 & sleep 2; curl -s localhost:8099; kill %1')
  expect([story.outcome.title, ...columns(story)]).toEqual(['200 OK from cart', 'curl', 'Port forward', 'Pod cart'])
})

test('each request on one connection from the user’s computer has its own status', async () => {
  const { network, kernel, load } = shop.lab.cluster
  const port = Number(await shop.sh('kubectl get service front -o jsonpath={..nodePort}'))
  const to = { address: '192.168.64.11', port }
  const connection = await shop.lab.settle(dialCall(network.calls.fromHost(load.outside, to), to, 'tcp', 'host'))
  const body = new TextEncoder().encode(
    ['/', '/gone'].map((path) => `GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`).join(''),
  )
  connection.send({ kind: 'traffic', label: '', bytes: 0, body })
  await kernel.runFor(1_000)
  expect(shop.last().call!.ways.map(({ title }) => title.split(' from')[0])).toEqual([
    '/: 200 OK',
    '/gone: 404 Not Found',
  ])
  expect(columns(shop.last())[0]).toBe('This computer')
})

test('a loop has each way once, with its count', async () => {
  const { printed, call } = await inBox('for i in $(seq 80); do curl -s cart; echo; done | sort | uniq -c')
  const counts = [...printed.matchAll(/(\d+) \S+(\w{5})\n/g)].map(([, count, suffix]) => `${count} ${suffix}`)
  expect(call!.ways.map(({ count, title }) => `${count} ${title.slice(-5)}`).sort()).toEqual(counts.sort())
})

test.each([
  ['front', 1],
  ['node', 2],
  ['python', 2],
])('requests that %s serves at once never mix', async (server, each) => {
  await inBox(`for i in $(seq 8); do curl -s ${server}/$i & done; wait`)
  const { commands } = shop.lab.cluster.observer.history
  const { paths: ways } = commands.get(commands.list()[0]!.id)!.calls!.read()
  expect(ways).toHaveLength(8)
  for (const { call } of ways)
    expect(call.calls.map(({ request }) => request?.path)).toEqual(Array(each).fill(call.request!.path))
})

test('a Node program’s sockets and requests have hops, and obey policies', async () => {
  const inNode = (code: string) =>
    shop.tell(`kubectl exec node -- node -e "${code}.on('error', (e) => console.log(e.code))"`)
  const socket = () => inNode("const s = net.connect(6379, 'cache', () => s.end(() => console.log('connected')))")
  const request = () => inNode("http.get('http://cart', (r) => console.log(r.resume().statusCode))")
  const [connected, answered] = [await socket(), await request()]
  expect([connected.printed, ...columns(connected)]).toEqual(['connected\n', 'node', 'Service cache', 'Pod db'])
  expect([answered.printed, ...columns(answered)]).toEqual(['200\n', 'node', 'Service cart', 'Pod cart'])
  const shutOut = async (egress: object[], call: typeof socket) => {
    const spec = { podSelector: { matchLabels: { name: 'node' } }, policyTypes: ['Egress'], egress }
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'only' }, spec }
    await shop.sh(`${applied(policy)} sleep 2`)
    const { printed, blamed } = await call()
    await shop.sh('kubectl delete networkpolicy only; sleep 2')
    expect(blamed).toMatch(/^NetworkPolicy only spec.egress/)
    return printed.split('\n')[0]
  }
  const onlyDns = [{ ports: [{ port: 53, protocol: 'UDP' }] }]
  expect(await shutOut(onlyDns, socket)).toBe('ETIMEDOUT')
  expect(await shutOut(onlyDns, request)).toBe('ETIMEDOUT')
  expect(await shutOut([], () => inNode("dns.lookup('cart', (e) => console.log(e.code)); process"))).toBe('EAI_AGAIN')
})

test('a request that Node serves includes its use of a socket that was already open', async () => {
  const pooled = `const db = net.connect(6379, 'cache')
    http.createServer((_, r) => db.once('data', (reply) => r.end(reply)).write('PING\\r\\n')).listen(80)`
  await shop.sh(`${pod('pooled', { image: 'node', command: ['node', '-e', pooled] })}
    kubectl expose pod pooled --port=80; kubectl wait pod pooled --for=condition=Ready --timeout=5m; sleep 5`)
  const story = await inBox('curl -s pooled')
  await shop.sh('kubectl delete pod,service pooled --now')
  expect([story.printed, columns(story).at(-1)]).toEqual([expect.stringContaining('NOAUTH'), 'Pod db'])
})

test('what is left out is said', async () => {
  expect((await inBox('curl -s node/0')).call!.picture!.notes.join()).toContain('is incomplete')
  expect((await inBox('for i in $(seq 15); do curl -s cart/$i; done')).call!.picture!.notes).toEqual([
    '3 calls took other paths, which Orrery did not record.',
  ])
})

test('no credential is told, and a shared story keeps the URL’s path', async () => {
  const story = await shop.tell(
    `curl -s -H 'Host: shop.test' -H 'Authorization: Bearer hunter22' -H 'Cookie: id=hunter22' -H 'X-Api-Key: hunter22' -b id=hunter22 'me:hunter22@${shop.proxy}/a/b/c?token=hunter22'`,
  )
  const markdown = storyMarkdown(shop.lab.cluster)
  expect(JSON.stringify(story) + markdown).not.toContain('hunter22')
  expect(markdown).toContain('answered `GET /a/b/c?…` with status 200')
})

test('a failure leads to its field, and marks the first hop that differs', async () => {
  await shop.sh(`kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'; sleep 3`)
  const story = await throughIngress('/b')
  expect(story.lead).toMatch(
    /^502: front could not reach cart\. Service cart sends traffic to port 8080, .* on port 80\./,
  )
  expect(story.call!.finding).toMatchObject({ code: 'wrong-port', warning: false })
  expect(story.deciding!.leads).toMatchObject({
    field: { field: 'spec.ports[0].targetPort', value: '8080' },
    command: 'kubectl describe service cart',
  })
  expect(story.call!.picture!.rows.filter((row) => 'differs' in row && row.differs)).toMatchObject([
    { chapter: story.deciding!.key },
  ])
  expect(arrows(story).slice(-3)).toEqual(['refused', '502 Bad Gateway', '502 Bad Gateway'])
})

test('without diagnoses, it says only what the client got', () => {
  const query = { subject: lastCommand(shop.lab), deltas: false, board: true, diagnoses: false }
  const story = tellStory(shop.lab.cluster.observer.history, query)
  expect(story.outcome.title).toBe('502 Bad Gateway')
  expect(JSON.stringify(story)).not.toMatch(/cart|front|targetPort/)
})

test('a finding, a route, a probe and a webhook each open their call', async () => {
  const webhook = {
    name: 'a.shop.test',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'default', name: 'front', port: 80 } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
  }
  await shop.sh(`${pod('probed', { image: 'nginx', readinessProbe: { httpGet: { port: 81 } } })}
    ${applied({ apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration', metadata: { name: 'a' }, webhooks: [webhook] })}
    sleep 60; kubectl create secret generic a || true`)
  const titles = findings().flatMap(({ call, callKey = call?.id }) => (callKey ? kept(callKey).outcome.title : []))
  expect(titles.sort()).toEqual([
    'Connection to cart refused',
    'Connection to probed refused',
    'TLS handshake with front failed',
  ])
  const route = shop.lab.cluster.observer.evidence.seenCalls().find(({ from }) => from.type === 'entry')!
  expect(kept(route.id).outcome.title).toBe('502: front could not reach cart')
  expect(keptCallStory(shop.lab.cluster, 'none')).toBeNull()
})

test('Problems names the affinity that pins a failing client', async () => {
  await shop.sh(`kubectl patch service cart -p '{"spec":{"sessionAffinity":"ClientIP"}}'; sleep 20`)
  expect(
    findings()
      .map(({ cause }) => cause)
      .join(),
  ).toContain('Service `cart` has `sessionAffinity`')
})
