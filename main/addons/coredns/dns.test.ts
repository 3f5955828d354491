import { describe, expect, test } from 'vitest'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { endpointSliceKind } from '../../api/kinds/discovery/endpoint-slice.ts'
import { sha512 } from '../../api/machinery/sha512.ts'
import { KubeProxy } from '../../node/proxy/kube-proxy.ts'
import { ClusterBench } from '../../node/network/testing/cluster-bench.ts'
import { candidateNames, queryDns, resolve } from '../../node/network/dns/client.ts'
import { parseCorefile } from './corefile.ts'
import { DnsServer } from './server.ts'

const dnsIp = '10.96.0.10'
const kubeadm =
  '.:53 {\n  errors\n  health {\n    lameduck 5s\n  }\n  ready\n  kubernetes cluster.local in-addr.arpa ip6.arpa {\n    pods insecure\n    fallthrough in-addr.arpa ip6.arpa\n    ttl 30\n  }\n  prometheus :9153\n  forward . /etc/resolv.conf\n  cache 30 {\n    disable success cluster.local\n    disable denial cluster.local\n  }\n  loop\n  reload\n  loadbalance\n}\n'
let nodeHosts = ''
const readText = (path: string): string => {
  if (path === '/etc/resolv.conf') return ''
  if (path === '/NodeHosts') return nodeHosts
  throw new Error(`no ${path}`)
}

async function bench(corefile = kubeadm, logged: string[] = []): Promise<ClusterBench> {
  const b = new ClusterBench()
  await b.pod('coredns', 1)
  await b.pod('client', 0)
  await b.pod('a', 0)
  await b.pod('b', 1)
  b.workers.forEach((worker, index) => {
    worker.start('kube-proxy', (process) => {
      void new KubeProxy(process, b.api, `worker-${index + 1}`)
      return {}
    })
  })
  b.workers[1]!.start(
    'coredns',
    (process) => {
      new DnsServer(process, {
        client: () => b.api,
        readText: (path) => readText(path),
        print: (line) => void logged.push(line),
      }).use(parseCorefile(corefile))
      return {}
    },
    { stack: b.pods.get('coredns')!.stack },
  )
  b.service(
    'kube-dns',
    { clusterIP: dnsIp, ports: [{ name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 }] },
    'kube-system',
  )
  b.api.seed(endpointSliceKind, {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'kube-dns-x', namespace: 'kube-system', labels: { 'kubernetes.io/service-name': 'kube-dns' } },
    addressType: 'IPv4',
    ports: [{ name: 'dns', port: 53, protocol: 'UDP' }],
    endpoints: [{ addresses: [b.pods.get('coredns')!.address], conditions: { ready: true } }],
  })
  b.service('web', { clusterIP: '10.96.5.5', ports: [{ name: 'http', port: 80, protocol: 'TCP', targetPort: 80 }] })
  b.slice('web', ['a'], { port: 'http' })
  b.service('db', { clusterIP: 'None', ports: [{ name: 'sql', port: 5432, protocol: 'TCP', targetPort: 80 }] })
  b.slice('db', ['a', 'b'], { port: 'sql', hostnames: true })
  b.service('outside', { type: 'ExternalName', externalName: 'web.default.svc.cluster.local' })
  b.service('numeric', { type: 'ExternalName', externalName: '10.96.5.5' })
  await b.kernel.runFor(3_000)
  return b
}

describe('cluster DNS', () => {
  test.each([
    ['web.default.svc.cluster.local', 'A', 'NOERROR', ['A 10.96.5.5']],
    ['WEB.default.svc.cluster.local.', 'A', 'NOERROR', ['A 10.96.5.5']],
    ['web.default.svc.cluster.local', 'AAAA', 'NOERROR', []],
    ['_http._tcp.web.default.svc.cluster.local', 'SRV', 'NOERROR', ['SRV 0 100 80 web.default.svc.cluster.local']],
    ['_http._tcp.web.default.svc.cluster.local', 'A', 'NOERROR', ['A 10.96.5.5']],
    ['_other._tcp.web.default.svc.cluster.local', 'SRV', 'NXDOMAIN', []],
    ['x._http._tcp.web.default.svc.cluster.local', 'SRV', 'NXDOMAIN', []],
    ['db.default.svc.cluster.local', 'A', 'NOERROR', ['A 10.244.1.3', 'A 10.244.2.3']],
    ['a.db.default.svc.cluster.local', 'A', 'NOERROR', ['A 10.244.1.3']],
    ['c.db.default.svc.cluster.local', 'A', 'NXDOMAIN', []],
    [
      '_sql._tcp.db.default.svc.cluster.local',
      'SRV',
      'NOERROR',
      ['SRV 0 50 80 a.db.default.svc.cluster.local', 'SRV 0 50 80 b.db.default.svc.cluster.local'],
    ],
    ['outside.default.svc.cluster.local', 'A', 'NOERROR', ['A 10.96.5.5', 'CNAME web.default.svc.cluster.local']],
    ['numeric.default.svc.cluster.local', 'A', 'NXDOMAIN', []],
    ['none.default.svc.cluster.local', 'A', 'NXDOMAIN', []],
    ['default.svc.cluster.local', 'A', 'NOERROR', []],
    ['nowhere.svc.cluster.local', 'A', 'NXDOMAIN', []],
    ['10-244-1-3.default.pod.cluster.local', 'A', 'NOERROR', ['A 10.244.1.3']],
    ['10-244-1-3.default.pod.cluster.local', 'AAAA', 'NOERROR', []],
    ['fd00--1.default.pod.cluster.local', 'AAAA', 'NOERROR', ['AAAA fd00::1']],
    ['x.default.pod.cluster.local', 'A', 'NXDOMAIN', []],
    ['5.5.96.10.in-addr.arpa', 'PTR', 'NOERROR', ['PTR web.default.svc.cluster.local']],
    ['3.1.244.10.in-addr.arpa', 'PTR', 'NOERROR', ['PTR a.db.default.svc.cluster.local']],
    ['dns-version.cluster.local', 'TXT', 'NOERROR', ['TXT "1.1.0"']],
    ['example.com', 'A', 'NXDOMAIN', []],
  ])('%s %s: %s', async (name, type, status, answers) => {
    const b = await bench()
    const reply = await b.kernel.settle(queryDns(b.pods.get('client')!.stack, dnsIp, { name, type }))
    expect(reply.status).toBe(status)
    expect(reply.answers.map((record) => `${record.type} ${record.data}`).sort()).toEqual(answers)
  })

  test('short names resolve through the search list', async () => {
    const b = await bench()
    const config = {
      servers: [dnsIp],
      searches: ['default.svc.cluster.local', 'svc.cluster.local', 'cluster.local'],
      options: ['ndots:5'],
    }
    expect(await b.kernel.settle(resolve(b.pods.get('client')!.stack, config, 'web'))).toEqual(['10.96.5.5'])
    expect(await b.kernel.settle(resolve(b.pods.get('client')!.stack, config, 'outside'))).toEqual(['10.96.5.5'])
    expect(await b.kernel.settle(resolve(b.pods.get('client')!.stack, config, 'missing'))).toEqual([])
    expect(candidateNames('a.b', config)).toEqual([
      'a.b.default.svc.cluster.local',
      'a.b.svc.cluster.local',
      'a.b.cluster.local',
      'a.b',
    ])
    expect(candidateNames('a.b.', config)).toEqual(['a.b'])
  })
})

describe('a Corefile', () => {
  const ask = async (corefile: string, name: string, type = 'A'): Promise<string> => {
    const b = await bench(corefile)
    const { status, answers } = await b.kernel.settle(queryDns(b.pods.get('client')!.stack, dnsIp, { name, type }))
    return [status, ...answers.map((record) => `${record.name} ${record.type} ${record.data}`)].join(' | ')
  }
  const cluster = 'kubernetes cluster.local in-addr.arpa {\n pods insecure\n fallthrough in-addr.arpa\n }'

  test.each([
    ['inline hosts entries', '. {\n hosts {\n 1.1.1.1 one.test\n }\n}', 'one.test', 'NOERROR | one.test A 1.1.1.1'],
    ['hosts without fallthrough', '. {\n hosts {\n 1.1.1.1 one.test\n }\n}', 'two.test', 'SERVFAIL'],
    [
      'hosts that fall through to the kubernetes plugin',
      `. {\n hosts {\n 1.1.1.1 one.test\n fallthrough\n }\n ${cluster}\n}`,
      'web.default.svc.cluster.local',
      'NOERROR | web.default.svc.cluster.local A 10.96.5.5',
    ],
    [
      'a second cluster domain',
      '. {\n kubernetes cluster.local orbit.test\n}',
      'web.default.svc.orbit.test',
      'NOERROR | web.default.svc.orbit.test A 10.96.5.5',
    ],
    [
      'a rewrite to a Service name',
      `. {\n rewrite name shop.test web.default.svc.cluster.local\n ${cluster}\n}`,
      'shop.test',
      'NOERROR | shop.test A 10.96.5.5',
    ],
    [
      'a regex rewrite of the query and the answer',
      `. {\n rewrite stop {\n name regex (.*)\\.shop\\.test\\.$ {1}.default.svc.cluster.local\n answer name (.*)\\.default\\.svc\\.cluster\\.local\\.$ {1}.shop.test\n }\n ${cluster}\n}`,
      'web.shop.test',
      'NOERROR | web.shop.test A 10.96.5.5',
    ],
    [
      'a suffix rewrite without an answer rewrite',
      `. {\n rewrite name suffix .shop.test .default.svc.cluster.local\n ${cluster}\n}`,
      'web.shop.test',
      'NOERROR | web.default.svc.cluster.local A 10.96.5.5',
    ],
    [
      'rewrites that stop at the first match',
      `. {\n rewrite name a.test b.test\n rewrite name b.test web.default.svc.cluster.local\n hosts {\n 3.3.3.3 b.test\n fallthrough\n }\n ${cluster}\n}`,
      'a.test',
      'NOERROR | a.test A 3.3.3.3',
    ],
    [
      'chained rewrites with continue',
      `. {\n rewrite continue name a.test b.test\n rewrite name b.test web.default.svc.cluster.local\n ${cluster}\n}`,
      'a.test',
      'NOERROR | a.test A 10.96.5.5',
    ],
    [
      'a template that builds answers from the name',
      '. {\n template IN A ip.test {\n match ^ip-(?P<a>\\d+)-(?P<b>\\d+)\\.ip\\.test\\.$\n answer "{{ .Name }} 60 IN A 10.0.{{ .Group.a }}.{{ index .Match 2 }}"\n fallthrough\n }\n forward . /etc/resolv.conf\n}',
      'ip-4-5.ip.test',
      'NOERROR | ip-4-5.ip.test A 10.0.4.5',
    ],
    [
      "AKS's template, whose quoted pattern keeps its backslashes",
      '. {\n template ANY ANY a.test {\n match "^(?:[^.]+\\.){2,}a\\.test\\.$"\n rcode NXDOMAIN\n fallthrough\n }\n hosts {\n 1.1.1.1 long.a.test\n }\n}',
      'long.a.test',
      'NOERROR | long.a.test A 1.1.1.1',
    ],
    [
      'a template with fallthrough',
      '. {\n template IN A ip.test {\n match ^ip-\n answer "{{ .Name }} 60 IN A 10.0.0.1"\n fallthrough\n }\n forward . /etc/resolv.conf\n}',
      'x.ip.test',
      'NXDOMAIN',
    ],
    [
      'a template that returns a CNAME',
      `. {\n template IN A shop.test {\n answer "{{ .Name }} 60 IN CNAME web.default.svc.cluster.local."\n }\n ${cluster}\n}`,
      'shop.test',
      'NOERROR | shop.test CNAME web.default.svc.cluster.local | web.default.svc.cluster.local A 10.96.5.5',
    ],
    [
      'a template that returns NXDOMAIN',
      '. {\n template ANY ANY ads.test {\n rcode NXDOMAIN\n }\n hosts {\n 1.1.1.1 x.ads.test\n }\n}',
      'x.ads.test',
      'NXDOMAIN',
    ],
    [
      'several upstreams, of which only one responds',
      `.:5353 {\n hosts {\n 4.4.4.4 four.test\n }\n}\n. {\n forward . 10.244.2.99 127.0.0.1:5353 {\n policy sequential\n }\n}`,
      'four.test',
      'NOERROR | four.test A 4.4.4.4',
    ],
    [
      'a separate server block for another zone',
      `orbit.test {\n hosts {\n 2.2.2.2 a.orbit.test\n }\n}\n. {\n ${cluster}\n}`,
      'a.orbit.test',
      'NOERROR | a.orbit.test A 2.2.2.2',
    ],
    ['no zone that matches the query', `cluster.local {\n ${cluster}\n}`, 'one.test', 'REFUSED'],
    ['only unresponsive upstreams', '. {\n forward . 10.244.1.99\n}', 'one.test', 'SERVFAIL'],
  ])('may have %s', async (_name, corefile, name, expected) => {
    expect(await ask(corefile, name)).toBe(expected)
  })

  test('logs queries and errors as the log and errors plugins specify', async () => {
    const logged: string[] = []
    const b = await bench(
      `. {\n errors\n log . {\n class denial error\n }\n kubernetes cluster.local\n forward . 10.244.1.99\n}`,
      logged,
    )
    for (const name of ['web.default.svc.cluster.local', 'none.default.svc.cluster.local', 'example.com'])
      await b.kernel.settle(queryDns(b.pods.get('client')!.stack, dnsIp, { name, type: 'A' }))
    expect(logged).toEqual([
      expect.stringMatching(
        /^\[INFO\] \S+ - \d+ "A IN none\.default\.svc\.cluster\.local\. udp \d+ false 512" NXDOMAIN /,
      ),
      expect.stringMatching(
        /^\[ERROR\] plugin\/errors: 2 example\.com\. A: read udp 10\.244\.2\.2:\d+->10\.244\.1\.99:53: i\/o timeout$/,
      ),
      expect.stringMatching(/ SERVFAIL /),
    ])
  })

  test('caches responses for the configured time, and counts their TTL down', async () => {
    const b = await bench('. {\n cache 20\n kubernetes cluster.local {\n ttl 30\n }\n}')
    const ttl = async (): Promise<string> =>
      (
        await b.kernel.settle(
          queryDns(b.pods.get('client')!.stack, dnsIp, { name: 'web.default.svc.cluster.local', type: 'A' }),
        )
      ).answers
        .map((record) => `${record.data} ${record.ttl}`)
        .join()
    expect(await ttl()).toBe('10.96.5.5 30')
    b.api.mutate(serviceKind, 'default', 'web', (service) => {
      service.spec!.clusterIPs = ['10.96.6.6']
    })
    await b.kernel.runFor(10_000)
    expect(await ttl()).toBe('10.96.5.5 20')
    await b.kernel.runFor(10_000)
    expect(await ttl()).toBe('10.96.6.6 30')
  })

  test("reads a hosts file again, as k3s's Corefile needs, and gives cluster records a TTL of 5 by default", async () => {
    nodeHosts = '1.1.1.1 node'
    const b = await bench('. {\n hosts /NodeHosts {\n reload 15s\n fallthrough\n }\n kubernetes cluster.local\n}')
    const first = async (name: string) =>
      (await b.kernel.settle(queryDns(b.pods.get('client')!.stack, dnsIp, { name, type: 'A' }))).answers[0]
    nodeHosts = '2.2.2.2 node'
    expect(await first('node')).toMatchObject({ data: '1.1.1.1' })
    await b.kernel.runFor(15_000)
    expect(await first('node')).toMatchObject({ data: '2.2.2.2' })
    expect(await first('web.default.svc.cluster.local')).toMatchObject({ ttl: 5 })
  })

  test("rewrites an SRV record's target together with its additional address", async () => {
    const b = await bench(`. {\n rewrite name db.test db.default.svc.cluster.local\n ${cluster}\n}`)
    const reply = await b.kernel.settle(queryDns(b.pods.get('client')!.stack, dnsIp, { name: 'db.test', type: 'SRV' }))
    expect(reply.answers.map(({ data }) => data)).toEqual(['0 50 80 a.db.test', '0 50 80 b.db.test'])
    expect(reply.additional?.map(({ name, data }) => `${name} ${data}`)).toEqual([
      'a.db.test 10.244.1.3',
      'b.db.test 10.244.2.3',
    ])
  })

  test('ends a forwarding loop at max_concurrent', async () => {
    const logged: string[] = []
    const b = await bench('. {\n errors\n forward . 127.0.0.1 {\n max_concurrent 5\n }\n}', logged)
    const reply = await b.kernel.settle(queryDns(b.pods.get('coredns')!.stack, '127.0.0.1', { name: 'a.b', type: 'A' }))
    expect(reply.status).toBe('REFUSED')
    expect(logged.join()).toContain('exceeded maximum 5')
  })

  test.each([
    ['. {\n kuberentes cluster.local\n}', "2 - Error during parsing: Unknown directive 'kuberentes'"],
    ['. {\n errors\n', '1 - Error during parsing: Unexpected EOF'],
  ])('is rejected with a line number: %j', (corefile, message) => {
    expect(() => parseCorefile(corefile)).toThrow(message)
  })
})

test('SHA-512', () => {
  expect(sha512('abc')).toBe(
    'ddaf35a193617abacc417349ae20413112e6fa4e89a97ea20a9eeee64b55d39a2192992a274fc1a836ba3c23a3feebbd454d4423643ce80e2a9ac94fa54ca49f',
  )
})
