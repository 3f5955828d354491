import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { emptySpec } from '../../../main/cluster/spec/spec.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { calico } from '../support/calico.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-by-hand-'))
const options = { spec: emptySpec('test', 1), backingOf: (name: string) => new UnflushedBacking(join(folder, name)) }
let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab(options)
  return async () => {
    await lab.cluster.stop()
    rmSync(folder, { recursive: true })
  }
})

const kubernetes = (program: string, version = 'v1.36.1'): string =>
  `https://dl.k8s.io/release/${version}/bin/linux/amd64/${program}`
const install = (program: string): string =>
  `wget -qP /usr/local/bin ${kubernetes(program)}; chmod +x /usr/local/bin/${program}`
const unpack = (repository: string, file: string, into: string): string =>
  `mkdir -p ${into}; curl -fsSL https://github.com/${repository}/releases/download/${file} | tar -xz --strip-components 1 -C ${into}`

/** Every component is an instance of one template unit, and runs in the folder with the certificates. */
const service = (program: string, flags = ''): string => `cat >/etc/systemd/system/part@.service <<'END'
[Service]
WorkingDirectory=/srv/pki
EnvironmentFile=/etc/default/%i
ExecStart=/usr/local/bin/%i $FLAGS
Restart=always
RestartSec=3
[Install]
WantedBy=multi-user.target
END
echo 'FLAGS="${flags}"' >/etc/default/${program}; systemctl enable --now part@${program}`

test('the machines start without Kubernetes', async () => {
  const script =
    'hostname; systemctl list-units --no-legend; find /etc /opt /usr /var/lib -name "*kube*" -o -name "*.crt"'
  expect(await ok(`${script}; ssh server '${script}'`)).toBe('jumpbox\nserver')
})

test('a release URL gives a built-in program under any name, with its checksum and a note', async () => {
  const url = kubernetes('kubectl', 'v1.29.0')
  const output = await ok(
    `cd /tmp; curl -sLo tool ${url}; echo "$(curl -sL ${url}.sha256)  tool" | sha256sum -c; install tool other; ./other version --client`,
  )
  expect(output).toMatch(
    /Kubernetes v1.29.0 is not simulated: the built-in v1.36.2 stands in[^]*tool: OK\nClient Version: v1.36.2/,
  )
  await fails(`curl -f ${kubernetes('absent')}`)
})

test('ssh-copy-id installs a key once, on a machine that /etc/hosts names', async () => {
  await ok('echo 192.168.64.10 api.lab.test >>/etc/hosts')
  expect(await fails('ssh-copy-id api.lab.test')).toContain('No identities found')
  await ok(`mkdir -p ~/.ssh; ssh-keygen -qt ed25519 -N '' -f ~/.ssh/id_ed25519; ssh-copy-id api.lab.test; ssh-copy-id server
    ssh server cat .ssh/authorized_keys | cmp - ~/.ssh/id_ed25519.pub`)
})

test("the control plane runs from the user's CA, port and Service range", async () => {
  await ok(`${install('kubectl')}; mkdir -p /srv/pki ~/.kube; cd /srv/pki
    openssl req -x509 -newkey ec -noenc -keyout ca.key -out ca.crt -subj /CN=own-root -sha384
    identity() {
      openssl req -newkey ec -noenc -keyout $1.key -subj $2 -addext subjectAltName=IP:192.168.64.\${3:-10},IP:172.20.0.1 |
        openssl x509 -req -CA ca.crt -CAkey ca.key -copy_extensions copy -out $1.crt
      export KUBECONFIG=$1.conf
      kubectl config set-cluster own --server https://192.168.64.10:8443 --certificate-authority ca.crt --embed-certs
      kubectl config set-credentials own --client-certificate $1.crt --client-key $1.key --embed-certs
      kubectl config set-context own --cluster own --user own; kubectl config use-context own
    }
    identity admin /O=system:masters/CN=admin; cp admin.conf ~/.kube/config
    for name in kube-scheduler kube-controller-manager kube-proxy; do identity $name /CN=system:$name; done
    identity left /O=system:nodes/CN=system:node:left 11; identity right /O=system:nodes/CN=system:node:right 12
    for machine in server node-0 node-1; do scp -r /srv/pki $machine:/srv; done`)
  const apiServer = `--etcd-servers=http://localhost:2379 --secure-port=8443 --service-cluster-ip-range=172.20.0.0/24
    --authorization-mode=Node,RBAC --client-ca-file=ca.crt --tls-cert-file=admin.crt --tls-private-key-file=admin.key
    --service-account-issuer=own --service-account-key-file=admin.key --service-account-signing-key-file=admin.key
    --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key --kubelet-preferred-address-types=InternalIP`
  await ok(
    `${unpack('etcd-io/etcd', 'v3.6.1/etcd-v3.6.1-linux-amd64.tar.gz', '/usr/local/bin')}
    ${['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map(install).join('\n')}
    ${service('etcd', '--data-dir=/srv/etcd')}
    ${service('kube-apiserver', apiServer)}
    ${service('kube-scheduler', '--kubeconfig=kube-scheduler.conf')}
    ${service('kube-controller-manager', '--kubeconfig=kube-controller-manager.conf --use-service-account-credentials --root-ca-file=ca.crt')}`,
    'server',
  )
  await eventually('kubectl get serviceaccount default')
  expect(await ok('kubectl get service kubernetes -o jsonpath={.spec.clusterIP}')).toBe('172.20.0.1')
})

test('nodes join under their host names, with containerd from its release or from apt', async () => {
  const runtimes = [
    `${unpack('containerd/containerd', 'v2.0.0/containerd-2.0.0-linux-amd64.tar.gz', '/usr/local/bin')}
    ${unpack('containernetworking/plugins', 'v1.5.0/cni-plugins-linux-amd64-v1.5.0.tgz', '/opt/cni/bin')}
    wget -q https://github.com/opencontainers/runc/releases/download/v1.2.0/runc.amd64; install runc.amd64 /usr/local/sbin/runc
    ${service('containerd')}`,
    'apt-get install -y containerd kubernetes-cni',
  ]
  for (const [index, name] of ['left', 'right'].entries()) {
    const ipam = { type: 'host-local', subnet: `172.21.${index}.0/24`, routes: [{ dst: '0.0.0.0/0' }] }
    const network = { cniVersion: '1.0.0', name: 'pods', plugins: [{ type: 'bridge', isGateway: true, ipam }] }
    await ok(
      `hostnamectl set-hostname ${name}; ${install('kubelet')}; ${install('kube-proxy')}; ${runtimes[index]}
      mkdir -p /etc/cni/net.d; echo '${JSON.stringify(network)}' >/etc/cni/net.d/pods.conflist
      ${service('kubelet', `--kubeconfig=${name}.conf --client-ca-file=ca.crt`)}
      ${service('kube-proxy', '--kubeconfig=kube-proxy.conf')}`,
      `node-${index}`,
    )
  }
  await eventually('kubectl wait --for=condition=Ready node/left node/right')
  expect(await ok('kubectl get nodes --no-headers')).toMatch(/^left +Ready .* v1.36.1\nright +Ready /)
})

const call = 'kubectl exec left -- curl -sSm 3 $(kubectl get service right -o jsonpath={.spec.clusterIP})'

test('pods on different nodes reach each other only with routes', async () => {
  await ok(`for name in left right; do
      kubectl run $name --image nginx --port 80 --expose --overrides '{"spec":{"nodeSelector":{"kubernetes.io/hostname":"'$name'"}}}'
    done; kubectl wait --for=condition=Ready pod --all --timeout 2m; sleep 3`)
  expect(await fails(call)).toContain('curl: (28)')
  for (const other of [0, 1]) {
    const unit = `[Service]\nType=oneshot\nExecStart=ip route add 172.21.${other}.0/24 via 192.168.64.${11 + other}\n[Install]\nWantedBy=multi-user.target`
    await ok(`echo '${unit}' >/etc/systemd/system/routes.service; systemctl enable --now routes`, `node-${1 - other}`)
  }
  expect(await ok(call)).toContain('Welcome to nginx')
})

test("Docker Hub's CoreDNS image runs the DNS server", async () => {
  await ok('kubectl run dns --image coredns/coredns:1.11.1')
  await eventually('kubectl logs dns | grep -x CoreDNS-1.11.1')
})

test('the cluster works again after a restart of the lab', async () => {
  lab.cluster.saveFiles()
  await lab.cluster.stop()
  lab = await bootedLab({ ...options, spec: emptySpec('test', 2), epoch: lab.cluster.kernel.now() + 60_000 })
  await eventually(call)
  expect(await ok('hostname', 'node-0')).toBe('left')
  await ok('kubectl create deployment later --image nginx; kubectl rollout status deployment later --timeout 2m')
})

test('the bridge plugin ignores NetworkPolicies, and Calico enforces them', async () => {
  const plugins = () => lab.cluster.observer.evidence.view().networkPlugins
  await ok(
    apply(
      '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny }, spec: { podSelector: {} } }',
    ),
  )
  expect(await ok(`sleep 3; ${call}`)).toContain('Welcome to nginx')
  expect(plugins()).toEqual({ left: 'bridge', right: 'bridge' })
  await ok(calico)
  expect(await fails(`sleep 10; ${call}`)).toContain('curl: (28)')
  expect(plugins()).toEqual({ left: 'calico', right: 'calico' })
})
