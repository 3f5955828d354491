import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { has } from '../../support/host.ts'
import { runInSequence } from '../../support/sequence.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const spec = parseSpec({}, 'test', 1)
let lab: SimulatedLab
const sh = async (script: string): Promise<string> =>
  (await runOnMachine(lab, `{\n${script}\n} 2>&1`, 'controlplane')).out
const dockerfile = (text: string): string => `cat > Dockerfile <<'END'\n${text}\nEND\n`
/** Runs a pod on the build node, and returns its log or its waiting reason. */
const podOutput = (name: string, image: string, policy: string): Promise<string> =>
  sh(`kubectl run ${name} --image ${image} --image-pull-policy ${policy} --restart Never \\
      --overrides '{"spec":{"nodeName":"'$(hostname)'"}}' >/dev/null; sleep 6
    kubectl logs ${name} 2>/dev/null || kubectl get pod ${name} -o jsonpath='{..waiting.reason}'`)

runInSequence()

beforeAll(async () => {
  lab = await bootedLab({ spec })
  await sh(`mkdir -p /srv/app/site && cd /srv/app && echo one > site/index.html && echo x > site/a.log
    echo '**/*.log' > .dockerignore
    ${dockerfile(`ARG BASE=alpine
FROM busybox AS make
ARG WORD=default
WORKDIR /out
COPY site/ .
RUN echo "$WORD" >> index.html && \\
    ls > list
FROM golang AS unused
RUN go build
FROM \${BASE}
RUN apk add curl >/dev/null && adduser -D app && rm /etc/os-release
COPY --from=make --chown=app /out /data
COPY <<EOF /data/note
note
EOF
ENV A="b c" D=\${E:-f}
USER app
CMD cat /data/index.html /data/list /data/note; echo $A $D $(stat -c %U /data/list); \\
    which curl; test ! -e /etc/os-release`)}`)
})
afterAll(() => lab.cluster.stop())

const output = (word: string): string => `one\n${word}\nindex.html\nlist\nnote\nb c f app\n/usr/bin/curl\n`

test('builds in stages, and reuses the steps that did not change', async () => {
  expect(await sh('docker build -t app /srv/app')).toContain('naming to docker.io/library/app:latest')
  expect(await sh('docker run --rm app && docker ps -aq')).toBe(output('default'))
  const id = await sh('docker images -q app')
  expect(await sh('docker build -t app /srv/app 2>&1 | grep -c CACHED')).toBe('10\n')
  expect(await sh('docker images -q app')).toBe(id)
  expect(await sh('docker build -t app:2 --build-arg WORD=two /srv/app 2>&1 | grep -c CACHED')).toBe('4\n')
  expect(await sh('docker run --rm app:2')).toBe(output('two'))
  expect(await sh('docker history app | grep -c COPY; docker inspect -f "{{.Config.User}}" app')).toBe('2\napp\n')
})

test('runs a server with a published port', async () => {
  const out = await sh(`cd /srv/app; printf 'FROM nginx:alpine\\r\\nCOPY site /usr/share/nginx/html\\r\\n' > Web
    podman build -q -t web -f Web . >/dev/null; podman run -d --name web -p 8080:80 web >/dev/null
    curl -s localhost:8080; podman exec web ls /usr/share/nginx/html/index.html; podman logs web 2>&1 | grep -c 'GET / '
    podman ps --format '{{.Names}} {{.Ports}}'; podman rm web >/dev/null 2>&1; echo $?; podman stop web; podman rm web
    podman rmi web | head -1; echo piped | docker run -i --rm busybox sh -c 'cat; exit 3' 2>/dev/null; echo $?`)
  expect(out).toBe(
    'one\n/usr/share/nginx/html/index.html\n1\nweb 0.0.0.0:8080->80/tcp\n1\nweb\nweb\n' +
      'Untagged: localhost/web:latest\npiped\n3\n',
  )
})

test('a pod sees an image only after it is imported into k8s.io', async () => {
  expect(await sh('docker save -o /srv/app.tar app; ctr images import /srv/app.tar')).toContain('unpacking')
  expect(await podOutput('before', 'app', 'Never')).toBe('ErrImageNeverPull')
  await sh('ctr -n k8s.io images import /srv/app.tar')
  expect(await podOutput('after', 'app', 'Never')).toBe(output('default'))
  expect(await sh('podman load < /srv/app.tar && podman run --rm app')).toBe(
    `Loaded image: docker.io/library/app:latest\n${output('default')}`,
  )
})

test('skopeo reads a saved archive in both formats', async ({ skip }) => {
  skip(!has('skopeo'))
  const folder = mkdtempSync(join(tmpdir(), 'orrery-archive-'))
  try {
    writeFileSync(join(folder, 'app.tar'), Buffer.from(await sh('docker save app | base64 -w0'), 'base64'))
    for (const format of ['docker-archive', 'oci-archive']) {
      const source = `${format}:${join(folder, 'app.tar')}`
      execFileSync('skopeo', ['--insecure-policy', 'copy', source, `dir:${join(folder, format)}`])
      expect(execFileSync('skopeo', ['inspect', '--config', source]).toString()).toContain('"A=b c"')
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('imagePullPolicy decides whether a node sees a tag that was pushed again', async () => {
  await enableAddon(lab, addonsOf(lab, spec), 'registry')
  const name = 'localhost:5000/app:v1'
  expect(await sh(`sleep 15; docker tag app ${name}; docker push ${name}`)).toContain('v1: digest: sha256:')
  expect(await podOutput('first', name, 'IfNotPresent')).toBe(output('default'))
  expect(await sh(`docker tag app:2 ${name}; docker push ${name}`)).toContain('Layer already exists')
  expect(await podOutput('stale', name, 'IfNotPresent')).toBe(output('default'))
  expect(await podOutput('fresh', name, 'Always')).toBe(output('two'))
  expect(await sh(`podman run --rm ${name} 2>/dev/null`)).toBe(output('two'))
})

test('a private registry needs a login', async () => {
  await enableAddon(lab, addonsOf(lab, spec), 'private-registry')
  const push = 'docker push localhost:5001/app'
  expect(await sh(`sleep 15; docker tag app localhost:5001/app; ${push}`)).toContain('no basic auth credentials')
  expect(await sh('docker login -u orrery -p wrong localhost:5001')).toContain('incorrect username or password')
  expect(await sh(`docker login -u orrery -p orrery-password localhost:5001 && ${push}`)).toContain('digest: sha256:')
})

test.each([
  ['', 'cannot be empty'],
  ['RUN true', 'RUN comes before FROM'],
  ['FROM alpine\nCOPPY a b', 'Dockerfile:2\n>>> COPPY a b\nERROR: failed to build: unknown instruction: COPPY'],
  ['FROM alpine\nCOPY ../app.tar /', '"/app.tar": not found'],
  ['FROM alpine\nRUN exit 7', 'exit code: 7'],
  ['FROM alpine\nENV A="b', 'looking for matching "'],
  ['FROM alpine AS a\nCOPY --from=a / /', 'circular dependency'],
  ['FROM nginx:nope', 'nginx:nope'],
])('refuses the Dockerfile %j', async (text, message) => {
  const out = await sh(`mkdir -p /srv/bad; cd /srv/bad; ${dockerfile(text)}docker build .; echo "exit $?"`)
  expect(out).toContain(message)
  expect(out).toMatch(/ERROR: failed to build[^]*exit 1\n$/)
})

test.each([
  ['FROM alpine\nRUN --mount=type=cache true', 'RUN --mount'],
  ['FROM alpine\nONBUILD RUN true', 'ONBUILD'],
  ['FROM alpine\nADD https://example.net/a /', 'ADD from a URL'],
  ['FROM alpine\nRUN gcc main.c', 'the command gcc'],
  ['FROM node\nRUN yarn install', 'the command yarn'],
])('refuses the Dockerfile %j with a note', async (text, feature) => {
  const script = `mkdir -p /srv/bad; cd /srv/bad; ${dockerfile(text)}docker build . 2>&1; echo "exit $?"`
  const { out, err } = await runOnMachine(lab, script, 'controlplane')
  expect(err).toContain(`orrery: ${feature} is not simulated: `)
  expect(out).toMatch(/ERROR: failed to build[^]*exit 1\n$/)
})

test.each([
  'Yelp/dumb-init/releases/download/v1.2.2/dumb-init_1.2.2_amd64',
  'krallin/tini/releases/download/v0.18.0/tini',
])('ADD of github.com/%s gives the built-in program, which needs chmod and outlasts an archive', async (path) => {
  const text = `FROM alpine\nADD https://github.com/${path} /init\nRUN test ! -x /init && chmod +x /init`
  const reload = '{ docker save -o /tmp/init.tar init && docker rmi init && docker load -i /tmp/init.tar; } >/dev/null'
  const build = `mkdir -p /srv/init; cd /srv/init; ${dockerfile(text)}docker build -qt init . >/dev/null`
  const { out, err } = await runOnMachine(
    lab,
    `${build}; ${reload}; docker run --rm init /init -- echo started`,
    'controlplane',
  )
  expect(out).toBe('started\n')
  expect(err).toMatch(/the download of .* is not simulated: the built-in/)
})

test('reports an unknown flag and a bad archive', async () => {
  expect(await sh('docker run --invented all app')).toBe('unknown flag: --invented\n')
  expect(await sh('docker load -i /etc/passwd')).toContain('image archive')
})

test('a reopened lab has its built and imported images', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-images-'))
  const backingOf = (name: string): UnflushedBacking =>
    new UnflushedBacking(join(folder, name), { report: expect.fail, quarantine: join(folder, 'damaged') })
  const session = async (script: string): Promise<string> => {
    const own = await bootedLab({ workers: 0, backingOf })
    const { out } = await runOnMachine(own, script, 'controlplane')
    own.cluster.saveFiles()
    await own.cluster.stop()
    return out
  }
  try {
    await session(`printf 'FROM alpine\\nRUN echo kept > /file' | docker build -t kept -
      docker save kept | ctr -n k8s.io images import -`)
    expect(await session('crictl images | grep -c kept; docker run --rm kept cat /file')).toBe('1\nkept\n')
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('exec and logs honour their flags, and a container has the labels of its image', async () => {
  const out = await sh(`mkdir -p /srv/flags; cd /srv/flags; printf 'FROM busybox\\nLABEL a=1 b=2\\n' > Dockerfile
    docker build -q -t flags . >/dev/null
    docker run -d --name flags -l b=3 flags sh -c 'echo early; sleep 8; echo late; sleep 99' >/dev/null
    docker exec -d flags sh -c 'sleep 2; touch /done'; docker exec flags test -e /done; echo $?; sleep 10
    docker exec -u root flags ls /done; docker exec -u nobody flags id; echo $?
    docker logs --details --until 6s flags; docker inspect -f '{{json .Config.Labels}}' flags; docker rm -f flags`)
  expect(out).toBe(
    `1\n/done\n125\nearly\n{"dev.orrery.base":"docker.io/library/busybox:latest","a":"1","b":"3"}\nflags\n`,
  )
  expect(lab.cluster.kernel.notes.list().entries.at(-1)?.feature).toBe("exec as a user other than the container's")
})
