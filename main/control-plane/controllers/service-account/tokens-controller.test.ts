import { expect, it } from 'vitest'
import type { Secret, ServiceAccount } from '../../../api/generated/types.ts'
import { decodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import { serviceAccountKind } from '../../../api/kinds/core/config/service-account.ts'
import { atEveryWrite, benchFaults, controllerBench } from '../testing/controller-bench.ts'
import { tokensController } from './tokens-controller.ts'

const controller = tokensController({ sign: (claims) => `signed:${JSON.stringify(claims)}`, rootCertificate: 'CERT' })
const secret = (name: string, account: string, more: Partial<Secret> = {}): Secret => ({
  apiVersion: 'v1',
  kind: 'Secret',
  type: 'kubernetes.io/service-account-token',
  metadata: { name, namespace: 'default', annotations: { 'kubernetes.io/service-account.name': account } },
  ...more,
})
const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'bot', namespace: 'default' } }

it('populates token Secrets, and deletes them with their service account', async () => {
  const bench = await controllerBench([controller], {
    before: (api) => {
      api.seed(serviceAccountKind, account)
      api.seed(secretKind, secret('s', 'bot'))
      api.seed(secretKind, secret('orphan', 'none'))
      api.seed(secretKind, {
        apiVersion: 'v1',
        kind: 'Secret',
        type: 'Opaque',
        metadata: {
          name: 'other',
          namespace: 'default',
          annotations: { 'kubernetes.io/service-account.name': 'none' },
        },
      })
    },
  })
  await bench.settle()
  const { uid } = bench.api.peek(serviceAccountKind, 'default', 'bot')!.metadata
  const filled = bench.api.peek(secretKind, 'default', 's')!
  expect(
    Object.fromEntries(Object.entries(filled.data!).map(([key, value]) => [key, decodeBase64Text(value)])),
  ).toEqual({
    'ca.crt': 'CERT',
    namespace: 'default',
    token: `signed:${JSON.stringify({ iss: 'kubernetes/serviceaccount', 'kubernetes.io/serviceaccount/namespace': 'default', 'kubernetes.io/serviceaccount/secret.name': 's', 'kubernetes.io/serviceaccount/service-account.name': 'bot', 'kubernetes.io/serviceaccount/service-account.uid': uid, sub: 'system:serviceaccount:default:bot' })}`,
  })
  expect(filled.metadata.annotations).toEqual({
    'kubernetes.io/service-account.name': 'bot',
    'kubernetes.io/service-account.uid': uid,
  })
  expect(bench.api.peek(secretKind, 'default', 'orphan')).toBeUndefined()
  expect(bench.api.peek(secretKind, 'default', 'other')).toBeDefined()
  // A Secret whose data is cleared is populated again with the same data.
  bench.api.mutate(secretKind, 'default', 's', (copy) => void (copy.data = {}))
  await bench.settle()
  expect(bench.api.peek(secretKind, 'default', 's')!.data).toEqual(filled.data)
  bench.api.remove(serviceAccountKind, 'default', 'bot')
  await bench.settle()
  expect(bench.api.peek(secretKind, 'default', 's')).toBeUndefined()
})

it('removes a deleted Secret from its service account', async () => {
  const bench = await controllerBench([controller], {
    before: (api) => {
      api.seed(serviceAccountKind, { ...account, secrets: [{ name: 's' }, { name: 'pull' }] })
      api.seed(secretKind, secret('s', 'bot'))
    },
  })
  await bench.settle()
  bench.api.remove(secretKind, 'default', 's')
  await bench.settle()
  expect(bench.api.peek<ServiceAccount>(serviceAccountKind, 'default', 'bot')!.secrets).toEqual([{ name: 'pull' }])
})

it('deletes the token of a recreated service account', async () => {
  const bench = await controllerBench([controller], {
    before: (api) => {
      api.seed(serviceAccountKind, account)
      api.seed(secretKind, {
        ...secret('s', 'bot'),
        metadata: {
          name: 's',
          namespace: 'default',
          annotations: { 'kubernetes.io/service-account.name': 'bot', 'kubernetes.io/service-account.uid': 'former' },
        },
      })
    },
  })
  await bench.settle()
  expect(bench.api.peek(secretKind, 'default', 's')).toBeUndefined()
})

it('converges after a fault at any write', async () => {
  await atEveryWrite(benchFaults, async (fault) => {
    const bench = await controllerBench([controller], {
      ...(fault ? { fault } : {}),
      before: (api) => {
        api.seed(serviceAccountKind, account)
        api.seed(secretKind, secret('s', 'bot'))
        api.seed(secretKind, secret('orphan', 'none'))
      },
    })
    await bench.settle()
    return {
      writes: bench.api.writes.filter((line) => !line.includes(' events ')).length,
      check: () => {
        expect(Object.keys(bench.api.peek(secretKind, 'default', 's')?.data ?? {}).sort()).toEqual([
          'ca.crt',
          'namespace',
          'token',
        ])
        expect(bench.api.peek(secretKind, 'default', 'orphan')).toBeUndefined()
      },
    }
  })
})
