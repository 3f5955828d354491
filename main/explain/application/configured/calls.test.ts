import { describe, expect, it } from 'vitest'
import { runningObjects, snapshotOf, type Manifest } from '../../../../test/support/application/manifest-snapshot.ts'
import {
  ingress,
  manifest,
  server,
  service,
  workload,
  type WorkloadOptions,
} from '../../../../test/support/application/manifests.ts'
import type { Application } from '../application.ts'
import { applicationOf } from '../build.ts'

const servers = [
  ...server('api', 8080),
  ...server('db', 5432),
  ...server('redis', 6379),
  ...server('images'),
  ...server('billing/ledger'),
  workload('kafka', { kind: 'StatefulSet', spec: { replicas: 2, serviceName: 'kafka' } }),
  service('kafka', 9092, { clusterIP: 'None' }),
]

const build = (...manifests: Manifest[]): Application => applicationOf(snapshotOf(runningObjects(manifests)))
const nameOf = (id: string): string => id.replace(/.*\/(Service|External)\//, '$1 ').replace(/.*\//, '')

/** What `web` calls, as `NAME:PORT`. */
function callsOf(options: WorkloadOptions, ...more: Manifest[]): string {
  return build(...servers, ...server('web', 80, options), ...more)
    .calls.filter(({ from }) => from === 'default/Deployment/web')
    .flatMap(({ to, ports }) => ports.map(({ port }) => `${nameOf(to)}${port ? `:${port}` : ''}`))
    .sort()
    .join(' ')
}

const mounting = (volume: object): WorkloadOptions => ({
  container: { volumeMounts: [{ name: 'files', mountPath: '/etc/app' }] },
  pod: { volumes: [{ name: 'files', ...volume }] },
})

describe('variables', () => {
  it.each([
    ['API_URL', 'http://api:8080/v1?x=1', 'api:8080'],
    ['X', 'api:8080', 'api:8080'],
    ['X', 'ledger.billing', 'ledger'],
    ['X', 'https://ledger.billing.svc.cluster.local./', 'ledger:443'],
    ['PGHOST', 'db', 'db'],
    ['REDIS', 'redis', 'redis'],
    ['REDIS_SERVICE_NAME', 'redis', 'redis'],
    ['IMAGE_STORE_HOST', 'images', 'images'],
    ['DATABASE_URL', 'postgres://redis:p=a(s/s@db/api', 'db:5432'],
    ['DSN', 'api:secret@tcp(db:5432)/redis', 'db:5432'],
    ['CONN', 'host=db port=5432 user=api dbname=redis', 'db:5432'],
    ['CONN', 'Data Source=db,5432;Database=api;User Id=redis', 'db:5432'],
    ['JDBC', 'jdbc:postgresql://db:5432/api?user=redis', 'db:5432'],
    ['JAVA_OPTS', '-Xmx1g -Dspring.redis.host=redis -Dapp.name=api', 'redis'],
    ['BROKERS', 'kafka-0.kafka:9092,kafka-1.kafka.default.svc:9092', 'kafka:9092'],
    ['BACKENDS', 'api, images', 'api images'],
    ['TARGET', 'dns:///api:8080', 'api:8080'],
    ['SETTINGS', '{"cache":{"host":"redis"},"name":"api"}', 'redis'],
    ['API', 'http://$(API_SERVICE_HOST):$(API_SERVICE_PORT)', 'api'],
    ['PAYMENTS_URL', 'https://api.stripe.com/v1', 'External api.stripe.com:443'],
    ['CART_URL', 'http://cart:7070', 'Service cart:7070'],
    ['LEDGER_HOST', 'ledger', 'Service ledger'],
    ['X', 'cart.billing.svc', 'Service cart'],
    ['DB_HOST', 'DB', 'db'],
    ['X', 'HTTP://Ledger.Billing.SVC:80', 'ledger:80'],
    ['SMTP_HOST', 'Smtp.Example.com', 'External smtp.example.com'],
    ['JDBC', 'jdbc:oracle:thin:@//db:1521', 'db:1521'],
    ['JDBC', 'jdbc:oracle:thin:@//db:5432/api', 'db:5432'],
    ['JDBC', 'jdbc:oracle:thin:@db:5432:API', 'db:5432'],
    ['JDBC', 'jdbc:oracle:thin:api/redis@db/images', 'db'],
    ['JDBC', 'jdbc:oracle:thin:@tcps://db:5432/api', 'db:5432'],
    ['JDBC', 'jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=DB)(PORT=5432)))', 'db:5432'],
    ['DSN', '//db:5432/api', 'db:5432'],
    ['DSN', 'api/redis@//db:5432/images', 'db:5432'],
    ['JDBC', 'jdbc:sqlserver://db\\API:5432;databaseName=api', 'db:5432'],
    ['JDBC', 'jdbc:sybase:Tds:db:5432/api', 'db:5432'],
    ['CONN', 'Server=tcp:DB,5432;Database=API', 'db:5432'],
    ['CONN', 'Data Source=db\\API;User Id=redis', 'db'],
    ['TARGET', 'dns:api:8080', 'api:8080'],
  ])('%s=%s calls %s', (name, value, expected) => expect(callsOf({ env: { [name]: value } })).toBe(expected))

  it.each([
    ['POSTGRES_DB', 'db'],
    ['DB', 'db'],
    ['DB_USER', 'api'],
    ['DB_PASS', 'redis'],
    ['CACHE_DRIVER', 'redis'],
    ['CACHE_BACKEND', 'redis'],
    ['OTEL_SERVICE_NAME', 'api'],
    ['DD_SERVICE', 'api'],
    ['LABELS', 'app=api,tier=db'],
    ['SIDECAR_IMAGE', 'redis:7'],
    ['BASE', 'redis:7.2'],
    ['PREFIX', '/api/images'],
    ['GREETING', 'the api is up'],
    ['NO_PROXY', 'api,db.default.svc'],
    ['CORS_ORIGINS', 'http://api:8080'],
    ['ADVERTISED_URL', 'http://api:8080'],
    ['SELF_URL', 'http://web'],
    ['LISTEN', '0.0.0.0:8080'],
    ['DB_HOST', 'localhost'],
    ['DB_HOST', 'CHANGE_ME'],
    ['DB_HOST', 'TBD'],
    ['API_URL', 'http://YOUR-HOST:8080'],
    ['CACHE_TYPE', 'REDIS'],
    ['FEATURE_API', 'API'],
    ['JDBC', 'jdbc:oracle:thin:@orders_high'],
    ['SCRIPT', '//api/app.js'],
    ['SMTP_HOST', 'none'],
    ['DB_HOST', '$(UNDEFINED)'],
    ['ADMIN', 'root@example.com'],
    ['BUCKET_URL', 's3://images/x'],
    ['SOCKET_URL', 'unix:///run/api'],
    ['DOCS_URL', 'https://docs.example.org'],
    ['NAME_SUFFIX', 'functions.svc.cluster.local'],
    ['SEED_HOSTS', 'web-peers'],
    ['ZIPKIN_URL', 'http://zipkin:9411'],
    ['CLUSTER_URL', 'https://kubernetes.default.svc'],
    ['DNS_HOST', 'kube-dns.kube-system.svc'],
  ])('%s=%s calls nothing', (name, value) => expect(callsOf({ env: { [name]: value } })).toBe(''))

  it('takes a port from the variable beside it, and expands references', () => {
    expect(callsOf({ env: { DB_HOST: 'db', DB_PORT: '5433', PORT: '80' } })).toBe('db:5433')
    const env = [{ name: 'NS', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } }]
    expect(callsOf({ container: { env }, env: { N: 'api', U: 'http://$(N).$(NS).svc:8080' } })).toBe('api:8080')
  })

  it('reads ConfigMaps, of which a variable of the container overrides a key', () => {
    const map = manifest('v1', 'ConfigMap', 'settings', {
      data: { HOST: 'db', URL: 'redis://redis', other: 'api:8080' },
    })
    const envFrom = [{ prefix: 'A_', configMapRef: { name: 'settings' } }]
    expect(callsOf({ container: { envFrom }, env: { A_URL: '', A_other: '' } }, map)).toBe('db')
    const env = [{ name: 'X', valueFrom: { configMapKeyRef: { name: 'settings', key: 'other' } } }]
    expect(callsOf({ container: { env } }, map)).toBe('api:8080')
  })

  it("takes neither a host alias nor an entry's host for a call", () => {
    const pod = { hostAliases: [{ ip: '10.0.0.1', hostnames: ['legacy'] }] }
    const env = { A_URL: 'http://legacy', B_URL: 'https://shop.example.com' }
    expect(callsOf({ pod, env }, ingress('shop', { '/': 'web' }))).toBe('')
  })
})

describe('commands', () => {
  it.each([
    [['--upstream=api:8080', '--name', 'db'], 'api:8080'],
    [['--db-host', 'db', '--db-port', '5432', '--user', 'api'], 'db:5432'],
    [['--store=dnssrv+_grpc._tcp.api.default.svc'], 'api'],
    [['redis-server', '--replicaof', 'redis', '6379'], 'redis:6379'],
    [['sh', '-c', 'until nc -z db 5432; do echo waiting for api; sleep 1; done'], 'db:5432'],
    [['sh', '-c', 'pg_isready -h db -U api'], 'db'],
    [['sh', '-c', 'while true; do wget -qO- images; sleep 1; done'], 'images'],
    [['sh', '-c', 'curl -o db -s http://${TARGET:-api}:8080/'], 'api:8080'],
    [['sh', '-c', 'redis-cli -h $REDIS_SERVICE_HOST ping'], 'redis'],
    [['sh', '-c', 'exec 3<>/dev/tcp/db/5432'], 'db:5432'],
    [['sh', '-c', 'echo see http://wiki/help; ls -h images'], ''],
    [['socat', 'TCP-LISTEN:80,fork', 'TCP4:db:5432'], 'db:5432'],
    [['manage', 'db', 'upgrade'], ''],
  ])('%j calls "%s"', (args, expected) => expect(callsOf({ container: { args } })).toBe(expected))
})

describe('files', () => {
  it.each([
    [
      'nginx.conf',
      'upstream images {\n  server api:8080;\n}\nserver {\n  server_name db;\n  location /redis { proxy_pass http://images; }\n}',
      'api:8080',
    ],
    ['nginx.conf', 'location / {\n  proxy_pass http://api:8080$request_uri;\n  # proxy_pass http://db;\n}', 'api:8080'],
    ['haproxy.cfg', 'backend pool\n  server db api:8080 check\n', 'api:8080'],
    ['Caddyfile', ':80 {\n  reverse_proxy api:8080\n}\n', 'api:8080'],
    ['app.yaml', 'database:\n  host: db\n  port: 5432\n  name: api\ncache:\n  type: redis\n', 'db:5432'],
    ['app.yaml', 'hosts:\n- redis\n- db\nroles:\n  - api\n', 'db redis'],
    ['app.yaml', 'cors:\n  urls:\n    - http://api:8080\nimages:\n  url: http://images\n', 'images:80'],
    ['envoy.yaml', 'clusters:\n- name: db\n  socket_address:\n    address: api\n    port_value: 8080\n', 'api:8080'],
    [
      'app.properties',
      'spring.redis.host=redis\nspring.application.name=api\nurl=jdbc:mysql://${DB:db}:5432/x\n',
      'db:5432 redis',
    ],
    ['app.json', '{\n  "brokers": [\n    "kafka-0.kafka:9092"\n  ],\n  "title": "api"\n}', 'kafka:9092'],
    ['app.xml', '<pool xmlns="http://example.org/pool">\n  <host>db</host>\n  <user>api</user>\n</pool>', 'db'],
    ['app.toml', '[cache]\naddress = "redis:6379"\n', 'redis:6379'],
    ['db-host', 'db\n', 'db'],
    ['index.html', '<a href="http://api:8080">api</a>\n<p>x</p>', ''],
  ])('%s %# calls what it names', (name, text, expected) => {
    const map = manifest('v1', 'ConfigMap', 'files', { data: { [name]: text } })
    expect(callsOf(mounting({ configMap: { name: 'files' } }), map)).toBe(expected)
  })
})

describe('Secrets', () => {
  const stringData = {
    DATABASE_URL: 'postgres://app:hunter2hunter2@db:6543/shop',
    VENDOR_URL: 'https://hidden-vendor.example.com',
    CART_HOST: 'hidden-cart',
    TOKEN: 'hidden-token',
  }
  const secret = manifest('v1', 'Secret', 'keys', { stringData })

  it.each([
    [
      'variable DATABASE_URL',
      { container: { envFrom: [{ secretRef: { name: 'keys' } }] }, env: { U: 'http://$(CART_HOST)/$(TOKEN)' } },
    ],
    [
      'variable ALLOWED_DATABASE_URL, used in command',
      {
        container: {
          envFrom: [{ prefix: 'ALLOWED_', secretRef: { name: 'keys' } }],
          args: ['$(ALLOWED_DATABASE_URL)', 'http://$ALLOWED_TOKEN'],
        },
      },
    ],
    ['file DATABASE_URL', mounting({ secret: { secretName: 'keys' } })],
  ])('shows of %s only the place and the Service that exists', (place, options) => {
    const application = build(...servers, workload('web', options), secret)
    expect(application.calls).toMatchObject([{ to: 'default/Deployment/db', settings: [{ place }] }])
    expect(JSON.stringify(application)).not.toMatch(/hunter2|hidden|6543/)
  })
})

describe('background', () => {
  const backgroundsOf = (...manifests: Manifest[]): Record<string, string | undefined> =>
    Object.fromEntries(
      build(...manifests).calls.map((call) => [`${nameOf(call.from)}>${nameOf(call.to)}`, call.background]),
    )
  const importing = { container: { envFrom: [{ configMapRef: { name: 'all' } }] } }

  it("marks a scraper's targets", () => {
    const text =
      'scrape_configs:\n- job_name: db\n  static_configs:\n  - targets: [api:8080]\nremote_write:\n- url: http://images\n'
    const map = manifest('v1', 'ConfigMap', 'files', { data: { 'scraper.yml': text } })
    expect(backgroundsOf(...servers, map, workload('scraper', mounting({ configMap: { name: 'files' } })))).toEqual({
      'scraper>api': 'scrape',
      'scraper>images': undefined,
    })
  })

  it("marks what a collector's receivers poll", () => {
    const text =
      'receivers:\n  nginx:\n    endpoint: http://api:8080\nexporters:\n  store:\n    endpoint: http://images\n'
    const map = manifest('v1', 'ConfigMap', 'files', { data: { 'relay.yaml': text } })
    expect(backgroundsOf(...servers, map, workload('relay', mounting({ configMap: { name: 'files' } })))).toEqual({
      'relay>api': 'scrape',
      'relay>images': undefined,
    })
  })

  it('takes copies of one list for a shared list', () => {
    const names = ['cart', 'orders', 'users']
    const data = { 'all.yaml': names.map((name) => `${name}_url: http://${name}\n`).join('') }
    const all = names.flatMap((name) => [
      manifest('v1', 'ConfigMap', name, { data }),
      ...server(name, 80, mounting({ configMap: { name } })),
    ])
    expect(Object.values(backgroundsOf(...all))).toEqual(Array(6).fill('shared'))
  })

  it('marks telemetry once many send it', () => {
    const senders = [1, 2, 3, 4, 5].map((index) => workload(`w${index}`, { env: { OTLP_ENDPOINT: 'http://sink' } }))
    expect(backgroundsOf(...server('sink'), ...senders.slice(1))['w2>sink']).toBeUndefined()
    expect(backgroundsOf(...server('sink'), ...senders)['w2>sink']).toBe('telemetry')
  })

  it('marks what a list of addresses only lists', () => {
    const data = { A_ADDR: 'a:80', B_ADDR: 'b:80', C_ADDR: 'c:80' }
    const list = [
      manifest('v1', 'ConfigMap', 'all', { data }),
      workload('web', importing),
      ...server('a', 80, importing),
    ]
    const some = backgroundsOf(...list, ...server('b'), ...server('c'))
    expect(some).toStrictEqual({
      'a>b': 'shared',
      'a>c': 'shared',
      'web>a': undefined,
      'web>b': undefined,
      'web>c': undefined,
    })
    const all = backgroundsOf(...list, ...server('b', 80, importing), ...server('c', 80, importing))
    expect(new Set(Object.values(all))).toEqual(new Set(['shared']))
  })

  it('keeps the calls of a server and its worker that share their settings', () => {
    const data = { WEB_URL: 'http://web', DB_HOST: 'db', REDIS_HOST: 'redis' }
    const stores = ['db', 'redis'].flatMap((name) =>
      server(name, 80, { container: { ...importing.container, image: 'redis:8' } }),
    )
    const all = [
      manifest('v1', 'ConfigMap', 'all', { data }),
      ...server('web', 80, importing),
      workload('worker', importing),
    ]
    expect(backgroundsOf(...all, ...stores)).toStrictEqual(
      Object.fromEntries(
        ['web>db', 'web>redis', 'worker>db', 'worker>redis', 'worker>web'].map((id) => [id, undefined]),
      ),
    )
  })
})
