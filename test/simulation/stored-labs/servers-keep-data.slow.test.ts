import { afterAll, beforeAll, expect, test } from 'vitest'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { StoredLab } from '../support/stored-lab.ts'

interface Server {
  readonly image: string
  readonly mountPath: string
  readonly env?: Readonly<Record<string, string>>
  readonly args?: readonly string[]
  readonly storageClassName?: string
  /** Run on the node, with $IN as the prefix for a command in the pod and $IP as its address. */
  readonly write: string
  /** Prints what `write` stored: teal. */
  readonly read: string
}

const redis = (cli: string) => ({ write: `$IN ${cli} set colour teal`, read: `$IN ${cli} get colour` })
const sql = (client: string) => ({
  write: `$IN ${client} "create table colours (name text); insert into colours values ('teal')"`,
  read: `$IN ${client} "select name from colours"`,
})
const mysql = (client: string) => sql(`${client} -uroot -ppw -N shop -e`)
const postgres = sql('env PGPASSWORD=pw psql -U postgres -Atc')
const mongo = {
  write: `$IN mongosh --quiet --eval 'db.colours.insertOne({ name: "teal" })'`,
  read: `$IN mongosh --quiet --eval 'db.colours.findOne().name'`,
}
const amqp = (tool: string): string => `kubectl exec client -- amqp-${tool} --url=amqp://app:pw@$IP`
const rabbitmq = {
  write: `${amqp('declare-queue')} -q colours -d && ${amqp('publish')} -r colours -p -b teal`,
  read: `${amqp('get')} -q colours`,
}
const etcd = {
  image: 'registry.k8s.io/etcd:3.6.8-0',
  mountPath: '/data',
  args: ['--data-dir=/data', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://etcd:2379'],
  write: '$IN etcdctl put colour teal',
  read: '$IN etcdctl get colour --print-value-only',
}
const blob = 'sha256:$(printf teal | sha256sum | cut -c-64)'
const mysqlEnv = { MYSQL_ROOT_PASSWORD: 'pw', MYSQL_DATABASE: 'shop' }
const mariadbEnv = { MARIADB_ROOT_PASSWORD: 'pw', MARIADB_DATABASE: 'shop' }
const networkDisk = { storageClassName: 'disk' }

const servers: Readonly<Record<string, Server>> = {
  redis: { image: 'redis', mountPath: '/data', ...redis('redis-cli') },
  'redis-aof': { image: 'redis', mountPath: '/data', args: ['--appendonly', 'yes'], ...redis('redis-cli') },
  'redis-on-disk': { image: 'redis', mountPath: '/data', ...networkDisk, ...redis('redis-cli') },
  valkey: { image: 'valkey/valkey', mountPath: '/data', ...redis('valkey-cli') },
  postgres: {
    image: 'postgres:17',
    mountPath: '/var/lib/postgresql/data',
    env: { POSTGRES_PASSWORD: 'pw' },
    ...postgres,
  },
  mysql: { image: 'mysql', mountPath: '/var/lib/mysql', env: mysqlEnv, ...mysql('mysql') },
  mariadb: { image: 'mariadb', mountPath: '/var/lib/mysql', env: mariadbEnv, ...mysql('mariadb') },
  mongo: { image: 'mongo', mountPath: '/data/db', ...mongo },
  rabbitmq: {
    image: 'rabbitmq',
    mountPath: '/var/lib/rabbitmq',
    env: { RABBITMQ_DEFAULT_USER: 'app', RABBITMQ_DEFAULT_PASS: 'pw' },
    ...rabbitmq,
  },
  etcd,
  'etcd-on-disk': { ...etcd, ...networkDisk },
  registry: {
    image: 'registry:2',
    mountPath: '/var/lib/registry',
    write: `curl -sf --data-binary teal "$IP:5000/v2/colours/blobs/uploads/?digest=${blob}"`,
    read: `curl -sf $IP:5000/v2/colours/blobs/${blob}`,
  },
  'bitnami-redis': {
    image: 'bitnamilegacy/redis',
    mountPath: '/bitnami/redis/data',
    env: { ALLOW_EMPTY_PASSWORD: 'yes' },
    ...redis('redis-cli'),
  },
  'bitnami-postgresql': {
    image: 'bitnamilegacy/postgresql',
    mountPath: '/bitnami/postgresql',
    env: { POSTGRESQL_PASSWORD: 'pw' },
    ...postgres,
  },
  'bitnami-mysql': { image: 'bitnamilegacy/mysql', mountPath: '/bitnami/mysql', env: mysqlEnv, ...mysql('mysql') },
  'bitnami-mariadb': {
    image: 'bitnamilegacy/mariadb',
    mountPath: '/bitnami/mariadb',
    env: mariadbEnv,
    ...mysql('mariadb'),
  },
  'bitnami-mongodb': {
    image: 'bitnamilegacy/mongodb',
    mountPath: '/bitnami/mongodb',
    env: { ALLOW_EMPTY_PASSWORD: 'yes' },
    ...mongo,
  },
  'bitnami-rabbitmq': {
    image: 'bitnamilegacy/rabbitmq',
    mountPath: '/bitnami/rabbitmq',
    env: { RABBITMQ_USERNAME: 'app', RABBITMQ_PASSWORD: 'pw' },
    ...rabbitmq,
  },
}

function manifests([name, { image, mountPath, env = {}, args, storageClassName }]: [string, Server]): string {
  const resources = { requests: { storage: '1Gi' } }
  const claim = { kind: 'PersistentVolumeClaim', spec: { accessModes: ['ReadWriteOnce'], storageClassName, resources } }
  const variables = Object.entries(env).map(([name, value]) => ({ name, value }))
  const containers = [{ name, image, args, env: variables, volumeMounts: [{ name: 'data', mountPath }] }]
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }]
  return [claim, { kind: 'Pod', spec: { containers, volumes } }]
    .map((object) => apply(JSON.stringify({ apiVersion: 'v1', metadata: { name }, ...object })))
    .join('')
}

const stored = new StoredLab()
const { ok } = adminShell(() => stored.lab)
const inPod = (name: string, command: string): string =>
  `IN='kubectl exec ${name} --'; IP=$(kubectl get pod ${name} -o jsonpath='{.status.podIP}')\n${command}\n`
const settle = 'sleep 60; kubectl wait --for=condition=Ready pod --all --timeout=300s; sleep 30'

beforeAll(async () => {
  await stored.create({ workers: 1 })
  const client = `kubectl run client --image=debian -- sh -c 'apt-get update; apt-get install -y amqp-tools; sleep infinity'`
  await ok(`${apply(sample('volume-snapshots.yaml'))}sleep 5\n${apply(sample('csi-disk.yaml'))}`)
  await ok(`${Object.entries(servers).map(manifests).join('')}${client}\n${settle}`)
  // All at once, so that no periodic save comes between the last write and the shutdown.
  await ok(
    Object.entries(servers)
      .map(([name, { write }]) => `(${inPod(name, write)}) & pids="$pids $!"\n`)
      .join('') + 'for pid in $pids; do wait $pid; done',
  )
  await stored.reopen()
  await ok(settle)
})
afterAll(() => stored.remove())

test.each(Object.entries(servers))('%s has its data after a shutdown', async (name, { read }) => {
  expect(await ok(inPod(name, `${read} 2>/dev/null`))).toBe('teal')
})
