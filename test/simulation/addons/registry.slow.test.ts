import { beforeAll, describe, expect, test } from 'vitest'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import type { Addons } from '../../../main/lab/addons/addons.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell } from '../support/admin-shell.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)

const open = 'localhost:5000'
const guarded = 'localhost:5001'
const login = '-u orrery:orrery-password'
const functions = String.raw`cd /tmp
  digest() { echo sha256:$(sha256sum "$1" | cut -c-64); }
  code() { curl -s -o /dev/null -w '%{http_code} ' "$@"; }
  header() { name=$1; shift; curl -fsS -i "$@" | tr -d '\r' | grep -i "^$name:" | cut -d' ' -f2-; }
  descriptor() {
    echo "{\"mediaType\":\"application/vnd.oci.image.$2\",\"digest\":\"$(digest $1)\",\"size\":$(wc -c <$1)}"
  }
`

/** Pushes an image whose command is a native binary, which runs as a placeholder. Returns its digest. */
const push = (host: string, version: string) =>
  ok(String.raw`${functions}
    printf '\177ELF${version}' >app; chmod +x app; tar czf layer app
    echo '{"os":"linux","config":{"Cmd":["/app"],"Env":["V=${version}"],"ExposedPorts":{"80/tcp":{}}}}' >config
    echo "{\"schemaVersion\":2,\"config\":$(descriptor config config.v1+json),
      \"layers\":[$(descriptor layer layer.v1.tar+gzip)]}" >manifest
    for blob in layer config; do
      curl -fsS ${login} -X POST -T $blob "${host}/v2/team/app/blobs/uploads/?digest=$(digest $blob)"
    done
    header docker-content-digest ${login} -T manifest ${host}/v2/team/app/manifests/v1`)

const field = (pod: string, path: string) =>
  `kubectl get pod ${pod} -o 'jsonpath={.status.containerStatuses[0].${path}}'`
const run = (pod: string, image: string, flags = '', secret = '') => {
  const spec = { nodeName: 'worker-1', imagePullSecrets: secret ? [{ name: secret }] : [] }
  return ok(`kubectl run ${pod} --image=${image} ${flags} --overrides='${JSON.stringify({ spec })}'`)
}
const imageOf = (pod: string) =>
  ok(`kubectl wait --for=condition=Ready pod/${pod} >/dev/null; ${field(pod, 'imageID')}`)
async function failureOf(pod: string): Promise<string> {
  await eventually(`${field(pod, 'state.waiting.reason')} | grep Image`)
  return ok(field(pod, 'state.waiting.message'))
}

runInSequence()

describe('the registry add-ons', () => {
  let addons: Addons
  beforeAll(async () => {
    const spec = standardSpec('test', 1, 1)
    lab = await bootedLab({ spec, unknownImages: 'fail' })
    addons = addonsOf(lab, spec)
  }, 120_000)

  test('a pull is refused until the add-on is enabled', async () => {
    await run('early', `${open}/team/app:v1`)
    expect(await failureOf('early')).toContain('dial tcp 127.0.0.1:5000: connect: connection refused')
    await ok('kubectl delete pod early')
    await enableAddon(lab, addons, 'registry')
    await eventually(`curl -fs ${open}/v2/`)
    expect(await ok(`curl -fsS ${open}/v2/_catalog`, 'worker-1')).toBe('{"repositories":[]}')
  })

  test('a pod sees a re-pushed tag only with imagePullPolicy Always', async () => {
    const image = `${open}/team/app:v1`
    const first = await push(open, 'one')
    await run('first', image)
    expect(await imageOf('first')).toBe(`${open}/team/app@${first}`)
    const second = await push(open, 'two')
    expect(second).not.toBe(first)
    await run('cached', image)
    expect(await imageOf('cached')).toContain(first)
    await run('always', image, '--image-pull-policy=Always')
    expect(await imageOf('always')).toContain(second)
    await run('pinned', `${open}/team/app@${first}`, '--image-pull-policy=Always')
    expect(await imageOf('pinned')).toContain(first)
    await run('wrong', `${open}/team/app:v9`)
    expect(await failureOf('wrong')).toContain(`${open}/team/app:v9: not found`)
  })

  test('blobs are uploaded in chunks, mounted and deleted', async () => {
    const output = await ok(`${functions} printf abcdef >blob; api=${open}/v2
      at=${open}$(header location -X POST $api/a/blobs/uploads/)
      header range -X PATCH -H 'Content-Range: 0-2' -d abc $at
      code -X PATCH -H 'Content-Range: 0-2' -d abc $at
      code -X PUT -d def "$at?digest=$(digest blob)"; code $at
      code $api/b/blobs/$(digest blob); code -X POST "$api/b/blobs/uploads/?mount=$(digest blob)&from=a"
      code -X DELETE $api/a/blobs/$(digest blob); code -I $api/a/blobs/$(digest blob)
      curl -s $api/b/blobs/$(digest blob)`)
    expect(output).toBe('0-2\n416 201 404 404 201 202 404 abcdef')
  })

  test('tags are listed in pages, and deleted with their manifest', async () => {
    const output = await ok(`${functions} api=${open}/v2/paged
      for blob in layer config; do
        curl -fs -X POST "$api/blobs/uploads/?mount=$(digest $blob)&from=team/app"
      done
      for tag in c a b; do curl -fs -T manifest $api/manifests/$tag; done
      header link "$api/tags/list?n=2"; curl -s "$api/tags/list?last=b&n=2"
      curl -fs -X DELETE $api/manifests/$(digest manifest); curl -s $api/tags/list ${open}/v2/_catalog`)
    expect(output.split('\n')).toEqual([
      '</v2/paged/tags/list?last=b&n=2>; rel="next"',
      '{"name":"paged","tags":["c"]}',
      '{"name":"paged","tags":[]}',
      '{"repositories":["paged","team/app"]}',
    ])
  })

  test.each([
    ['DIGEST_INVALID', '-d other "$api/a/blobs/uploads/?digest=$(digest config)"'],
    ['MANIFEST_BLOB_UNKNOWN', '-T manifest $api/a/manifests/v1'],
    ['MANIFEST_INVALID', '-X PUT -d nonsense $api/a/manifests/v1'],
    ['TAG_INVALID', '-T manifest $api/team/app/manifests/-v1'],
    ['NAME_INVALID', '--path-as-is -X POST $api/a/%2e%2e/b/blobs/uploads/'],
    ['NAME_UNKNOWN', '$api/none/tags/list'],
  ])('bad input gets the error %s', async (code, request) => {
    expect(await ok(`${functions} api=${open}/v2; curl -s ${request}`)).toContain(`"code":"${code}"`)
  })

  test('a blob over the limit is refused, and its upload removed', async () => {
    const output = await ok(`${functions} head -c 12000000 /dev/zero >chunk
      at=${open}$(header location -X POST ${open}/v2/large/blobs/uploads/)
      for i in 1 2 3; do curl -s -X PATCH -T chunk $at; done; code $at; rm chunk`)
    expect(output).toMatch(/limit is 32 MiB.*\n404$/)
  })

  test('images outlast the add-on being disabled', async () => {
    await lab.settle(addons.disable('registry'))
    await eventually(`! kubectl -n registry get pods -o name | grep .`)
    await fails(`curl -s ${open}/v2/`)
    await enableAddon(lab, addons, 'registry')
    await eventually(`curl -s ${open}/v2/team/app/tags/list | grep v1`)
  })

  test('the private registry serves only pods with the right Secret', async () => {
    await enableAddon(lab, addons, 'private-registry')
    await eventually(`curl -fs ${login} ${guarded}/v2/`)
    expect(await ok(`curl -si ${guarded}/v2/`)).toMatch(/401 Unauthorized[^]*Basic realm="Registry Realm"/)
    const image = `${guarded}/team/app:v1`
    const digest = await push(guarded, 'private')
    const secret = `kubectl create secret docker-registry --docker-server=${guarded} --docker-username=orrery`
    await ok(`${secret} right --docker-password=orrery-password; ${secret} stale --docker-password=old`)
    await run('anonymous', image)
    expect(await failureOf('anonymous')).toContain('authorization failed: no basic auth credentials')
    await run('stale', image, '', 'stale')
    expect(await failureOf('stale')).toContain(`http://${guarded}/v2/team/app/manifests/v1: 401 Unauthorized`)
    await run('allowed', image, '', 'right')
    expect(await imageOf('allowed')).toContain(digest)
    // The node has the image now, but only for pods that could pull it.
    await run('later', image)
    expect(await failureOf('later')).toContain('no basic auth credentials')
    await run('second', image, '--image-pull-policy=Never', 'right')
    expect(await imageOf('second')).toContain(digest)
    await run('by-digest', `${guarded}/team/app@${digest}`, '--image-pull-policy=Always')
    expect(await failureOf('by-digest')).toContain('no basic auth credentials')
  })

  test('the registry image takes its address from the environment, and refuses what is not simulated', async () => {
    await ok(`kubectl run own --image=registry:2 --env REGISTRY_HTTP_ADDR=:7000
      kubectl run tls --image=registry:2 --restart=Never --env REGISTRY_HTTP_TLS_KEY=/key`)
    await eventually(`curl -fs $(kubectl get pod own -o 'jsonpath={.status.podIP}'):7000/v2/`)
    await eventually(`kubectl logs tls | grep 'http.tls.key is not simulated'`)
  })
})

test.each([
  ['ask', 'enable a registry add-on'],
  ['placeholder', undefined],
] as const)('the policy %s applies only while there is no registry', async (policy, hint) => {
  const spec = standardSpec('test', 1, 1)
  lab = await bootedLab({ spec, unknownImages: policy })
  await run('early', `${open}/other`)
  if (hint) expect(await failureOf('early')).toContain(hint)
  else expect(await imageOf('early')).toContain(`${open}/other@`)
  await enableAddon(lab, addonsOf(lab, spec), 'registry')
  await eventually(`curl -fs ${open}/v2/`)
  const digest = await push(open, 'one')
  await run('pushed', `${open}/team/app:v1`)
  expect(await imageOf('pushed')).toContain(digest)
  await run('wrong', `${open}/team/app:v9`)
  expect(await failureOf('wrong')).toContain('not found')
})
