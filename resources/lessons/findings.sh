# Says what a failed line of the checklist found. lesson.sh loads this in a subshell, and only after a failure. Each
# function prints what is there, and leaves the cause to the diagnosis. Only those for exams add what was expected, which
# would give a repair away. Nothing here changes the cluster. Backticks mark names, which the window shows as code.

# _explain COMMAND...: prints the " # found: …" part of the failed command's line, and the fields that follow it.
_explain() {
  local note errors output sentence fields expected='' fields_file=$_notes.fields
  : > "$fields_file"
  note=$(< "$_notes.note") errors=$(< "$_notes.errors") output=$(< "$_notes.output")
  _notes=''
  [ -z "${ORRERY_PICTURES-}" ] || eval "_mark_failure $note"
  if [ -n "${_show_expected-}" ]; then sentence=$(eval "_with_expected $note")
  elif [ -n "$note" ]; then sentence=$(eval "$note")
  else sentence=$(_failed "$@"); fi
  sentence=${sentence//[$'\n\r']/ }
  sentence=${sentence//' # '/' '}
  sentence=${sentence:0:2000}
  # A check's author writes what was expected after this separator, and so do the helpers.
  if [[ $sentence == *'; expected '* ]]; then
    expected=${sentence#*'; expected '} sentence=${sentence%%'; expected '*}
    _tell expected "${expected%.}"
    [ -z "${_show_expected-}" ] || _tell style review
  elif [[ -n $sentence && $sentence != *[.?!] ]]; then sentence+=.; fi
  # yq could not parse a file that the check read.
  [[ -z $sentence || $errors != *"bad file '"* ]] || _tell file unapplied
  fields=$(< "$fields_file")
  [ -n "$sentence$fields" ] || return 0
  printf ' # found: %s%s' "$sentence" "$fields"
  [ -z "${ORRERY_DIAGNOSE-}" ] || _api_problem >/dev/null || eval "_about $note"
}

# _tell NAME VALUE: adds a field to the line. check-report.ts lists them. It uses a file, because callers are subshells.
_tell() {
  local value=${2:0:2000}
  value=${value//[$'\n\r']/ }
  printf ' # %s: %s' "$1" "${value//' # '/' '}" >> "$fields_file"
}

# _expecting CLAUSE: ends a sentence with an expected behaviour, which gives no value away.
_expecting() {
  _tell expectation behaviour
  _say "; expected $1"
}

# _about NOTE...: names the object that does not work. The lesson's runner adds its finding, outside the node.
_about() {
  case $1 in
    _not_ready | _not_rolled_out) printf ' # about: %s/%s' "$(_namespace "${@:3}")" "$2" ;;
    _no_endpoints | _no_response) printf ' # about: %s/service/%s' "$(_namespace "${@:3}")" "$2" ;;
    _unsatisfied) [[ $2 != */* || $3 != *.status* ]] || _about _not_ready "$2" "${@:4}" ;;
    _has_value) [[ $3 != */* || $4 != .status* ]] || _about _not_ready "$3" "${@:5}" ;;
    _reworded) eval "_about $3" ;;
  esac
}

# _mark_failure NOTE...: tells an exam's grader what the failed condition of the line $text judged: the outcome of a
# command, or the readiness of an object. With any other note, the last call may be that of a condition that held.
_mark_failure() {
  case $1 in
    _outcome | _failure | _printed | _no_response | _untried) orrery-grade mark failed "$text" ;;
    _served | _unwanted | _unwanted_call) orrery-grade mark unwanted "$text" ;;
    _reworded) if [ -n "$3" ]; then eval "_mark_failure $3"; else orrery-grade mark outer-failed "$text"; fi ;;
    _not_ready) orrery-grade mark unready "$text" "$(_namespace "${@:3}")" "$2" ;;
    _not_rolled_out) orrery-grade mark unready "$text" "$(_namespace "${@:4}")" "$2" "$3" ;;
    _no_endpoints) orrery-grade mark unready "$text" "$(_namespace "${@:3}")" "service/$2" ;;
  esac
}

_say() { printf '%s\n' "$1"; }
_unwanted_call() { _say "$1"; }
_say_unapplied() { _tell file unapplied && _say "$1"; }
_say_behaviour() { _say "$1${2:+$(_expecting "$2")}"; }
# Work that is still to do is missing "yet". What a guard or an exam's review misses is not expected any more.
_yet() { [ -n "${_is_guard-}${_show_expected-}" ] || echo ' yet'; }
_get() { kubectl get --request-timeout=1s "$@"; }

# _quote TEXT: its start on one line, an HTTP status line, or the heading of a web page.
_quote() {
  local text=${1:0:2000} heading='<(title|h1)>([^<]+)<'
  if [[ $text == HTTP/* ]]; then text=${text%%[$'\r\n']*}
  elif [[ $text =~ $heading ]]; then text=${BASH_REMATCH[2]}; fi
  text=${text//[$'\n\r\t']/ }
  text=${text//\`/\'}
  text=${text#"${text%%[! ]*}"}
  text=${text%"${text##*[! ]}"}
  ((${#text} <= 100)) || text="${text:0:100}…"
  printf '"%s"' "$text"
}

# _name KIND/NAME: such as "Deployment `web`".
_name() {
  local kind=${1%%/*}
  kind=${kind%.apps}
  case $kind in
    po | pod | pods) kind=pod ;;
    no | node | nodes) kind=node ;;
    ns | namespace | namespaces) kind=namespace ;;
    svc) kind=Service ;;
    deploy | deployments) kind=Deployment ;;
    cm | configmap) kind=ConfigMap ;;
    sa | serviceaccount) kind=ServiceAccount ;;
    pv | persistentvolume) kind=PersistentVolume ;;
    pvc | persistentvolumeclaim) kind=PersistentVolumeClaim ;;
    resourceclaim) kind=ResourceClaim ;;
    resourceclaimtemplate) kind=ResourceClaimTemplate ;;
    hpa) kind=HorizontalPodAutoscaler ;;
    pdb | poddisruptionbudget) kind=PodDisruptionBudget ;;
    crd | customresourcedefinition) kind=CustomResourceDefinition ;;
    quota | resourcequota) kind=ResourceQuota ;;
    csr) kind=CertificateSigningRequest ;;
    httproute) kind=HTTPRoute ;;
    netpol) kind=NetworkPolicy ;;
    sts) kind=StatefulSet ;;
    ds) kind=DaemonSet ;;
    sc) kind=StorageClass ;;
    volumesnapshot) kind=VolumeSnapshot ;;
    *.*) ;;
    *)
      local word
      for word in set job class policy role binding range slice webhook configuration admission grant snapshot content; do kind=${kind/$word/${word^}}; done
      kind=${kind^}
      ;;
  esac
  if [[ $1 == */* ]]; then echo "$kind \`${1#*/}\`"; else echo "The list of $1"; fi
}

# _namespace KUBECTL FLAGS
_namespace() {
  local pattern=' (-n|--namespace)[ =]([^ ]+)'
  if [[ " $*" =~ $pattern ]]; then echo "${BASH_REMATCH[2]}"; else echo default; fi
}

# Fails unless the check's errors show a problem with the API server itself.
_api_problem() {
  case $errors in
    *'Unable to connect to the server'*x509*) echo "kubectl does not accept the API server's certificate" ;;
    *'server localhost:8080 was refused'*) echo 'kubectl has no kubeconfig that names an API server' ;;
    *'pods/log'*) return 1 ;; # The kubelet's refusal, which the API server passes on.
    *'must be logged in'*) echo "The API server does not accept kubectl's credentials" ;;
    *'The connection to the server'* | *'Unable to connect to the server'* | *'(Timeout)'* | *'cluster unreachable'*)
      echo 'The API server does not answer' ;;
    *) return 1 ;;
  esac
}

# _absent [ENDING]: fails unless the check's errors name something that does not exist.
_absent() {
  local object='\(NotFound\): ([a-z0-9.]+) "([^"]+)" not found' type='have a resource type "([^"]+)"'
  local file="([^ :'\"]+)['\"]?: [Nn]o such file" kind
  if [[ $errors =~ $object ]]; then
    local name=${BASH_REMATCH[2]}
    kind=${BASH_REMATCH[1]%%.*}
    case $kind in *ies) kind=${kind%ies}y ;; *sses) kind=${kind%es} ;; *) kind=${kind%s} ;; esac
    echo "There is no $(_name "$kind/$name")${1-$(_yet)}"
  elif [[ $errors =~ $type ]]; then echo "The cluster has no resource type \`${BASH_REMATCH[1]}\`${1-$(_yet)}"
  elif [[ $errors =~ $file ]]; then echo "The file \`${BASH_REMATCH[1]}\` does not exist${1-$(_yet)}"
  else return 1; fi
}

# _request_problem SUBJECT TEXT: fails unless the text has an error of curl or wget.
_request_problem() {
  local status='(returned error: |HTTP/1\.[01] )([45][0-9][0-9])'
  case $2 in
    *'curl: (6)'* | *'bad address'* | *'Resolving timed out'*) echo "$1 fails, because the name does not resolve" ;;
    *'curl: (7)'* | *'Connection refused'*) echo "$1 is refused" ;;
    *'curl: (28)'* | *'download timed out'*) echo "$1 times out" ;;
    *'curl: (60)'*) echo "$1 fails, because the client does not accept the server's certificate" ;;
    *'curl: (35)'*) echo "$1 fails in the TLS handshake" ;;
    *'curl: (52)'* | *'curl: (56)'*) echo "$1 connects, but gets no response" ;;
    *) [[ $2 =~ $status ]] && echo "$1 gets the HTTP status ${BASH_REMATCH[2]}" ;;
  esac
}

# Fails if the check printed no error. An error that has no sentence here becomes a field, and nothing is printed.
_error() {
  _api_problem || _absent || _request_problem 'The request' "$errors" && return
  local line
  line=$(grep -Ev '^(command terminated|Defaulted container|Warning:|jq: |$)' <<< "$errors" | tail -1)
  case $line in
    '') return 1 ;;
    *'container not found'* | *'does not have a host assigned'* | *'is waiting to start'*)
      echo 'The container is not running' ;;
    *'executable file not found'*) echo 'The container lacks the program that the check runs in it' ;;
    *' denied request: '*) echo "An admission policy refuses it. The message is “${line#* denied request: }”" ;;
    *' is forbidden: '*) echo "The API server refuses it. The message is “${line#* is forbidden: }”" ;;
    *'Read-only file system'*) echo 'The file system is read-only' ;;
    *': Permission denied'*) echo 'The user does not have permission' ;;
    *'Operation not permitted'*) echo 'The kernel does not permit the operation' ;;
    *) _tell error "${line#[Ee]rror: }" ;;
  esac
}

_file() {
  if [ -d "$1" ]; then echo "\`$1\` is a directory"
  elif [ ! -e "$1" ]; then echo "The file \`$1\` does not exist$(_yet)"
  elif [ ! -s "$1" ]; then echo "The file \`$1\` is empty"
  else echo "The file \`$1\` holds $(_quote "$(head -c 200 "$1")")"; fi
}

# _failed COMMAND...: for a command that is no helper.
_failed() {
  case "$1 $2" in
    'test -'[efsrx] | '[ -'[efsrx]) _file "$3" ;;
    'test -d' | '[ -d') echo "There is no directory \`$3\`$(_yet)" ;;
    'grep '*) if (($# > 2)) && [ -f "${*: -1}" ]; then _file "${*: -1}"; else _error; fi ;;
    *) _error || { [[ " $* " == *' auth can-i '* ]] && echo 'The API server says that this is not allowed'; } ;;
  esac
}

# _unreadable OBJECT [KUBECTL FLAGS]
_unreadable() {
  [[ $1 == */* && $errors == *'(NotFound)'* ]] || { _error; return; }
  if [[ $1 == deploy*/* && -z ${_show_expected-} ]] && _get "pod/${1#*/}" -n "$(_namespace "${@:2}")" >/dev/null; then
    echo "There is no $(_name "$1")$(_yet), only a pod of that name. \`kubectl run\` makes a pod, and not a Deployment"
    return
  fi
  _get "${1%%/*}" -A --no-headers -o custom-columns=:.metadata.namespace,:.metadata.name |
    awk -v what="$(_name "$1")" -v name="${1#*/}" -v namespace="$(_namespace "${@:2}")" -v yet="$(_yet)" '
      function distance(a, b,  i, j, d, best) {
        for (i = 0; i <= length(a); i++) for (j = 0; j <= length(b); j++) {
          if (i == 0 || j == 0) { d[i, j] = i + j; continue }
          best = d[i - 1, j - 1] + (substr(a, i, 1) != substr(b, j, 1))
          if (d[i - 1, j] < best) best = d[i - 1, j] + 1
          if (d[i, j - 1] < best) best = d[i, j - 1] + 1
          if (i > 1 && j > 1 && substr(a, i - 1, 2) == substr(b, j, 1) substr(b, j - 1, 1) && d[i - 2, j - 2] < best)
            best = d[i - 2, j - 2] + 1
          d[i, j] = best
        }
        return d[length(a), length(b)]
      }
      BEGIN { limit = length(name) < 6 ? 1 : 2 }
      $2 == name { elsewhere = $1; next }
      $1 != namespace && $1 != "<none>" || what ~ /^node / { next }
      index($2, name "-") == 1 { similar = $2 }
      (length($2) - length(name)) ^ 2 <= limit ^ 2 && distance($2, name) <= limit { similar = $2 }
      END {
        place = elsewhere || namespace != "default" ? " in the namespace `" namespace "`" : ""
        other = elsewhere ? ", but there is one in `" elsewhere "`" : similar ? ", but there is one named `" similar "`" : yet
        print "There is no " what place other
      }'
}

# _fields JSONPATH: the last key of each path in it, such as "image" or "phase and volumeName".
_fields() {
  sed -E 's/\[\?\(@\.type=="([A-Za-z]+)"\)\]\.status/.\1/g; s/\[[^]]*\]//g; s/\\\./\x01/g; s/\}[^{]*\{/ /g
    s/[^ ]*\.//g; s/ /, /g; s/(.*), /\1 and /; s/\x01/./g' <<< "$1"
}

# _label JSONPATH: the name of one field. A key that says little by itself keeps the key before it.
_label() {
  local vague='(^|\.)([A-Za-z]+)(\[[^]]*\])?\.(name|cpu|memory|storage|path|port)$'
  if [[ $1 =~ $vague && ' spec metadata status ports ' != *" ${BASH_REMATCH[2]} "* ]]; then
    echo "${BASH_REMATCH[2]}.${BASH_REMATCH[4]}"
  else _fields "$1"; fi
}

# _has_value VALUE OBJECT JSONPATH [KUBECTL FLAGS]: gives each field of the path its own value.
_has_value() {
  local name paths=$3 path value=$1 text=''
  name=$(_name "$2")
  if [[ $2 != */* ]]; then
    if [ -z "${1// /}" ]; then echo "There are no such $2$(_yet)"
    else echo "The $2 here have $(_quote "$1") in \`$(_fields "$3")\`"; fi
    return
  fi
  [[ $name != Secret* || $3 != .data* || -z ${1// /} ]] || { echo "$name holds another value in \`$(_fields "$3")\`"; return; }
  while [ -n "$paths" ]; do
    path=${paths%%'} {'*}
    [ "$path" = "$3" ] || value=$(field "$2" "$path" "${@:4}")
    if [ "$path" = "$paths" ]; then paths=''; else paths=${paths#*'} {'}; fi
    if [ -z "$text" ]; then :; elif [ -n "$paths" ]; then text+=', '; else text+=' and '; fi
    value=$(_quote "$value") && value=${value:1:-1}
    if [ -z "$value" ]; then text+="no \`$(_label "$path")\`"; else text+="\`$(_label "$path"): $value\`"; fi
  done
  echo "${name^} has $text"
}

# _changed OBJECT JSONPATH [KUBECTL FLAGS]
_changed() {
  local name
  name=$(_name "$1")
  if [ "$2" = .metadata.uid ]; then echo "${name^} was deleted and created again"
  else echo "${name^} has changed since the start, in \`$(_fields "$2")\`"; fi
}

# _unsatisfied OBJECT FILTER [KUBECTL FLAGS]: shows the values that the filter names. A field that it needs and the object
# lacks would give a repair away, so only a page that shows diagnoses names it.
_unsatisfied() {
  local name
  name=$(_name "$1")
  _get "$1" -o json "${@:3}" | jq -r --arg name "${name^}" --arg kind "$1" --arg filter "$2" --arg yet "$(_yet)" \
    --arg names_missing "${ORRERY_DIAGNOSE-}" '
    def listed: if length > 1 then (.[:-1] | join(", ")) + " and " + last else first end;
    ["name", "type", "status", "key", "kind", "namespace"] as $vague
    | ([$filter | scan("\\.\"?([A-Za-z]\\w*)")[0]] - $vague) as $keys
    | (if .items then ["The \($kind) here", "have", "do"] else [$name, "has", "does"] end) as [$subject, $has, $does]
    | if .items == [] then "There are no \($kind) here\($yet)" else
        [(.items[]? // .) | select(.kind != "Secret") | del(.metadata.managedFields, .metadata.annotations)
          | if $filter | contains(".status") then . else del(.status) end
          | .. | objects | to_entries[] | select(.key | IN($keys[]))] as $fields
        | ([$fields[] | select(.value | type != "object" and (type != "array" or all(type == "string")))
          | "`\(.key): \(.value | if type == "array" then "[\(join(", "))]" else tostring end | .[:60] | gsub("`"; ""))`"]
          | unique | if length > 5 then [] end) as $values
        | (if $names_missing == "" or .items or .kind == "Secret" or ($filter | test("null|//|\\b(not|or|annotations|def)\\b"))
          then [] else [$filter | gsub("\"[^\"]*\""; "") | scan("\\.([A-Za-z]\\w*)")[0]] - $vague - [.. | objects | keys[]] end) as $missing
        | $values + [$missing[:1][] | "no `\(.)`"]
        | if length == 0 then "\($subject) \($does) not have what this check asks for\($yet)" else "\($subject) \($has) \(listed)" end
      end'
}

# For jq. `because` turns a message into the end of a sentence, and `status` does so with the status of a pod.
_because='
  def because: (capture("^(?<kind>configmap|secret) \"(?<name>[^\"]+)\" not found$")
      | ", because there is no \({configmap: "ConfigMap", secret: "Secret"}[.kind]) `\(.name)`") // ". The message is “\(.)”";'
_pod_status=$_because'
  def ended: if .reason == "OOMKilled" then "was killed for using too much memory"
    elif .reason == "StartError" then "cannot start its command" else "ended with exit code \(.exitCode)" end;
  def container($init): (.state.waiting.reason // "") as $reason | (.state.terminated // .lastState.terminated) as $last
    | if .state.running then (if $init then "is waiting for its init container `\(.name)`" else "is running, but is not ready" end)
      elif $reason | test("Image") then "uses the image `\(.image)`, which cannot be pulled"
      elif $reason | test("^CreateContainer") then "cannot start" + (.state.waiting.message | sub(" \\(pod: .*"; "") | because)
      elif $last then (if $init then "has an init container, `\(.name)`, that " else "" end) + ($last | ended)
      else empty end;
  def status: if .metadata.deletionTimestamp then "is being deleted"
    elif .spec.nodeName == null then "has not been given a node"
      + (first(.status.conditions[]? | select(.type == "PodScheduled") | .message) // ""
        | sub("\\.? (preemption:|no new claims|still not schedulable|not found$).*"; "") | if . == "" then . else because end)
    elif .status.reason then "has stopped (\(.status.reason))"
    else first((.status.initContainerStatuses[]? | select(.ready | not) | container(true)),
      (.status.containerStatuses[]? | select(.ready | not) | container(false)),
      (select(.status.phase == "Running") | "is not ready"), null) end;'

# _pods_status SUBJECT NAMESPACE KUBECTL ARGS...: that of the newest pod that is not ready. Nothing if all are ready.
_pods_status() {
  local pod status
  read -r pod status <<< "$(_get -n "$2" -o json "${@:3}" | jq -r "$_pod_status"'
    [if .items then .items[] | select(.metadata.deletionTimestamp == null) else . end
      | select(any(.status.conditions[]?; .type == "Ready" and .status == "True") | not)]
    | sort_by(.metadata.creationTimestamp) | reverse | map([.metadata.name, status])
    | (map(select(.[1])) + .)[0] // empty | "\(.[0]) \(.[1] // "")"')"
  [ -n "$pod" ] || return 0
  # Only an event tells of a volume that cannot be mounted.
  [ -n "$status" ] || status=$(_get events -n "$2" --field-selector "involvedObject.name=$pod,reason=FailedMount" \
    -o json | jq -r "$_because"'.items[-1].message // empty | "cannot mount a volume" + (sub("^MountVolume[^:]*: "; "") | because)')
  # The message stays until the kubelet tries again.
  local missing='there is no (ConfigMap|Secret) `(.+)`$'
  if [[ $status =~ $missing ]]; then
    local kind=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]}
    ! _get "${kind,,}/$name" -n "$2" >/dev/null || status="is waiting for the kubelet to try again. $kind \`$name\` exists now"
  fi
  echo "$1 ${status:-is still starting}"
}

# _not_ready OBJECT [KUBECTL FLAGS]
_not_ready() {
  local name
  name=$(_name "$1")
  if [[ $name == 'pod '* ]]; then
    _pods_status "${name^}" "$(_namespace "${@:2}")" "$1" | grep . || echo "${name^} was not ready a moment ago"
  else
    _get "$1" -o json "${@:2}" | jq -r --arg name "${name^}" '
      (first(.status.conditions[]? | select(.type == "Ready")) // {}) as $ready
      | if .kind == "Node" and $ready.status == "Unknown" then "\($name) has stopped reporting its status"
        elif $ready.status == "True" then "\($name) was not ready a moment ago"
        else "\($name) is not ready" + if $ready.message then ". The message is “\($ready.message)”" else "" end end'
  fi
}

# _not_rolled_out OBJECT COUNT [KUBECTL FLAGS]
_not_rolled_out() {
  local selector summary refusal
  { read -r selector && read -r summary && read -r refusal; } <<< "$(_get "$1" -o json "${@:3}" | jq -r --arg count "$2" \
    --arg expected "${_show_expected:+; expected $2}" '
    def replicas: "\(.) replica\(if . == 1 then "" else "s" end)";
    .spec.replicas as $wanted | (.status.readyReplicas // 0) as $ready | "\(.kind) `\(.metadata.name)`" as $name
    | (.spec.selector.matchLabels // {} | to_entries | map("\(.key)=\(.value)") | join(",")),
      if "\($wanted)" != $count then "\($name) is set to \($wanted | replicas)\($expected)."
      elif .status.observedGeneration != .metadata.generation then "Nothing has acted on the latest change to \($name)."
      elif .spec.paused then "The rollout of \($name) is paused."
      elif $ready >= $wanted then "The rollout of \($name) has not finished."
      else "\($name) has \($ready) of \($wanted | replicas) ready." end,
      first(.status.conditions[]? | select(.type == "ReplicaFailure") | .message)')"
  local status=''
  if [ -n "$refusal" ]; then status=$(_refusal_now "$refusal" "$1" "${@:3}")
  elif [ -n "$selector" ]; then status=$(_pods_status 'One of its pods' "$(_namespace "${@:3}")" pods -l "$selector"); fi
  echo "$summary${status:+ $status}"
}

# _refusal_now MESSAGE OBJECT [KUBECTL FLAGS]: a workload's condition keeps the last refusal until its controller tries
# again, which can take minutes. So a dry run asks the API server about a pod of the present template.
_refusal_now() {
  local answer
  # The dry run has other rights than the controller.
  if [[ $1 == *' cannot create resource '* ]]; then answer=$1
  elif answer=$(_get "$2" -o json "${@:3}" | jq '{apiVersion: "v1", kind: "Pod", spec: .spec.template.spec,
      metadata: (.spec.template.metadata + {namespace: .metadata.namespace, generateName: "\(.metadata.name)-"})}' |
    kubectl create --dry-run=server --request-timeout=1s -f - 2>&1); then
    echo 'The API server now accepts its pods, but the controller has not tried again since they were refused.'
    return
  fi
  [[ $answer == *' is forbidden: '* || $answer == *' denied '* ]] || answer=$1
  answer=${answer#* is forbidden: }
  echo "The API server refuses its new pods. The message is “${answer#*'"STDIN": '}”"
}

# _no_endpoints SERVICE [KUBECTL FLAGS]: fails if it has a ready one.
_no_endpoints() {
  local states
  _api_problem && return
  if ! errors=$(_get "service/$1" -o name "${@:2}" 2>&1); then
    _unreadable "service/$1" "${@:2}"
    return 0
  fi
  states=$(_get endpointslices -l "kubernetes.io/service-name=$1" "${@:2}" \
    -o 'jsonpath={.items[*].endpoints[*].conditions.ready}')
  case $states in
    *true*) return 1 ;;
    *false*) echo "Service \`$1\` has no ready endpoints, because none of its pods is ready" ;;
    *) echo "Service \`$1\` has no endpoints, so no pod gets its requests" ;;
  esac
}

# _no_response SERVICE PORT[/PATH] [KUBECTL FLAGS]
_no_response() {
  local port=${2%%/*} ports request=$errors
  ports=$(_get "service/$1" -o 'jsonpath={.spec.ports[*].port}' "${@:3}")
  if [[ -n $ports && " $ports " != *" $port "* ]]; then echo "Service \`$1\` has no port $port, only ${ports// /, }"
  else
    _no_endpoints "$1" "${@:3}" || _request_problem "A request to port $port of Service \`$1\`" "$request" ||
      echo "Service \`$1\` does not answer on port $port"
  fi
}

# _result SUBJECT OUTPUT: what a command printed. A request may print only its status, and where that redirects to.
_result() {
  local status='^ *([0-9]{3})( +(https?://[^ ]+))? *$'
  if [[ $1 != *[Rr]equest* ]]; then echo "$1 gives $(_quote "$2")"
  elif [[ ! $2 =~ $status ]]; then echo "$1 gets the response $(_quote "$2")"
  elif [ "${BASH_REMATCH[1]}" = 000 ]; then _request_problem "$1" "$errors" || echo "$1 gets no response"
  else echo "$1 gets the HTTP status ${BASH_REMATCH[1]}${BASH_REMATCH[3]:+, which redirects to \`${BASH_REMATCH[3]}\`}"; fi
}

# _subject COMMAND...: names a command that has no sentence of its own.
_subject() {
  local url='https?://[^ ]+'
  case " $* " in
    *' curl '* | *' wget '*) if [[ $* =~ $url ]]; then echo "A request for \`${BASH_REMATCH[0]}\`"; else echo 'The request'; fi ;;
    ' kubectl logs '*) echo 'Reading the log' ;;
    ' kubectl exec '*' -- '*) local line=$* && echo "In the container, \`${line#* -- }\`" ;;
    ' kubectl '* | ' helm '*) echo "\`$1 $2\`" ;;
    *) echo 'The command that checks this' ;;
  esac
}

# _printed COMMAND...: its output did not match.
_printed() {
  case $1 in
    field) _has_value "$output" "${@:2}" ;;
    responds) echo "Service \`$2\` answers with $(_quote "$output")" ;;
    *)
      if [[ $1 == cat && $# == 2 ]]; then _file "$2"
      elif [ -z "$output" ]; then _error || echo "$(_subject "$@") gives nothing$(_yet)"
      else _request_problem 'The request' "$output" || _result "$(_subject "$@")" "$output"; fi
      ;;
  esac
}

# _unwanted COMMAND...: it succeeded under `not`.
_unwanted() {
  local name
  case "$1 $2" in
    'equals '*) _has_value "${@:2}" ;;
    'satisfies '*) _unsatisfied "${@:2}" ;;
    'prints '*) echo "$(_subject "${@:3}") still gives $(_quote "$(grep -Eo -m1 -- "$2" <<< "$output" | head -1)")" ;;
    'responds '*) echo "Service \`$2\` answers on port ${3%%/*}" ;;
    'ready '*) name=$(_name "$2") && echo "${name^} is ready" ;;
    'happened '*) echo "The cluster's history shows that this was done" ;;
    'field '*/*) name=$(_name "$2") && echo "${name^} exists" ;;
    'kubectl get') [[ $3 == [a-z]*/* ]] && name=$(_name "$3") && echo "${name^} exists" ;;
    'test -'[efsd]) echo "\`$3\` exists" ;;
    *) [[ " $* " == *' auth can-i '* ]] && echo 'The API server says that this is allowed' ;;
  esac
}

# _reworded SENTENCE NOTE: for `saying`.
_reworded() {
  local sentence=$1 note=$2 object=()
  eval "set -- $note"
  _api_problem && return
  case $1 in
    _unreadable) eval "$note"; return ;;
    '' | _printed | _reworded)
      [[ $errors == *'(NotFound)'* || $errors == *'have a resource type'* ]] && _absent && return ;;
  esac
  [[ $sentence == *'\('* ]] || { _say "$sentence"; return; }
  [ "$1" = _unwanted ] && shift
  case $1 in
    _unsatisfied | satisfies | _changed) object=("$2" "${@:4}") ;;
    _has_value | _differs | equals) object=("$3" "${@:5}") ;;
    _not_ready) object=("${@:2}") ;;
    _not_rolled_out) object=("$2" "${@:4}") ;;
    _quantity) output=$2 ;;
  esac
  local words='def words: if type == "array" then map(select(. != null) | words) | join(", ") | if . == "" then "none" end
    elif type == "object" then to_entries | map("\(.key)=\(.value)") | words elif . == null or . == "" then "none"
    else tostring end;'
  if ((${#object[@]})); then _get -o json "${object[@]}" | jq -er "$words \"$sentence\""
  else jq -ner --arg text "${output:0:4000}" "$words \$text | \"$sentence\""; fi ||
    if [ -n "$note" ]; then eval "$note"; else _error; fi
}

_quantity() { if [ -n "$1" ]; then echo "The value is \`$1\`"; else echo 'No value is set'; fi; }

# _not_in_history LINES REGEX: the pattern is not among the lines after these.
_not_in_history() {
  if (($1 == 0)); then echo "The cluster's history does not show this yet"
  elif grep -Eq -- "$2" /opt/orrery/history; then echo "The cluster's history shows these steps in another order"
  else echo "The cluster's history shows only the first part of this"; fi
}

# _weak_probe PROBE SECONDS OBJECT [KUBECTL FLAGS]
_weak_probe() {
  local json
  json=$(_get "$3" -o json "${@:4}" 2>&1) || { errors=$json; _unreadable "${@:3}"; return; }
  jq -r --arg probe "$1" --argjson limit "$2" '.spec.template.spec.containers | length as $count | .[0][$probe]
    | ($probe | sub("Probe"; " probe")) as $name
    | if $count > 1 then "The pods have \($count) containers" elif . == null then "The container has no \($name)"
      elif .periodSeconds * .failureThreshold > $limit
      then "The \($name) takes \(.periodSeconds * .failureThreshold) seconds to notice a failure"
      else "The \($name) can pass while the server in the container is down" end' <<< "$json"
}

# _more_rights RIGHTS REGEX USER NAMESPACE
_more_rights() {
  local extra who=$3 kind=user
  [[ $who == system:serviceaccount:* ]] && who=${who##*:} kind=ServiceAccount
  extra=$(grep -Ev -- "^($2)\$" <<< "$1" | sort -u |
    awk 'NR <= 3 { printf "%s`%s`", (NR > 1 ? ", " : ""), $0 } END { if (NR > 3) printf " and %d more", NR - 3 }')
  echo "In the namespace \`$4\`, $kind \`$who\` has more rights than it should. It may also $extra"
}

# _with_expected NOTE...: after `show_expected`. Notes that could only guess at the condition give no sentence.
_with_expected() {
  case "$1 $2" in
    '_printed responds') echo "$("$@"); expected \"${_last_pattern//[$^]/}\"" ;;
    ' ' | '_printed '* | '_unsatisfied '* | '_unwanted '* | '_quantity '* | '_not_in_history '*) _api_problem ;;
    '_changed '*) _change "${@:2}" ;;
    *) "$@" ;;
  esac
}

# _nonconforming FAULT OBJECT [KUBECTL FLAGS]
_nonconforming() {
  local name='The cluster' fault=$1 part='^(has .*) in ((the|a) [a-zA-Z]+ [^;]+)(; expected .*)'
  if [[ $2 == */* ]]; then name=$(_name "$2")
  elif [[ $1 =~ $part ]]; then name=${BASH_REMATCH[2]} fault=${BASH_REMATCH[1]}${BASH_REMATCH[4]} # An item of the list.
  elif [[ " ${*:3} " == *' -n '* ]]; then name="The namespace \`$(_namespace "${@:3}")\`"; fi
  echo "${name^} $fault"
}

# _differs EXPECTED OBJECT JSONPATH [KUBECTL FLAGS]: of several fields, it names only the first that is wrong.
_differs() {
  local expected=$1 paths=$3 path=$3 word=$1 value name
  while [[ $paths == *'} {'* ]]; do
    path=${paths%%'} {'*} word=${expected%% *}
    equals "$word" "$2" "$path" "${@:4}" || break
    paths=${paths#*'} {'} expected=${expected#* }
    path=$paths word=$expected
  done
  value=$(field "$2" "$path" "${@:4}") name=$(_name "$2")
  if [ -z "$value" ]; then value="no $(_fields "$path")"; else value="$(_fields "$path") $(_quote "$value")"; fi
  if [ -z "$word" ]; then word=none; else word=$(_quote "$word"); fi
  echo "${name^} has $value; expected $word"
}

# _change OBJECT JSONPATH [KUBECTL FLAGS]: quotes the first part that differs from the start.
_change() {
  local name before now
  name=$(_name "$1") before=$(cat "$(remembered_file "$@")") now=$(_without_harmless "$@" || field "$@")
  name=${name^}
  if [[ $2 == .metadata.uid* && ${before%% *} != "${now%% *}" ]]; then
    echo "$name was deleted and created again; expected the original"
  elif [[ $2 == *.deletionTimestamp ]]; then echo "$name is being deleted$(_expecting 'it to stay')"
  elif [[ $2 == *.uid ]]; then echo "One of the ${1//,/ and } was added, deleted or replaced; expected the original ones"
  elif [[ $2 == *.generation || $name == Secret* ]]; then echo "${name/The list of/One of the} was edited; expected no change"
  else
    jq -nr --arg name "${name/The list of/One of the}" --arg before "$before" --arg now "$now" '
      def parts: gsub("\\\\n"; ",") | [splits(",|(?<=[]}]) ") | gsub("[]{}[\"\\\\]"; "") | select(. != "")];
      def quoted: "\"\(.[:3] | join(", ") | if length > 90 then .[:90] + "…" end)\"";
      ($before | parts) as $old | ($now | parts) as $new | ($new - $old) as $added | ($old - $new) as $lost
      | $name + if $added != [] and $lost != [] then " now has \($added | quoted); expected \($lost | quoted), as at the start"
        elif $added != [] then " has gained \($added | quoted); expected no change"
        elif $lost != [] then " has lost \($lost | quoted); expected no change"
        else " has changed since the start; expected no change" end'
  fi
}

# _why_failed SUBJECT: fails if the check printed no error.
_why_failed() {
  local reason
  _request_problem "$1" "$errors" && return
  case $errors in
    *'name may not be empty'* | *'or --filename must be specified'*) reason='there is no such pod' ;;
    *'is not valid for pod'*) reason='the pod has no such container' ;;
    *'(NotFound)'* | *'o such file'*) reason=$(_absent '') ;;
  esac
  [ -n "$reason" ] || reason=$(_error) || return
  ((${#reason} <= 220)) || { reason=${reason:0:221} && reason="${reason% *} …”"; }
  case $reason in
    '') echo "$1 fails." ;;
    The* | An*) echo "$1 fails, because ${reason,}" ;;
    *) echo "$1 fails, because $reason" ;;
  esac
}

_tool_error='^(wget|curl|[Ee]rror)[: ]'

# _outcome SUBJECT EXPECTED OUTPUT
_outcome() {
  local result
  [[ ! $3 =~ $_tool_error ]] || errors+=$3
  if [[ -n $3 && $errors != *"$3" ]]; then result=$(_result "$1" "$3")
  else result=$(_why_failed "$1") || result="$1 gives nothing"; fi
  echo "$result; expected $2"
}

# _failure SUBJECT OUTPUT
_failure() {
  [[ ! $2 =~ $_tool_error ]] || errors+=$2
  echo "$(_why_failed "$1" || echo "$1 fails")${_show_expected:+$(_expecting 'it to succeed')}"
}

# _untried SUBJECT
_untried() { _why_failed "$1" | sed -E 's/ fails([,.])/ could not be tried\1/' | grep . || echo "$1 could not be tried"; }

# _served SUBJECT OUTPUT
_served() { echo "$1 gets $(_quote "$2")${_show_expected:+$(_expecting 'it not to be served')}"; }

# _other_text SUBJECT EXPECTED TEXT [VERB]: of several lines, it quotes the first that is missing or extra.
_other_text() {
  jq -nr --arg subject "$1" --arg expected "$2" --arg text "${3:0:20000}" --arg verb "${4:-is}" '
    def quoted: "\"\(if length > 110 then .[:110] + "…" end)\"";
    ($expected | split("\n")) as $wanted | ($text | split("\n")) as $lines
    | $subject + if $text == "" then " is empty; expected \($wanted | join(", ") | quoted)"
      elif ($wanted + $lines | length) <= 2 then " \($verb) \($text | quoted); expected \($expected | quoted)"
      elif $wanted - $lines != [] then " lacks the expected line \(($wanted - $lines)[0] | quoted)"
      elif $lines - $wanted != [] then " has the line \(($lines - $wanted)[0] | quoted), which does not belong there"
      else " repeats or reorders lines; expected \($wanted | join(", ") | quoted)" end'
}

# _other_content FILE EXPECTED TEXT
_other_content() {
  if [[ -f $1 && -s $1 ]]; then _other_text "The file \`$1\`" "$2" "${3:-$(< "$1")}" holds
  else echo "$(_file "$1")$(_expecting "it to hold $(_quote "$2")")"; fi
}

# _access 'may [not]' EXPECTED USER VERB RESOURCE [FLAGS]
_access() {
  local who="The user \`$3\`" what="$4 $5" group='--as-group=([^ ]+)' part='--subresource=([^ ]+)'
  _api_problem && return
  [[ $3 != system:serviceaccount:* ]] || who="ServiceAccount \`${3##*:}\`"
  [[ ! $* =~ $group ]] || who="The group \`${BASH_REMATCH[1]}\`"
  [[ ! $* =~ $part ]] || what+="/${BASH_REMATCH[1]}"
  case " ${*:6} " in
    *' -A '*) what+=' in all namespaces' ;;
    *' -n '*) what+=" in the namespace \`$(_namespace "${@:6}")\`" ;;
  esac
  echo "$who $1 $what${_show_expected:+$(_expecting "that to be $2")}"
}

_present() {
  local name
  name=$(_name "$1")
  echo "${name^} exists${_show_expected:+$(_expecting 'it not to')}"
}
