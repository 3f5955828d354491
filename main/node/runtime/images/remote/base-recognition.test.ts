import { expect, test } from 'vitest'
import { recogniseBase } from './base-recognition.ts'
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

test('a history that does not match the layers is not trusted', () => {
  expect(baseOf([], [...alpine, ...own], 1)).toBeUndefined()
})
