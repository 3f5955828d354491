import { beforeAll, describe, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  return () => lab.cluster.stop()
})

describe('installing tools', () => {
  const binary = (name: string) => `cd $(mktemp -d); printf '\\177ELF\\2\\1\\1\\0' >${name}; chmod +x ${name}`

  test.each(['cp', 'mv', 'install -m 0755'])('a downloaded kubectl works after %s', async (install) => {
    const output = await ok(`${binary('kubectl')}; ${install} kubectl /usr/local/bin/
      kubectl get nodes -o name; kubectl get nodes -o name; rm /usr/local/bin/kubectl`)
    expect(output).toContain('node/worker-1')
    expect(output.match(/orrery: the downloaded release of kubectl is not simulated/g)).toHaveLength(1)
  })

  test('other native binaries do not run', async () => {
    expect(await fails(`${binary('other')}; ./other`)).toMatch(/Exec format error|not simulated/)
  })

  test('apt installs clients, and refuses a version that it lacks', async () => {
    expect(await ok('apt-get install -y redis-tools colordiff helm; dpkg -l redis-tools; redis-cli --version')).toMatch(
      /ii {2}redis-tools[^]*redis-cli 7/,
    )
    expect(await fails('apt-get install -y mongodb-mongosh=1.0')).toMatch(/ask for version 2\S+, or/)
    expect(await fails('apt-get install -y ffmpeg')).not.toContain('Unable to locate')
  })

  test.each(['file', 'tshark', 'kube-bench', 'lsblk'])('the missing command %s has a note', async (name) => {
    expect(await fails(name)).toMatch(new RegExp(`^orrery: the command ${name} is not simulated: (?!.*This computer)`))
  })
})

test('an invented flag succeeds only where it does with the real command', async () => {
  const output = await ok(`cd /tmp; for path in /usr/bin/* /usr/sbin/* /usr/local/bin/*; do
    if timeout 20 $path --invented-flag </dev/null &>/dev/null; then echo \${path##*/}; fi; done`)
  const allowed = 'echo expr printf test true'.split(' ')
  expect(output.split('\n').filter((name) => !name.startsWith('orrery:') && !allowed.includes(name))).toEqual([])
  expect(output).toContain('true')
})

test.each([
  ['systemctl --user status', 'systemctl --user'],
  ['systemctl isolate a', 'systemctl isolate'],
  ['systemctl stop ssh', 'the unit ssh.service'],
  ['touch /etc/systemd/system/own.timer; systemctl start own.timer', 'the unit own.timer'],
  ['systemctl restart docker', 'the unit docker.service'],
  ['ping -c1 -W1 1.1.1.1', 'the internet host 1.1.1.1'],
  ['timeout 1 traceroute 1.1.1.1', 'the internet host 1.1.1.1'],
  ['nc -zw1 1.1.1.1 53', 'the internet host 1.1.1.1'],
  ['timeout 1 nc -u 1.1.1.1 123', 'the internet host 1.1.1.1'],
  ['openssl s_client -connect 1.1.1.1:443', 'the internet host 1.1.1.1'],
  ['journalctl --rotate', 'journalctl --rotate'],
  ['ip rule', 'ip rule'],
  ['ip -j a', 'ip -j'],
  ['ip route show table local', 'ip route table local'],
  ['iptables -t nat -A OUTPUT -p tcp --dport 1 -j DROP', 'iptables -A'],
  ['iptables-save -t mangle', 'iptables-save -t mangle'],
  ['ipvsadm -Ln --stats', 'ipvsadm --stats'],
  ['nft flush ruleset', 'nft flush'],
  ['conntrack -F', 'conntrack -F'],
  ['route add default gw 1.2.3.4', 'route add'],
  ['ifconfig eth0 down', 'ifconfig with settings for an interface'],
  ['modprobe -r overlay', 'modprobe -r'],
  ['modprobe zfs', 'the kernel module zfs'],
  ['ss -x', 'ss -x'],
  ['ssh -o ProxyCommand=a worker-1 true', 'the ssh setting ProxyCommand'],
  ['sudo -u nobody id', 'sudo as nobody'],
  ['git status', 'git status'],
  ['git clone --bare a', 'git clone --bare'],
  ['crictl images --pinned', 'crictl images --pinned'],
  ['ctr images export a b', 'ctr images export'],
  ['ctr run a b', 'ctr run'],
  ['docker run --privileged alpine', 'docker run --privileged'],
  ['docker image prune', 'docker image prune'],
  ['podman run --pod a alpine', 'podman run --pod'],
  ["printf 'FROM alpine\\nRUN --mount=type=cache,target=/a true' | docker build -", 'RUN --mount'],
  ["python3 -c 'import sqlite3'", 'the Python module sqlite3'],
  ["python3 -c 'import os; os.fork()'", "Python's os.fork"],
  ["python3 -c 'match 1:\n  case 1: pass'", "Python's match statement"],
  ['python3 -m venv a', 'python -m venv'],
  ["perl -pe 's/a/b/'", 'perl -p'],
  ['perl -e \'print "$x"\'', 'the Perl statement "print "$x""'],
  ['docker run --rm node:22-slim node -e "require(\'zlib\').brotliCompress()"', "Node's zlib.brotliCompress"],
  ['docker run --rm node:22-slim node -e "fs.watch(1)"', "Node's fs.watch"],
  ['docker run --rm node:22-slim node --watch a', 'node --watch'],
])('`%s` is refused with a note', async (script, feature) => {
  expect(await fails(`{ ${script}; } &>/dev/null`)).toContain(`orrery: ${feature} is not simulated: `)
})

test.each([
  ["python3 -c 'class M(type): pass\nclass A(metaclass=M): pass'", 'a Python metaclass'],
  [
    "printf 'FROM alpine\\nHEALTHCHECK CMD true' | docker build -qt checked -; docker run --rm checked true",
    'HEALTHCHECK',
  ],
])('`%s` runs with a note', async (script, feature) => {
  expect(await ok(script)).toContain(`orrery: ${feature} is not simulated: `)
})

test.each([
  ['systemctl invented', 'Unknown command verb'],
  ['systemctl start invented', 'not found'],
  ['ping -c1 -W1 192.168.64.99', '100% packet loss'],
  ['kubectl rollout history deploy/invented --revision=-1', 'revision must be a positive integer: -1'],
  ['kubectl rollout status deploy/invented --revision=-1', 'revision must be a positive integer: -1'],
  ['ip invented', 'Object "invented" is unknown'],
  ['ip link invented', 'Command "invented" is unknown'],
  ['iptables -t invented -L', 'does not exist'],
  ['git invented', 'is not a git command'],
  ['ctr images invented', 'No help topic'],
  ['docker invented', 'unknown command: docker invented'],
  ['docker run --pod a alpine', 'unknown flag: --pod'],
  ['ssh -o ConnectInvented=1 worker-1 true', 'Bad configuration option: connectinvented'],
  ['crictl pods --all', 'flag provided but not defined: -all'],
  ['ssh -p 2222 worker-1 true', 'port 2222: Connection refused'],
  ["python3 -c 'import invented'", 'ModuleNotFoundError'],
  ["python3 -c '[].upper()'", 'AttributeError'],
])("`%s` gets the real tool's error", async (script, error) => {
  const output = await fails(script)
  expect(output).toContain(error)
  expect(output).not.toContain('simulated')
})

test.each([
  ['iptables -w 5 -t nat -L PREROUTING --line-numbers', /\nnum {2}target[^]*\n1 {4}KUBE-SERVICES .* anywhere/],
  ['route -n', /\n0\.0\.0\.0 +192\S+ +0\.0\.0\.0 +UG [^]*\n10\.244\S+ +192\S+ +255\.255\.255\.0 +UG /],
  ['ifconfig eth0 | grep -c "inet $(hostname -I | cut -d" " -f1) "', /^1$/],
  ['ss -Haw | wc -l', /^0$/],
  ['df -x tmpfs -x devtmpfs | wc -l', /^2$/],
  ['journalctl -b -0 -qn 1 -u kubelet | wc -l', /^1$/],
  ['systemctl daemon-reload', /^$/],
  ['apt-get install -y podman; ls -d /etc/docker', /podman is already the newest[^]*\n\/etc\/docker$/],
  ['tr -dc a-z </dev/urandom | fold -w 8 | head -n 1', /^[a-z]{8}$/],
  ["{ printf 'ab c'; sleep 1; printf 'de f\\ng'; } | fold -sw 5", /^ab \ncde f\ng$/],
  ['od -An -tx1 /dev/urandom | head -n 1', /^\w\w(?: \w\w){15}$/],
  ['hexdump -C /dev/urandom | head -n 2 | cut -c-8', /^00000000\n00000010$/],
  ['xxd -p /dev/urandom | head -n 1', /^\w{60}$/],
  ['head -c 32 /dev/zero | od', /^0000000(?: 000000){8}\n\*\n0000040$/],
  [`kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name},'`, /^controlplane,worker-1,,$/],
  [`kubectl get nodes -o jsonpath='{range .items[*]}a{range @}b{end}c'`, /^abcabcc$/],
  ["docker run --rm debian sh -c 'adduser -system -uid 123 -quiet app; id -u app'", /\n123$/],
  [
    'docker run --rm busybox:1.36 true',
    /locally\n1\.36: Pulling from library\/busybox\n[^]*newer image for busybox:1\.36$/,
  ],
  ['ssh worker-1 -o StrictHostKeyChecking=no hostname -s', /^worker-1$/],
  [`perl -le 'print "a;b"; print q; ' 2>&1 | grep -c a.b || true`, /\n0$/],
  [`perl -le 'print "a;b"; print '"'c;'"`, /^a;b\nc;$/],
  [`python3 -uc 'import sys; print(sys.argv)' -x -c`, /^\['-c', '-x', '-c'\]$/],
])('`%s` works', async (script, text) => expect(await ok(script)).toMatch(text))

test('a Node server behind a published port sees the gateway as its client, in IPv6 form', async () => {
  const server = "require('http').createServer((q, s) => s.end(q.socket.remoteAddress)).listen(80)"
  await ok(`docker run -d --name peer -p 8080:80 node:22-slim node -e "${server}"`)
  await eventually('curl -s localhost:8080')
  expect(await ok('curl -s localhost:8080')).toMatch(/^::ffff:10\.244\.\d+\.1$/)
  await ok('docker rm -f peer')
})

test('systemctl notes the directives that it ignores', async () => {
  const folder = '/etc/systemd/system/kubelet.service.d'
  const script = `mkdir -p ${folder}; printf '[Service]\\nLimitNOFILE=9\\nPrivateTmp=yes\\n' >${folder}/a.conf
    own=/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
    sed -i s,/usr/bin/kubelet,/opt/kubelet, $own; systemctl daemon-reload
    sed -i s,/opt/kubelet,/usr/bin/kubelet, $own; rm -r ${folder}`
  expect(await ok(script, 'worker-1')).toBe(`orrery: PrivateTmp= in ${folder}/a.conf is not simulated: it is ignored`)
})

test("a note from RUN reaches the user, and stays out of the build's output", async () => {
  const script = `printf 'FROM alpine\\nRUN apk add strace' | podman build - &>/tmp/log; grep -c simulated /tmp/log || true`
  expect(await ok(script)).toMatch(/^orrery: the package strace is not simulated: .*\n0$/)
})

test.each(['echo other >/etc/hostname', 'sed -i s/control/other/ /etc/hostname'])('%s has a note', async (edit) => {
  expect(await ok(edit)).toContain('orrery: renaming a preinstalled node in /etc/hostname is not simulated')
  expect(await ok('hostname')).not.toMatch(/orrery|other/)
  expect(await ok('hostname >/etc/hostname')).toBe('')
})
