import { expect, test } from 'vitest'
import type { Container, PodSpec } from '../../../api/generated/types.ts'
import { readNodeProtection } from '../config/eviction.ts'
import { limitsLocalStorage, localStorageViolation, pressureMessage } from './messages.ts'
import type { PodUsage } from './ranking.ts'

const mebibyte = 1_048_576

/** `bytes` is both the memory and the storage of each container. */
function usage(spec: PodSpec, bytes: Record<string, number>, volumeBytes = 0): PodUsage {
  return {
    pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec },
    containers: new Map(
      Object.entries(bytes).map(([name, used]) => [name, { memoryBytes: used, storageBytes: used, processes: 1 }]),
    ),
    volumes: new Map([['v', volumeBytes]]),
  }
}

const limited = (name: string, limit: string): Container => ({
  name,
  resources: { limits: { 'ephemeral-storage': limit } },
})
const total = (limit: string): string =>
  `Pod ephemeral local storage usage exceeds the total limit of containers ${limit}. `

test.each<[string, PodSpec, string | undefined]>([
  ['a binary limit', { containers: [limited('a', '20Mi')] }, total('20Mi')],
  ['a decimal limit', { containers: [limited('a', '20M')] }, total('20M')],
  ['two limits', { containers: [limited('a', '10Mi'), limited('b', '512Ki')] }, total('10752Ki')],
  ['mixed suffixes', { containers: [limited('a', '1Mi'), limited('b', '1M')] }, total('2048576')],
  ['a container without a limit', { containers: [{ name: 'a' }, limited('b', '5Mi')] }, total('5Mi')],
  [
    'a limit on an init container',
    { containers: [{ name: 'a' }], initContainers: [limited('i', '5Mi')] },
    total('5Mi'),
  ],
  [
    'a sidecar',
    { containers: [limited('a', '5Mi')], initContainers: [{ ...limited('s', '5Mi'), restartPolicy: 'Always' }] },
    total('10Mi'),
  ],
  [
    'room left in the total',
    { containers: [limited('a', '20Mi'), limited('b', '1Gi')] },
    'Container a exceeded its local ephemeral storage limit "20Mi". ',
  ],
  [
    'a full emptyDir',
    { containers: [{ name: 'a' }], volumes: [{ name: 'v', emptyDir: { sizeLimit: '1000k' } }] },
    'Usage of EmptyDir volume "v" exceeds the limit "1M". ',
  ],
  ['enough room', { containers: [limited('a', '30Mi')] }, undefined],
])('a pod that wrote 30 MiB, with %s', (_name, spec, message) => {
  const used = usage(spec, { a: 30 * mebibyte }, mebibyte)
  expect(limitsLocalStorage(used.pod)).toBe(true)
  expect(localStorageViolation(used)?.message).toBe(message)
})

function underPressure(signal: string, threshold: string, available: number, used: PodUsage): string {
  const protection = readNodeProtection({ evictionHard: { [signal]: threshold } })
  if (!('eviction' in protection)) throw new Error('the threshold is invalid')
  return pressureMessage(protection.eviction.thresholds[0]!, { available, capacity: 4_096 * mebibyte }, used)
}

test.each([
  ['memory.available', '500M', 1_000_000, 'memory. Threshold quantity: 500M, available: 1000000. '],
  ['memory.available', '1024Mi', 2_048, 'memory. Threshold quantity: 1Gi, available: 2Ki. '],
  ['nodefs.available', '25%', 0, 'ephemeral-storage. Threshold quantity: 1Gi, available: 0. '],
  ['pid.available', '4000', 2_000, 'pids. Threshold quantity: 4k, available: 2k. '],
])('%s below %s', (signal, threshold, available, message) => {
  expect(underPressure(signal, threshold, available, usage({ containers: [] }, {}))).toBe(
    `The node was low on resource: ${message}`,
  )
})

test('memory pressure names the pod-level request, and each container or sidecar above its own', () => {
  const spec = {
    resources: { requests: { memory: '10M' } },
    containers: [{ name: 'a' }, { name: 'b', resources: { requests: { memory: '2Mi' } } }],
    initContainers: [{ name: 's', restartPolicy: 'Always', resources: { requests: { memory: '1M' } } }],
  }
  const used = usage(spec, { a: 20 * mebibyte, b: mebibyte, s: 3 * mebibyte })
  expect(underPressure('memory.available', '1Gi', 0, used).split('. ').slice(2, -1)).toEqual([
    'Pod p was using 24Mi, request is 10M, has larger consumption of memory',
    'Container a was using 20Mi, request is 0, has larger consumption of memory',
    'Container s was using 3Mi, request is 1M, has larger consumption of memory',
  ])
})
