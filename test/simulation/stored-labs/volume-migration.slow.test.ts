import { afterAll, beforeAll, expect, test } from 'vitest'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { StoredLab } from '../support/stored-lab.ts'

const stored = new StoredLab()
const { ok } = adminShell(() => stored.lab)
const warnings: string[] = []
const home = '/var/lib/postgresql'
const sleep = ['sh', '-c', 'trap exit TERM; sleep infinity & wait']
const storage = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

const object = (apiVersion: string, kind: string, name: string, fields: object): string =>
  apply(JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields }))

/** A second container, without VOLUMEs, writes the files that an earlier release let the first one write. */
function podSpec(image: string, mount: object, volume: object | undefined, fields: object = {}): object {
  return {
    containers: [
      { name: 'main', image, command: sleep, volumeMounts: [{ name: 'data', ...mount }], ...fields },
      { name: 'writer', image: 'busybox', command: sleep, volumeMounts: [{ name: 'data', mountPath: '/volume' }] },
    ],
    volumes: volume && [{ name: 'data', ...volume }],
  }
}

const workload = (kind: string, name: string, spec: object, fields: object = {}): string =>
  object('apps/v1', kind, name, {
    spec: {
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec },
      ...fields,
    },
  })

const claim = (name: string, storageClassName?: string): string =>
  object('v1', 'PersistentVolumeClaim', name, { spec: { ...storage, storageClassName } })

const deployment = (name: string, image: string, mount: object, fields?: object): string =>
  workload('Deployment', name, podSpec(image, mount, { persistentVolumeClaim: { claimName: name } }, fields), {
    strategy: { type: 'Recreate' },
  })

const write = (target: string, path: string): string =>
  `kubectl exec ${target} -c writer -- sh -c 'mkdir -p $(dirname /volume/${path}); echo teal > /volume/${path}'\n`
const inMain = (target: string, script: string): Promise<string> =>
  ok(`kubectl exec ${target} -c main -- sh -c '${script}'`)
const settle = 'sleep 60; kubectl wait --for=condition=Ready pod --all --timeout=300s\n'
const identities = (): Promise<string> => ok('kubectl get pods,replicasets,controllerrevisions -o name')
const mountsOf = (name: string): Promise<string> =>
  ok(`kubectl get deployment ${name} -o 'jsonpath={.spec.template.spec.containers[0].volumeMounts[*].mountPath}'`)

/** Each workload, the file that it has in its volume, and the path at which it reads that file. */
const files = [
  ['deploy/above', 'data/rows', `${home}/data/rows`],
  ['deploy/on-disk', 'db/rows', '/data/db/rows'],
  ['deploy/sub-path', 'own/mysql/rows', '/var/lib/mysql/rows'],
  ['deploy/untagged', 'PG_VERSION', '$PGDATA/PG_VERSION'],
  ['deploy/untagged-above', 'data/PG_VERSION', '$PGDATA/PG_VERSION'],
  ['set-0', 'data/rows', `${home}/data/rows`],
  ['ds/agent', 'db/rows', '/data/db/rows'],
] as const
let before: string

beforeAll(async () => {
  await stored.create({ workers: 1, warn: (message) => void warnings.push(message) })
  await ok(`${apply(sample('volume-snapshots.yaml'))}sleep 5\n${apply(sample('csi-disk.yaml'))}`)
  const claims = ['above', 'sub-path', 'untagged', 'untagged-above', 'unused', 'imported']
  const job = { ...podSpec('postgres:16', { mountPath: home }, { persistentVolumeClaim: { claimName: 'above' } }) }
  await ok(
    [
      ...claims.map((name) => claim(name)),
      claim('on-disk', 'disk'),
      'kubectl create configmap imported --from-literal=PGDATA=/var/lib/postgresql/data/own\n',
      deployment('above', 'postgres:16', { mountPath: home }),
      deployment('on-disk', 'mongo', { mountPath: '/data/' }),
      deployment('sub-path', 'mysql', { mountPath: '/var/lib', subPath: 'own' }),
      deployment('untagged', 'postgres', { mountPath: `${home}/data` }),
      deployment('untagged-above', 'postgres', { mountPath: home }),
      deployment('unused', 'postgres:16', { mountPath: home }),
      deployment(
        'imported',
        'postgres',
        { mountPath: `${home}/data` },
        { envFrom: [{ configMapRef: { name: 'imported' } }] },
      ),
      workload('StatefulSet', 'set', podSpec('postgres:16', { mountPath: home }, undefined), {
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: storage }],
      }),
      workload('DaemonSet', 'agent', podSpec('mongo', { mountPath: '/data' }, { hostPath: { path: '/srv/agent' } })),
      object('v1', 'Pod', 'scratch', { spec: podSpec('postgres:16', { mountPath: home }, { emptyDir: {} }) }),
      object('batch/v1', 'CronJob', 'backup', {
        spec: {
          schedule: '@yearly',
          suspend: true,
          jobTemplate: { spec: { template: { spec: { ...job, restartPolicy: 'Never' } } } },
        },
      }),
      settle,
      ...files.map(([target, path]) => write(target, path)),
      write('scratch', 'data/rows'),
    ].join(''),
  )
  before = await identities()
  await stored.reopen({ asVersion: 5 })
  await ok(settle)
})
afterAll(() => stored.remove())

async function expectFiles(): Promise<void> {
  for (const [target, , path] of files) expect(await inMain(target, `cat ${path}`), target).toBe('teal')
}

test('each workload reads its files, and no rollout starts', async () => {
  await expectFiles()
  expect(await inMain('scratch', `cat ${home}/data/rows`)).toBe('teal')
  expect(await identities()).toBe(before)
  expect(await ok('kubectl get cronjob backup -o yaml')).toContain('subPath: data')
  expect(warnings).toEqual([expect.stringContaining('Added a volume mount or the variable PGDATA to ')])
})

test('a workload without such files is unchanged', async () => {
  expect(await mountsOf('unused')).toBe(home)
  expect(await mountsOf('on-disk')).toBe('/data/ /data/db')
  expect(await inMain('deploy/imported', 'echo $PGDATA')).toBe(`${home}/data/own`)
})

test('the files outlive the original manifests, new pods and a restart, which migrates nothing', async () => {
  await ok(
    deployment('above', 'postgres:16', { mountPath: home }) +
      deployment('untagged', 'postgres', { mountPath: `${home}/data` }) +
      write('deploy/unused', 'data/rows') +
      `kubectl delete pod --all\n${settle}`,
  )
  await expectFiles()
  await stored.reopen()
  await ok(settle)
  await expectFiles()
  expect(await mountsOf('unused')).toBe(home)
  expect(warnings).toHaveLength(1)
})
