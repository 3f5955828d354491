/** Ingresses in the simulation, and a real nginx with the directives that the controller renders for them, without Lua. */
import { spawn, spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { basic, ingressNginxLab } from '../simulation/network/ingress-nginx-lab.ts'
import { freePorts } from '../support/free-port.ts'
import { until } from '../support/until.ts'

const build = spawnSync('nginx', ['-V'], { encoding: 'utf8' }).stderr ?? ''
// The command on PATH may be a wrapper script.
const installed = /--prefix=(\S+)/.exec(build)?.[1] ?? ''
const binary = [join(installed, 'sbin/nginx'), '/usr/sbin/nginx'].find((path) => existsSync(path)) ?? 'nginx'

const auth = { 'auth-type': 'basic', 'auth-secret': 'users', 'auth-realm': 'Staff' }
const authDirectives = 'auth_basic Staff; auth_basic_user_file auth;'
const pass = 'proxy_pass http://backend;'
const notFound = 'location / { return 404; }'
/** For each host: its paths, its annotations and its server block. */
const hosts = {
  paths: [
    '/a* /dir/* /only',
    {},
    `location /a/ { ${pass} } location = /a { ${pass} } location /dir/ { ${pass} } location = /dir/ { ${pass} }
     location = /only { ${pass} } ${notFound}`,
  ],
  rewrite: [
    '/api(/|$)(.*)*',
    { 'rewrite-target': '/$2' },
    `location ~* "^/api(/|$)(.*)" { rewrite "(?i)/api(/|$)(.*)" /$2 break; ${pass} } location ~* ^/ { return 404; }`,
  ],
  flat: [
    '/only',
    { 'rewrite-target': '/' },
    `location ~* ^/only { rewrite (?i)/only / break; ${pass} } location ~* ^/ { return 404; }`,
  ],
  away: [
    '/(.*)*',
    { 'rewrite-target': 'https://b/$1' },
    `location ~* "^/(.*)" { rewrite "(?i)/(.*)" https://b/$1 break; }`,
  ],
  root: ['/*', { 'app-root': '/app' }, `if ($uri = /) { return 302 $scheme://$http_host/app; } location / { ${pass} }`],
  moved: [
    '/*',
    { ...auth, 'permanent-redirect': 'http://b/' },
    `location / { ${authDirectives} return 301 http://b/; }`,
  ],
  staff: ['/*', auth, `location / { ${authDirectives} ${pass} }`],
  both: [
    '/*',
    { ...auth, 'allowlist-source-range': '10.250.0.0/24' },
    `location / { allow 10.250.0.0/24; deny all; ${authDirectives} ${pass} }`,
  ],
  either: [
    '/*',
    { ...auth, 'allowlist-source-range': '10.250.0.0/24', satisfy: 'any' },
    `location / { satisfy any; allow 10.250.0.0/24; deny all; ${authDirectives} ${pass} }`,
  ],
  small: [
    '/*',
    { ...auth, 'proxy-body-size': '1k' },
    `location / { client_max_body_size 1k; ${authDirectives} ${pass} }`,
  ],
  limited: [
    '/*',
    { 'limit-rpm': 1, 'limit-burst-multiplier': 2 },
    `location / { limit_req zone=rpm burst=2 nodelay; ${pass} }`,
  ],
}
const office = { 'x-forwarded-for': '10.250.0.1' }
const requests: [url: string, headers?: Record<string, string>, bytes?: number][] = [
  ...`paths/a paths/a/b?c paths/ab paths/A paths/dir?x paths/dir/ paths/only paths/only/ paths//a/./b paths/x/../only
    paths/%61 paths/../a paths/%zz rewrite/api rewrite/API/x?y=1 rewrite/apix rewrite/%61pi/a%20b%3F flat/ONLYmore away/a?b
    root/ root/x moved/a staff/ limited/ limited/ limited/ limited/`
    .split(/\s+/)
    .map((url): [string] => [url]),
  ['staff/', basic('ada:x')],
  ['staff/', basic('ada:y')],
  ['staff/', basic('bob:x')],
  ['both/', basic('ada:x')],
  ['both/', office],
  ['either/', office],
  ['either/'],
  ['either/', basic('ada:x')],
  ['small/', {}, 1024],
  ['small/', {}, 1025],
  ['root/x', {}, 2 ** 20 + 1],
]

const summary = (status, headers, body: string) => ({
  status,
  location: headers.location,
  challenge: headers['www-authenticate'],
  body: /real path=.*/.exec(body)?.[0] ?? body,
})
const errorsOf = (log: string) =>
  [...log.matchAll(/\[error\] \d+#\d+: \*\d+ (.*)/g)].map(([, line]) =>
    line.replace(/client: [\d.]+|excess: [\d.]+|(zone|found in) "[^"]+"/g, (part) => part.split(' ')[0]),
  )

test.skipIf(build === '')('responses and error lines are those of the real nginx', { timeout: 120_000 }, async () => {
  const it = await ingressNginxLab()
  const users = await it.sh(`apt-get install -y apache2-utils >/dev/null; htpasswd -cb auth ada x 2>/dev/null
    kubectl create secret generic users --from-file=auth >/dev/null; cat auth`)
  await it.configure({ 'enable-real-ip': 'true' })
  for (const [host, [paths, annotations]] of Object.entries(hosts))
    await it.ingress(
      host,
      paths.replace(/\S+/g, (path) => `${host}${path}=blue:80`),
      annotations,
    )

  const root = mkdtempSync(join(tmpdir(), 'orrery-ingress-'))
  chmodSync(root, 0o755)
  const [port, backend] = await freePorts(2)
  const servers = Object.entries(hosts).map(
    ([host, [, , block]]) => `server { listen 127.0.0.1:${port}; server_name ${host}; ${block} }`,
  )
  writeFileSync(join(root, 'auth'), users)
  writeFileSync(
    join(root, 'nginx.conf'),
    `daemon off; master_process off; ${process.getuid?.() === 0 ? 'user root;' : ''} pid pid; error_log errors; events {}
    http {
      ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
      access_log off; server_tokens off; port_in_redirect off; set_real_ip_from 0.0.0.0/0; real_ip_header X-Forwarded-For;
      limit_req_zone $binary_remote_addr zone=rpm:1m rate=1r/m;
      upstream backend { server 127.0.0.1:${backend}; }
      server { listen 127.0.0.1:${backend}; return 200 "real path=$request_uri"; }
      ${servers.join('\n')}
    }`,
  )
  const nginx = spawn(binary, ['-p', root, '-e', 'errors', '-c', join(root, 'nginx.conf')], { stdio: 'inherit' })
  onTestFinished(() => {
    nginx.kill()
    rmSync(root, { recursive: true, force: true })
  })
  await until('nginx to start', 30_000, () => existsSync(join(root, 'pid')))

  for (const [url, given = {}, bytes] of requests) {
    const [, host, path] = /^(\w+)(.*)/.exec(url)
    const method = bytes ? 'POST' : 'GET'
    const headers = { host, ...given, ...(bytes && { 'content-length': String(bytes) }) }
    const real = await new Promise((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port, method, path, headers, agent: false }, (response) =>
        resolve(text(response).then((body) => summary(response.statusCode, response.headers, body))),
      )
      // nginx answers these before it reads the body.
      sent.on('error', reject).end()
    })
    const ours = await it.get(url, headers, { method, body: bytes && new Uint8Array(bytes) })
    expect.soft(summary(ours.status, ours.headers, ours.text), url).toEqual(real)
  }
  expect(errorsOf(await it.logs())).toEqual(errorsOf(readFileSync(join(root, 'errors'), 'utf8')))
})
