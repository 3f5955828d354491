import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { DownloadGate } from '../../../main/lab/downloads/gate.ts'
import { mockInternet, redirect } from '../../../main/lab/downloads/testing/mock-internet.ts'
import { bootedLab, createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: downloaded}\n'
const pages = {
  'https://k8s.io/examples/map.yaml': redirect('https://kubernetes.io/examples/map.yaml'),
  'https://kubernetes.io/examples/map.yaml': manifest,
  'https://github.com/a/b/releases/download/v1/map.yaml': redirect('https://objects.githubusercontent.com/4f2?sig=1'),
  'https://objects.githubusercontent.com/4f2?sig=1': manifest,
  'http://example.com/': 'hello\n',
  'http://93.184.215.14/': 'by address\n',
  'https://example.org/binary': { body: [Uint8Array.of(0, 255, 128)] },
  'https://example.org/encoded': { headers: { 'content-encoding': 'gzip' }, body: [gzipSync(manifest)] },
  'https://example.net/': 'asked\n',
}
const allow = ['k8s.io', 'github.com', 'http://example.com', 'http://93.184.215.14', 'example.org']
const refusal =
  'orrery: downloads from https://example.net are not allowed; allow them in Settings > Downloads, ' +
  'or start Orrery with --allow-downloads https://example.net\n'

describe('downloads in a lab', () => {
  const { transport, sent } = mockInternet(pages)
  const gate = new DownloadGate({ allow, transport })
  let lab: SimulatedLab
  const run = async (command: string): Promise<string> => {
    const { out, err, code } = await runOnMachine(lab, command, 'controlplane')
    return `${out}${err}exit ${code}`
  }
  beforeAll(async () => {
    lab = await bootedLab({ workers: 1, download: gate.download })
    await run('kubectl run client --image=busybox -- sleep infinity; kubectl wait --for=condition=Ready pod/client')
    await run('kubectl -n kube-system wait --for=condition=Available deploy/coredns')
  })
  beforeEach(() => void sent.splice(0))
  afterAll(() => lab.cluster.stop())

  test('kubectl -f follows redirects, and reports a missing file as upstream does', async () => {
    expect(await run('kubectl apply -f https://k8s.io/examples/map.yaml')).toBe('configmap/downloaded created\nexit 0')
    expect(await run('kubectl apply -f https://k8s.io/none.yaml')).toBe(
      'error: unable to read URL "https://k8s.io/none.yaml", server reported 404 Not Found, status code=404\nexit 1',
    )
  })

  test.each([
    'kubectl create --dry-run=client -o yaml -f URL',
    'curl -s --compressed URL',
    'curl -s URL | gunzip',
    'wget -qO- URL | gunzip',
    `kubectl run python -i --rm --restart=Never --image=python -- sh -c 'pip install -q requests; python -c "$0"' "import requests, urllib.request as u; assert u.urlopen('URL').read()[0] == 31; print(requests.get('URL').text)"`,
    `kubectl run node -i --rm --restart=Never --image=node -- node -e "fetch('URL').then((r) => r.text()).then(console.log)"`,
  ])('Content-Encoding is decoded only where the real client does it: %s', async (command) => {
    expect(await run(command.replaceAll('URL', 'https://example.org/encoded'))).toMatch(/name: downloaded[^]*exit 0$/)
  })

  test('curl and wget name a file after the URL that was typed', async () => {
    const url = 'https://github.com/a/b/releases/download/v1/map.yaml'
    expect(await run(`cd /tmp; curl -sLO ${url}; wget -q -P dir ${url}; cat map.yaml dir/map.yaml`)).toBe(
      `${manifest}${manifest}exit 0`,
    )
    expect(await run('wget -qO /tmp/both example.com 93.184.215.14; cat /tmp/both')).toBe('hello\nby address\nexit 0')
    expect(await run(`curl -s -w '%{http_code}' ${url}`)).toBe('302exit 0')
    expect(await run('curl -s https://example.org/binary | od -An -tx1')).toBe(' 00 ff 80\nexit 0')
  })

  test.each([
    ['curl -sS https://example.net', 'curl: (6) Could not resolve host: example.net', 6],
    ['wget -nv https://example.net', "wget: unable to resolve host address 'example.net'", 4],
    [
      'kubectl apply -f https://example.net/a.yaml',
      'Unable to connect to the server: dial tcp: lookup example.net on 192.168.64.1:53: no such host',
      1,
    ],
    [
      'git clone -q https://example.net/a.git',
      "fatal: unable to access 'https://example.net/a.git/': Could not resolve host: example.net",
      128,
    ],
  ])("%s keeps the tool's error and adds one line", async (command, error, code) => {
    expect([await run(command), sent]).toEqual([`${error}\n${refusal}exit ${code}`, []])
  })

  test.each([
    ['-d a=b', 'only GET and HEAD'],
    ['-X DELETE', 'only GET and HEAD'],
    ['-X GET -d a=b', 'only GET and HEAD'],
    ['-u me:secret', '"authorization" header'],
    ['-r 0-1', '"range" header'],
    ['-b a=b', '"cookie" header'],
    ['-H "Host: other"', '"host" header'],
  ])('curl %s does not leave the lab', async (flags, reason) => {
    expect([await run(`curl -s ${flags} http://example.com`), sent]).toEqual([expect.stringContaining(reason), []])
  })

  test('a refusal for a reserved name gives its reason', async () => {
    expect(await run('curl -sS https://charts.example')).toMatch(
      /^curl: \(6\).*\norrery: charts.example is a reserved name/,
    )
  })

  test('a mistyped Service raises no prompt and no note, and a public name is explained', async () => {
    const prompts: unknown[] = []
    const close = gate.consent.listen((state) => prompts.push(...state.prompts))
    for (const name of ['web', 'web.shop', 'web.default.svc', 'web.default.svc.cluster.local'])
      expect(await run(`kubectl exec client -- wget -q ${name}`)).toMatch(/^wget: bad address '.*'\ncommand terminated/)
    close()
    expect(prompts).toEqual([])
    expect(await run('kubectl exec client -- nslookup example.com')).toContain(
      'orrery: the address of example.com is not simulated',
    )
  })

  test("a command waits for the user's consent, beyond its own deadline", async () => {
    const requesters: string[] = []
    const close = gate.consent.listen(({ prompts: [prompt] }) => {
      if (!prompt) return
      requesters.push(prompt.requester)
      setTimeout(() => gate.consent.answer(prompt.origin, 'once'), 20)
    })
    expect(await run('curl -sm 5 https://example.net https://example.net')).toBe('asked\nasked\nexit 0')
    expect(await run('kubectl exec client -- wget -qO- -T 1 https://example.net')).toMatch(/^asked\n/)
    close()
    expect(requesters).toEqual(['curl on controlplane', 'wget in pod client'])
  })

  test.each([
    ['[]', "wget: bad address 'example.com'", 'download timed out'],
    ['[DNS]', 'download timed out', 'download timed out'],
    ['[DNS, {ports: [{port: 443}]}]', 'download timed out', 'download timed out'],
    ['[DNS, {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [93.184.215.14/32]}}]}]', 'hello', 'download timed out'],
    ['[{ports: [{port: 80}]}]', "wget: bad address 'example.com'", 'by address'],
  ])('a pod whose NetworkPolicy has the egress rules %s', async (rules, byName, byAddress) => {
    const egress = rules.replace('DNS', '{ports: [{port: 53, protocol: UDP}]}')
    const spec = `{podSelector: {}, policyTypes: [Egress], egress: ${egress}}`
    const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: ${spec}}`
    await run(`echo 'kind: List\napiVersion: v1\nitems: [${policy}]' | kubectl apply -f -; sleep 1`)
    expect(await run('kubectl exec client -- wget -qO- -T 30 example.com')).toContain(byName)
    expect(await run('kubectl exec client -- wget -qO- -T 2 93.184.215.14')).toContain(byAddress)
    expect(sent).toHaveLength([byName, byAddress].filter((text) => /hello|by address/.test(text)).length)
    await run('kubectl delete networkpolicy p')
  })
})

test('a run with downloads, a refusal and a grant replays without the gate', async () => {
  const { transport, sent } = mockInternet(pages)
  const watchGrants = ({ cluster }: SimulatedLab): string[] => {
    const origins: string[] = []
    cluster.network.downloads.onGrant((origin) => origins.push(origin))
    return origins
  }
  const download = new DownloadGate({ allow, transport }).download
  const first = await bootedLab({ workers: 0, download, digest: true })
  const terminal = new TestTerminal(first, { machine: 'controlplane' })
  await terminal.type('kubectl apply -f https://k8s.io/examples/map.yaml; curl https://example.net\r')
  await terminal.type('curl -so b https://example.org/binary; kubectl create secret generic s --from-file=b\r')
  first.cluster.network.downloads.granted('https://example.net')
  await first.cluster.kernel.runFor(1_000)
  expect(terminal.text).toMatch(/downloaded created[^]*orrery: downloads[^]*secret\/s created/)

  sent.splice(0)
  const second = createLab({ workers: 0, download, digest: true })
  const granted = watchGrants(second)
  replayRun(second.cluster, first.cluster.kernel.inputs.recorded)
  second.cluster.boot()
  await second.cluster.kernel.runUntil(first.cluster.kernel.now())
  expect([second.fingerprint(), sent, granted]).toEqual([first.fingerprint(), [], ['https://example.net']])
  expect((await runOnMachine(second, 'kubectl get secret s -o jsonpath={.data.b}', 'controlplane')).out).toBe('AP+A')
  await Promise.all([first.cluster.stop(), second.cluster.stop()])
})
