import { beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'
import { directiveTable } from './directives.ts'
import { supportOf } from './support.ts'

const node = new NodeUnderTest()
let container: string
const sh = (script: string) => node.exec(container, 'sh', '-c', script)
const write = (http: string) => `echo 'events {} http { ${http} }' > /tmp/conf`
const notes = () => node.kernel.notes.list().entries.map(({ feature }) => feature)

beforeAll(async () => {
  container = (await node.run('nginx', { command: ['sleep', 'infinity'] })).containerId
})

test.each([
  ['proxy_cache pages;', `"proxy_cache" directive`],
  ['location / { fastcgi_pass php:9000; }', `"fastcgi_pass" directive`],
  ['limit_req zone=one;', `"limit_req" directive`],
  ['auth_request /check;', `"auth_request" directive`],
  ['listen 80 proxy_protocol;', `"listen" directive with "proxy_protocol"`],
  ['listen [::]:80;', `"listen" on an IPv6 address alone`],
  ['return 200 $ssl_session_id;', `variable "$ssl_session_id"`],
  ['location ~ a++ {}', `regular expression syntax "++"`],
])('%s is refused by name', async (text, feature) => {
  const { code, err } = await sh(`${write(`server { ${text} }`)}; nginx -t -c /tmp/conf`)
  expect([code, err.includes('emerg')]).toEqual([1, false])
  expect(notes()).toContain(`nginx's ${feature}`)
})

test('tuning, defaults and the settings of a refused feature are accepted without a note', async () => {
  const before = notes()
  const text = 'sendfile on; proxy_buffers 4 8k; proxy_cache off; proxy_cache_lock on; uwsgi_read_timeout 30; gzip on;'
  expect((await sh(`${write(text)}; nginx -t -c /tmp/conf`)).code).toBe(0)
  expect(notes()).toEqual(before)
})

test('no directive that hands a request on, or protects it, is classed as without effect', () => {
  const names = [...directiveTable().keys()].filter((name) =>
    /_pass$|^(?:auth|secure_link|limit_(?:req|conn)$)/.test(name),
  )
  expect(names.length).toBeGreaterThan(15)
  expect(names.filter((name) => supportOf(name) === 'without effect')).toEqual([])
})

test('without "daemon off" the command returns, and the server goes on', async () => {
  const { out } = await sh(`${write('server { listen 81; return 200 up; }')}
    nginx -c /tmp/conf >/dev/null 2>&1; echo $?; curl -s localhost:81; nginx -c /tmp/conf -s stop`)
  expect(out).toBe('0\nup')
  const { containerId } = await node.run('nginx', { args: ['nginx'] })
  await node.kernel.runFor(1000)
  expect(await node.settle(node.client.containerStatus(containerId))).toMatchObject({ state: 'exited', exitCode: 0 })
})

test('workers read files as their user, and a log that cannot be opened is fatal', async () => {
  const { out } = await sh(`mkdir /www; echo secret > /www/a; chmod 600 /www/a
    ${write('server { listen 82; root /www; error_log /tmp/errors; }')}
    nginx -c /tmp/conf >/dev/null 2>&1; curl -so /dev/null -w '%{http_code} ' localhost:82/a; cat /tmp/errors`)
  expect(out).toMatch(/^403 .* open\(\) "\/www\/a" failed \(13: Permission denied\)/)
  expect((await sh(`${write('access_log /none/log;')}; nginx -t -c /tmp/conf`)).err).toContain(
    'nginx: [emerg] open() "/none/log" failed (2: No such file or directory)',
  )
})

test('a name in a variable goes to the resolver as it is, without the search list', async () => {
  node.names = { 'api.default.svc.cluster.local': '127.0.0.1' }
  const site =
    'resolver 10.96.0.10; server { listen 84; return 200 found; } server { listen 83; location / { proxy_pass http://$arg_to:84; } }'
  const { out } = await sh(`${write(site)}; nginx -c /tmp/conf >/dev/null 2>&1
    curl -s localhost:83?to=api.default.svc.cluster.local; curl -so /dev/null -w ' %{http_code}' localhost:83?to=api`)
  expect(out).toBe('found 502')
})

test("the entry script runs the user's scripts, and stops if one fails", async () => {
  const scripts = { '40-ok.sh': '#!/bin/sh\necho first', '50-bad.sh': '#!/bin/sh\nexit 3' }
  const { containerId, logPath } = await node.run('nginx', {
    mounts: [node.mountOf('/docker-entrypoint.d', scripts, 0o755)],
  })
  await node.kernel.runFor(1000)
  expect(node.log(logPath)).toMatch(/40-ok.sh\nfirst\n.* Launching \/docker-entrypoint.d\/50-bad.sh\n$/)
  expect(await node.settle(node.client.containerStatus(containerId))).toMatchObject({ exitCode: 3 })
})

test('$date_gmt has the form of a cookie date', async () => {
  const { out } = await sh(`${write('server { listen 85; return 200 $date_gmt; }')}
    nginx -c /tmp/conf >/dev/null 2>&1; curl -s localhost:85`)
  expect(out).toMatch(/^Friday, 02-Jan-2026 \d\d:\d\d:\d\d GMT$/)
})
