# The stages of the path "Build a cluster", for lessons on empty machines. Load them with: . /opt/orrery/assemble.sh
. /opt/orrery/lesson.sh

# on MACHINE COMMAND
on() { if [ "$1" = controlplane ]; then bash -ec "$2"; else ssh "$1" "set -e; $2"; fi; }

# download MACHINE PROGRAM
download() {
  on "$1" "cd /usr/local/bin; curl -fsSLO https://dl.k8s.io/release/v1.36.2/bin/linux/amd64/$2; chmod +x $2"
}

# unpack MACHINE REPOSITORY FILE FOLDER [TAR ARGUMENTS]
unpack() { on "$1" "mkdir -p $4; curl -fsSL https://github.com/$2/releases/download/$3 | tar -xz -C $4 ${*:5}"; }

# unit MACHINE PROGRAM [FLAGS]: writes a service without starting it.
unit() {
  local flag
  {
    printf '[Service]\nExecStart=/usr/local/bin/%s' "$2"
    for flag in "${@:3}"; do printf ' \\\n  %s' "$flag"; done
    printf '\nRestart=always\nRestartSec=3\n\n[Install]\nWantedBy=multi-user.target\n'
  } | on "$1" "cat > /etc/systemd/system/$2.service; systemctl daemon-reload"
}

# runs MACHINE SERVICE: for checks.
runs() {
  local state
  state=$(on "$1" "systemctl is-active $2") || found "The service $2 on $1 is ${state:-unknown}" || return
  on "$1" "systemctl is-enabled $2" || found "It runs, but is not enabled, so it would not start after a reboot"
}

# identity NAME SUBJECT [NAMES]
identity() { new-cert "$@" && new-kubeconfig "$1"; }

prepare_etcd() {
  local release=etcd-v3.6.8-linux-amd64
  unpack controlplane etcd-io/etcd v3.6.8/$release.tar.gz /usr/local/bin --strip-components=1 $release/etcd{,ctl}
}
start_etcd() {
  unit controlplane etcd --data-dir=/var/lib/etcd
  systemctl enable --now etcd
  eventually etcdctl endpoint health
}

prepare_api() {
  mkdir -p /etc/cluster ~/.kube
  cat > /usr/local/bin/new-cert <<'EOF'
#!/bin/bash
# Creates /etc/cluster/NAME.key, and NAME.crt signed by the cluster's CA.
set -e
[ $# -ge 2 ] || { echo 'usage: new-cert NAME /CN=USER[/O=GROUP] [DNS:HOST,IP:ADDRESS,...]' >&2; exit 2; }
cd /etc/cluster
openssl ecparam -name prime256v1 -genkey -noout -out "$1.key"
openssl req -new -key "$1.key" -subj "$2" ${3:+-addext "subjectAltName=$3"} -out "$1.csr"
openssl x509 -req -in "$1.csr" -CA ca.crt -CAkey ca.key -copy_extensions copy -days 365 -out "$1.crt"
EOF
  cat > /usr/local/bin/new-kubeconfig <<'EOF'
#!/bin/bash
# Writes /etc/cluster/NAME.conf: the server to call, the CA to trust and the certificate to present.
[ $# -ge 1 ] || { echo 'usage: new-kubeconfig NAME [HOST]' >&2; exit 2; }
cat > "/etc/cluster/$1.conf" <<END
apiVersion: v1
kind: Config
clusters:
- name: lab
  cluster:
    server: https://${2:-controlplane}:6443
    certificate-authority: /etc/cluster/ca.crt
users:
- name: $1
  user:
    client-certificate: /etc/cluster/$1.crt
    client-key: /etc/cluster/$1.key
contexts:
- name: lab
  context: {cluster: lab, user: $1}
current-context: lab
END
EOF
  chmod +x /usr/local/bin/new-{cert,kubeconfig}
  openssl ecparam -name prime256v1 -genkey -noout -out /etc/cluster/tokens.key
  download controlplane kubectl
  download controlplane kube-apiserver
  unit controlplane kube-apiserver --etcd-servers=http://127.0.0.1:2379 \
    --tls-cert-file=/etc/cluster/api.crt --tls-private-key-file=/etc/cluster/api.key \
    --client-ca-file=/etc/cluster/ca.crt --authorization-mode=Node,RBAC \
    --kubelet-client-certificate=/etc/cluster/api.crt --kubelet-client-key=/etc/cluster/api.key \
    --service-cluster-ip-range=10.96.0.0/16 --service-account-issuer=https://controlplane:6443 \
    --service-account-{,signing-}key-file=/etc/cluster/tokens.key
}
# new_ca FILE NAME
new_ca() {
  openssl ecparam -name prime256v1 -genkey -noout -out "/etc/cluster/$1.key"
  openssl req -x509 -key "/etc/cluster/$1.key" -subj "/CN=$2" -days 365 -out "/etc/cluster/$1.crt"
}
start_api() {
  new_ca ca my-ca
  new-cert api /CN=api-server DNS:localhost,DNS:controlplane
  identity admin /CN=admin/O=system:masters
  cp /etc/cluster/admin.conf ~/.kube/config
  systemctl enable --now kube-apiserver
  eventually kubectl create deployment web --image=nginx --replicas=2
}

prepare_controllers() {
  download controlplane kube-controller-manager
  unit controlplane kube-controller-manager --kubeconfig=/etc/cluster/controllers.conf \
    --use-service-account-credentials --root-ca-file=/etc/cluster/ca.crt \
    --service-account-private-key-file=/etc/cluster/tokens.key
}
start_controllers() {
  identity controllers /CN=system:kube-controller-manager
  systemctl enable --now kube-controller-manager
  eventually equals 2 deployment/web .status.replicas
}

# The stages of a node work on this machine.
node=node01

prepare_runtime() {
  unpack $node containerd/containerd v2.2.1/containerd-2.2.1-linux-amd64.tar.gz /usr/local
  unpack $node containernetworking/plugins v1.8.0/cni-plugins-linux-amd64-v1.8.0.tgz /opt/cni/bin
  unpack $node kubernetes-sigs/cri-tools v1.36.0/crictl-v1.36.0-linux-amd64.tar.gz /usr/local/bin
  on $node 'mkdir -p /etc/cni/net.d; cd /usr/local/bin
    curl -fsSLo runc https://github.com/opencontainers/runc/releases/download/v1.3.4/runc.amd64; chmod +x runc
    echo "runtime-endpoint: unix:///run/containerd/containerd.sock" > /etc/crictl.yaml'
  on $node 'cat > /root/bridge.conf' <<EOF
{
  "cniVersion": "1.0.0",
  "name": "pods",
  "type": "bridge",
  "isDefaultGateway": true,
  "ipam": { "type": "host-local", "subnet": "10.244.${node#node0}.0/24" }
}
EOF
  unit $node containerd
}
start_runtime() { on $node 'cp /root/bridge.conf /etc/cni/net.d/; systemctl enable --now containerd'; }

prepare_kubelet() {
  download $node kubelet
  on $node 'mkdir -p /etc/cluster; cat > /etc/cluster/kubelet.yaml' <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication:
  x509:
    clientCAFile: /etc/cluster/ca.crt
authorization:
  mode: Webhook
EOF
  unit $node kubelet --config=/etc/cluster/kubelet.yaml --kubeconfig=/etc/cluster/$node.conf
}
enrol_kubelet() {
  identity $node /CN=system:node:$node/O=system:nodes
  scp /etc/cluster/ca.crt /etc/cluster/$node.* $node:/etc/cluster/
}
start_kubelet() {
  enrol_kubelet
  on $node 'systemctl enable --now kubelet'
  kubectl create clusterrolebinding api-to-kubelet --clusterrole=system:kubelet-api-admin --user=api-server
  eventually ready node/$node
}

prepare_scheduler() {
  download controlplane kube-scheduler
  unit controlplane kube-scheduler --kubeconfig=/etc/cluster/scheduler.conf
}
start_scheduler() {
  identity scheduler /CN=system:kube-scheduler
  systemctl enable --now kube-scheduler
  eventually rolled_out deployment/web 2
}

prepare_proxy() {
  download $node kube-proxy
  unit $node kube-proxy --kubeconfig=/etc/cluster/proxy.conf --cluster-cidr=10.244.0.0/16
}
start_proxy() {
  identity proxy /CN=system:kube-proxy
  scp /etc/cluster/proxy.* $node:/etc/cluster/
  on $node 'systemctl enable --now kube-proxy'
  kubectl expose deployment web --port=80 --cluster-ip=10.96.0.80
}

# build_until STAGE: starts every earlier stage, and puts this one's programs and units in place.
build_until() {
  local stage
  for stage in etcd api controllers runtime kubelet scheduler proxy; do
    prepare_$stage
    [ $stage != "$1" ] || return 0
    start_$stage
  done
}
