import { expect, test } from 'vitest'
import { bundledCatalogue } from '../bundled-catalogue.ts'
import { parseReference } from '../reference.ts'
import { mayHideSystem, recogniseBase } from './base-recognition.ts'
import { readConfig } from './oci-documents.ts'

/** Steps that start with + have a layer. */
function baseOf(env: readonly string[], steps: readonly string[], layers = steps.filter((s) => s[0] === '+').length) {
  const history = steps.map((step) => ({ created_by: step.replace(/^\+/, ''), empty_layer: step[0] !== '+' }))
  const document = JSON.stringify({ os: 'linux', config: { Env: env }, history })
  const base = recogniseBase(readConfig(new TextEncoder().encode(document)), layers)
  return base && `${base.repository.replace(/^docker.io\/(library\/)?/, '')}:${base.tags[0]} ${base.layers}`
}

const classic = (shell: string) => ['+/bin/sh -c #(nop) ADD file:90b9 in / ', `/bin/sh -c #(nop)  CMD ["${shell}"]`]
const alpine = ['+ADD alpine-minirootfs-3.20.3-x86_64.tar.gz / # buildkit', 'CMD ["/bin/sh"]']
const debian = ["+# debian.sh --arch 'amd64' out/ 'bookworm' '@1751241600'"]
const nginx = ['+RUN apk add nginx', 'CMD ["nginx" "-g" "daemon off;"]']
const own = ['+COPY . . # buildkit', 'CMD ["node" "app.js"]']

test.each([
  ['alpine:3.20.3 1', [], alpine],
  ['alpine:latest 1', [], classic('/bin/sh')],
  ['debian:bookworm 1', [], debian],
  ['debian:latest 1', [], classic('bash')],
  ['ubuntu:latest 1', [], ['/bin/sh -c #(nop)  ARG RELEASE', ...classic('/bin/bash')]],
  ['busybox:1.37.0 1', [], ['+BusyBox 1.37.0 (glibc), Debian 12']],
  ['busybox:latest 1', [], classic('sh')],
  ['nginx:1.27.2 2', ['NGINX_VERSION=1.27.2'], [...debian, ...nginx]],
  ['nginx:1.11.5 2', ['NGINX_VERSION=1.11.5-1~jessie'], [...classic('/bin/bash'), ...nginx]],
  ['nginx:1.27.2-alpine 3', ['NGINX_VERSION=1.27.2'], [...alpine, ...nginx, '+RUN apk add nginx-module-xslt']],
  ['nginxinc/nginx-unprivileged:1.27.2 2', ['NGINX_VERSION=1.27.2'], [...debian, 'EXPOSE map[8080/tcp:{}]', ...nginx]],
  ['httpd:2.4.62 2', ['HTTPD_VERSION=2.4.62'], [...debian, '+RUN make', 'CMD ["httpd-foreground"]']],
  ['node:20.11.0-alpine 3', ['NODE_VERSION=20.11.0'], [...alpine, '+RUN node', '+RUN yarn', 'CMD ["node"]']],
  ['python:3.12.1 2', ['PYTHON_VERSION=3.12.1'], [...debian, '+RUN make', 'CMD ["python3"]']],
  ['redis:7.2.4 2', ['REDIS_VERSION=7.2.4'], [...debian, '+RUN make', 'CMD ["redis-server"]']],
  [undefined, [], ['+bazel build ...']],
  [undefined, [], []],
])('recognises %s', (expected, env, steps) => {
  expect(baseOf(env, [...steps, ...own])).toBe(expected)
})

const alpineOf = (version: string) => [
  `+ADD alpine-minirootfs-${version}-x86_64.tar.gz / # buildkit`,
  'CMD ["/bin/sh"]',
]
const debianOf = (suite: string) => [`+# debian.sh --arch 'amd64' out/ '${suite}' '@1'`]
const ubuntuOf = (release: string) => [
  '/bin/sh -c #(nop)  ARG RELEASE',
  `/bin/sh -c #(nop)  LABEL org.opencontainers.image.version=${release}`,
  ...classic('/bin/bash'),
]
const rockOf = (release: string) => [
  `+umoci raw add-layer --image /build/ubuntu:rockcraft-base /build/root.tar --tag ${release}`,
  `umoci config --image /build/ubuntu:${release} --config.cmd /bin/bash`,
  `+umoci raw add-layer --image /build/ubuntu:${release} /build/.temp_layer.control_data.1.tar`,
]
const olderUbuntu = ['+/bin/sh -c set -xe', '+/bin/sh -c rm lists', '+/bin/sh -c echo > /run/systemd/container']
const nginxOf = (version: string, expose = 'map[80/tcp:{}]') => [
  `ENV NGINX_VERSION=${version}`,
  `EXPOSE ${expose}`,
  ...nginx,
]
const modules = (...more: string[]) =>
  `+RUN /bin/sh -c install ${['xslt', ...more].map((name) => `nginx-module-${name}=1`).join(' ')}`
const built = (setting: string, command: string) => [setting, '+RUN /bin/sh -c make', `CMD ["${command}"]`]
const [trixie, alpine324] = [debianOf('trixie'), alpineOf('3.24.4')]
const catalogue = bundledCatalogue()

// The shapes of the official images' histories, as docker-library/repo-info lists them.
test.each([
  ['alpine:3.24.4 1', alpine324],
  ['alpine:edge 1', alpineOf('20260805')],
  ['busybox:1.38.0 1', ['+BusyBox 1.38.0 (musl), Alpine 3']],
  ['debian:trixie 1', trixie],
  ['ubuntu:22.04 1', ubuntuOf('22.04')],
  ['ubuntu:24.04 1', ubuntuOf('24.04')],
  ['ubuntu:26.04 2', rockOf('26.04')],
  ['ubuntu:26.10 2', rockOf('26.10')],
  ['ubuntu:latest 4', classic('/bin/bash').toSpliced(1, 0, ...olderUbuntu)],
  ['nginx:1.31.7 2', [...trixie, ...nginxOf('1.31.7')]],
  ['nginx:1.30.6 3', [...trixie, ...nginxOf('1.30.6'), modules('perl')]],
  ['nginx:1.30.6-alpine 2', [...alpine324, ...nginxOf('1.30.6', '[80/tcp]'), 'EXPOSE [8080/tcp]']],
  ['nginx:1.31.7-alpine 4', [...alpine324, ...nginxOf('1.31.7'), modules(), 'ENV OTEL_VERSION=1', modules('otel')]],
  ['nginxinc/nginx-unprivileged:1.31.7 2', [...trixie, ...nginxOf('1.31.7', '[8080/tcp]')]],
  ['nginxinc/nginx-unprivileged:1.30.6 2', [...trixie, ...nginxOf('1.30.6', '[443/tcp 8080/tcp]')]],
  ['httpd:2.4.71-alpine 2', [...alpine324, ...built('ENV HTTPD_VERSION=2.4.71', 'httpd-foreground')]],
  ['node:26.5.0-alpine 2', [...alpine324, ...built('ENV NODE_VERSION=26.5.0', 'node'), 'ENV NODE_VERSION=1.0.0']],
  ['python:3.14.8 2', [...trixie, ...built('ENV PYTHON_VERSION=3.14.8', 'python3')]],
  ['redis:8.10.3 2', [...trixie, ...built('ENV REDIS_VERSION=8.10.3', 'redis-server')]],
  [
    'redis:7.4.12-alpine 2',
    [...alpine324, ...built('ARG REDIS_DOWNLOAD_URL=https://a.test/7.4.12.tgz', 'redis-server')],
  ],
])('recognises %s, and the catalogue has it', (expected, steps) => {
  expect(baseOf([], [...steps, ...own])).toBe(expected)
  expect(catalogue.find(parseReference(expected.split(' ')[0]!)!)).toBeDefined()
})

test("an application's own CMD does not make its layers part of the base", () => {
  expect(baseOf(['NODE_VERSION=22.1.0'], [...alpine, '+RUN apk add nodejs', ...own])).toBe('alpine:3.20.3 1')
  expect(baseOf([], classic('/bin/bash').toSpliced(1, 0, '+COPY . .'))).toBeUndefined()
})

test('a history that does not match the layers is not trusted', () => {
  expect(baseOf([], [...alpine, ...own], 1)).toBeUndefined()
})

test.each([
  [['-COPY /out/server /server # buildkit'], false],
  [['bazel build ...', '-COPY server /app # buildkit'], false],
  [['bazel build ...', '-ko build'], false],
  [['-COPY rootfs/ / # buildkit', 'COPY server /server # buildkit'], true],
  [['-/bin/sh -c #(nop) ADD file:0a1b in / '], true],
  [['-', 'COPY server /server # buildkit'], true],
])('the layers that were left out (-) of %j may hold a shell: %s', (steps, expected) => {
  const history = steps.map((step) => ({ createdBy: step.replace(/^-/, ''), hasLayer: true }))
  const layers = steps.map((step) => ({ digest: '', sizeBytes: 1, ...(!step.startsWith('-') && { entries: [] }) }))
  expect(mayHideSystem({ history } as never, layers)).toBe(expected)
})
