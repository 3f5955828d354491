import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

test('curl sends each kind of data as given, and writes the headers with -D', async () => {
  const node = new NodeUnderTest()
  const client = await node.run('kiamol/ch03-sleep')
  const server = await node.run('registry.k8s.io/e2e-test-images/echoserver:2.3')
  const sh = async (script: string) =>
    (await node.exec(client.containerId, 'sh', '-c', `sleep 1; u=${server.ip}:8080; ${script}`)).out
  await sh(`printf 'a\\r\\nb\\n' > /tmp/f`)
  expect(
    await sh(`curl -s $u --data-urlencode 'q=x y&é' -d @/tmp/f --data-raw @f --data-binary @/tmp/f -d z`),
  ).toContain('q=x+y%26%C3%A9&ab&@f&a\r\nb\n&z')
  expect(await sh(`curl -s --compressed --json '{"a":1}' $u`)).toMatch(/application\/json.*\{"a":1\}/s)
  expect(await sh(`curl -s $u -u 'u:é€'`)).toContain(`Basic ${Buffer.from('u:é€').toString('base64')}`)
  expect(await sh('curl -s -D - -o /dev/null $u')).toMatch(/^HTTP\/1.1 200 OK\r\n.*\r\n\r\n$/s)
  expect(await sh('curl -s -D /tmp/h -o /dev/null $u; head -1 /tmp/h')).toBe('HTTP/1.1 200 OK\r\n')
})

test.each([
  ['-F a=b', '2\n', ['curl -F']],
  ['-x http://proxy:3128', '2\n', ['curl --proxy']],
  ['--unix-socket /run/a.sock', '2\n', ['curl --unix-socket']],
  ["-x ''", '7\n', []],
])('curl %s', async (flag, expected, features) => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('kiamol/ch03-sleep')
  expect((await node.exec(containerId, 'sh', '-c', `curl -s ${flag} localhost 2>&1; echo $?`)).out).toBe(expected)
  expect(node.kernel.notes.list().entries.map(({ feature }) => feature)).toEqual(features)
})
