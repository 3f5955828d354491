import { describe, expect, test } from 'vitest'
import type { ContainerConfig } from '../../node/cri.ts'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

/** A server under test. HOST, PORT and DATA are placeholders for its bind address, port and data directory. */
interface Server {
  readonly image: string
  /** The shell script that starts the server, or the container arguments if the image has no shell. */
  readonly start: string | readonly string[]
  readonly ready: string
  readonly unavailable?: string
  readonly badPort?: string
  /** A file that the server creates in its data directory, and the error it logs if that directory is read-only. */
  readonly data?: readonly [file: string, readOnly: string]
}

const unassignable = 'Cannot assign requested address'
const goUnassignable = 'listen tcp 192.0.2.1:7000: bind: cannot assign requested address'
const nginxConfiguration = 'error_log stderr notice; events {} http { server { listen HOST:PORT; } }'
const servers: Readonly<Record<string, Server>> = {
  nginx: {
    image: 'nginx',
    start: `echo '${nginxConfiguration}' >/tmp/conf; exec nginx -c /tmp/conf -g 'daemon off;'`,
    ready: 'start worker processes',
    unavailable: `bind() to 192.0.2.1:7000 failed (99: ${unassignable})`,
    badPort: 'invalid port in "0.0.0.0:70000" of the "listen" directive',
  },
  httpd: {
    image: 'httpd',
    start: 'sed -i "s/^Listen.*/Listen HOST:PORT/" conf/httpd.conf; exec httpd-foreground',
    ready: 'resuming normal operations',
    unavailable: `(99)${unassignable}: AH00072: make_sock: could not bind to address 192.0.2.1:7000`,
    badPort: 'Invalid address or port',
  },
  'BusyBox httpd': {
    image: 'busybox',
    start: 'exec httpd -f -p HOST:PORT',
    ready: '',
    unavailable: `httpd: bind: ${unassignable}`,
    badPort: 'invalid number',
  },
  nc: { image: 'busybox', start: 'exec nc -lk -s HOST -p PORT', ready: '', unavailable: `nc: bind: ${unassignable}` },
  WordPress: {
    image: 'wordpress',
    start: 'mkdir /etc/apache2; echo Listen HOST:PORT >/etc/apache2/ports.conf; exec apache2-foreground',
    ready: 'resuming normal operations',
    unavailable: 'could not bind to address 192.0.2.1:7000',
    badPort: 'Invalid address or port',
  },
  'http.server': {
    image: 'python:3.12',
    start: 'exec python -m http.server --bind HOST PORT',
    ready: 'port 7000 (http://',
    unavailable: `OSError: [Errno 99] ${unassignable}`,
    badPort: 'argument port',
  },
  Flask: {
    image: 'python:3.12',
    start: `pip install -q flask; exec python -c 'from flask import Flask; Flask("app").run(host="HOST", port=PORT)'`,
    ready: 'Running on',
    unavailable: `[Errno 99] ${unassignable}`,
  },
  gunicorn: {
    image: 'python:3.12',
    start: `pip install -q flask gunicorn; echo 'import flask; app = flask.Flask("a")' >a.py; exec gunicorn -b HOST:PORT a:app`,
    ready: 'Booting worker',
    unavailable: `[Errno 99] ${unassignable}`,
  },
  Node: {
    image: 'node',
    start: `exec node -e 'require("http").createServer().listen(PORT, "HOST", () => console.log("up"))'`,
    ready: 'up',
    unavailable: 'listen EADDRNOTAVAIL: address not available 192.0.2.1:7000',
  },
  'http-echo': {
    image: 'hashicorp/http-echo',
    start: ['-text=hi', '-listen=HOST:PORT'],
    ready: 'server is listening on',
    unavailable: goUnassignable,
    badPort: 'invalid port',
  },
  httpbin: {
    image: 'kennethreitz/httpbin',
    start: 'exec gunicorn -b HOST:PORT httpbin:app',
    ready: ':7000 (1)',
    unavailable: goUnassignable,
    badPort: 'invalid port',
  },
  podinfo: {
    image: 'stefanprodan/podinfo',
    start: 'exec ./podinfo --host=HOST --port=PORT',
    ready: 'Starting HTTP Server.',
    unavailable: goUnassignable,
    badPort: 'invalid port',
  },
  kuard: {
    image: 'gcr.io/kuar-demo/kuard-amd64:blue',
    start: 'exec /kuard --address HOST:PORT',
    ready: 'Serving on HTTP on :7000',
    unavailable: goUnassignable,
    badPort: 'invalid port',
  },
  Redis: {
    image: 'redis:7',
    start: 'exec redis-server --bind HOST --port PORT --dir DATA --appendonly yes',
    ready: 'Ready to accept connections',
    unavailable: `Could not create server TCP listening socket 192.0.2.1:7000: bind: ${unassignable}`,
    badPort: 'argument must be between 0 and 65535 inclusive',
    data: ['appendonlydir', "Can't open or create append-only dir appendonlydir: Read-only file system"],
  },
  memcached: {
    image: 'memcached',
    start: 'exec memcached -vv -l HOST -p PORT',
    ready: 'server listening',
    unavailable: `bind(): ${unassignable}`,
    badPort: 'ERROR: Invalid port number 70000.',
  },
  PostgreSQL: {
    image: 'postgres:16',
    start: 'POSTGRES_PASSWORD=x PGDATA=DATA exec docker-entrypoint.sh postgres -c listen_addresses=HOST -p PORT',
    ready: 'database system is ready to accept connections',
    unavailable: `could not bind IPv4 address "192.0.2.1": ${unassignable}`,
    badPort: '70000 is outside the valid range for parameter "port" (1 .. 65535)',
    data: ['PG_VERSION', "chown: changing ownership of '/volume': Read-only file system"],
  },
  MySQL: {
    image: 'mysql:8',
    start:
      'mkdir -p /etc/mysql/conf.d; printf "[mysqld]\\nbind_address = HOST\\n" >/etc/mysql/conf.d/own.cnf; ' +
      'MYSQL_ROOT_PASSWORD=x exec docker-entrypoint.sh --port PORT --datadir=DATA',
    ready: 'ready for connections',
    unavailable: `Can't start server: Bind on TCP/IP port: ${unassignable}`,
    badPort: "Error while setting value '70000' to 'port'",
    data: ['mysql', "chown: changing ownership of '/volume': Read-only file system"],
  },
  MongoDB: {
    image: 'mongo',
    start: 'exec docker-entrypoint.sh --bind_ip HOST --port PORT --dbpath=DATA',
    ready: 'Waiting for connections',
    unavailable: unassignable,
    badPort: 'BadValue',
    data: ['collection.wt', 'Attempted to create a lock file on a read-only directory: /volume'],
  },
  RabbitMQ: {
    image: 'rabbitmq',
    start:
      'echo "listeners.tcp.default = HOST:PORT" >/etc/rabbitmq/rabbitmq.conf; ' +
      'RABBITMQ_MNESIA_DIR=DATA/node exec rabbitmq-server',
    ready: 'Server startup complete',
    unavailable: 'eaddrnotavail',
    badPort: 'failed_to_prepare_configuration',
    data: ['node', 'cannot_create_db_dir,"/volume/node/",erofs'],
  },
}

async function started(image: string, config: Partial<ContainerConfig>, node = new NodeUnderTest()) {
  const { containerId, sandboxId, logPath, ip } = await node.run(image, config)
  await node.settle(node.machine.process('kubelet')!.clock.sleep(8_000))
  const { state, exitCode } = await node.settle(node.client.containerStatus(containerId))
  const inside = node.stacks.get(sandboxId)!
  return {
    node,
    containerId,
    ip,
    log: node.log(logPath),
    outcome: state === 'running' ? 'running' : exitCode === 0 ? 'completed' : 'failed',
    fromNode: (port: number) => node.network.follow(node.machine.stack, { address: ip, port }).outcome,
    fromInside: (port: number) => node.network.follow(inside, { address: '127.0.0.1', port }).outcome,
  }
}

const script = (text: string): Partial<ContainerConfig> => ({ command: ['sh', '-c', text] })

describe.each(Object.entries(servers))('%s', (_, { image, start, ready, unavailable, badPort, data }) => {
  const run = (host: string, port = 7000, readOnly = false) => {
    const fill = (text: string): string =>
      text
        .replace(/\bHOST\b/, host)
        .replace(/\bPORT\b/, String(port))
        .replace(/\bDATA\b/, '/volume')
    const node = new NodeUnderTest()
    const mounts = [{ ...node.mountOf('/volume', {}), readOnly }]
    node.files.change('/srv/volume', { mode: 0o777 })
    const command = typeof start === 'string' ? script(fill(start)) : { args: start.map(fill) }
    return started(image, { ...command, mounts }, node)
  }

  test('listens where it is told, says so, and uses its data directory', async () => {
    const open = await run('0.0.0.0')
    expect(open.log).toContain(ready)
    expect(open.fromNode(7000)).toBe('connected')
    await open.node.settle(open.node.client.stopContainer(open.containerId, 5))
    if (data) expect(open.node.files.list('/srv/volume')).toContain(data[0])
    const local = await run('localhost')
    expect([local.fromInside(7000), local.fromNode(7000)]).toEqual(['connected', 'refused'])
  })

  test('refuses what it cannot use, in its own words', async () => {
    const refusals = [
      [unavailable, () => run('192.0.2.1')],
      [badPort, () => run('0.0.0.0', 70_000)],
      [data?.[1], () => run('0.0.0.0', 7000, true)],
    ] as const
    for (const [line, attempt] of refusals) {
      if (line === undefined) continue
      const { log, outcome } = await attempt()
      expect(log).toContain(line)
      expect(outcome).toBe('failed')
    }
  })
})

const postgres = 'export POSTGRES_PASSWORD=x; cd /var/lib/postgresql/data'
const mysql = 'export MYSQL_ROOT_PASSWORD=x; cd /var/lib/mysql'
const occupied = '--initialize specified but the data directory has files in it'

test.each([
  [
    'postgres:16',
    `${postgres}; mkdir lost+found; exec docker-entrypoint.sh postgres`,
    'failed',
    'It contains a lost+found directory',
  ],
  ['postgres:16', `${postgres}; touch notes; exec docker-entrypoint.sh postgres`, 'failed', 'exists but is not empty'],
  [
    'postgres:16',
    `${postgres}; mkdir lost+found; PGDATA=$PWD/sub exec docker-entrypoint.sh postgres`,
    'running',
    'init process complete',
  ],
  [
    'postgres:16',
    `${postgres}; timeout 3 docker-entrypoint.sh postgres; exec docker-entrypoint.sh postgres`,
    'running',
    'Skipping initialization',
  ],
  [
    'postgres:16',
    `${postgres}; touch /own; exec docker-entrypoint.sh postgres -c config_file=/own`,
    'running',
    'address "127.0.0.1"',
  ],
  ['mysql:5.7', `${mysql}; mkdir lost+found; exec mysqld`, 'failed', occupied],
  ['mysql:5.7', `${mysql}; mkdir lost+found; exec mysqld --ignore-db-dir=lost+found`, 'running', 'ready for'],
  ['mysql:8', `${mysql}; mkdir lost+found; exec mysqld`, 'running', 'ready for'],
  ['mysql:8', `${mysql}; touch notes; exec mysqld`, 'failed', occupied],
  ['mysql:8', `${mysql}; mysqld --port=3307 & sleep 5; mysql -uroot -px -N -e 'SELECT @@port+1'`, 'completed', '3308'],
  ['redis:7', 'exec redis-server --dir /none', 'failed', `>>> 'dir "/none"'\nNo such file or directory`],
  ['redis:7', 'redis-server --bind 127.0.0.1 & sleep 1; redis-server', 'failed', 'bind: Address already in use'],
  [
    'redis:7',
    'redis-server --protected-mode yes & sleep 1; redis-cli -h $(hostname -i) ping; :',
    'completed',
    'DENIED',
  ],
  [
    'redis:7',
    's="redis-server --appendonly yes"; $s & sleep 1; redis-cli set k kept; sleep 2; kill -9 $!; ' +
      '$s & sleep 1; redis-cli get k',
    'completed',
    'kept',
  ],
  [
    'redis:7',
    's="redis-server --appendonly yes"; $s & sleep 1; redis-cli incr n; redis-cli setex gone 4 x; sleep 2; ' +
      'redis-cli incr n; sleep 2; kill -9 $!; $s & sleep 1; echo "<$(redis-cli get n)$(redis-cli get gone)>"',
    'completed',
    '<2>',
  ],
  // Stored labs have a base file without a manifest.
  [
    'redis:7',
    `mkdir appendonlydir; echo '[["k","s","stored",null]]' >appendonlydir/appendonly.aof.1.base.rdb; ` +
      'redis-server --appendonly yes & sleep 1; echo $(redis-cli get k; ls appendonlydir)',
    'completed',
    'stored appendonly.aof.1.base.rdb appendonly.aof.1.incr.aof appendonly.aof.manifest',
  ],
  [
    'redis:7',
    'redis-server --save 2 1 --save 900 5 & sleep 1; redis-cli set k saved; sleep 2; kill -9 $!; ' +
      'redis-server & sleep 1; echo "<$(redis-cli get k)>"',
    'completed',
    '<saved>',
  ],
  ['httpd', 'rm -r htdocs; exec httpd-foreground', 'failed', 'is not a directory, or is not readable'],
  ['mongo', 'exec mongod --dbpath /none', 'failed', 'NonExistentPath'],
])('%s: %s', async (image, text, outcome, line) => {
  const result = await started(image, script(text))
  expect(result.log).toContain(line)
  expect(result.outcome).toBe(outcome)
})

test('PostgreSQL as another user refuses a volume that it does not own, and takes a folder in it', async () => {
  const run = (path: string) => {
    const node = new NodeUnderTest()
    const mounts = [{ ...node.mountOf('/volume', {}), readOnly: false }]
    node.files.change('/srv/volume', { mode: 0o777 })
    const start = script(`POSTGRES_PASSWORD=x PGDATA=${path} exec docker-entrypoint.sh postgres`)
    return started('postgres:16', { ...start, mounts, user: '999' }, node)
  }
  expect((await run('/volume')).log).toContain('directory "/volume": Operation not permitted')
  expect((await run('/volume/data')).outcome).toBe('running')
})

test.each([
  ['httpd', ['/usr/local/apache2/logs'], 'AH00099: could not create /usr/local/apache2/logs/httpd.pid'],
  ['wordpress', ['/var/run'], 'AH00099: could not create /var/run/apache2/apache2.pid'],
  ['postgres:17', ['/var/run'], 'could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock"'],
  ['postgres:18', ['/var/run/postgresql'], 'could not create lock file'],
  ['mysql:8', ['/var/run/mysqld', '/tmp'], 'Unable to create temporary file inside "/tmp"; errno: 30'],
  ['mysql:8', ['/tmp', '/var/run/mysqld'], 'Could not create unix socket lock file'],
  ['mariadb', ['/tmp', '/run/mysqld'], 'Bind on unix socket: Read-only file system'],
  ['mongo', ['/tmp'], '/tmp/mongodb-27017.sock :: caused by :: setup bind :: caused by :: Read-only file system'],
])('%s with a read-only root needs volumes at %j', async (image, paths, line) => {
  const run = (mounted: readonly string[]) => {
    const node = new NodeUnderTest()
    const mounts = mounted.map((path) => ({ ...node.mountOf(path, {}), readOnly: false }))
    for (const { hostPath } of mounts) node.files.change(hostPath, { mode: 0o777 })
    const env = [/mysql|maria/.test(image) ? 'MYSQL_ROOT_PASSWORD' : 'POSTGRES_PASSWORD'].map((name) => ({
      name,
      value: 'x',
    }))
    return started(image, { mounts, env, readOnlyRootFilesystem: true }, node)
  }
  const lacking = await run(paths.slice(0, -1))
  expect(lacking.log).toContain(line)
  expect([lacking.outcome, (await run(paths)).outcome]).toEqual(['failed', 'running'])
})
