import { beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const node = new NodeUnderTest()
let container: string
let ip: string
let curl: string
const sh = (script: string) => node.exec(container, 'sh', '-c', script)

beforeAll(async () => {
  ;({ containerId: container, ip } = await node.run('httpd', { command: ['sleep', 'infinity'] }))
  curl = (await node.run('curlimages/curl', { command: ['sleep', 'infinity'] })).containerId
})

/** Starts httpd with more lines, separated by `;`, and returns the status of each path. */
async function statuses(lines: string, ...paths: string[]): Promise<string> {
  const options = lines.split('; ').map((line) => `-c '${line}'`)
  await sh(`mkdir -p htdocs/a/b; echo a > htdocs/a/index.php; echo b > htdocs/a/b/index.html
    httpd -c 'DirectoryIndex index.php' ${options.join(' ')} >/dev/null 2>&1`)
  const curls = paths.map((path) => `curl -so /dev/null -w '%{http_code} ' ${ip}${path}`)
  const { out } = await node.exec(curl, 'sh', '-c', curls.join('\n'))
  await sh('httpd -k stop; sleep 1')
  return out.trim()
}
const notes = () => node.kernel.notes.list().entries.map(({ feature }) => feature)

test.each([
  ['CacheEnable disk /', 'CacheEnable directive'],
  ['AddOutputFilterByType DEFLATE text/html', 'AddOutputFilterByType directive'],
  ['<If "true">; ExpiresActive on; </If>', 'ExpiresActive directive'],
  ['<Proxy balancer://a>; BalancerMember http://a; </Proxy>', '<Proxy> directive'],
  ['Options +ExecCGI', 'option +ExecCGI'],
  ['CustomLog /dev/null %D', 'log field %D'],
])('%s serves its page, with a note', async (lines, feature) => {
  expect(await statuses(lines, '/')).toBe('200')
  expect(notes()).toContain(`httpd's ${feature}`)
})

test.each([
  ['<Location /a>; AuthType Basic; Require valid-user; </Location>', 'Require valid-user'],
  [
    '<LocationMatch ^/a>; <RequireAll>; Require all granted; Require not ip 10; </RequireAll>; </LocationMatch>',
    '<RequireAll> directive',
  ],
  ['<Directory /usr/local/apache2/htdocs/a>; Deny from all; </Directory>', 'Deny directive'],
  ['<Location /a>; Order allow,deny; Allow from 192.168; </Location>', 'Order directive'],
  ['<Location /a>; <LimitExcept POST>; Require all denied; </LimitExcept>; </Location>', '<LimitExcept> directive'],
  ['<Location /a>; <If "true">; Require all denied; </If>; </Location>', '<If> directive'],
  ['<Location /a>; SSLRequireSSL; </Location>', 'SSLRequireSSL directive'],
  ['<FilesMatch \\.php$>; SetHandler proxy:fcgi://php:9000; </FilesMatch>', 'SetHandler directive'],
  ['AddHandler cgi-script .php', 'AddHandler directive'],
  ['RewriteEngine on; RewriteRule ^/A - [F,NC]', 'RewriteRule directive'],
  ['ProxyPass /a http://api', 'ProxyPass directive'],
  ['Redirect 301 /a /b', 'Redirect directive'],
])('%s fails only the requests that it covers', async (lines, feature) => {
  expect(await statuses(lines, '/', '/a/', '//%61/index.php')).toBe('200 501 501')
  expect(notes()).toContain(`httpd's ${feature}`)
})

test('a later section lifts a guard, and a virtual host covers its port', async () => {
  const open = '<Location /a/b>; Require all granted; Order allow,deny; Allow from all; </Location>'
  expect(await statuses(`<Location />; Require ip 10; </Location>; ${open}`, '/a/', '/a/b/')).toBe('501 200')
  expect(await statuses('ProxyPass /a !; ProxyPass / http://api/', '/', '/a/')).toBe('501 200')
  expect(await statuses('Listen 81; <VirtualHost *:81>; DocumentRoot /tmp; </VirtualHost>', '/', ':81/')).toBe(
    '200 501',
  )
})

test("BusyBox's httpd fails only the requests that a rule covers, and hides its rules", async () => {
  const script = `mkdir -p /w/a; cd /w; echo hi | tee index.html a/x; printf '.x:text/x\\n/a:me:secret' > httpd.conf; httpd -f`
  const small = await node.run('busybox', { command: ['sh', '-c', script] })
  const urls = ['/', '/a/x', '//./a/x', '/httpd.conf', '/httpd.conf/'].map(
    (path) => small.ip + path.replace('/.', '/%2e'),
  )
  const { out } = await node.exec(
    curl,
    'sh',
    '-c',
    `sleep 1; for url in ${urls.join(' ')}; do curl -so /dev/null -w '%{http_code} ' $url; done`,
  )
  expect(out).toBe('200 501 501 403 404 ')
  expect(notes()).toContain(`the line "/a:" of BusyBox httpd's /w/httpd.conf`)
})

test('a misspelling is an invalid command, unless its section is skipped', async () => {
  expect((await sh("httpd -t -c 'Lissten 81'")).err).toContain("Invalid command 'Lissten', perhaps misspelled")
  expect((await sh("httpd -t -c '<IfModule ssl_module>' -c 'Lissten 81' -c '</IfModule>'")).code).toBe(0)
})

test('apachectl starts, reloads and stops it; a new DocumentRoot needs its own <Directory>', async () => {
  const status = async (path: string) =>
    (await node.exec(curl, 'curl', '-so', '/dev/null', '-w', '%{http_code}', ip + path)).out
  const control = (action: string, line = '') =>
    sh(`printf '${line}\\n' >> conf/httpd.conf; apachectl ${action} >/dev/null 2>&1; sleep 1`)
  await control('start')
  expect(await status('/')).toBe('200')
  await sh('mkdir /www; echo hi > /www/a')
  await control('graceful', 'DocumentRoot /www')
  expect(await status('/a')).toBe('403')
  await control('graceful', '<Directory /www>\\nRequire all granted\\n</Directory>')
  expect([await status('/a'), await status('/'), await status('/.htpasswd')]).toEqual(['200', '403', '403'])
  expect(await status('/a/')).toBe('404')
  await control('stop')
  expect(await status('/')).toBe('000')
})
