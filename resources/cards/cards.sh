# Helpers for the scripts of command cards. README.md describes a card.

_cards=/opt/orrery/cards

# For a card's setup. The setup ends when each pod and Deployment that these have started is ready.

# pod NAME [FLAGS OF kubectl run]: nginx, unless a flag gives another image.
pod() {
  kubectl run "$1" --image=nginx:1.27 "${@:2}"
  _pods+=("$1")
}

# script_pod NAME SCRIPT [FLAGS OF kubectl run]: BusyBox runs the script, and stays.
script_pod() { pod "$1" --image=busybox:1.37 "${@:3}" -- sh -c "$2; sleep 86400"; }

# two_containers POD NAME SCRIPT NAME SCRIPT: the first container is the default.
two_containers() {
  create <<END
apiVersion: v1
kind: Pod
metadata: {name: $1}
spec:
  containers:
  - {name: $2, image: "busybox:1.37", command: [sh, -c, "$3; sleep 86400"]}
  - {name: $4, image: "busybox:1.37", command: [sh, -c, "$5; sleep 86400"]}
END
  _pods+=("$1")
}

# pod_on NODE NAME SCRIPT
pod_on() { script_pod "$2" "$3" --overrides='{"spec": {"nodeName": "'"$1"'"}}'; }

# deployment NAME [FLAGS OF kubectl create deployment]: its container is named nginx.
deployment() {
  if [[ $* == *--image* ]]; then kubectl create deployment "$@"; else kubectl create deployment "$@" --image=nginx:1.27; fi
  _deployments+=("$1")
}

# revise DEPLOYMENT IMAGE...: rolls out each image in turn.
revise() {
  local image
  settle
  for image in "${@:2}"; do
    kubectl set image "deployment/$1" "nginx=$image"
    kubectl rollout status "deployment/$1" --timeout=60s
  done
}

# create: creates the object on standard input. kubectl would take YAML that starts with a brace for JSON.
create() { { echo ---; cat; } | kubectl create -f -; }

# context NAME: a copy of the current context.
context() {
  kubectl config set-context "$1" $(kubectl config view --minify \
    -o 'jsonpath=--cluster={..context.cluster} --user={..context.user} --namespace={..context.namespace}')
}

# manifest FILE KUBECTL ARGS...: writes what the command would create.
manifest() { kubectl "${@:2}" --dry-run=client -o yaml > "$1"; }

# namespace NAME: a second namespace, in which pods can be created.
namespace() {
  kubectl create namespace "$1"
  kubectl create serviceaccount default -n "$1" 2>/dev/null || true
}

repo() { helm repo add orrery https://charts.orrery.internal; }

# await COMMAND...: retries until it succeeds.
await() { until "$@" >/dev/null 2>&1; do sleep 1; done; }

# settle: waits for what has been started so far.
settle() {
  local name
  [ -z "${_pods-}" ] || kubectl wait --for=condition=Ready --timeout=60s pods "${_pods[@]}"
  for name in "${_deployments[@]}"; do kubectl rollout status "deployment/$name" --timeout=60s; done
  _pods=() _deployments=()
}

# gateway NAME: installs the kinds Gateway and HTTPRoute, without a controller, and creates one with the listener `http`.
gateway() {
  kubectl create -f /opt/orrery/route-kinds.yaml
  await kubectl get gateways,httproutes
  echo "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: $1},
    spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]}}" | create
}

# bare_kind GROUP/VERSION KIND: installs a namespaced kind that accepts any fields, without a controller.
bare_kind() {
  local plural=${2,,}s
  create <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $plural.${1%/*}, annotations: {api-approved.kubernetes.io: unapproved}}
spec:
  group: ${1%/*}
  scope: Namespaced
  names: {kind: $2, plural: $plural}
  versions:
  - {name: ${1#*/}, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
END
  await kubectl get "$plural"
}

# gpu_template NAME: a ResourceClaimTemplate for one GPU. No driver runs, so its claims stay pending.
gpu_template() {
  echo "{apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: $1},
    spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}}}" | create
}

# For a card's output and check. A check also has the helpers of lesson.sh and exam.sh.

# More conditions for `conforms`.
_conditions+='
  def allows_only($verbs; $resource): [.rules[]?]
    | want("the rights"; [.[] | "\(.verbs[]) \((.resources // .nonResourceURLs)[])"] | unique; $verbs | map("\(.) \($resource)")),
      want("the API groups"; [.[].apiGroups[]?] | unique; [""]),
      must([.[] | select(.resourceNames | length == 0).verbs[]] | unique == $verbs; "reaches only the \($resource) in its resourceNames");
  # The commands of an array, which may be a shell with a script. Each is an array of words.
  def commands: if (.[0] | test("(^|/)(ba|a)?sh$")) and (.[1] // "" | test("^-[a-z]*c$"))
    then .[2] | gsub("[\"\u0027]"; "") | splits(";|&&|\n") | [splits("\\s+") | select(IN("", "exec") | not)] | select(length > 0) end
    | .[0] |= sub(".*/"; "");
  def executes($line): .command + .args | must(any(.[:1][]?; contains(" ")) | not; "has a whole command line as the name of its program"),
    accept("the command"; .; any(commands; . == ($line | split(" "))); $line);
  def forwards($port; $target): accept("the ports"; [.spec.ports[] | "\(.port):\(.targetPort)/\(.protocol)"];
    any(test("^\($port):\($target)/TCP$")); "one that leads to TCP port \($target)");
  def container($name): one(.containers + .initContainers | named($name));
  def mounted($name; $path): .containers = [container($name)] | mounted($path);
  def claims_devices($class; $count): [.devices.requests[]?.exactly]
    | want("the device classes"; map(.deviceClassName) | unique; [$class]), want("the device count"; map(.count) | add; $count);
  def security: pod.securityContext + main.securityContext;
  # A probe of the first container, with its port as a number.
  def probe($name): main | .ports as $ports | .[$name] | (.. | objects | select(.port | type == "string").port) |=
    (. as $port | ($ports | named($port).containerPort) // $port);
  def tolerates($key; $value; $effect): any(pod.tolerations[]?;
    (.key // $key) == $key and (.effect // $effect) == $effect and (.operator == "Exists" or .value == $value));
  def attached($gateway; $host): .metadata.namespace as $own | .spec
    | must(any(.parentRefs[]?; [.kind, .name, .namespace // $own, .sectionName // "http", .port // 80]
      == ["Gateway", $gateway, $own, "http", 80]); "is not attached to Gateway \($gateway)"), want(.hostnames; [$host]);
  # The percentage of plain requests for a path that each backend of an HTTPRoute gets.
  def routed($path): .metadata.namespace as $own
    | [.spec.rules[] | . as $rule | .matches[] | select(keys == ["path"]).path | (.value | rtrimstr("/")) as $start
      | select(if .type == "Exact" then .value == $path else $path + "/" | startswith($start + "/") end)
      | [.type == "Exact", ($start | length), $rule]] | reverse | max_by(.[:2])[2].backendRefs // []
    | (map(.weight) | add) as $total | map(select(.weight > 0 and .kind == "Service" and (.namespace // $own) == $own)
      | {"\(.name):\(.port)": (.weight * 100 / $total)}) | add;'

# variable_conforms OBJECT NAME CONDITIONS: `conforms`, for the `.value` of a variable of the first container, however it is
# set, and the object that it comes `.from`.
variable_conforms() {
  local sources
  sources=$(kubectl get configmaps,secrets -o json | jq -c '[.items[] | .kind as $kind | select(.metadata.name != "kube-root-ca.crt")
    | {"\($kind)/\(.metadata.name)": (.data // {} | map_values(if $kind == "Secret" then @base64d end))}] | add')
  conforms "$1" "${sources:-null}"' as $sources | (pod // .spec).containers[0]
    | def source($map; $secret): if $map then "ConfigMap/\($map.name)" else "Secret/\($secret.name)" end;
    [(.envFrom[]? | .prefix as $prefix | source(.configMapRef; .secretRef) as $from | $sources[$from] // {} | to_entries[]
        | {name: ($prefix + .key), value, $from}),
      (.env[]? | . + (.valueFrom // {} | if .configMapKeyRef // .secretKeyRef
        then source(.configMapKeyRef; .secretKeyRef) as $from | {$from, value: $sources[$from][(.configMapKeyRef // .secretKeyRef).key]}
        else {} end))] | map(select(.name == "'"$2"'")) | last | '"$3"
}

# with_usage NAME...: lines for `has`, each with a name, an amount of CPU and an amount of memory.
with_usage() { printf '%s ~\\b\\d+[mun]\\b ~\\b(\\d+[KMG]i|\\d{7,})\\b\n' "$@"; }

# value OBJECT JSONPATH [KUBECTL FLAGS]
value() { kubectl get "$1" -o "jsonpath={$2}" "${@:3}"; }

# names KIND [KUBECTL FLAGS]: one on each line.
names() { kubectl get "$1" -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}' "${@:2}"; }

lines() { printf '%s\n' "$@"; }

# gone OBJECT: it is deleted, or being deleted.
gone() {
  local state
  state=$(kubectl get "$1" --ignore-not-found -o 'jsonpath={.metadata.name}/{.metadata.deletionTimestamp}') || return
  [[ $state != ?*/ ]] || found "$1 still exists"
}

# kept OBJECT
kept() { [[ $(value "$1" '.metadata.name}/{.metadata.deletionTimestamp') == ?*/ ]] || found "$1 should have stayed"; }

# file_conforms FILE CONDITIONS: `conforms`, for the object in a manifest.
file_conforms() {
  [ -s "$1" ] || found "There is no file $1, or it is empty" || return
  json_conforms "The object in $1" "$2" "$(yq -o json . "$1")"
}

# config_conforms CONDITIONS: `conforms`, for the learner's kubeconfig.
config_conforms() { json_conforms 'The kubeconfig' "$1" "$(kubectl config view --raw --kubeconfig /root/.kube/config -o json)"; }

# release_conforms NAME CONDITIONS [HELM FLAGS]: `conforms`, for a release's latest revision and its `.values`.
release_conforms() {
  local history
  history=$(helm history "$1" -o json "${@:3}") || found "There is no release $1" || return
  json_conforms "The release $1" "$2" "$(jq --argjson values "$(helm get values "$1" -o json "${@:3}")" 'last + {$values}' <<< "$history")"
}

# file_has FILE TEXT
file_has() {
  [ -s "$1" ] || found "There is no file $1, or it is empty" || return
  grep -Fq -- "$2" "$1" || found "$1 does not have what the goal asks for"
}

# For the round.

# The kinds of which a card or its answer may leave objects outside the card's namespaces.
_kinds=clusterroles,clusterrolebindings,persistentvolumes,storageclasses,priorityclasses,customresourcedefinitions
_kinds+=,certificatesigningrequests,validatingwebhookconfigurations,mutatingwebhookconfigurations
_kinds+=,validatingadmissionpolicybindings,deployments,daemonsets,cronjobs,jobs,pods,services

_objects() {
  kubectl get "$_kinds" -n default -o 'jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.resourceVersion}{"\n"}{end}'
}

_system() {
  kubectl get deployments,daemonsets,services,configmaps -n kube-system \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.labels} {.metadata.generation} {.spec.selector} {.data}{"\n"}{end}'
  kubectl get namespaces $(< $_cards/namespaces.start) -o 'jsonpath={range .items[*]}{.metadata.labels} {.status.phase}{"\n"}{end}'
}

_nodes() {
  kubectl get nodes --request-timeout=3s -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.labels} {.spec}
    {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}'
}

_machines() {
  local node survey='systemctl is-active kubelet containerd; systemctl is-enabled kubelet containerd; systemctl cat kubelet
    cat /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml /etc/crictl.yaml /etc/cni/net.d/*'
  for node in $(< $_cards/machines); do ssh -o ConnectTimeout=2 "$node" "$survey" 2>&1; done
}

_same() { [ "$("_$1")" = "$(< "$_cards/$1.start")" ]; }

# begin WORKER...
begin() {
  local part node
  mkdir -p $_cards && cp /root/.kube/config $_cards/config || return
  echo controlplane "$@" > $_cards/machines
  kubectl wait --for=condition=Available deployments --all -n kube-system --timeout=60s || return
  names namespaces > $_cards/namespaces.start
  for part in objects system nodes machines; do "_$part" > "$_cards/$part.start"; done
  for node in controlplane "$@"; do
    echo "[{\"op\": \"add\", \"path\": \"/metadata/labels\", \"value\": $(value "node/$node" .metadata.labels)},
      {\"op\": \"add\", \"path\": \"/spec\", \"value\": $(value "node/$node" .spec)}]" > "$_cards/$node.patch"
  done
}

# stage NAMESPACE: the rest of the script runs in the home folder and the context that the learner will get.
stage() {
  export HOME=$_cards/$1
  mkdir -p "$HOME/.kube"
  cd "$HOME"
  cp $_cards/config .kube/config
  kubectl config set-context --current --namespace="$1"
  cp .kube/config "$_cards/$1.conf"
  namespace "$1"
}

staged() {
  settle
  : > /opt/orrery/history
}

# unwritten: no user has written to the API since the last card was staged.
unwritten() { [ ! -s /opt/orrery/history ]; }

# enter NAMESPACE: replaces the learner's files with the card's. Their shell and editor settings stay.
enter() {
  local file
  shopt -s dotglob nullglob
  for file in /root/*; do
    case ${file#/root/} in
      workspace | .ssh | .bash* | .profile | .vimrc | .nanorc) ;;
      *) rm -rf -- "$file" ;;
    esac
  done
  mv "$_cards/$1"/* /root/
}

# intact_cluster: outside the cards' namespaces, all is as `begin` found it.
intact_cluster() {
  export KUBECONFIG=$_cards/config
  _same nodes && _same objects && _same system && _same machines
}

# sweep [NUMBER]: deletes the namespaces of cards and answers, but not those that end in -NUMBER.
sweep() {
  local name
  export KUBECONFIG=$_cards/config
  for name in $(names namespaces --field-selector status.phase=Active | grep -Fxv -f $_cards/namespaces.start); do
    [[ $name != *-${1-} ]] || continue
    kubectl delete namespace "$name" --wait=false && kubectl delete pods --all -n "$name" --force --wait=false || return
  done
}

# restore: puts the cluster back as `begin` found it. Fails if something has changed that it cannot undo.
restore() {
  local node line
  export KUBECONFIG=$_cards/config
  if ! _same machines; then
    for node in $(< $_cards/machines); do ssh -o ConnectTimeout=2 "$node" systemctl enable --now containerd kubelet; done
    _same machines || { echo 'a machine has changed'; return 1; }
  fi
  if ! _same nodes; then
    kubectl wait --for=condition=Ready nodes --all --timeout=30s --request-timeout=3s || return
    for node in $(< $_cards/machines); do kubectl patch node "$node" --type=json --patch-file "$_cards/$node.patch"; done
    _same nodes || { echo 'a node has changed'; return 1; }
  fi
  sweep || return
  if ! _same objects; then
    _objects | sed 's/ [0-9]*$//' | grep -Fxv -f <(sed 's/ [0-9]*$//' $_cards/objects.start) |
      while IFS= read -r line; do kubectl delete "$line" -n default --force --timeout=20s --ignore-not-found; done
    _same objects || { echo 'a built-in object has changed'; return 1; }
  fi
  _same system || { echo 'kube-system has changed'; return 1; }
}
