import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

/** Runs a script as a container's command. Returns its state and log, and a function that runs another in it. */
async function started(image: string, script: string) {
  const node = new NodeUnderTest()
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD', 'MARIADB_ROOT_PASSWORD'].map((name) => ({
    name,
    value: 'x',
  }))
  const { containerId, logPath } = await node.run(image, { command: ['sh', '-c', script], env })
  await node.kernel.runFor(15_000)
  const { state } = await node.settle(node.client.containerStatus(containerId))
  const sh = async (command: string) => {
    const { out, err } = await node.exec(containerId, 'sh', '-c', command)
    return out + err
  }
  const notes = () => node.kernel.notes.list().entries.map(({ feature }) => feature)
  return { state, log: () => node.log(logPath), sh, notes }
}

const start = 'exec docker-entrypoint.sh'
const write = (path: string, ...lines: string[]) => `cat >${path} <<'END'\n${lines.join('\n')}\nEND\n`
const refused = (feature: string) => `${feature} is not simulated: the server does not start`
const rabbit = (...lines: string[]) => `${write('/etc/rabbitmq/rabbitmq.conf', ...lines)}${start} rabbitmq-server`
const postgres = (...lines: string[]) => `${write('/tmp/conf', ...lines)}${start} -c config_file=/tmp/conf`
const mysql = (...lines: string[]) =>
  `mkdir -p /etc/mysql/conf.d; ${write('/etc/mysql/conf.d/a.cnf', '[mysqld]', ...lines)}${start}`
const mongo = (...lines: string[]) => `${write('/tmp/conf', ...lines)}${start} -f /tmp/conf`

test.each([
  ['redis', 'redis-server --maxmemroy 2mb', 'Bad directive or wrong number of arguments'],
  ['redis', 'redis-server --appendonly true', "argument must be 'yes' or 'no'"],
  ['redis', 'redis-server --cluster-enabled yes', refused('the Redis directive cluster-enabled')],
  ['redis', 'redis-server --tls-port 6380', refused('tls-port')],
  ['redis', 'redis-server --aclfile /tmp/users', refused('aclfile')],
  ['redis', 'touch /tmp/c; redis-server /tmp/c --sentinel', refused('sentinel')],
  ['postgres', `${start} -c max_conections=5`, 'FATAL:  unrecognized configuration parameter "max_conections"'],
  ['postgres', postgres('', 'shared_bufers = 1GB'), 'parameter "shared_bufers" in file "/tmp/conf" line 2'],
  ['postgres', postgres("include '/tmp/conf'"), 'maximum nesting depth exceeded'],
  ['postgres', postgres('ssl = on'), refused('the PostgreSQL parameter ssl')],
  ['postgres', `${write('/tmp/hba', 'host all all all reject')}${start} -c hba_file=/tmp/hba`, refused('all reject"')],
  ['postgres', `POSTGRES_HOST_AUTH_METHOD=reject ${start}`, refused('POSTGRES_HOST_AUTH_METHOD')],
  ['mysql:8', `${start} --max-conections=5`, "unknown variable 'max-conections=5'"],
  ['mysql:8', mysql('require_secure_transport = ON'), refused('require-secure-transport')],
  ['mariadb', `MARIADB_MASTER_HOST=a ${start}`, refused('MARIADB_MASTER_HOST')],
  ['mongo', `${start} --invented`, "unrecognised option '--invented'"],
  ['mongo', `${start} --shardsvr`, refused('mongod --shardsvr')],
  ['mongo', mongo('net: { prot: 1 }'), 'Unrecognized option: net.prot'],
  ['mongo', mongo('net: { tls: { mode: requireTLS } }'), refused('net.tls.mode')],
  ['rabbitmq', rabbit('default_usr = a'), "You've tried to set default_usr"],
  ['rabbitmq', rabbit('listeners.ssl.default = 5671'), refused('listeners.ssl.default')],
  ['memcached', 'memcached -S', 'memcached -S is not simulated'],
  ['memcached', 'memcached -o invented', 'Illegal suboption "invented"'],
  ['stefanprodan/podinfo', './podinfo --invented', 'unknown flag: --invented'],
])('%s does not start with: %s', async (image, script, message) => {
  const { state, log } = await started(image, script)
  expect(log()).toContain(message)
  expect(state).not.toBe('running')
})

test.each(['hashicorp/http-echo', 'traefik/whoami'])('%s rejects an invented flag', async (image) => {
  const node = new NodeUnderTest()
  const { logPath } = await node.run(image, { args: ['--invented=1'] })
  await node.kernel.runFor(1_000)
  expect(node.log(logPath)).toContain('flag provided but not defined: -invented')
})

test.each([
  ['redis', 'redis-cli', '--tls'],
  ['postgres', 'psql', '--html'],
  ['postgres', 'pg_isready', '--version'],
  ['mysql:8', 'mysql', '--ssl-ca=a'],
  ['mysql:8', 'mysqladmin', 'processlist'],
  ['mongo', 'mongosh', '--tls'],
  ['rabbitmq', 'rabbitmqctl', 'join_cluster'],
  ['rabbitmq', 'rabbitmq-plugins', 'enable rabbitmq_mqtt'],
])('%s: %s rejects an invented option, and refuses %s', async (image, client, words) => {
  const { sh, notes } = await started(image, 'exec sleep 1000')
  expect(await sh(`${client} --invented`)).toMatch(/(unrecognized|unknown|invalid) option[^]*--invented/i)
  expect(await sh(`${client} ${words} 2>/dev/null || echo failed`)).toBe('failed\n')
  expect(notes()).toContain(`${client} ${words.split('=')[0]}`)
})

test("Redis takes the settings of Bitnami's chart, and tells missing commands from unknown ones", async () => {
  const lines = ['appendonly yes', 'save ""', 'rename-command FLUSHALL ""', 'rename-command DBSIZE size', 'hz 20']
  const { sh, log } = await started(
    'redis',
    `${write('/tmp/c', ...lines)}redis-server --include /tmp/c --requirepass ''`,
  )
  expect(log()).not.toContain('orrery:')
  expect(await sh('redis-cli flushall; redis-cli dbsize')).toMatch(
    /unknown command 'flushall'[^]*unknown command 'dbsize'/,
  )
  expect(await sh('redis-cli bogus >/dev/null; echo $?; redis-cli -e bogus 2>/dev/null; echo $?')).toBe('0\n1\n')
  expect(await sh('redis-cli size')).toBe('0\n')
  expect(await sh('redis-cli config get hz "maxcl*"')).toBe('hz\n20\nmaxclients\n10000\n')
  expect(await sh('redis-cli config set invented 1')).toContain('Unknown option')
  expect(await sh('redis-cli config set min-replicas-to-write 1')).toContain('is not simulated')
  expect(await sh('redis-cli xadd s 1 a b 2>/dev/null')).toBe('')
  expect(log()).toContain('orrery: the Redis command XADD is not simulated')
})

test('PostgreSQL logs refused logins', async () => {
  const { sh, log, notes } = await started('postgres:16', `${start} -c max_connections=50`)
  await sh(
    'for user in postgres nobody; do PGPASSWORD=wrong psql -h $(hostname -i) -U $user; done; psql -U postgres none',
  )
  expect(log()).toMatch(/FATAL: {2}password authentication failed for user "postgres"\n.*DETAIL: {2}Connection matched/)
  expect(log()).toContain('DETAIL:  Role "nobody" does not exist.')
  expect(log()).toContain('FATAL:  database "none" does not exist')
  expect(await sh("psql -U postgres -Atc 'show max_connections'")).toBe('50\n')
  expect(await sh("psql -U postgres -c '\\copy t from a' -c '\\invented'")).toMatch(/^invalid command \\invented/)
  expect(notes()).toContain("psql's \\copy")
  expect(notes()).toContain('the PostgreSQL parameter max_connections')
})

test.each([
  ['mariadb', /\d \[Warning\] Access denied for user 'root'@'localhost' \(using password: YES\)/],
  ['mysql:5.7', /Z \d+ \[Note\] Access denied for user 'root'/],
  ['mysql:8', /ready for connections.*\n?$/],
])('%s logs a refused login if the real server does', async (image, line) => {
  const { sh, log } = await started(image, start)
  expect(await sh('mysql -uroot -pwrong -e "select 1"')).toContain('Access denied')
  expect(log()).toMatch(line)
})

test("MySQL takes the settings of Bitnami's chart and of the replicated StatefulSet tutorial", async () => {
  const chart = `authentication_policy='*,,' skip-name-resolve explicit_defaults_for_timestamp basedir=/opt/bitnami/mysql
    plugin_dir=/opt mysqlx=0 mysqlx_port=33060 socket=/tmp/s tmpdir=/tmp max_allowed_packet=16M bind-address=* pid-file=/tmp/p
    log-error=/opt/bitnami/mysql/logs/mysqld.log character-set-server=UTF8 slow_query_log=0 long_query_time=10.0`
  const { sh, log } = await started('mysql:8', mysql(...chart.split(/\s+/), 'server-id=101', 'super-read-only'))
  expect(log()).not.toContain('orrery:')
  expect(await sh("mysql -px -Nse 'SELECT @@server_id, @@max_allowed_packet'")).toBe('101\t16777216\n')
  expect(await sh("mysql -px -e 'CREATE DATABASE a'")).toContain('ERROR 1290')
  expect(await sh("mysql -px -e 'START SLAVE'")).toContain('the MySQL statement START SLAVE is not simulated')
})

test('MariaDB takes the options of its recent versions, and notes limits and missing statements', async () => {
  const { sh, notes } = await started(
    'mariadb',
    mysql('max_connections=5', 'binlog_gtid_index=1', 'max_open_cursors=9'),
  )
  expect(await sh("mysql -px -Nse 'SELECT @@max_connections; SET GLOBAL max_connections = 6'")).toBe('5\n')
  expect(notes()).toEqual(['the mysqld option max-connections', 'a connection limit in MySQL'])
  for (const statement of ['SHOW MASTER STATUS', 'DROP PROCEDURE', 'CREATE DEFINER', 'PREPARE', 'KILL', 'ALTER VIEW'])
    expect(await sh(`mysql -px -e '${statement} a'`)).toContain(`the MySQL statement ${statement} is not simulated`)
  for (const statement of ['SHOW INVENTED', 'PREPARED a'])
    expect(await sh(`mysql -px -e '${statement}'`)).toContain('ERROR 1064')
})

test.each([
  ['redis', 'redis-server --maxclients 5', 'the Redis directive maxclients'],
  ['mongo', `${start} --maxConns 5`, 'the mongod setting net.maxIncomingConnections'],
  ['memcached', 'memcached -c 5', 'memcached -c'],
])('%s starts with a note for a connection limit', async (image, script, feature) => {
  const { state, notes } = await started(image, script)
  expect([state, notes()]).toEqual(['running', [feature]])
})

test("Bitnami's MongoDB reads mongodb.conf", async () => {
  const file = write(
    '/opt/bitnami/mongodb/conf/mongodb.conf',
    'net: { port: 27018 }',
    'storage: { dbPath: /bitnami/mongodb/data/db }',
    'systemLog: { destination: file, path: /opt/bitnami/mongodb/logs/mongodb.log }',
  )
  const { sh, log } = await started('bitnami/mongodb', `${file}exec /opt/bitnami/scripts/mongodb/run.sh`)
  expect(await sh('mongosh --quiet --port 27018 --eval db')).toBe('test\n')
  expect(log()).not.toContain('systemLog')
})

test('MongoDB tells missing operators and helpers from invented ones', async () => {
  const { sh, notes } = await started('mongo', start)
  const refusals = {
    'db.a.find({ $where: "1" }).next()': 'the MongoDB top-level query operator $where',
    'db.a.find({ n: { $near: [] } }).next()': 'the MongoDB query operator $near',
    'db.a.updateOne({}, { $bit: {} })': 'the MongoDB update operator $bit',
    'db.a.updateOne({}, { $set: { "n.$": 1 } })': 'a positional update in MongoDB',
    'db.a.aggregate([{ $bucket: {} }]).next()': 'the MongoDB aggregation stage $bucket',
    'db.a.aggregate([{ $group: { _id: 1, n: { $topN: 1 } } }]).next()': 'the MongoDB accumulator $topN',
    'db.a.aggregate([{ $set: { n: { $sin: 1 } } }]).next()': 'the MongoDB expression $sin',
    'db.createRole({})': "mongosh's db.createRole",
    'db.a.watch()': "mongosh's collection.watch",
    'db.a.find().explain()': "mongosh's cursor.explain",
    'db.getMongo().startSession()': "mongosh's Mongo.startSession",
    'rs.addArb("a")': "mongosh's rs.addArb",
    'sh.status()': "mongosh's sh.status",
    'show roles': "mongosh's show roles",
  }
  const lines = [
    'db.a.insertOne({ n: [1] })',
    ...Object.keys(refusals),
    'db.a.find({ n: { $invented: 1 } }).next()',
    'db.invented()',
  ]
  const output = await sh(`mongosh --quiet <<'END'\n${lines.join('\n')}\nEND`)
  expect(notes()).toEqual(Object.values(refusals))
  expect(output).toMatch(/unknown operator: \$invented[^]*not a function/)
})

test('a random root password is logged, and needed', async () => {
  const { sh, log } = await started(
    'mysql:8',
    `MYSQL_ROOT_PASSWORD= MARIADB_ROOT_PASSWORD= MYSQL_RANDOM_ROOT_PASSWORD=1 ${start}`,
  )
  expect(await sh("mysql -e 'SELECT 1'")).toContain('Access denied')
  expect(await sh(`mysql -p${/GENERATED ROOT PASSWORD: (\w+)/.exec(log())?.[1]} -Ne 'SELECT 1'`)).toBe('1\n')
})

test('MongoDB logs a refused login, and notes a missing command', async () => {
  const { sh, log } = await started('mongo', `${start} --wiredTigerCacheSizeGB 1 --noscripting`)
  await sh('mongosh -u nobody -p wrong --eval 1')
  expect(log()).toMatch(/"Failed to authenticate".*UserNotFound/)
  expect(await sh("mongosh --quiet --eval 'db.runCommand({ fsync: 1 })'")).toContain('fsync is not simulated')
})

test("RabbitMQ takes the settings of Bitnami's chart, and logs a refused login to its API", async () => {
  const chart = [
    'queue_master_locator = min-masters',
    'cluster_partition_handling = autoheal',
    'cluster_formation.k8s.host = a',
  ]
  const { sh, log } = await started('rabbitmq:management', rabbit(...chart))
  expect(log()).not.toContain('orrery:')
  await sh('apt-get update; apt-get install -y curl; curl -u guest:wrong localhost:15672/api/overview localhost:15672')
  expect(log()).toContain("HTTP access denied: user 'guest' - invalid credentials")
  expect(log()).toContain("orrery: RabbitMQ's web UI is not simulated")
  const api = 'curl -su guest:guest localhost:15672/api'
  expect(await sh(`${api}/policies/%2f/ha -X PUT`)).toContain('route PUT /api/policies/*/* is not simulated')
  expect(await sh(`${api}/invented`)).toContain('Object Not Found')
})

test.each([
  ['mongo', `${start} mongod`, "mongosh --quiet --eval 'db.stats()'", "MongoDB's storageSize"],
  ['mongo', `${start} mongod`, `mongosh --quiet --eval 'db.adminCommand({ getLog: "global" })'`, "MongoDB's getLog"],
  ['redis', 'redis-server', 'redis-cli info keyspace', "Redis's avg_ttl"],
  ['busybox', 'sleep 99', 'ps -o vsz', 'virtual memory'],
])('%s: an invented figure has a note (%#)', async (image, script, command, feature) => {
  const { sh, notes } = await started(image, script)
  expect(notes()).not.toContain(feature)
  await sh(command)
  expect(notes()).toContain(feature)
})

test('Redis counts the keys that expire', async () => {
  const { sh } = await started('redis', 'redis-server')
  expect(await sh('redis-cli set a 1; redis-cli set b 2 ex 99; redis-cli info')).toContain('db0:keys=2,expires=1,')
})
