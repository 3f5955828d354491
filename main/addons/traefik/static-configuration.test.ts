import { expect, test } from 'vitest'
import { FileError } from '../../node/file-error.ts'
import { StaticConfiguration } from './static-configuration.ts'

function read(flags: string, files: Record<string, string> = {}, env: Record<string, string> = {}) {
  const readText = (path: string) => {
    if (path in files) return files[path]!
    throw new FileError('ENOENT', path)
  }
  const host = { env: new Map(Object.entries(env)), path: (path: string) => path, files: { readText } }
  return new StaticConfiguration({ ...host, argv: ['traefik', ...flags.split(' ').filter(Boolean)] })
}
const ports = (options: StaticConfiguration) => options.entryPoints.map(({ name, port }) => `${name}:${port}`)

test('adds the default entry points', () => {
  expect(ports(read('--api.insecure'))).toEqual(['http:80', 'traefik:8080'])
})

test.each([
  [
    '/etc/traefik/traefik.yml',
    '\uFEFFentryPoints:\r\n  web: {address: ":81"}\r\nproviders:\r\n  kubernetesIngress:\r\n',
  ],
  ['/etc/traefik/traefik.toml', '[entryPoints.web]\naddress = ":81"\n[providers.kubernetesIngress]\n'],
])('%s replaces the flags', (path, text) => {
  const options = read('--ping', { [path]: text })
  expect([ports(options), options.isOn('providers.kubernetesingress'), options.notSimulated]).toEqual([
    ['web:81'],
    true,
    [],
  ])
})

test('reads the environment without flags, but not service links', () => {
  const env = {
    TRAEFIK_ENTRYPOINTS_WEB_ADDRESS: ':82',
    TRAEFIK_PORT: 'tcp://10.0.0.1:80',
    TRAEFIK_API_SERVICE_HOST: '10.0.0.2',
  }
  expect([ports(read('', {}, env)), read('', {}, env).isOn('api')]).toEqual([['web:82'], false])
})

test('lists what is not simulated', () => {
  const options = read(
    '--entryPoints.web.address=:80 --entryPoints.web.http.middlewares=a --tracing.otlp --providers.docker.watch --providers.file=false',
  )
  expect(options.notSimulated).toEqual(['entrypoints.web.http.middlewares', 'tracing.otlp'])
  expect(options.otherProviders).toEqual(['providers.docker'])
  expect(options.entryPoints[0]!.failingOption).toBe('entrypoints.web.http.middlewares')
})

test.each([
  ['--kubernetes', 'failed to decode configuration from flags: field not found, node: kubernetes'],
  ['--entrypoints.web.address=80', 'missing port in address'],
])('rejects %s', (flags, message) => expect(() => read(flags)).toThrow(message))
