import { stripVTControlCharacters } from 'node:util'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

let lab: SimulatedLab
let terminal: TestTerminal

const run = (command: string) => runOnMachine(lab, command, 'controlplane')

async function login(on = lab) {
  const opened = new TestTerminal(on, { machine: 'controlplane' })
  await on.until(() => opened.text.endsWith('# '))
  return opened
}

/** Types a line and returns its output up to the next prompt. */
async function enter(line: string, into = terminal, on = lab) {
  const start = into.text.length
  await into.type(`${line}\r`, 100)
  await on.until(() => into.text.endsWith('# '), 120_000, line)
  return into.text.slice(start).split('\r\n').slice(1, -1).join('\n')
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  for (const name of ['nginx-pod.yaml', 'nginx-deployment.yaml', 'nginx-service.yaml']) {
    const manifest = readFileSync(new URL(`../../../resources/manifests/${name}`, import.meta.url), 'utf8')
    await run(`cat > ${name} <<'E'\n${manifest}\nE`)
  }
  await run('k apply -f nginx-pod.yaml -f nginx-service.yaml; mkdir "my dir"; touch nginx-pod.txt')
  await run(`k create clusterrole 'zz;reboot' --verb=get --resource=pods`)
  await run(`k create clusterrole $'yy\\e[2J' --verb=get --resource=pods`)
  terminal = await login()
})
afterAll(() => lab.cluster.stop())

describe('commands at the prompt', () => {
  test.each([
    ['kubectl get pods --all-namespaces', /kube-system +etcd-controlplane/],
    ['etcdctl get /registry/pods/default/nginx-pod', /^\/registry\/pods\/default\/nginx-pod\n.*nginx:1\.14/s],
    ['etcdctl del a b', /^Warning: Keys between "a" and "b" will be deleted.*\n0$/],
    ['etcdctl del --range a b', /^0$/],
    ['etcdctl user list', /^orrery: etcdctl user is not simulated/],
    ['etcdutl migrate --target-version 3.5', /^orrery: etcdutl migrate is not simulated/],
    ['kubectl proxy -u /tmp/s', /^orrery: kubectl proxy --unix-socket on a node is not simulated/],
    ['systemctl status kubelet', /active \(running\)/],
    ['kubectl get pods -n kube-system | grep kube-proxy', /^kube-proxy-/],
    ['kubectl get nodes -o wide', /containerd:\/\//],
    ['kubectl get namespaces', /kube-public +Active/],
    ['kubectl api-resources', /deployments +deploy +apps\/v1/],
    ['kubectl run nginx --image=nginx:1.14', /^pod\/nginx created$/],
    ['kubectl apply -f nginx-deployment.yaml', /nginx-deployment created$/],
    ['journalctl -u kubelet -n 3', /controlplane kubelet\[/],
    ['sudo crictl ps', /Running +kube-apiserver/],
    ['k9s; echo $?', /"This computer" tab.*\n127$/],
    ['k9s', /"This computer" tab/],
    ['end', /end: command not found/],
    ['source <(kubectl completion bash) && complete -o default -F __start_kubectl k; echo $?', /^0$/],
    ['source <(helm completion bash) && complete -o default -F __start_helm h; echo $?', /^0$/],
    ['(cd /tmp; sudo -i pwd; sudo -s pwd; sudo su - -c pwd; sudo A=b printenv A)', /^\/root\n\/tmp\n\/root\nb$/],
    ['sudo -u nobody id', /^orrery: sudo as nobody is not simulated/],
    ['echo hostname | ssh worker-1', /^worker-1$/],
    ['seq 2 | while read n; do ssh -n worker-1 echo $n; done', /^1\n2$/],
    ['ssh -L 80:localhost:80 worker-1', /forwarding is not simulated/],
  ])('%s', async (line, expected) => expect(await enter(line)).toMatch(expected))

  test('curl reaches a ClusterIP', async () => {
    await enter('k apply -f nginx-deployment.yaml; k rollout status deploy/nginx-deployment; sleep 2')
    expect(await enter('curl -s $(k get svc nginx-service -o json | jq -r .spec.clusterIP)')).toContain(
      'Welcome to nginx!',
    )
  })

  test('kubectl edit opens vi', async () => {
    await enter('k create configmap paint --from-literal=colour=green')
    expect(stripVTControlCharacters(await terminal.type('k edit cm paint\r'))).toContain('colour: green')
    expect(await terminal.type(':%s/green/blue/\r:wq\r')).toContain('configmap/paint edited')
    expect((await run('k get cm paint -o jsonpath={.data.colour}')).out).toBe('blue')
  })

  test('ssh and sudo -i open shells that exit leaves', async () => {
    expect(await terminal.type('ssh worker-1\r')).toMatch(/root@worker-1:~# $/)
    await enter('cd /etc')
    expect(await terminal.type('sudo -i\r')).toMatch(/root@worker-1:~# $/)
    expect(await terminal.type('exit\r')).toMatch(/root@worker-1:\/etc# $/)
    expect(await terminal.type('exit\r')).toMatch(/root@controlplane:~# $/)
  })

  test('watch repeats, fits the screen, marks changes and stops', async () => {
    expect((await terminal.type('watch -n1 k get nodes\r', 2_800)).match(/worker-1 +Ready/g)).toHaveLength(3)
    expect(await terminal.type('\x03')).toMatch(/# $/)
    expect(await terminal.type('watch seq 100\r', 500)).toMatch(/\n28$/)
    await terminal.type('\x03')
    expect((await run(`watch -t -d -g 'echo >> /tmp/n; wc -l < /tmp/n'`)).out).toContain('\x1b[7m2\x1b[27m')
    expect((await run('watch -e false')).code).toBe(8)
  })

  test('~/.bashrc is read, and a broken one leaves the login usable', async () => {
    await run(`printf '%s\\n' 'alias hi="echo hello"' exit > .bashrc`)
    expect(await enter('hi', await login())).toBe('hello')
    await run('rm .bashrc')
  })
})

describe('Tab', () => {
  beforeAll(async () => void (await enter('alias kg="kubectl get"')))

  test.each([
    ['kubec', 't'],
    ['kubea', 'dm '],
    ['histo', 'ry '],
    ['sudo systemc', 'tl '],
    ['cat /etc/kubernetes/man', 'ifests/'],
    ['cd ~/my', '\\ dir/'],
    ['ls "my d', 'ir/'],
    ['ssh wor', 'ker-1 '],
    ['helm upg', 'rade '],
    ['helm list --all-n', 'amespaces '],
    ['helm list -n kube-s', 'ystem '],
    ['helm lint ./my', '\\ dir/'],
    ['sudo systemctl daemon-rel', 'oad '],
    ['systemctl --no-pager status kubel', 'et.service '],
    ['systemctl enable --no', ''],
    ['systemctl list-units --state=fa', 'iled '],
    ['systemctl daemon-reload ngi', ''],
    ['journalctl -fu contai', 'nerd.service '],
    ['journalctl -u kubelet --no-pa', 'ger '],
    ['journalctl -p w', 'arning '],
    ['kubeadm upgrade pl', 'an '],
    ['kubeadm token create --print-j', 'oin-command '],
    ['kubeadm init --config nginx-s', 'ervice.yaml '],
    ['crictl -r unix:///x imagef', 'sinfo '],
    ['crictl --runt', 'ime-endpoint '],
    ['crictl ps --r', 'esolve-image-path '],
    ['ETCDCTL_API=3 etcdctl --endpoints a snap', 'shot '],
    ['etcdctl member list -w t', 'able '],
    ['etcdctl get / --keys', '-only '],
    ['etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.c', 'rt '],
    ['etcdutl snapshot restore --data', '-dir '],
    ['kubectl desc', 'ribe '],
    ['k get pods --all-n', 'amespaces '],
    ['k get configm', 'aps '],
    ['k get pods --namespace=kube-s', 'ystem '],
    ['true; watch -n 1 k -n kube-system get pod etc', 'd-controlplane '],
    ['kg node wor', 'ker-1 '],
    ['k apply -f nginx-p', 'od.yaml '],
    ['k get pods > nginx-pod.t', 'xt '],
    ['k get clusterrole zz', '\\;reboot '],
    ['k get clusterrole yy', ''],
  ])('%s', async (typed, added) => {
    await terminal.type(`${typed}\t`, 500)
    const shown = terminal.text.split('~# ').at(-1)
    await terminal.type('\x03', 100)
    expect(shown).toBe(typed + added)
  })

  test('lists ambiguous names', async () => {
    expect(await terminal.type('k get ns kube-\t\x03')).toMatch(/kube-node-lease +kube-public +kube-system/)
  })
})

describe('scp', () => {
  test('copies files, directories and wildcards both ways', async () => {
    const script = `set -e; cd /tmp; mkdir -p d/e back; echo one > 'd/a b.txt'; echo two > d/e/c; chmod 700 d/e/c
      scp -rp d root@worker-1:; ssh worker-1 stat -c %a d/e/c
      scp 'worker-1:~/d/*.txt' worker-1:/root/d/e/c back/; cat back/*; scp -r worker-1:d/. back; ls back`
    expect(await run(script)).toEqual({ out: '700\none\ntwo\na b.txt\nc\ne\n', err: '', code: 0 })
  })

  test('copies a program, which still runs', async () => {
    const script = 'scp /usr/bin/seq worker-1:/tmp/seq; ssh worker-1 /tmp/seq 2'
    expect(await run(script)).toEqual({ out: '1\n2\n', err: '', code: 0 })
  })

  test.each([
    ['scp absent worker-1:', 1, 'No such file'],
    ['scp /etc worker-1:', 1, 'not a regular file'],
    ['scp /etc/hosts /etc/fstab worker-1:/etc/shells', 1, 'Not a directory'],
    ['scp /etc/hosts worker-9:', 255, 'Could not resolve hostname worker-9'],
    ['mkdir /tmp/s; scp -r /tmp/s controlplane:/tmp/s', 1, 'into itself'],
  ])('refuses %s', async (command, code, text) => {
    expect(await run(command)).toMatchObject({ code, err: expect.stringContaining(text) })
  })
})

test.each([
  ['--resolve a.test:80:', 49, "Couldn't parse CURLOPT_RESOLVE entry 'a.test:80:'"],
  ['--resolve a.test:127.0.0.1', 49, "Couldn't parse"],
  ['--resolve a.test:80:localhost', 49, "Couldn't parse"],
  ['--resolve a.test:80:127.0.0.1,', 7, 'Failed to connect'],
  ['--connect-to a.test:80:localhost:8080', 2, 'not simulated'],
])('curl does not ignore %s', async (option, code, text) => {
  expect(await run(`curl -sS ${option} http://a.test/`)).toMatchObject({ code, err: expect.stringContaining(text) })
})

describe('jq', () => {
  test.each([
    [`k get nodes -o json | jq -r '.items[].metadata.name'`, 'controlplane\nworker-1\n', 0],
    [`echo 2 > /tmp/j; echo '. + $n[0]' > /tmp/f; jq --slurpfile n /tmp/j -f /tmp/f /tmp/j <(echo 5)`, '4\n7\n', 0],
    [`A=é jq -nj '" ", env.A, $ARGS.positional[]' --args x ' '`, ' éx ', 0],
    [`echo 77u/eyJhIjoNCjF9 | base64 -d > /tmp/bom; jq .a /tmp/bom`, '1\n', 0],
    [`echo //5bADEAXQA= | base64 -d > /tmp/utf16; jq -c . /tmp/utf16`, '[1]\n', 0],
    [`jq -nr 'now | strflocaltime("%F %H")'`, '2026-01-05 09\n', 0],
    [`jq -n 'repeat(1)' | head -2`, '1\n1\n', 0],
    ['jq -ne false', 'false\n', 1],
    ['jq . absent', '', 2],
    [`jq -n '.['`, '', 3],
  ])('%s', async (command, out, code) => expect(await run(command)).toMatchObject({ out, code }))

  test('streams in colour on a terminal until Ctrl-C', async () => {
    expect(await terminal.type('k get ns -w -o json | jq .metadata.name\r')).toContain('\x1b[0;32m"kube-system"')
    expect(await terminal.type('\x03')).toMatch(/# $/)
  })

  test.each(['def f: f; f', '"x" * 1e9'])('stops the runaway filter %s', async (filter) => {
    const result = await run(`jq -n '${filter}'; echo $?; jq -n 1`)
    expect(result).toMatchObject({ out: '5\n1\n', err: expect.stringContaining('filter stopped') })
  })
})

test('a login outlives its runaway programs', async () => {
  expect(await enter(`awk 'BEGIN { for (s = "x"; ; ) s = s s }'; echo $?`)).toMatch(/out of memory.*137$/s)
  expect(await enter('x=$(yes)')).toContain('limited to 16 MiB')
  expect(await enter('f() { echo $(f); }; f')).toContain('fork: Resource temporarily unavailable')
  expect(await enter('echo alive')).toBe('alive')
})

test('history survives a restart of the lab, even right after its first boot', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const open = (epoch?: number) =>
    bootedLab({ epoch, workers: 0, backingOf: (machine) => new UnflushedBacking(join(folder, machine)) })
  const first = await open()
  await enter('echo first tab', await login(first), first)
  await enter('for n in 1 2\rdo echo n$n; done', await login(first), first)
  await first.cluster.stop()
  const second = await open(first.cluster.kernel.now() + 60_000)
  const again = await login(second)
  expect(await enter('\x1b[A', again, second)).toMatch(/n1\nn2$/)
  expect(await enter('history | head -1', again, second)).toBe('    1  echo first tab')
  await second.cluster.stop()
})
