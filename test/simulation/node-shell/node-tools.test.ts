import { beforeAll, describe, expect, test } from 'vitest'
import { manualIndex } from '../../../main/programs/lib/manual-index.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)
const worker = (script: string) => ok(script, 'worker-1')
const workerFails = (script: string) => fails(script, 'worker-1')
let podIp: string
/** Sets $id and $pid to those of the nginx container. */
const site = `id=$(crictl ps -q --name site); pid=$(crictl inspect -o go-template --template '{{.info.pid}}' $id)\n`

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  const spec = (more = '') => `--overrides='{"spec":{"nodeName":"worker-1"${more}}}'`
  await ok(`kubectl run site --image nginx --env COLOR=blue ${spec(',"hostname":"one","subdomain":"ring"')}
    kubectl run tiny --image busybox ${spec(',"hostname":"two","subdomain":"ring"')} -- sleep 36000
    kubectl run debug --image busybox --privileged --overrides='{"spec":{"nodeName":"worker-1","hostPID":true}}' -- sleep 36000
    kubectl run crash --image busybox ${spec()} -- sh -c 'cat /proc/uptime; date +%s; exit 1'
    kubectl wait --for condition=Ready --timeout 120s pod/site pod/tiny pod/debug`)
  podIp = await ok('kubectl get pod site -o yaml | yq .status.podIP')
  return () => lab.cluster.stop()
})

describe('namespaces', () => {
  test('nsenter joins only the requested namespaces', async () => {
    const show = `sh -c 'echo $(hostname -I) $(hostname) $(test -d /etc/nginx && echo pod || echo node)'`
    expect(await worker(`${site} nsenter -t $pid -n ${show}`)).toBe(`${podIp} worker-1 node`)
    expect(await worker(`${site} nsenter --target $pid --uts --mount ${show}`)).toMatch(/^192\S+ one pod$/)
    expect(await worker(`${site} nsenter -t $pid -a ${show}`)).toBe(`${podIp} one pod`)
    expect(await worker(`${site} nsenter -t $pid -n curl -s localhost`)).toContain('Welcome to nginx')
    expect(await worker(`${site} nsenter -t $pid -n ss -ltnp`)).toMatch(/Process\n.*:80 .*"nginx".*$/)
    expect(await worker(`${site} nsenter -t $pid -n iptables-save`)).not.toContain('KUBE')
    expect(await workerFails('nsenter -t 999999 -n true')).toContain('cannot open /proc/999999/ns/net')
    expect(await workerFails(`${site} nsenter -t $pid -m crictl ps`)).toContain('failed to execute crictl')
  })

  test('a privileged pod enters another pod', async () => {
    const pid = await worker(`${site} echo $pid`)
    expect(await ok(`kubectl exec debug -- nsenter -t ${pid} -n hostname -I`)).toBe(podIp)
  })

  test('lsns, /proc, ip netns and crictl agree', async () => {
    const name = await worker(`${site} ip netns identify $pid`)
    const [id, count, path] = (await worker(`${site} lsns -t net -p $pid -n -o NS,NPROCS,NSFS`)).split(/ +/)
    expect(path).toBe(`/run/netns/${name}`)
    expect(await worker(`${site} readlink /proc/$pid/ns/net`)).toBe(`net:[${id}]`)
    expect(await worker('readlink /proc/1/ns/net')).not.toBe(`net:[${id}]`)
    expect(await worker(`ip netns pids ${name} | wc -l`)).toBe(count)
    const network = `.info.runtimeSpec.linux.namespaces[] | select(.type == "network") | .path`
    expect(await worker(`crictl inspectp --name site | yq '${network}'`)).toBe(`/var/run/netns/${name}`)
    for (const enter of [`ip netns exec ${name} ip`, `ip -n ${name}`, `nsenter --net=${path} ip`])
      expect(await worker(`${enter} -br addr show eth0`)).toContain(`${podIp}/24`)
    const peer = /eth0@if(\d+)/.exec(await worker(`ip -n ${name} link`))![1]
    expect(await worker(`ip -o link | grep ^${peer}:`)).toContain(`link-netns ${name}`)
    expect(await worker(`ip route get ${podIp}`)).toMatch(/dev veth/)
    expect(await workerFails('ip link set eth0 down')).toContain('not simulated')
  })

  test("/proc/PID/root shows a container's files and mounts", async () => {
    await worker(`${site} echo edited > /proc/$pid/root/usr/share/nginx/html/index.html`)
    expect(await ok(`curl -s ${podIp}`)).toBe('edited')
    expect(await worker(`${site} ls /proc/$pid/root/run/secrets/kubernetes.io/serviceaccount`)).toContain('token')
    expect(await worker(`${site} tr '\\0' '\\n' < /proc/$pid/environ`)).toContain('COLOR=blue')
    expect(await worker(`${site} find /proc/$pid -name nginx.conf`)).toBe('')
  })
})

test('repeated flags add up, or the first one counts, as in the real tools', async () => {
  const labels = 'io.kubernetes.pod.namespace=default,io.kubernetes.pod.name=site'
  expect(await worker(`crictl ps -q --label ${labels} | wc -l`)).toBe('1')
  expect(await workerFails('crictl ps --label site')).toContain('incorrectly specified label: site')
  const etcdctl = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert ca.crt --key ca.key'
  expect(
    await ok(
      `${etcdctl} --endpoints 127.0.0.1:2379 --endpoints localhost:2379 endpoint health 2>&1 | grep -c 'is healthy'`,
    ),
  ).toBe('2')
  expect(await ok('ssh -p 22 -p 23 worker-1 hostname')).toBe('worker-1')
})

test.each(['apply', 'create'])('kubectl %s enforces a quota on a pod in the same file', async (verb) => {
  const hard = '{ pods: "0", count/podtemplates: "1", count/leases.coordination.k8s.io: "1" }'
  const output = await fails(`kubectl create namespace ${verb}; kubectl -n ${verb} ${verb} -f - <<END
---
{ apiVersion: v1, kind: ResourceQuota, metadata: { name: none }, spec: { hard: ${hard} } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx }] } }
END`)
  expect(output).toContain('exceeded quota: none')
})

test('lsof, ss and netstat name the process on a port', async () => {
  expect(await ok('lsof -nP -iTCP:6443 -sTCP:LISTEN')).toMatch(/NAME\nkube-apis +\d+ root .*\*:6443 \(LISTEN\)$/)
  expect(await ok('netstat -tulpn | grep 10250')).toMatch(/\d+\/kubelet/)
  const [job, found] = (await ok('python3 -m http.server 8123 &>/dev/null & sleep 2; echo $!; lsof -ti :8123')).split(
    '\n',
  )
  expect(found).toBe(job)
  expect(await fails('lsof -i :8124')).toBe('')
  expect(
    await ok("lsof -i -c etcd -c kube-api -sTCP:LISTEN -sTCP:ESTABLISHED | awk '/LISTEN/ { print $1 }' | sort -u"),
  ).toBe('etcd\nkube-apis')
})

test.each([
  ['site', 'one'],
  ['tiny', 'two'],
])('hostname in %s reads /etc/hosts', async (pod, name) => {
  const domain = 'ring.default.svc.cluster.local'
  const out = await ok(`kubectl exec ${pod} -- sh -c 'hostname -s; hostname -f; hostname -d; hostname -i'`)
  expect(out.split('\n')).toEqual([name, `${name}.${domain}`, domain, expect.stringMatching(/^10\.244\./)])
})

test('crictl', async () => {
  await eventually(`kubectl get pod crash -o yaml | yq -e '.status.containerStatuses[0].restartCount > 1'`)
  expect(await worker(`${site} crictl logs --limit-bytes 7 $id 2>&1 | wc -c`)).toBe('7')
  expect(await workerFails(`${site} crictl logs -p $id`)).toContain('previous terminated container site not found')
  expect(await worker('crictl ps -v --name site')).toContain('io.kubernetes.pod.name -> site')
  expect(await worker('crictl ps -a --state exited -o json | yq ".containers[0].metadata.name"')).toContain('crash')
  expect(await worker('crictl -r unix:///var/run/containerd/containerd.sock version')).toContain('containerd')
  expect(await workerFails('crictl -r unix:///run/crio/crio.sock ps')).toContain('validate service connection')
  expect(await worker('crictl config --set timeout=9; crictl config --get timeout')).toBe('9')
  await worker('crictl config --set timeout=7 --set pull-image-on-create=1,disable-pull-on-run=true')
  expect(await worker('tail -n 3 /etc/crictl.yaml')).toBe(
    'timeout: 7\npull-image-on-create: true\ndisable-pull-on-run: true',
  )
  expect(await worker('crictl config --set timeout=1 --set debug=maybe || crictl config --get timeout')).toMatch(
    /parse debug value 'maybe'.*\n7$/,
  )
  expect(await workerFails(`crictl info -o go-template --template '{{.nothing}}'`)).toContain('no entry for key')
  expect(await workerFails('crictl runp pod.json')).toContain('not simulated')
})

test('systemctl and journalctl', async () => {
  const pid = await worker('systemctl show -p MainPID --value kubelet')
  expect(await worker('pidof kubelet')).toBe(pid)
  expect(await worker('systemctl status -n0 kubelet')).not.toContain('systemd[1]')
  expect(await worker("systemctl list-units -t service --state running --no-legend --plain 'kubel*'")).toMatch(
    /^kubelet.service .*$/,
  )
  expect(await worker('journalctl -u kubelet -n1 --no-hostname')).not.toContain('worker-1 kubelet')
  expect(await worker('journalctl -t systemd -F _COMM')).toBe('systemd')
  expect(await worker(`journalctl _PID=${pid} -F _SYSTEMD_UNIT`)).toBe('kubelet.service')
  expect(await workerFails('journalctl --since "a while ago"')).toContain('Failed to parse timestamp')
  expect(await workerFails(`journalctl -u kubelet -g '^(.+)+\\1\\1=$'`)).toContain('regular expression')
  expect(await workerFails('journalctl -b -1')).toContain('No such boot')
  expect(await worker('systemctl kill -s KILL kubelet; sleep 20; systemctl show -P NRestarts kubelet')).toBe('1')
})

test('apt-get installs available tools, and unavailable ones suggest an alternative', async () => {
  const out = await ok('apt-get install -y apt-transport-https ca-certificates curl gpg dnsutils containerd')
  expect(out).toMatch(/gpg is already the newest version[^]*0 upgraded, 0 newly installed/)
  expect(await fails('apt-get install -y tmux')).toMatch(/orrery: the package tmux is not simulated: .*terminal tab/)
  expect(await ok('k3d cluster create || echo $?')).toMatch(/^k3d: command not found; .*kubectl\n127$/)
  expect(await fails('sudo yum install jq')).toContain('use apt-get')
  expect(await fails('command -v k3d')).toBe('')
})

describe('man', () => {
  test("every page shows its command's usage", async () => {
    const names = [...manualIndex.keys()].map((name) => `'${name}'`).join(' ')
    expect(
      await ok(
        `for name in ${names}; do man "$name" | grep -ciE 'usage|OPTIONS|kubeadm init' >/dev/null || echo $name; done`,
      ),
    ).toBe('')
    expect(await ok('man ls')).toContain('--recursive')
  })

  test('finds subcommands, and runs no script', async () => {
    expect(await ok('man kubectl-port-forward')).toContain('kubectl port-forward TYPE/NAME')
    expect(await ok('man kubectl create secret')).toContain('kubectl create secret')
    expect(await fails('man kubectl-nothing')).toBe('No manual entry for kubectl-nothing')
    expect(await fails('echo echo ran > /usr/local/bin/mine; chmod +x /usr/local/bin/mine; man mine')).not.toContain(
      'ran',
    )
  })

  test('pages on a terminal', async () => {
    const terminal = new TestTerminal(lab)
    expect(await terminal.type('man journalctl\r')).not.toContain('--list-boots')
    expect(await terminal.type(' ')).toContain('--list-boots')
    await terminal.type('q')
    expect(await terminal.type('echo back$?\r')).toContain('back0')
    terminal.close()
  })
})

test('journalctl distinguishes boots', async () => {
  await ok('ssh worker-1 reboot -f || true; sleep 40')
  const starts = (boot: string) => worker(`journalctl -u containerd -g '^Started' ${boot} | wc -l`)
  expect([await starts(''), await starts('-b'), await starts('-b -1')]).toEqual(['2', '1', '1'])
})

test('kubectl escapes table cells, and the API server refuses an integer that it would round', async () => {
  const event = { involvedObject: { namespace: 'default' }, message: 'a\u001b[2Jb\rc', metadata: { name: 'odd' } }
  await ok(`printf %s '${JSON.stringify({ apiVersion: 'v1', kind: 'Event', ...event })}' | kubectl create -f -`)
  expect(await ok('kubectl get event odd')).toMatch(/a\^\[\[2Jb\.\.\.$/)
  expect(await ok('kubectl events')).toContain('a^[[2Jb\\rc')
  const patch = `-p '{"spec":{"activeDeadlineSeconds":9223372036854775807}}'`
  await ok('kubectl create job long --image=busybox -- true')
  expect(await fails(`kubectl patch job long ${patch}`)).toContain('spec.activeDeadlineSeconds: Forbidden: orrery: ')
  expect(lab.cluster.kernel.notes.list().entries.at(-1)?.feature).toBe('an integer of 2^53 or more')
})
