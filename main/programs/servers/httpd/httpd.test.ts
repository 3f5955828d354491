import { beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const node = new NodeUnderTest()
let container: string
let ip: string
const sh = (script: string) => node.exec(container, 'sh', '-c', script)

beforeAll(async () => {
  ;({ containerId: container, ip } = await node.run('httpd', { command: ['sleep', 'infinity'] }))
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
  const client = await node.run('curlimages/curl', { command: ['sleep', 'infinity'] })
  const status = async (path: string) =>
    (await node.exec(client.containerId, 'curl', '-so', '/dev/null', '-w', '%{http_code}', ip + path)).out
  const control = (action: string, line = '') =>
    sh(`printf '${line}\\n' >> conf/httpd.conf; apachectl ${action} >/dev/null 2>&1; sleep 1`)
  await control('start')
  expect(await status('/')).toBe('200')
  await sh('mkdir /www; echo hi > /www/a')
  await control('graceful', 'DocumentRoot /www')
  expect(await status('/a')).toBe('403')
  await control('graceful', '<Directory /www>\\nRequire all granted\\n</Directory>')
  expect([await status('/a'), await status('/'), await status('/.htpasswd')]).toEqual(['200', '403', '403'])
  await control('stop')
  expect(await status('/')).toBe('000')
})
