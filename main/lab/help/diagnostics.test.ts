import { generateKeyPairSync } from 'node:crypto'
import { homedir } from 'node:os'
import { expect, test } from 'vitest'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { RemoteState } from '../../../preload/contract/remote.ts'
import { MemoryLog } from './app-log.ts'
import { diagnosticsText, type DiagnosticsInput } from './diagnostics.ts'

const lab = {
  name: 'demo',
  phase: 'ready',
  version: '1.2.3',
  kubernetesVersion: 'v1.36.2',
  nodes: ['a'],
} as unknown as LabState
const report = (input: Partial<DiagnosticsInput>): string =>
  diagnosticsText({ lab, log: '', environment: {}, secrets: [], ...input })

test('has versions, the platform and the newest 100 lines of the log', () => {
  const log = new MemoryLog()
  for (let line = 1; line <= 300; line++) log.write(`line ${line}`)
  const text = report({ log: log.read(), userAgent: 'Firefox/150' })
  for (const fact of [
    'Orrery: 1.2.3',
    'v1.36.2',
    process.versions.node,
    process.platform,
    'Firefox/150',
    'demo, ready',
  ])
    expect(text).toContain(fact)
  expect(text.match(/line \d+/g)).toEqual(Array.from({ length: 100 }, (_, index) => `line ${index + 201}`))
})

test.each([
  'Authorization: Bearer PLANTED',
  '{"authorization":"Token PLANTED"}',
  'sent Bearer PLANTED to the server',
  'Cookie: orrery=PLANTED',
  'http://127.0.0.1:4000/?token=PLANTED#/map',
  'https://bucket.test/blob?X-Amz-Signature=PLANTED',
  'proxy http://me:p@PLANTED@proxy.test:3128 refused',
  '    client-key-data: PLANTED',
  'password: "two PLANTED words"',
  'password: two PLANTED words',
  '{"refresh_token": "PLANTED"}',
  '"{\\"clientSecret\\":\\"PLANTED\\"}"',
  "MYSQL_ROOT_PASSWORD='a PLANTED'",
  'login --client-secret PLANTED',
  '\x1b[1mtoken\x1b[0m=PLANTED',
  'eyJhbGciOiJFUzI1NiJ9.PLANTED.c2ln',
  'kubeadm join with plante.0123456789abcdef',
  'ghp_PLANTEDa1b2c3d4e5f6g7h8i9j0k1l2m3n4o5',
  'AKIAPLANTED123456789',
  'the value PLANTED-in-the-environment was refused',
  'the value PLANTED-in-use was refused',
])('hides the secret in %j', (planted) => {
  const text = report({
    lab: { ...lab, failure: planted },
    log: `before\n${planted}\nafter\n`,
    environment: { AWS_SECRET_ACCESS_KEY: 'PLANTED-in-the-environment', OTHER: 'PLANTED-elsewhere' },
    secrets: ['PLANTED-in-use'],
  })
  expect(text).not.toMatch(/plante/i)
  expect(text).toMatch(/before\n.*\(hidden\).*\nafter/)
})

test('hides a private key, also in base64 and when the log starts inside it', () => {
  const key = String(
    generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey.export({ type: 'pkcs8', format: 'pem' }),
  )
  const body = key.split('\n').filter((line) => line.length === 64)
  for (const log of [key, body.join('\n'), btoa(key), JSON.stringify({ key })]) {
    const text = report({ log })
    for (const line of [...body, btoa(key).slice(40, 80)]) expect(text).not.toContain(line)
  }
})

test("names neither a real cluster nor the user's home folder", () => {
  const remote = {
    status: 'connected',
    version: 'v1.34.0',
    context: 'acme',
    server: 'https://acme',
    user: 'acme',
    prompt: 'acme',
  }
  const text = report({ remote: remote as RemoteState, log: `cannot read ${homedir()}/.orrery/settings.json` })
  expect(text).toContain('Real cluster: connected, v1.34.0')
  expect(text).toContain('cannot read ~/.orrery/settings.json')
  expect(text).not.toContain('acme')
})

test('keeps what a bug report needs', () => {
  const log = [
    '2026-01-02T03:04:05.678Z Lab demo: ready https://127.0.0.1:6443',
    'pod nginx-deployment-66b6c48dd5-4jw2m: ENOSPC',
    '    at LabStore.create (/opt/Orrery/resources/app/out/main/chunks/open-lab-Bx3k_9aZ.cjs:120:5)',
  ].join('\n')
  expect(report({ log })).toContain(log)
})
