import { expect, test } from 'vitest'
import { referenceTo } from '../../objects/object.ts'
import { Snapshot } from '../snapshot.ts'
import { oldPassword } from './old-password.ts'

const metadata = (name) => ({ name, namespace: 'default', uid: name })
const secret = (word) => ({ apiVersion: 'v1', kind: 'Secret', metadata: metadata('login'), data: { word: btoa(word) } })

function pod(name, variable, startedAt) {
  const env = [{ name: variable, valueFrom: { secretKeyRef: { name: 'login', key: 'word' } } }]
  const state = { running: { startedAt: new Date(startedAt).toISOString() } }
  const [spec, status] = [{ containers: [{ name, env }] }, { containerStatuses: [{ name, state }] }]
  return { apiVersion: 'v1', kind: 'Pod', metadata: metadata(name), spec, status }
}

test.each([
  ['POSTGRES_PASSWORD', 0, 'client'],
  ['POSTGRES_PASSWORD', 90_000, 'login'],
  ['REDISCLI_AUTH', 0, 'client'],
  ['REDISCLI_AUTH', 90_000, 'server'],
])('after %s changes, the refusal of a client that started at %d ms is blamed on %s', (variable, startedAt, blamed) => {
  const [client, server] = [pod('client', 'PASSWORD', startedAt), pod('server', variable, 0)]
  const [before, after] = [secret('old'), secret('new')]
  const write = { object: referenceTo(after), verb: 'changed', time: 60_000, user: 'admin', program: '', before, after }
  const lists = { Pod: [client, server], Secret: [after] }
  const snapshot = new Snapshot(
    (kind) => lists[kind] ?? [],
    () => 120_000,
    { writes: () => [write] },
  )
  expect(oldPassword(client, server, true, snapshot)?.suspects?.[0].target.name).toBe(blamed)
})
