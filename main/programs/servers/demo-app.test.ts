import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

async function bench() {
  const node = new NodeUnderTest()
  const client = await node.run('kiamol/ch03-sleep')
  const start = async (image: string, env: Record<string, string> = {}, service?: string) => {
    const pod = await node.run(
      image,
      { env: Object.entries(env).map(([name, value]) => ({ name, value })) },
      { hostname: 'blue-7' },
    )
    if (service) node.names = { ...node.names, [`${service}.default.svc.cluster.local`]: pod.ip }
    await node.exec(client.containerId, 'sleep', '1')
    return pod
  }
  const curl = async (...words: string[]): Promise<string> =>
    (await node.exec(client.containerId, 'curl', '-sk', ...words)).out
  const status = (...words: string[]): Promise<string> => curl('-o', '/dev/null', '-w', '%{http_code}', ...words)
  return { node, start, curl, status }
}

test.each([
  ['paulbouwer/hello-kubernetes:1.10', '8080/'],
  ['ghcr.io/stefanprodan/podinfo:6.14.1', '9898/'],
  ['nginxdemos/hello:plain-text', '80/'],
  ['gcr.io/kuar-demo/kuard-amd64:blue', '8080/'],
  ['registry.k8s.io/serve_hostname', '9376/'],
  ['registry.k8s.io/e2e-test-images/echoserver:2.3', '8080/'],
  ['mccutchen/go-httpbin:v2.15.0', '8080/hostname'],
  ['jpetazzo/color', '80/'],
  ['luksa/kiada:0.5', '8080/'],
  ['nigelpoulton/k8sbook:text-dev', '8080/'],
  ['sixeyed/whoami:21.04', '80/'],
  ['stacksimplify/kube-helloworld:1.0.0', '8080/hello'],
  ['dockercoins/rng:v0.1', '80/'],
  ['dockersamples/examplevotingapp_vote', '80/'],
])('%s says which pod answered on %s', async (image, where) => {
  const { start, curl } = await bench()
  expect(await curl(`${(await start(image)).ip}:${where}`)).toContain('blue-7')
})

test('variables are read, and stay text in a page', async () => {
  const { start, curl } = await bench()
  const { ip } = await start('paulbouwer/hello-kubernetes', { PORT: '81', MESSAGE: '<b>${hostname}' })
  expect(await curl(`${ip}:81`)).toContain('<p>&#60;b&#62;${hostname}</p>')
})

test('an application calls its backend, which fails after its count and can be reset', async () => {
  const { start, curl, status } = await bench()
  const web = await start('kiamol/ch03-numbers-web')
  expect(await curl(web.ip)).toContain('no such host')
  const api = await start('kiamol/ch03-numbers-api', { FailAfterCallCount: '2' }, 'numbers-api')
  expect(await curl(web.ip)).toMatch(/Number: \d+</)
  const answers = []
  for (const path of ['healthz', 'rng', 'rng', 'healthz', 'reset', 'healthz'])
    answers.push(await status(`${api.ip}/${path}`))
  expect(answers).toEqual(['200', '200', '500', '500', '200', '200'])
})

test("podinfo's readiness is switched by POST, and podcli follows it", async () => {
  const { node, start, curl, status } = await bench()
  const { ip, containerId } = await start('ghcr.io/stefanprodan/podinfo:6.14.1')
  const probe = async () => (await node.exec(containerId, 'podcli', 'check', 'http', 'localhost:9898/readyz')).code
  expect(JSON.parse(await curl(`${ip}:9898/version`))).toMatchObject({ version: '6.14.1' })
  expect([await status(`${ip}:9898/readyz/disable`), await probe()]).toEqual(['405', 0])
  expect([await status('-XPOST', `${ip}:9898/readyz/disable`), await probe()]).toEqual(['202', 1])
})

test('the DockerCoins worker counts hashes through rng, hasher and Redis', async () => {
  const { node, start, curl } = await bench()
  await start('redis', {}, 'redis')
  for (const name of ['rng', 'hasher']) await start(`dockercoins/${name}:v0.1`, {}, name)
  const worker = await start('dockercoins/worker:v0.1')
  const { ip } = await start('dockercoins/webui:v0.1')
  expect(node.log(worker.logPath)).toContain('3 units of work done')
  expect(await curl(ip)).toMatch(/[1-9]\d* hashes/)
})

test.each([
  ['gcr.io/google_samples/gb-redisslave:v1', 'redis-master'],
  ['us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower:v2', 'redis-leader'],
])('%s follows %s', async (image, leader) => {
  const { node, start } = await bench()
  await start('redis', {}, leader)
  const { containerId } = await start(image, { GET_HOSTS_FROM: 'dns' })
  expect((await node.exec(containerId, 'redis-cli', 'info', 'replication')).out).toContain('master_link_status:up')
})

test.each([
  ['luksa/quote-writer:0.1', '/var/local/output/quote', /\w+\.\n$/],
  ['kiamol/ch07-timecheck', '/logs/timecheck.log', /^Environment: DEV; version: 1.0/],
  ['kiamol/ch09-vweb:v2', '/usr/share/nginx/html/v.txt', /^v2\n$/],
])('%s has %s', async (image, path, text) => {
  const { node, start } = await bench()
  const { containerId } = await start(image)
  expect((await node.exec(containerId, 'sh', '-c', `sleep 6; cat ${path}`)).out).toMatch(text)
})

test.each([
  ['gcr.io/kuar-demo/kuard-amd64:blue', ['/kuard', '--address', ':81', '--keygen-enable=true'], ['--keygen-enable']],
  ['gcr.io/google-samples/hello-app:1.0', ['/hello-app', '-port', '81'], ['-port']],
  ['nginxdemos/hello', undefined, []],
  ['stacksimplify/kube-helloworld:1.0.0', undefined, []],
])('%s notes the options that it ignores', async (image, command, ignored) => {
  const node = new NodeUnderTest()
  await node.run(image, command ? { command } : {})
  await node.kernel.runFor(1_000)
  const features = node.kernel.notes.list().entries.map(({ feature }) => feature)
  expect(features.flatMap((feature) => /^the option (\S+)/.exec(feature)?.[1] ?? [])).toEqual(ignored)
})
