import { beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const node = new NodeUnderTest()
let container: string
const sh = (script: string) => node.exec(container, 'sh', '-c', script)
const status = (path: string) => `curl -so /dev/null -w '%{http_code} ' localhost${path}`

beforeAll(async () => {
  container = (await node.run('httpd', { command: ['sleep', 'infinity'] })).containerId
})

test.each([
  ['RewriteEngine on', 'RewriteEngine directive'],
  ['<VirtualHost *:80>', '<VirtualHost> directive'],
  ['Options +ExecCGI', 'option +ExecCGI'],
  ['CustomLog /dev/null %D', 'log field %D'],
])('%s is refused by name', async (line, feature) => {
  const { code, err } = await sh(`httpd -t -c '${line}'`)
  expect([code, err.includes('Invalid command')]).toEqual([1, false])
  expect(node.kernel.notes.list().entries.at(-1)?.feature).toBe(`httpd's ${feature}`)
})

test('a misspelling is an invalid command, unless its section is skipped', async () => {
  expect((await sh("httpd -t -c 'Lissten 81'")).err).toContain("Invalid command 'Lissten', perhaps misspelled")
  expect((await sh("httpd -t -c '<IfModule ssl_module>' -c 'Lissten 81' -c '</IfModule>'")).code).toBe(0)
})

test('apachectl starts, reloads and stops it; a new DocumentRoot needs its own <Directory>', async () => {
  const { out } = await sh(`ctl() { apachectl $1 >/dev/null 2>&1; sleep 1; }; ctl start; ${status('/')}
    mkdir /www; echo hi > /www/a; echo 'DocumentRoot /www' >> conf/httpd.conf; ctl graceful; ${status('/a')}
    printf '<Directory /www>\\nRequire all granted\\n</Directory>\\n' >> conf/httpd.conf; ctl graceful
    ${status('/a')}; ${status('/')}; ${status('/.htpasswd')}; ctl stop; ${status('/')}`)
  expect(out).toBe('200 403 200 403 403 000 ')
})
