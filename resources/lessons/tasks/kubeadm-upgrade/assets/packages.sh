. /opt/orrery/lesson.sh

# The first step's version. An attempt that began in Orrery 0.3 went to v1.36.3.
version=$(kubeadm version -o short)

_on() { if [ "$1" = controlplane ]; then "${@:2}"; else timeout 10 ssh "$@"; fi; }

# installed NODE PACKAGE VERSION: the program has that version. If not, names the next thing that apt needs.
installed() {
  local now list=/etc/apt/sources.list.d/kubernetes.list
  case $2 in
    kubeadm) now=$(_on "$1" kubeadm version -o short) ;;
    kubelet) now=$(_on "$1" kubelet --version) ;;
    kubectl) now=$(_on "$1" kubectl version --client) ;;
  esac
  now=$(grep -Eo -m1 'v[0-9.]+' <<< "$now")
  [ "$now" != "$3" ] || return 0
  local has="On \`$1\`, \`$2\` is ${now:-missing}" repository=$(_on "$1" cat $list | grep -Eo -m1 'stable:/[^/]*')
  [ "${repository#*/}" = "${3%.*}" ] ||
    found "$has, and \`kubernetes.list\` names the repository \`${repository#*/}\`. Change that to \`${3%.*}\` first" || return
  _on "$1" apt-cache madison "$2" | grep -F "${3#v}-" || found "$has, and apt does not know $3 yet. Run \`apt-get update\` there" || return
  ! _on "$1" apt-mark showhold | grep -x "$2" ||
    found "$has, and its package is held. Run \`apt-mark unhold $2\` there, and install \`$2=${3#v}-1.1\`" || return
  found "$has. Run \`apt-get install -y $2=${3#v}-1.1\` there"
}

# restarted NODE: its new kubelet started during a drain, and reports its version.
restarted() {
  installed "$1" kubelet "$version" || return
  local advice='Run `systemctl restart kubelet` there'
  equals true "node/$1" .spec.unschedulable || advice='It is not drained now. Drain it first, and then run `systemctl restart kubelet` there'
  saying "Node \`$1\` still reports the kubelet \\(.status.nodeInfo.kubeletVersion). $advice" \
    equals "$version" "node/$1" .status.nodeInfo.kubeletVersion || return
  while_drained "$1" "^start $1 kubelet $version" ||
    found "The new kubelet started while \`$1\` was not drained. Drain the node, and restart its kubelet once more"
}

# in_service NODE
in_service() {
  ready "node/$1" &&
    saying "Node \`$1\` is cordoned. When its new kubelet runs, use \`kubectl uncordon $1\` on \`controlplane\`" equals '' "node/$1" .spec.unschedulable
}
