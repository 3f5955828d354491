import { expect, test } from 'vitest'
import { Random } from '../../kernel/random.ts'
import { Redactor } from './redact.ts'

const object = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...metadata },
  ...fields,
})
const secret = (stringData: object) => object('Secret', 'login', { stringData })
const configMap = (data: object) => object('ConfigMap', 'settings', { data })
const pod = (container: object) =>
  object('Pod', 'web', { spec: { containers: [{ name: 'main', image: 'postgres:17', ...container }] } })
const env = (variables: object) => ({ env: Object.entries(variables).map(([name, value]) => ({ name, value })) })
const service = object('Service', 'db')

function redact(...objects: ReturnType<typeof object>[]) {
  const redactor = new Redactor(objects)
  return objects.map((each) => redactor.redact(each))
}
const redacted = (...objects: ReturnType<typeof object>[]) => redact(...objects).map((each) => each.object)

/** Each place gets the password as a program would need it there. */
const places = (password: string) => [
  secret({ password, DATABASE_URL: `postgres://app:${encodeURIComponent(password)}@db:5432/app?sslmode=disable` }),
  object('Secret', 'encoded', { data: { other: btoa(password) } }),
  configMap({
    USER: 'app',
    URL: `postgres://app:${encodeURIComponent(password)}@db/app`,
    innocent: password,
    'app.json': JSON.stringify({ login: ['app', password] }),
    'redis.conf': `port 6379\nrequirepass ${password}\n`,
  }),
  object('ConfigMap', 'binary', { binaryData: { file: btoa(`login ${password}\n`) } }),
  pod({ ...env({ PGPASSWORD: password, X: btoa(password) }), command: ['mysql'], args: [`-p${password}`] }),
  object('Ingress', 'shop', {}, { annotations: { note: `the login is ${password}` } }),
  service,
]

test('a password gets one replacement in every place, and nothing else changes', () => {
  const random = new Random(7)
  const characters = 'abcXYZ0189!#%*+=?^_~/-.'
  const generated = Array.from({ length: 60 }, () =>
    Array.from({ length: 10 }, () => characters[random.below(characters.length)]).join(''),
  )
  for (const password of ['lantern-ferret-61', 'ferret', 'p@ss/w:rd', ...generated.map((each) => `q${each}7`)])
    expect(redacted(...places(password)), password).toEqual(places('placeholder'))
})

test.each([
  ['a variable', (word: string) => pod(env({ DB_PASSWORD: word, MODE: 'fast' }))],
  ['a flag', (word: string) => pod({ args: ['--port', '80', '--api-token', word] })],
  ['a flag across command and args', (word: string) => pod({ command: ['app', '--password'], args: [word] })],
  ["the image's own flag", (word: string) => pod({ image: 'curlimages/curl:8', args: ['-u', `admin:${word}`] })],
  ['a script', (word: string) => pod({ command: ['sh', '-c', `PGPASSWORD=${word} psql -h db`] })],
  ['a URL', (word: string) => configMap({ url: `amqp://guest:${word}@queue:5672/` })],
  ['a query', (word: string) => configMap({ url: `jdbc:postgresql://db/shop?user=a&password=${word}` })],
  ['an entry', (word: string) => configMap({ 'db.password': word })],
  ['a file', (word: string) => configMap({ 'a.yaml': `db:\n  user: app\n  password: ${word}\n` })],
  ['source code', (word: string) => configMap({ 'a.py': `password = "${word}"\n` })],
  ['a custom resource', (word: string) => object('Database', 'a', { spec: { auth: { rootPassword: word } } })],
  ['an annotation', (word: string) => object('Service', 'a', {}, { annotations: { 'a.io/api-key': word } })],
  [
    'a probe',
    (word: string) =>
      pod({ livenessProbe: { httpGet: { httpHeaders: [{ name: 'Authorization', value: `Bearer ${word}` }] } } }),
  ],
])('a password that only %s holds is replaced', (_, make) => {
  const [result] = redact(make('walnut-heron-27'))
  expect(result).toEqual({ object: make('placeholder'), fields: [expect.any(String)] })
})

test.each([
  ['DB_PW', 'SECRET'],
  ['DBPASS', 'SECRET'],
  ['DB_PASSWORD_PROD', 'SECRET'],
  ['password.txt', 'SECRET'],
  ['.env', 'DB_PW=SECRET\n'],
  ['a.py', 'page = """\n<password>SECRET</password>\n"""'],
  ['ODBC', 'Server=db;Uid=sa;Pwd=SECRET;'],
  ['a.yaml', 'db:\n  password: |\n    SECRET\n  user: app\n'],
  ['a.yaml', 'password: >-\n  SECRET\n'],
  ['application.yaml', 'password: ${DB_PASSWORD:SECRET}\n'],
  ['start.sh', 'login "${DB_PASSWORD:-SECRET}"\n'],
  ['a.py', 'os.environ.get("DB_PASSWORD", "SECRET")'],
  ['a.js', "connect(process.env.DB_PASSWORD || 'SECRET')"],
  ['wp-config.php', "define( 'DB_PASSWORD', 'SECRET' );"],
  ['a.php', "['password' => 'SECRET']"],
  ['init.js', 'db.createUser({ user: "app", pwd: "SECRET" })'],
  ['init.sql', "ALTER USER app IDENTIFIED WITH mysql_native_password BY 'SECRET';"],
  ['settings.xml', '<password>SECRET</password>'],
  ['beans.xml', '<property name="password" value="SECRET"/>'],
  ['fluent-bit.conf', '[OUTPUT]\n    HTTP_Passwd SECRET\n'],
  ['redis.conf', 'requirepass SECRET\n'],
  ['users.acl', 'user default on >SECRET ~* +@all\n'],
  ['haproxy.cfg', '  stats auth admin:SECRET\n'],
  ['.netrc', 'machine db login app password SECRET\n'],
  ['.pgpass', 'db:5432:shop:app:SECRET\n'],
  ['userlist.txt', '"app" "SECRET"\n'],
  ['alertmanager.yml', 'api_url: https://hooks.slack.com/services/SECRET\n'],
])('the entry %s loses its password and keeps its syntax: %j', (key, text) => {
  const make = (word: string) => configMap({ [key]: text.replace('SECRET', word) })
  for (const word of ['heron', 'walnut27heron']) expect(redacted(make(word))).toEqual([make('placeholder')])
})

test('a numeric password is replaced with a string, so JSON stays valid', () => {
  const objects = (password: number | string) => {
    const login = { port: 5432, password }
    return [
      configMap({ 'a.json': JSON.stringify(login), 'b.json': JSON.stringify({ inner: JSON.stringify(login) }) }),
      configMap({ 'a.py': `login = ${JSON.stringify(login, undefined, 2)}` }),
      object('Database', 'a', { spec: login }),
    ]
  }
  for (const number of [4711, 20240117]) expect(redacted(...objects(number))).toEqual(objects('placeholder'))
})

test("a password's hash is replaced", () => {
  const make = (hash: string) => configMap({ auth: `admin:${hash}\n` })
  expect(redacted(make(`$2y$05$${'aB3./'.repeat(10)}`))).toEqual([make('placeholder')])
})

test('settings and code that only mention a password stay', () => {
  const settings = configMap({
    PASSWORD_ENCRYPTION: 'scram-sha-256',
    CACHE_BYPASS: 'always',
    PWD: '/app',
    'a.env': 'PWD=/\n',
    'a.sh': 'echo ${PASSWORD:-} ${PASSWORD:0:4} ${PASSWORD:?missing} ${PASSWORD:-$OTHER}\npasswd root\n',
    'a.py': 'fields = ["user", "password", "email"]\nask("Your password: " + hint + "?")\n',
    'nginx.conf': 'memcached_pass cache:11211;\nproxy_pass http://web;\n',
    'a.xml': '<password>${env.PASSWORD}</password>',
  })
  expect(redact(settings)).toEqual([{ object: settings, fields: [] }])
})

test('different passwords stay different, and their fields are listed', () => {
  expect(redact(secret({ password: 'right-one-1' }), pod(env({ DB_PASSWORD: '@wrong' })))).toEqual([
    { object: secret({ password: 'placeholder' }), fields: ['stringData.password'] },
    { object: pod(env({ DB_PASSWORD: 'placeholder2' })), fields: ['spec.containers[main].env[DB_PASSWORD].value'] },
  ])
})

test.each(['postgres', 'password', 'admin', '1234'])('the password %s is replaced only where it is one', (word) => {
  const objects = (password: string) => [
    secret({ password }),
    pod(env({ USER: word, DB_PASSWORD: password, URL: `postgres://${word}:${password}@db/${word}` })),
  ]
  expect(redacted(...objects(word))).toEqual(objects('placeholder'))
})

test('a Secret keeps only what the other objects show, and its connection string matches its other entries', () => {
  const shown = { host: 'db.shop.svc.cluster.local', DB_PORT: '5432', debug: 'true', empty: '' }
  const url = 'postgres://clerk:heron@db/ledger'
  const hook = 'https://hooks.example.org/T0/B0'
  const [result] = redacted(
    secret({ ...shown, password: 'heron', user: 'clerk', name: 'ledger', url, hook, pin: 4711 }),
    service,
  )
  const { password, user, name, ...rest } = (result as unknown as { stringData: Record<string, string> }).stringData
  const madeUp = expect.stringMatching(/^placeholder\d*$/)
  expect([password, user, name]).toEqual([madeUp, madeUp, madeUp])
  expect(rest).toEqual({ ...shown, url: `postgres://${user}:${password}@db/${name}`, hook: madeUp, pin: madeUp })
})

test('references, variables, switches and code stay', () => {
  const objects = [
    pod({
      ...env({ DB_PASSWORD: '$(OTHER)', PASSWORD_FILE: '/run/db', MYSQL_ALLOW_EMPTY_PASSWORD: 'yes' }),
      envFrom: [{ secretRef: { name: 'database-credentials-1' } }],
      command: ['sh', '-c', 'PGPASSWORD=$word psql'],
    }),
    configMap({ 'a.js': 'connect({\n  password: process.env.PW,\n})', 'a.py': 'password = os.environ["PW"]\n' }),
  ]
  expect(redact(...objects)).toEqual(objects.map((each) => ({ object: each, fields: [] })))
})

test("a Secret's value does not change the paths, names and switches that share it", () => {
  const user = pod({
    ...env({ USE_AUTH: 'true', HOST: 'shop-database-1-read' }),
    volumeMounts: [{ mountPath: '/var/lib/postgresql/data' }],
  })
  const login = secret({ AUTH: 'true', PGDATA: '/var/lib/postgresql/data', cluster: 'shop-database-1' })
  const [result, kept] = redact(login, user, object('Service', 'shop-database-1-read'))
  expect([result.fields, kept.object]).toEqual([['stringData.cluster'], user])
})

test("earlier manifests and a Secret's annotations go, and Helm's hooks stay", () => {
  const hook = { 'helm.sh/hook': 'pre-install' }
  const annotations = { ...hook, 'kubectl.kubernetes.io/last-applied-configuration': '{"old":"heron"}' }
  expect(
    redacted(
      object('Secret', 'a', {}, { annotations: { ...annotations, backup: 'heron' } }),
      object('Job', 'a', {}, { annotations }),
    ),
  ).toEqual([object('Secret', 'a', {}, { annotations: hook }), object('Job', 'a', {}, { annotations: hook })])
})
