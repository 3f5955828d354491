import { describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

async function inImage(image: string, script: string, user = '0') {
  const node = new NodeUnderTest()
  const { containerId } = await node.run(image, { command: ['sleep', '1d'], user })
  const result = await node.exec(containerId, 'sh', '-c', script)
  return { ...result, notes: node.kernel.notes.list().entries.map(({ feature }) => feature) }
}
const inDebian = (script: string) => inImage('debian:12', `apt-get -qq update; ${script}`)

describe('apk', () => {
  test('installs tools by their Alpine names', async () => {
    const script =
      'apk -q update && apk add -q --no-cache -t .x curl bind-tools bash wget && which curl dig && bash -c "echo ok"'
    const out = '/usr/bin/curl\n/usr/bin/dig\nok\n'
    expect(await inImage('alpine', script)).toEqual({ code: 0, out, err: '', notes: [] })
  })

  test('installs build tools, which fail only when they are used', async () => {
    expect(await inImage('alpine', 'apk add -q make g++ python3 && echo added && make')).toMatchObject({
      code: 127,
      out: 'added\n',
      notes: expect.arrayContaining(['the package make', 'the command make']),
    })
  })

  test('removes a virtual package, but not what the image or another package has', async () => {
    const script = `apk add -q jq && apk add -q --virtual .build gcc curl jq wget && apk del -q .build
      for name in gcc curl jq wget; do which $name; done; apk del busybox`
    const { out, notes } = await inImage('alpine', script)
    expect(out).toBe('/usr/bin/jq\n/usr/bin/wget\n')
    expect(notes).toContain('removing the package busybox')
  })

  test('installs Node.js, npm and the init programs', async () => {
    const script = `apk add -q nodejs npm tini dumb-init; cd /tmp; echo 'console.log(6 * 7)' >server.js; echo {} >package.json
      /sbin/tini -g -- dumb-init npm start --silent; tini --version; tini missing`
    expect(await inImage('alpine', script)).toEqual({
      code: 127,
      out: '42\ntini version 0.19.0\n',
      err: expect.stringMatching(/^\[FATAL tini \(\d+\)\] exec missing failed: No such file/),
      notes: [],
    })
  })

  test('installs nothing if one package is not simulated, or without root', async () => {
    expect(await inImage('alpine', 'apk add curl ffmpeg; which curl')).toMatchObject({
      code: 1,
      notes: ['the package ffmpeg'],
    })
    expect(await inImage('alpine', 'apk add curl', '1000')).toMatchObject({
      code: 99,
      err: expect.stringContaining('denied'),
    })
  })
})

test.each([
  ['apt-get install -y ffmpeg', 100, 'the package ffmpeg'],
  ['apt-get install -y gcc && apt-get purge -y gcc && ! which gcc', 0, 'the package gcc'],
  ['apt-get install -y curl=7.1', 100, 'the package version curl=7.1'],
  ['apt-get install -y strace', 0, 'the package strace'],
  ['apt-get install -y ./a.deb', 100, 'installing a .deb file'],
  ['apt-get build-dep curl', 100, 'apt-get build-dep'],
  ['apt-get install -d curl', 100, 'apt-get -d'],
  ['apt-get -o Dir=/x install curl', 100, 'apt-get -o Dir=/x'],
  ['dpkg -i a.deb', 2, 'dpkg -i'],
  ['findmnt', 127, 'the command findmnt'],
])('`%s` gives a note, and does not blame the user', async (script, code, note) => {
  const result = await inDebian(script)
  expect(result).toMatchObject({ code, notes: [note] })
  expect(result.err).not.toMatch(/^E:|not found/m)
})

test.each([
  ['apt-get install curl </dev/null', 1, /\[Y\/n\] Abort/],
  ['apt-get install -qq curl=7.88.* && which curl', 0, /^\/usr\/bin\/curl/],
  ['apt-get install lsof tar </dev/null && dpkg -l lsof', 0, /tar is already[^]*\nii {2}lsof/],
  ['apt-get install -sy curl; which curl', 1, /2 newly installed/],
  ['apt-get install -y --no-install-recommends jq; apt-get purge -y jq; dpkg -s jq', 1, /is not installed/],
  ['rm -r /var/lib/apt/lists/*; apt-get install -y curl', 100, /Unable to locate package curl/],
  ['apt-get install -y kubectl', 100, /Unable to locate package kubectl/],
  ['apt-get install -y python', 100, /no installation candidate/],
  ['sed -i /^VERSION_ID/s/12/10/ /etc/os-release; apt-get install -y python; which python', 0, /bin\/python$/m],
  ['apt-get install -qq python3-pip; pip install flask', 1, /externally-managed/],
  ['apt-get install --invented curl', 100, /--invented is not understood/],
  ['apt-get invented', 100, /Invalid operation invented/],
  ['tcpdump', 127, /not found/],
])('`%s` behaves as in Debian', async (script, code, text) => {
  const result = await inDebian(script)
  expect(result).toMatchObject({ code, notes: [] })
  expect(result.out + result.err).toMatch(text)
})

test('colordiff colours a pipe but not a file, and keeps the exit code', async () => {
  const script = 'apt-get -qq install colordiff; echo a >a; echo b >b; colordiff a b >c; cat c; colordiff a b'
  expect(await inDebian(script)).toMatchObject({
    code: 1,
    out: '1c1\n< a\n---\n> b\n\x1b[0;36m1c1\x1b[0;0m\n\x1b[0;31m< a\x1b[0;0m\n---\n\x1b[0;32m> b\x1b[0;0m\n',
  })
})

describe('pip', () => {
  const imports = "python -c 'import flask; print(flask.__file__)'"

  test.each([
    ['--user', '1000', '/tmp/.local'],
    ['', '1000', '/tmp/.local'],
    ['--no-cache-dir -U pip', '0', '/usr/local'],
  ])('install %s as user %s writes to %s', async (options, user, prefix) => {
    const script = `export HOME=/tmp; pip install -q ${options} 'flask>=3,<4' && ${imports}`
    const out = `${prefix}/lib/python3.12/site-packages/flask/__init__.py\n`
    expect(await inImage('python:3.12-slim', script, user)).toMatchObject({ code: 0, out, notes: [] })
  })

  test.each([
    ['pip install redis flask==2.3.3 || pip freeze | grep .', 1, ['the package version flask==2.3.3']],
    ['pip install flask==3.1.2', 0, []],
    ['pip install flask numpy || pip freeze | grep .', 1, ['the package numpy']],
    ['pip install -e .', 2, ['pip install -e']],
    ['pip install --invented flask', 2, []],
    ["printf '\\357\\273\\277Flask\\r\\n' >r; pip install -r r; pip freeze | grep flask", 0, []],
    ["printf '\\377\\376r\\0e\\0d\\0i\\0s\\0' >r; pip install -r r; pip freeze | grep redis", 0, []],
    ['pip wheel .', 1, ['pip wheel']],
  ])('%s', async (script, code, notes) => expect(await inImage('python', script)).toMatchObject({ code, notes }))

  test('names the line of a requirement that it lacks', async () => {
    const node = new NodeUnderTest()
    const { containerId } = await node.run('python', { command: ['sleep', '1d'] })
    await node.exec(containerId, 'sh', '-c', "printf 'flask\\r\\n\\r\\nnumpy==2' >needs; pip install -r needs")
    expect(node.kernel.notes.list().entries).toMatchObject([
      { feature: 'the package numpy', instead: expect.stringContaining('line 3 of needs') },
    ])
  })
})

test.each([
  ['node', 'yarn install', 'yarn'],
  ['rockylinux:9', 'dnf install -y jq', 'dnf'],
  ['busybox', 'bzip2 a', 'bzip2'],
  ['python', 'file /', 'file'],
])('%s has a note for `%s`', async (image, script, name) => {
  expect(await inImage(image, script)).toMatchObject({ code: 127, notes: [`the command ${name}`] })
})
