import { generateKeyPairSync } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { singleSpec } from '../../cluster/spec/spec.ts'
import type { MachineCapture } from '../../cluster/console/lab-capture.ts'
import { LabKeys } from './lab-keys.ts'
import { machineChanges } from './node-files.ts'

const newKey = (): string =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
const [labKey, nodeKey, ownKey] = [newKey(), newKey(), newKey()]
const kubeconfig = (key: string, port = 6443): string => `server: https://a:${port}\nclient-key-data: ${btoa(key)}\n`
const machine = (files: Record<string, string>): MachineCapture => ({
  name: 'a',
  poweredOn: true,
  files,
  untouched: [],
  deleted: [],
  stoppedUnits: [],
})
const keys = new LabKeys([
  {
    ...{ spec: singleSpec('a', 1), objects: [], earlierSecrets: [], partitions: [], keys: [labKey] },
    machines: [machine({ '/etc/kubernetes/admin.conf': kubeconfig(nodeKey) })],
  },
])

test.each<[string, (key: string) => string]>([
  ['as it is', (key) => key],
  ['in JSON', (key) => JSON.stringify({ key })],
  ['in a Secret', (key) => JSON.stringify({ data: { a: btoa(key) } })],
  ['in a kubeconfig in a Secret', (key) => btoa(kubeconfig(key))],
  ['in wrapped base64', (key) => JSON.stringify(btoa(key).replace(/.{76}/g, '$&\n'))],
  ['in a Helm release', (key) => btoa(gzipSync(JSON.stringify({ key })).toString('base64'))],
])('the keys of the lab, and no others, are found %s', (_, encode) => {
  expect([labKey, nodeKey, ownKey].map((key) => keys.areIn(encode(key)))).toEqual([true, true, false])
})

test('a ServiceAccount token is found, and another JWT is not', () => {
  const token = (claims: object): string =>
    ['{"alg":"ES256"}', JSON.stringify(claims), 'x'].map((part) => Buffer.from(part).toString('base64url')).join('.')
  expect([{ 'kubernetes.io': {} }, { sub: 'ada' }].map((claims) => keys.areIn(btoa(token(claims))))).toEqual([
    true,
    false,
  ])
})

test('an edit of a kubeconfig goes in without its key, and a copy of it stays out', () => {
  const path = '/etc/kubernetes/kubelet.conf'
  const edited = machine({ [path]: `# mine\n${kubeconfig(nodeKey, 6444)}`, '/etc/copy': kubeconfig(nodeKey) })
  const { paths, commands, omissions } = machineChanges(machine({ [path]: kubeconfig(ownKey) }), edited, keys)
  expect(paths).toEqual([path])
  expect(commands.join()).toContain('6444')
  expect(commands.join()).not.toContain('client-key-data')
  expect(omissions).toMatchObject([{ subject: 'a:/etc/copy' }])
})
