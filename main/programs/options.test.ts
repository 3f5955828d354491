import { beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../node/runtime/testing/node-under-test.ts'

const node = new NodeUnderTest()
const containers: Record<string, string> = {}
let folders = 0
async function sh(image: string, script: string): Promise<string> {
  const folder = `/tmp/${folders++}`
  const { out, code } = await node.exec(containers[image], 'sh', '-c', `mkdir ${folder}; cd ${folder}; ${script}`)
  return code === 0 ? out : `${out}exit ${code}`
}

beforeAll(async () => {
  for (const image of ['ubuntu', 'busybox'])
    containers[image] = (await node.run(image, { command: ['sleep', '100000'] })).containerId
  node.names = { 'web.default.svc.cluster.local': (await node.run('nginx')).ip }
  await sh('ubuntu', 'apt-get update; apt-get install -y curl wget netcat-openbsd openssl dnsutils iproute2')
})

const tree = 'mkdir -p d/e; echo 1 > d/a; echo 2 > d/e/b; ln -s a d/l;'

test.each([
  [`${tree} find d -name b -execdir sh -c 'echo \${PWD##*/} $0' {} \\;`, 'e ./b\n'],
  [`${tree} printf 'n\\ny\\n' | find d -type f -ok cat {} \\;`, '2\n'],
  [`${tree} find d -xtype f`, 'd/a\nd/e/b\nd/l\n'],
  [
    `${tree} find d -regextype posix-extended -regex '.*/(a|b){1}'; find d -regex '.*/\\(l\\|z\\)+'`,
    'd/a\nd/e/b\nd/l\n',
  ],
  [`${tree} find d -name a -print , -name l -print`, 'd/a\nd/l\n'],
  [`${tree} tar cfz t.tgz d; mkdir o; tar -xf t.tgz -C o --strip-components=1 --exclude=e; ls o`, 'a\nl\n'],
  [`${tree} tar cf t d; tar -xOf t --wildcards '*/b'`, '2\n'],
  ['echo a > f; install -o root -g root -m 0750 -D -t x/y f; stat -c %a x/y/f', '750\n'],
  ['echo a > f; sha256sum --tag f | sha256sum --check --strict', 'f: OK\n'],
  ['mkdir d; ls --color=none; ls --color=force', 'd\n\x1b[01;34md\x1b[0m\n'],
  ['seq 3 > a; seq 4 > b; diff -U 0 a b | tail -n +3', '@@ -3,0 +4 @@\n+4\n'],
  ["echo a > a; printf 'a\\r\\n\\n' > b; diff -B --strip-trailing-cr a b", ''],
  ['mkdir d; mktemp --tmpdir=d XXX | cut -c1-2', 'd/\n'],
  ['sleep 9 & pgrep -c -x sleep -P $$; pkill -9 -n sleep; wait $!', '1\nexit 137'],
  ['ps -aux | head -1 | cut -c1-4; ps -o uid= -p 1', 'USER\n    0\n'],
  ['flock l sleep 5 & sleep 1; flock -w 1 l true', 'exit 1'],
  ['ip -4 -o addr show lo | cut -d/ -f1', '1: lo    inet 127.0.0.1\n'],
  ['curl -fsSL --retry 2 --connect-timeout 3 -C - --create-dirs -o a/b web; grep -c "<h1>" a/b', '1\n'],
  ['curl -sS --proto =https web 2>&1', 'curl: (1) Protocol "http" is disabled\nexit 1'],
  ['wget -q web; wget -q web; wget -q -nc web; ls', 'index.html\nindex.html.1\n'],
  ['wget -q --spider web/missing', 'exit 8'],
  ['wget -qO- web:81', 'exit 4'],
  ['wget nope 2>&1 | tail -1', "wget: unable to resolve host address 'nope'\n"],
  ["printf 'HTTP/1.1 200 OK\\r\\n\\r\\nhi\\n' | nc -l 8001 >/dev/null & sleep 1; curl -sm 5 localhost:8001", 'hi\n'],
  [
    "(sleep 4; printf 'HTTP/1.1 200 OK\\r\\n\\r\\nslow\\n') | nc -l 8002 >/dev/null & sleep 1; curl -s --connect-timeout 1 localhost:8002",
    'slow\n',
  ],
  [
    "(for s in 503 200; do printf 'HTTP/1.1 %s x\\r\\n\\r\\n%s\\n' $s $s | nc -l 8003; done) >/dev/null & sleep 1; curl -fs --retry 1 localhost:8003",
    '200\n',
  ],
  [
    'openssl req -x509 -newkey rsa:512 -nodes -subj /CN=a -set_serial 7 -keyout k -out c; openssl x509 -in c -noout -serial; (openssl rsa -in k -noout -modulus; openssl x509 -in c -noout -modulus) | uniq | cut -c1-8',
    'serial=07\nModulus=\n',
  ],
])('GNU: %s', async (script, output) => expect(await sh('ubuntu', script)).toBe(output))

test.each([
  ['echo a > f; cp -s f g; cp -b f h', 'exit 1'],
  ['echo a | hd', '00000000  61 0a                                             |a.|\n00000002\n'],
  ['nc -l -p 8004 -e echo -n a b & sleep 1; nc localhost 8004', 'a b'],
  ['nc -l -p 8005 -e echo -n c & sleep 1; nc -p 12345 localhost 8005', 'c'],
])('BusyBox: %s', async (script, output) => expect(await sh('busybox', script)).toBe(output))

test.each([
  ['curl -F a=b web', 'curl -F', 2],
  ['touch f; curl -C - -o f web', 'curl -C for a partial file', 2],
  ["curl -w '%{json}' web", 'curl -w %{json}', 2],
  ['wget --recursive web', 'wget --recursive', 2],
  ['tar --zstd -cf a.tar.zst /etc', 'tar --zstd', 2],
  ["printf '\\050\\265\\057\\375' > a; tar -xf a", 'zstd compression', 2],
  ['find -fstype ext4', 'find -fstype', 1],
  ['ls --sort=width', 'ls --sort=width', 1],
  ['dd conv=swab', 'dd conv=swab', 1],
  ['date +%::z', 'date with the format %::z', 1],
  ['stat -c %C /', 'stat with the format %C', 1],
  ['ps -o wchan', 'ps with the column wchan', 1],
  ['dig +trace web', 'dig +trace', 1],
  ['openssl passwd -6 x', 'openssl passwd -6', 1],
  ['openssl genrsa -aes256', 'openssl genrsa -aes256', 1],
])('%s is refused by name', async (script, feature, code) => {
  expect(await sh('ubuntu', script)).toBe(`exit ${code}`)
  expect(node.kernel.notes.list().entries.at(-1)?.feature).toBe(feature)
})
