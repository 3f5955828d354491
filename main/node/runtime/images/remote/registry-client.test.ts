import { expect, test } from 'vitest'
import type { DownloadRequest, DownloadResponse } from '../../../../kernel/downloads.ts'
import { sha256Digest } from '../image.ts'
import { parseReference } from '../reference.ts'
import { readConfig, readManifest } from './oci-documents.ts'
import { RegistryClient } from './registry-client.ts'

type Answer = Partial<Omit<DownloadResponse, 'body'>> & { readonly body?: unknown }

const bytesOf = (value: unknown) => new TextEncoder().encode(JSON.stringify(value))
const reference = parseReference('team/app:v1')!
const challenge = 'Bearer realm="https://auth.docker.io/token",service="registry.docker.io"'

function clientOf(answer: (request: DownloadRequest) => Answer) {
  const state = { requests: [] as DownloadRequest[] }
  const client = new RegistryClient(async (request) => {
    state.requests.push(request)
    const { body = {}, ...head } = answer(request)
    return { ok: true, status: 200, headers: {}, url: request.url, cached: false, ...head, body: bytesOf(body) }
  })
  return { client, state, manifest: () => client.manifest(reference, undefined) }
}

test('a token is reused until the registry rejects it, and no request prompts', async () => {
  let valid = 'one'
  const { manifest, state } = clientOf(({ url, bearerToken }) => {
    if (url.includes('/token')) return { body: { access_token: valid } }
    return bearerToken === valid ? {} : { status: 401, headers: { 'www-authenticate': challenge } }
  })
  await manifest()
  await manifest()
  valid = 'two'
  await manifest()
  expect(state.requests.map(({ bearerToken }) => bearerToken ?? '-').join(' ')).toBe('- - one one one - two')
  expect(state.requests.every(({ prompt }) => prompt === false)).toBe(true)
})

test.each([
  [`${challenge},error="insufficient_scope"`, 'repository does not exist or may require authorization: server message'],
  ['Basic realm="registry"', 'no basic auth credentials'],
  ['Bearer realm="file:///etc/passwd"', 'invalid realm'],
])('the auth challenge %s fails with its error', async (header, error) => {
  const { manifest } = clientOf(({ url }) =>
    url.includes('/token') ? { body: { token: 't' } } : { status: 401, headers: { 'www-authenticate': header } },
  )
  await expect(manifest()).rejects.toThrow(error)
})

test("a 429 has the server's message, and every request names its registry for the gate's back-off", async () => {
  const body = { errors: [{ code: 'TOOMANYREQUESTS', message: 'You have reached your pull rate limit.' }] }
  const { manifest, state } = clientOf(({ url, bearerToken }) => {
    if (url.includes('/token')) return { body: { token: 't' } }
    return bearerToken ? { status: 429, body } : { status: 401, headers: { 'www-authenticate': challenge } }
  })
  await expect(manifest()).rejects.toThrow('429 Too Many Requests - Server message: toomanyrequests: You have')
  expect(state.requests.map(({ registry }) => registry)).toEqual(Array(3).fill('https://registry-1.docker.io'))
})

test('each host in a chain of redirects gets only its own token, for its own repository', async () => {
  const next: Record<string, string> = {
    'registry-1.docker.io': 'https://back.test/v2/hosted/app/manifests/v1',
    'back.test': 'https://cdn.test/file',
  }
  const { manifest, state } = clientOf(({ url, bearerToken }) => {
    const { host, pathname, searchParams } = new URL(url)
    if (pathname === '/token') return { body: { token: `${host}/${searchParams.getAll('scope').join()}` } }
    if (host === 'cdn.test') return {}
    if (bearerToken) return { status: 307, headers: { location: next[host]! } }
    return { status: 401, headers: { 'www-authenticate': `Bearer realm="https://${host}/token"` } }
  })
  await manifest()
  state.requests.length = 0
  await manifest()
  expect(state.requests.map(({ url, bearerToken, referrer }) => [new URL(url).host, bearerToken, referrer])).toEqual([
    ['registry-1.docker.io', 'registry-1.docker.io/repository:team/app:pull', undefined],
    ['back.test', 'back.test/repository:hosted/app:pull', 'https://registry-1.docker.io/v2/team/app/manifests/v1'],
    ['cdn.test', undefined, 'https://back.test/v2/hosted/app/manifests/v1'],
  ])
  expect(state.requests.every(({ followRedirects }) => followRedirects === false)).toBe(true)
})

test.each([
  ['/again', 'stopped after 10 redirects'],
  ['https://', 'invalid URL'],
])('a redirect to %s fails', async (location, error) => {
  await expect(clientOf(() => ({ status: 302, headers: { location } })).manifest()).rejects.toThrow(error)
})

test('a tag list follows Link, and a page on another host gets no token', async () => {
  const links: Record<string, string> = {
    '': '</v2/team/app/tags/list?last=a>; rel="next"',
    '?last=a': '<?first>; rel="prev", <?last=b>; type="application/json"; rel=next',
    '?last=b': '<https://pages.test/list?last=c>; rel="next"',
    '?last=c': '<?last=b>; rel="prev"',
  }
  const { client, state } = clientOf(({ url, bearerToken }) => {
    const { host, search, pathname } = new URL(url)
    if (pathname === '/token') return { body: { token: 't' } }
    if (!bearerToken && host !== 'pages.test') return { status: 401, headers: { 'www-authenticate': challenge } }
    return { headers: { link: links[search]! }, body: { tags: [`after${search.slice(-1)}`] } }
  })
  expect(await client.tags(reference)).toEqual(['after', 'aftera', 'afterb', 'afterc'])
  expect(state.requests.map(({ bearerToken }) => bearerToken ?? '-').join(' ')).toBe('- - t t t -')
})

test('an endless tag list fails', async () => {
  let page = 0
  const endless = clientOf(() => ({ headers: { link: `<?last=${page++}>; rel="next"` } }))
  await expect(endless.client.tags(reference)).rejects.toThrow('over 200 pages')
  const circular = clientOf(() => ({ headers: { link: '<?last=a>; rel="next"' } }))
  await expect(circular.client.tags(reference)).rejects.toThrow('links to itself')
})

test('content must match the digest and size that were announced', async () => {
  const digest = sha256Digest('other')
  const { client, manifest } = clientOf(() => ({ headers: { 'docker-content-digest': digest } }))
  await expect(manifest()).rejects.toThrow('unexpected commit digest')
  await expect(client.blob(reference, { mediaType: '', digest, size: 9 })).rejects.toThrow('expected 9 bytes but got 2')
})

const descriptor = { mediaType: 'application/vnd.oci.image.config.v1+json', digest: sha256Digest(''), size: 1 }
test.each([
  ['<html>', 'not an OCI or Docker manifest'],
  [{ schemaVersion: 1 }, 'schema 1'],
  [{ schemaVersion: 2, config: { ...descriptor, digest: 'sha256:../../x' } }, 'needs a sha256 digest'],
  [{ schemaVersion: 2, config: descriptor, layers: [{ ...descriptor, size: -1 }] }, 'and a size'],
  [{ schemaVersion: 2, config: descriptor, layers: [{ ...descriptor, size: 2 ** 50 }] }, 'larger than 64 GiB'],
  [{ schemaVersion: 2, config: descriptor, layers: Array(129).fill(descriptor) }, 'more than 128 layers'],
  [{ schemaVersion: 2, config: { ...descriptor, mediaType: 'application/vnd.cncf.helm.config.v1+json' } }, 'not a con'],
])('a bad manifest is refused: %#', (document, error) => {
  expect(() => readManifest(bytesOf(document))).toThrow(error)
})

test('a config with null or wrong fields gets defaults, and Windows is refused', () => {
  const config = { Cmd: null, Env: ['x', 3], User: 0, ExposedPorts: { '53/udp': {}, '80/tcp': {}, '99999': {} } }
  expect(readConfig(bytesOf({ os: 'linux', config })).config).toMatchObject({
    cmd: [],
    env: [expect.stringMatching(/^PATH=/)],
    user: '',
    workingDir: '/',
    ports: [80],
  })
  expect(() => readConfig(bytesOf({ os: 'windows' }))).toThrow('no match for platform')
})
