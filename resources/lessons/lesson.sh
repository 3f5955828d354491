# Helpers for lesson scripts. Load them with: . /opt/orrery/lesson.sh

# check TEXT COMMAND...: one line of the checklist. The step passes only if every line does.
check() {
  local text=$1 _finding='' _remarks=''
  shift
  if _attempt "$@"; then echo "ok - $text"; else _unmet=1; echo "not ok - $text$_finding"; fi
  printf %s "$_remarks"
}

# guard TEXT COMMAND...: something that holds from the start and must stay so. Listed only when broken.
guard() {
  local text=$1 _finding='' _remarks='' _is_guard=1
  shift
  _attempt "$@" || echo "not ok - $text$_finding # guard"
  printf %s "$_remarks"
}

# remark SENTENCE COMMAND: within a check or guard, mentions a harmless change and the command that undoes it.
remark() { _remarks+="remark - $1 # undo: $2"$'\n'; }

# answer_when COMMAND...: shows the answer to the step's prediction once the command succeeds, before the step passes.
answer_when() { if "$@" >/dev/null 2>&1; then echo 'prediction - answered'; fi; }

# found SENTENCE: fails, and shows the sentence under the line that is being checked. Backticks mark names as code.
found() {
  _note _say "$*"
  return 1
}

# saying SENTENCE COMMAND...: if the command fails, shows this sentence instead of its own, unless an object is missing
# or the API server is down. \(FILTER) inserts a jq result from the object that it read, or from the text of `prints`.
saying() {
  local _sentence=$1
  shift
  _forget_all outer
  "$@" && return
  _note _reworded "$_sentence" "$(_noted)"
  return 1
}

# from_file FILE COMMAND...: for a step in which the learner edits and applies FILE. If the command fails, and the file
# was saved after the last write to the cluster, says why the cluster does not have it.
from_file() {
  local _refusal _unknown='unknown field "([^"]+)"'
  "${@:2}" && return
  [ ! -f "$1" ] || valid_yaml "$1" || return
  [ "$1" -nt /opt/orrery/history ] || return 1
  if _refusal=$(kubectl apply --dry-run=server --request-timeout=3s -f "$1" 2>&1); then
    kubectl diff -f "$1" || _unapplied "Your changes to \`$1\` are not in the cluster yet. Run \`kubectl apply -f $1\`"
  elif [[ $_refusal =~ $_unknown ]]; then
    found "\`$1\` has the unknown field \`${BASH_REMATCH[1]}\`. Check its spelling and its indentation"
  elif [[ $_refusal == *'error parsing'* ]]; then
    _unapplied "\`$1\` is not valid YAML. Indent with spaces, and start the fields of one object in the same column"
  elif [[ $_refusal == *' is invalid'* || $_refusal == *'cannot unmarshal'* ]]; then
    found "The API server refuses \`$1\`. \`kubectl apply -f $1\` shows the error, with a hint below it"
  fi
  return 1
}

# _unapplied SENTENCE: like `found`, for a file whose latest text the API server has not seen.
_unapplied() {
  _note _say_unapplied "$1"
  return 1
}

# valid_yaml FILE: if it does not parse, gives the parser's line and reason.
valid_yaml() {
  local _error _place='line ([0-9]+): (.*)' _advice='Indent with spaces, and start the fields of one object in the same column'
  _error=$(yq . "$1" 2>&1 >/dev/null) && return
  [[ $_error =~ $_place ]] || _unapplied "\`${1##*/}\` is not valid YAML. $_advice" || return
  _unapplied "\`${1##*/}\` is not valid YAML. The parser reports line ${BASH_REMATCH[1]}: \`${BASH_REMATCH[2]}\`. $_advice"
}

# valid_static_pod FILE: the manifest has none of the mistakes that editing it by hand tends to leave.
valid_static_pod() {
  local _name="\`${1##*/}\`" _line
  _line=$(grep -Enm1 '^ *--[a-z]' "$1" | cut -d: -f1)
  [ -z "$_line" ] || found "Line $_line of $_name has a flag without the dash of a list item. Start it with \`- --\`, like the other flags" || return
  _line=$(awk '/^[a-z]/ { ended = /^status: *\{\}/; next } ended && /^ *[^ #]/ { print NR; exit }' "$1")
  [ -z "$_line" ] || found "Line $_line of $_name is below \`status: {}\`, and so outside \`spec\`. Move your lines above \`status\`" || return
  valid_yaml "$1" && json_conforms "$_name" '
    (.spec.containers[].command[] | must(type == "string" and (contains(" - --") | not);
      "has \(tojson) as one item of `command`. Start each flag in the same column, and put no space after a colon")),
    ((.. | objects | keys[]) as $key | ("mountPath", "hostPath", "readOnly", "subPath", "volumeMounts", "name", "path", "type")
      | must(. == $key or ascii_downcase != ($key | ascii_downcase); "has the key `\($key)`. Write `\(.)`, with exactly these capital and small letters"))' \
    "$(yq -o json "$1")"
}

# A failing helper only notes which function of findings.sh can explain it. That runs if the whole line fails. The
# notes are files, because helpers run in subshells. _notes is set only while a line is checked.
_attempt() {
  local _notes=''
  # The limit keeps explanations from using up the time that later lines need.
  if [ -z "${ORRERY_EXPLAIN-}" ] || ((SECONDS > 52)) || ! { : > /run/orrery-check.errors; } 2>/dev/null; then
    "$@" >/dev/null 2>&1
    return
  fi
  local _result=0
  _notes=/run/orrery-check
  _forget_all
  if ! "$@" >/dev/null 2>>"$_notes.errors"; then
    _result=1
    _finding=$({ set +eu && . /opt/orrery/findings.sh && _explain "$@"; } 2>/dev/null </dev/null) || true
  fi
  _forget_all
  return $_result
}

# _note FUNCTION ARGS...: keeps the exit code of the command before it.
_note() {
  local _code=$?
  [ -z "${_notes-}" ] || printf '%q ' "$@" > "$_notes.note"
  return $_code
}
_noted() { [ -z "${_notes-}" ] || echo "$(< "$_notes.note")"; }
_forget() { [ -z "${_notes-}" ] || : > "$_notes.note" > "$_notes.errors"; }
_forget_all() { [ -z "${_notes-}" ] || : > "$_notes.note" > "$_notes.errors" > "$_notes.output"; }

# For an exam's review, the grader forgets the calls so far whenever a condition begins. Lessons do not pay for that.
# The calls of an `outer` condition count only if no helper begins another inside it.
if [ -n "${ORRERY_PICTURES-}" ]; then
  _forget() { [ -z "${_notes-}" ] || orrery-grade mark begin "$@" > "$_notes.note" > "$_notes.errors" || :; }
  _forget_all() { [ -z "${_notes-}" ] || { _forget "$@" > "$_notes.output"; echo "${#FUNCNAME[@]}" > "$_notes.depth"; }; }
fi

# _or_note FUNCTION ARGS...: like _note, but an earlier note of this helper is closer to the cause.
_or_note() {
  local _code=$?
  [ -n "${_notes-}" ] && [ ! -s "$_notes.note" ] || return $_code
  # If a helper inside this one has held, the calls are that one's.
  [ -z "${ORRERY_PICTURES-}" ] || [ "$(< "$_notes.depth")" = "${#FUNCNAME[@]}" ] || orrery-grade mark begin
  _note "$@"
  return $_code
}

# not COMMAND...
not() {
  [ -z "${ORRERY_PICTURES-}" ] || orrery-grade mark begin
  if "$@"; then
    _note _unwanted "$@"
    return 1
  fi
  _forget
  return 0
}

# prints REGEX COMMAND...: the command's stdout matches.
prints() {
  local pattern=$1
  shift
  _last_pattern=$pattern
  _forget_all
  if [ -z "${_notes-}" ]; then
    "$@" | grep -Eq -- "$pattern"
  else
    "$@" | tee -a "$_notes.output" | grep -Eq -- "$pattern" || _or_note _printed "$@"
  fi
}

# answered REGEX ADVICE: all of ~/answer matches, in any case. An accepted answer stays so, as a reboot changes addresses.
answered() {
  local answer accepted
  answer=$(tr -d '\r' < /root/answer | xargs)
  [ -n "$answer" ] || found 'There is no answer in ~/answer yet' || return
  accepted=$(remembered_file "$2" "$answer")
  [ -e "$accepted" ] || grep -Eiqx -- "($1)" <<< "$answer" || found "You answered ${answer:0:60}. $2" || return
  : > "$accepted"
}

# predicted REGEX ADVICE REASON: a checklist's last line. It judges ~/answer only when the checks before it pass, so
# that it does not give the result away. A right answer gets the reason.
predicted() {
  local answer text='Your prediction'
  answer=$({ tr -d '\r' < /root/answer | xargs; } 2>/dev/null)
  if [ -z "$answer" ]; then check "$text" found 'There is no answer in ~/answer yet'
  elif [ -n "${_unmet-}" ]; then check "$text" found "You answered ${answer:0:60}. Now try it"
  elif grep -Eiqx -- "($1)" <<< "$answer"; then echo "ok - Right. $3."
  else check "$text" found "You answered ${answer:0:60}, which is not what happened. $2, and answer again"; fi
}

# experiment STEP: starts a setup that is also the step's resume script. It releases all holds, and clears the last
# step's answer. If a later step has been set up, it ends the script, unless the learner has chosen Start over.
experiment() {
  local latest
  latest=$(cat /opt/orrery/experiment 2>/dev/null) || latest=0
  (($1 >= latest)) || [ -n "${ORRERY_START_OVER-}" ] || exit 0
  (($1 == latest)) || rm -f /root/answer
  echo "$1" > /opt/orrery/experiment
  orrery-debug release --all
}

# field OBJECT JSONPATH [KUBECTL FLAGS]
field() {
  _forget
  kubectl get "$1" -o "jsonpath={$2}" --request-timeout=3s "${@:3}" || _note _unreadable "$1" "${@:3}"
}

# For jq. `same(WANTED)` is `==`, except that a quantity with a unit and an image with a tag may be written in any way.
_values='
  def milli: tostring | capture("^(?<number>[0-9.]+([eE][-+]?[0-9]+)?)(?<unit>.*)") | (.number | tonumber) * 1000 * {"": 1, m: 1e-3,
    k: 1e3, M: 1e6, G: 1e9, T: 1e12, Ki: 1024, Mi: 1048576, Gi: 1073741824, Ti: 1099511627776}[.unit] | round;
  def image_name: sub("^((index\\.)?docker\\.io/)?(library/)?"; "") | rtrimstr(":latest");
  def same($wanted): . as $value | . == $wanted or any(try (
    if $wanted | type | IN("object", "array") then type == ($wanted | type) and keys == ($wanted | keys)
      and all(keys[]; . as $key | $value[$key] | same($wanted[$key]))
    elif $wanted | test("^[0-9.]+([mkMGT]|[KMGT]i)$") then milli == ($wanted | milli)
    else ($wanted | contains(":")) and image_name == ($wanted | image_name) end) catch false; .);'

# same_value WANTED TEXT: each word is the same, by that rule.
same_value() {
  [ "$1" = "$2" ] || jq -ne --arg wanted "$1" --arg text "$2" "$_values"' $text | split(" ") | same($wanted | split(" "))' >/dev/null
}

# equals VALUE OBJECT JSONPATH [KUBECTL FLAGS]: fields that hold images or quantities are compared by value.
equals() {
  local value
  value=$(field "${@:2}") || return
  [ "$value" != "$1" ] || return 0
  if [[ -n $value && $3 =~ image|cpu|memory|storage|sizeLimit ]] && same_value "$1" "$value"; then return 0; fi
  if [ -n "${_show_expected-}" ]; then _note _differs "$@"; else _note _has_value "$value" "${@:2}"; fi
  return 1
}

# ready OBJECT [KUBECTL FLAGS]: a pod or node is Ready.
ready() {
  local value
  value=$(field "$1" '.status.conditions[?(@.type=="Ready")].status' "${@:2}") &&
    { [ "$value" = True ] || _note _not_ready "$@"; }
}

# rolled_out OBJECT COUNT [KUBECTL FLAGS]: a Deployment or StatefulSet has COUNT replicas, all updated and ready.
rolled_out() {
  local generation value
  generation=$(field "$1" .metadata.generation "${@:3}") &&
    value=$(field "$1" \
      '.status.observedGeneration} {.status.replicas} {.status.updatedReplicas} {.status.readyReplicas' "${@:3}") &&
    { [ "$value" = "$generation $2 $2 $2" ] || _note _not_rolled_out "$@"; }
}

# responds SERVICE PORT[/PATH] [KUBECTL FLAGS]: prints the HTTP response of a Service's cluster IP.
responds() {
  local address
  address=$(field "service/$1" .spec.clusterIP "${@:3}") &&
    { curl -fsS -m 1 "http://$address:$2" || _note _no_response "$@"; }
}

# eventually COMMAND...: for setup and solutions; retries every 2 seconds, 150 times.
eventually() {
  local attempt
  for attempt in {1..150}; do
    if "$@" >/dev/null 2>&1; then return 0; fi
    sleep 2
  done
  echo "never succeeded: $*" >&2
  return 1
}

# satisfies OBJECT FILTER [KUBECTL FLAGS]: the jq filter is true of the object, or of the list if OBJECT is a kind.
satisfies() {
  local json
  _forget
  json=$(kubectl get "$1" -o json --request-timeout=3s "${@:3}") || _note _unreadable "$1" "${@:3}" || return
  jq -e "$_values $2" <<< "$json" || _note _unsatisfied "$@"
}

# remember OBJECT JSONPATH [KUBECTL FLAGS]: for setup. `unchanged`, with the same arguments, compares with that value,
# and overlooks changes that do no harm.
remember() {
  local file
  file=$(remembered_file "$@")
  field "$@" > "$file" || return
  [ "$2" = .metadata.uid ] || kubectl get "$1" -o json --request-timeout=3s "${@:3}" > "$file.json"
}
unchanged() {
  local before value
  before=$(cat "$(remembered_file "$@")") || true
  value=$(field "$@") || return
  [ "$value" = "$before" ] || { value=$(_without_harmless "$@") && [ "$value" = "$before" ]; } || _note _changed "$@"
}

# _without_harmless OBJECT JSONPATH [KUBECTL FLAGS]: prints the value that the field would have without harmless changes.
_without_harmless() {
  local earlier json
  earlier=$(remembered_file "$@").json
  [ -s "$earlier" ] && kubectl get "$1" -o json --request-timeout=3s "${@:3}" > /run/orrery-later.json &&
    json=$(orrery-grade restore "$earlier" /run/orrery-later.json "$2") || return
  # kubectl would split a list, so its items get another name.
  jq 'if .items then {apiVersion: "v1", kind: "Remembered", metadata: {name: "list"}, members: .items} end' <<< "$json" |
    kubectl patch --local -f - --type=merge -p '{}' -o "jsonpath={${2//.items\[/.members[}}"
}

# is_applied -f FILE|-k FOLDER: the cluster has what the manifests say. `kubectl diff` alone would refuse a harmless
# addition, once `kubectl edit` or `replace` has copied it into the last applied configuration.
is_applied() {
  local list='{items: (.items // [.])}' parts='[.items[] | del(.status) | .metadata |= {name, labels}] | sort' wanted live
  kubectl diff "$@" && return
  kubectl diff --server-side --force-conflicts --field-manager=orrery-check "$@" &&
    kubectl apply --dry-run=server -o json "$@" | jq -e "$list" > /run/orrery-earlier.json &&
    kubectl get -o json "$@" | jq -e "$list" > /run/orrery-later.json &&
    wanted=$(jq -eS "$parts" /run/orrery-earlier.json) &&
    live=$(orrery-grade restore /run/orrery-{earlier,later}.json '' | jq -eS "$parts") && [ "$wanted" = "$live" ] ||
    _unexpected "The cluster does not match the manifests. \`kubectl diff $*\` shows why" none
}

remembered_file() { echo "/opt/orrery/remembered-$(md5sum <<< "$*" | cut -c1-16)"; }

# happened REGEX...: lines of the cluster's history match, in this order. docs/lesson-format.md describes the lines.
happened() {
  local pattern found seen=0
  for pattern in "$@"; do
    found=$(tail -n "+$((seen + 1))" /opt/orrery/history | grep -Enm1 -- "$pattern")
    [ -n "$found" ] || _note _not_in_history "$seen" "$pattern" || return 1
    seen=$((seen + ${found%%:*}))
  done
}

# while_drained NODE REGEX: a matching line was recorded while NODE was cordoned, after a pod was evicted from it.
while_drained() {
  node=$1 pattern=$2 awk '
    $4 == "nodes" && $5 == ENVIRON["node"] && / spec\.unschedulable=/ { cordoned = / spec\.unschedulable=true/ }
    cordoned && $4 ~ /^pods(\/eviction)?$/ && $6 == "spec.nodeName=" ENVIRON["node"] { evicted = 1 }
    cordoned && evicted && $0 ~ ENVIRON["pattern"] { found = 1 }
    END { exit !found }' /opt/orrery/history || _note _say "This has not happened while \`$1\` was drained"
}

# kubelet_files_exist NODE: the files that its running kubelet was started with are still there for the next start.
kubelet_files_exist() {
  local file
  for file in $(timeout 10 ssh "$1" ps -eo args | grep '/kubelet ' | grep -Eo -- ' --(config|kubeconfig)[= ][^ ]+' | sed 's/.*[= ]//'); do
    timeout 10 ssh "$1" test -s "$file" || _unexpected "The kubelet of \`$1\` could not start again without \`$file\`" 'that file' || return
  done
}

# forget_history: for the end of a setup whose own commands must not count.
forget_history() { : > /opt/orrery/history; }

# backs DEPLOYMENT SERVICE [KUBECTL FLAGS]: the Service has ready endpoints, and each is a pod of the Deployment.
backs() {
  local pods owners
  _forget
  pods=$(kubectl get endpointslices -l "kubernetes.io/service-name=$2" --request-timeout=3s "${@:3}" \
    -o 'jsonpath={range .items[*].endpoints[?(@.conditions.ready==true)]}pod/{.targetRef.name} {end}')
  [ -n "$pods" ] || _note _no_endpoints "${@:2}" || return 1
  owners=$(kubectl get $pods --no-headers -o 'custom-columns=:.metadata.ownerReferences[0].name' "${@:3}") &&
    not grep -Evq -- "^$1-[a-z0-9]+\$" <<< "$owners" ||
    _note _say "Service \`$2\` sends requests to something other than the pods of Deployment \`$1\`"
}

# serves REGEX SERVICE PORT[/PATH] DEPLOYMENT [KUBECTL FLAGS]: the response matches, and comes from that Deployment.
serves() { prints "$1" responds "$2" "$3" "${@:5}" && backs "$4" "$2" "${@:5}"; }

# between LOW HIGH VALUE: compares quantities, such as 64Mi, 0.5G or 100m. Both ends are allowed.
between() {
  printf '%s\n' "$@" | awk '
    { unit = 1 } /m$/ { unit = 1e-3 } /k$/ { unit = 1e3 } /M$/ { unit = 1e6 } /G$/ { unit = 1e9 } /T$/ { unit = 1e12 }
    /Ki$/ { unit = 2^10 } /Mi$/ { unit = 2^20 } /Gi$/ { unit = 2^30 } /Ti$/ { unit = 2^40 } /[PE]i?$/ { unit = 1e15 }
    /^[0-9.]/ { value[++count] = int($0 * unit * 1000 + 0.5) }
    END { exit !(count == 3 && value[1] <= value[3] && value[3] <= value[2]) }' || _note _quantity "${3-}"
}

# mounted_claim PATH OBJECT [KUBECTL FLAGS]: prints the claim that a workload's first container mounts at PATH.
mounted_claim() {
  local json
  json=$(field "$2" .spec.template.spec "${@:3}") && jq -er --arg path "${1%/}" '
    first(.containers[0].volumeMounts[]? | select(.mountPath | rtrimstr("/") == $path) | .name) as $name
    | .volumes[] | select(.name == $name) | .persistentVolumeClaim.claimName // empty' <<< "$json" ||
    _or_note _say "No PersistentVolumeClaim is mounted at \`$1\`"
}

# probes_server PROBE SECONDS OBJECT [KUBECTL FLAGS]: a workload has one container, whose PROBE connects to it and
# reports a failure within SECONDS. A second container could answer the probe in the server's place.
probes_server() {
  local json command
  json=$(field "$3" .spec.template.spec "${@:4}") && command=$(jq -er --arg probe "$1" --argjson limit "$2" '
    .hostNetwork as $onNode | .containers | select(length == 1) | .[0][$probe] | values
    | select(.periodSeconds * .failureThreshold <= $limit and ($onNode or (.httpGet // .tcpSocket).host == null))
    | .exec.command // [] | if join(" ") | test("^$|^((/bin/)?(ba)?sh -c )?(curl|wget) [^;|&]*$") then ""
      elif (.[0] | test("(^|/)(ba|da|a)?sh$")) and (.[1] // "" | test("^-[a-z]*c$"))
      then (if .[1] | contains("e") then "set -e; " else "" end) + .[2] else @sh end' <<< "$json") &&
    { [ -z "$command" ] || _fails_without_server "$command" "${@:3}"; } || _note _weak_probe "$@"
}

# _fails_without_server SCRIPT OBJECT [KUBECTL FLAGS]: runs a probe's script in its container, with clients that cannot
# connect. The server itself keeps running, because a check must not change the cluster.
_fails_without_server() {
  local script clients='curl() { return 7; }; wget() { return 4; }; nc() { return 1; }
    timeout() { until case $1 in [0-9]*) ;; *) false ;; esac; do shift; done; shift; "$@"; }'
  script=$(sed -E 's#(/usr)?/bin/(curl|wget|nc|timeout)#\2#g; s#(/dev/tcp/[^/]+)/[0-9]+#\1/1#g
    s#(^|[ ;])exec (curl|wget|nc|timeout) #\1\2 #g' <<< "$1")
  [[ $script =~ curl|wget|nc|/dev/tcp/ ]] || return 1
  [ "$(kubectl exec "$2" "${@:3}" -- sh -c "$clients"'
    (eval "$0") >/dev/null 2>&1; [ $? = 0 ] || echo failed' "$script")" = failed ]
}

# probe_passes PROBE POD [KUBECTL FLAGS]: runs that probe of the pod's first container once, as the kubelet would.
probe_passes() {
  local json probe subject="The ${1%Probe} probe of pod \`$2\`"
  json=$(kubectl get "pod/$2" -o json --request-timeout=3s "${@:3}") || _note _unreadable "pod/$2" "${@:3}" || return
  probe=$(jq -er --arg probe "$1" '.status.podIP as $address | .spec.containers[0] | . as $container | .[$probe] | values
    | def target: "\(.host // $address):\(.port as $port | first($container.ports[]? | select(.name == $port).containerPort) // $port)";
    if .exec then ["-c", $container.name, "--"] + .exec.command
    elif .httpGet then .httpGet | ["curl", "-fksS", "-m", "1", "-o", "/dev/null", (.httpHeaders[]? | "-H", "\(.name): \(.value)"),
      "\(.scheme | ascii_downcase)://\(target)/\(.path // "" | ltrimstr("/"))"]
    else ["nc", "-z", "-w", "1", (.tcpSocket // .grpc | target | split(":")[])] end | @sh' <<< "$json") ||
    _unexpected "Pod \`$2\` has no ${1%Probe} probe" one || return
  eval "probe=($probe)"
  [ "${probe[0]}" != -c ] || probe=(kubectl exec "$2" "${@:3}" "${probe[@]}")
  _forget_all
  "${probe[@]}" || _note _failure "$subject" ''
}

# only_rights REGEX USER NAMESPACE: each right of the user there, as "VERB RESOURCE[.GROUP][/SUBRESOURCE]", matches.
# What every authenticated user may do does not count.
only_rights() {
  local rules rights
  _forget
  rules=$(kubectl auth can-i --list --no-headers --as="$2" -n "$3" --request-timeout=3s) || return 1
  rights=$(awk '/^[^ ]/ && !/^(selfsubject|clustertrustbundles)/ {
    resource = $1; sub(/.*\[/, ""); sub(/\].*/, "")
    for (i = 1; i <= NF; i++) print $i, resource
  }' <<< "$rules")
  [ -z "$rights" ] || not grep -Evq -- "^($1)\$" <<< "$rights" || _note _more_rights "$rights" "$@"
}

# pods_of DEPLOYMENT [KUBECTL FLAGS]: prints the names of its pods that are not terminating. It follows owner
# references, so a pod with the same labels does not count.
pods_of() {
  local columns=:.kind,:.metadata.name,:.metadata.ownerReferences[0].name,:.metadata.deletionTimestamp
  kubectl get replicasets,pods --no-headers -o "custom-columns=$columns" --request-timeout=3s "${@:2}" |
    awk -v name="$1" '$1 == "ReplicaSet" && $3 == name { sets[$2] = 1 }
      $1 == "Pod" && ($3 in sets) && $4 == "<none>" { print $2 }' | sort
}

# endpoints_of SERVICE [KUBECTL FLAGS]: prints the names of the ready pods behind it, sorted like those of pods_of.
# An endpoint that is no pod is an empty line.
endpoints_of() {
  kubectl get endpointslices -l "kubernetes.io/service-name=$1" --request-timeout=3s "${@:2}" \
    -o 'jsonpath={range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{"\n"}{end}' | sort -u
}

# selector_of OBJECT [JQ PATH] [KUBECTL FLAGS]: prints a label selector, by default .spec.selector, in the form that
# -l takes. Fails if it is missing or empty.
selector_of() {
  local json
  json=$(kubectl get "$1" -o json --request-timeout=3s "${@:3}") && jq -er "${2:-.spec.selector}"'
    | [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"), (.matchExpressions[]?
      | if .operator == "Exists" then .key elif .operator == "DoesNotExist" then "!" + .key
        else "\(.key) \(.operator | ascii_downcase) (\(.values | join(",")))" end)]
    | select(length > 0) | join(",")' <<< "$json"
}

# The helpers below say what was expected too. That suits an exam's review, but would give a repair away.

# show_expected: makes the helpers above do the same. A failure that the script has not worded gets no sentence, since
# the last error of a compound command often belongs to a part that was right.
show_expected() { _show_expected=1; }

# Each condition yields nothing if it holds, and otherwise the end of a sentence. README.md lists them.
_conditions=$_values'
  def pod: .spec.template.spec;
  def main: pod.containers[0];
  def one(f): [try f catch null][0];
  def named($name): one(.[] | select(.name == $name));
  def mounted($path): one(.volumes as $volumes | .containers[0].volumeMounts[]
    | select(.mountPath | rtrimstr("/") == $path) | . + (.name as $name | $volumes | named($name)));
  def shown: if IN(null, [], {}, "") then "none" elif type == "array" then map(shown) | join(", ")
    elif type == "object" then "{" + (to_entries | map("\(.key): \(.value | shown)") | join(", ")) + "}" else tojson end;
  def label_of(f): one(path(f) | map(strings)
    | if last | IN("name", "type", "path", "port", "cpu", "memory", "storage") then .[-2:] else .[-1:] end
    | . - ["spec"] | join("."));
  def must(test; sentence): if one(test) then empty else sentence end;
  def accept(what; f; test; expected): one(f) as $value | must($value | test;
    if $value | IN(null, [], {}, "") then "has no \(what | sub("^(a|the) "; "") | sub(",? (at|for|from|in|named|numbering|of|on|to)$"; ""))"
    else "has \(what) \($value | shown | if length > 130 then .[:130] + "…" end)" end + "; expected \(expected)");
  def accept(f; test; expected): accept(label_of(f); f; test; expected);
  def want(what; f; $value): accept(what; f; same($value); $value | shown);
  def want(f; $value): want(label_of(f); f; $value);
  def amount(what; f; $low; $high): accept(what; f; milli | . >= ($low | milli) and . <= ($high | milli);
    if $low == $high then $low else "\($low) to \($high)" end);
  def amount(f; $value): amount(label_of(f); f; $value; $value);
  def within($part; conditions): conditions | sub("; expected"; " in \($part); expected");'

# conforms OBJECT CONDITIONS [KUBECTL FLAGS]: the object, or the list if OBJECT is a kind, meets each condition.
conforms() {
  local _json _fault
  _forget
  _json=$(kubectl get "$1" -o json --request-timeout=3s "${@:3}") || _note _unreadable "$1" "${@:3}" || return
  _fault=$(_first_fault "$2" <<< "$_json")
  [ -z "$_fault" ] || _note _nonconforming "$_fault" "$1" "${@:3}"
}

# json_conforms SUBJECT CONDITIONS JSON: the same for a JSON text.
json_conforms() {
  local _fault='is missing or cannot be read'
  [[ -z $3 || $3 == null ]] || _fault=$(_first_fault "$2" <<< "$3")
  [ -z "$_fault" ] || found "$1 $_fault"
}

_first_fault() { jq -r "$_conditions first($1)" || echo 'does not have the expected structure'; }

# yields SUBJECT LINE COMMAND...: the command prints this line. SUBJECT starts the sentence, as in "A request for /".
yields() {
  local _output
  _forget_all
  _output=$("${@:3}")
  grep -Fxq -- "$2" <<< "$_output" || _or_note _outcome "$1" "\"$2\"" "${_output:0:2000}"
}

# yields_match SUBJECT REGEX EXPECTED COMMAND...: its output matches. EXPECTED is the pattern in words.
yields_match() {
  local _output
  _forget_all
  _output=$("${@:4}")
  grep -Eq -- "$2" <<< "$_output" || _or_note _outcome "$1" "$3" "${_output:0:2000}"
}

# times_out SUBJECT COMMAND...: a wget, whose errors the command prints on stdout, is blocked.
times_out() { yields_match "$1" 'timed out' 'a policy to block it' "${@:2}"; }

# succeeds SUBJECT COMMAND...
succeeds() {
  local _output
  _forget_all
  _output=$("${@:2}") || _or_note _failure "$1" "${_output:0:2000}"
}

# same_text SUBJECT EXPECTED TEXT
same_text() { [ "$2" = "$3" ] || _note _other_text "$@"; }

# file_holds FILE EXPECTED TEXT: TEXT, which the script has taken from the file, is as expected.
file_holds() { [ "$2" = "$3" ] || _note _other_content "$@"; }

# allowed|forbidden USER VERB RESOURCE [FLAGS OF kubectl auth can-i]
allowed() { _can "$@" || _note _access 'may not' allowed "$@"; }
forbidden() { ! _can "$@" || _note _access may forbidden "$@"; }
_can() { _forget && kubectl auth can-i --request-timeout=3s --as "$@"; }

# absent OBJECT [KUBECTL FLAGS]
absent() { not kubectl get "$@" || _note _present "$1"; }

# intact CHECKSUMS: the files that md5sum or sha256sum has listed there are unchanged. After `keep_originals CHECKSUMS`
# in the setup, a change to the comments or layout of YAML or a script is only a remark.
intact() {
  local _tool=md5sum _report _file _original _was _is
  ! grep -Eq '^[0-9a-f]{64}' "$1" || _tool=sha256sum
  _report=$($_tool -c "$1") && return
  while read -r _file; do
    _original=$(remembered_file "$_file")
    _was=$(_meaning "$_file" "$_original") && _is=$(_meaning "$_file" "$_file") && [ "$_was" = "$_is" ] ||
      found "The file \`$_file\` was changed or removed; expected no change" || return
    remark "The comments or layout of $_file have changed." "cat $_original > $(printf %q "$(realpath "$_file")")"
  done <<< "$(sed -n 's/: FAILED.*//p' <<< "$_report")"
}

keep_originals() {
  local _sum _file
  while read -r _sum _file; do cp "$_file" "$(remembered_file "$_file")" || return; done < "$1"
}

# _meaning NAME FILE: prints the content without comments and layout. Fails for other formats.
_meaning() {
  local _json
  case $1 in
    *.yaml | *.yml | *.json) _json=$(yq -p yaml -o json . "$2") && jq -S . <<< "$_json" ;;
    *.sh | *Dockerfile) sed -E '/^[[:space:]]*(#([^!].*)?)?$/d' "$2" ;;
    *) return 1 ;;
  esac
}

# Negative cases: what an answer must not serve, resolve or allow. Each fails if it could not make its attempt.

# _unexpected SENTENCE EXPECTED
_unexpected() { found "$1${_show_expected:+; expected $2}"; }

# _misbehaved SENTENCE [CLAUSE]: like `found`, for a check that expects a behaviour and not a value.
_misbehaved() {
  _note _say_behaviour "$@"
  return 1
}

# _got_through SENTENCE EXPECTED: the same, for a call that should have failed.
_got_through() {
  _note _unwanted_call "$1${_show_expected:+; expected $2}"
  return 1
}

# _try SUBJECT COMMAND...: sets _output, _errors and _status. Fails if kubectl or the shell could not start the command.
_try() {
  local unstarted='Error from server|(^|'$'\n'')error: |connection to the server|connect to the server|(command|executable file) not found'
  _forget_all
  _status=0
  _output=$("${@:2}" 2>/run/orrery-try) || _status=$?
  _errors=$(< /run/orrery-try)
  [[ $_errors$_output =~ $unstarted ]] && ((_status != 0)) || return 0
  echo "$_errors$_output" >&2
  _note _untried "$1"
  return 1
}

# similar_names NAME: prints the names that a wildcard, a suffix or a catch-all for NAME would match too.
similar_names() {
  printf '%s\n' "other.$1" "other-$1" "$1.other.test" unrelated.test
  [[ $1 != *.* ]] || printf '%s\n' "other.${1#*.}"
}

# not_served SUBJECT REGEX COMMAND...: the response does not match. An error status or no connection is fine.
not_served() {
  local _output _errors _status _line
  _try "$1" "${@:3}" || return
  ! _line=$(grep -E -m1 -- "$2" <<< "$_output") || _note _served "$1" "$_line"
}

# not_served_over_http REGEX ADDRESS HOST[/PATH] [CURL FLAGS]: plain HTTP does not give the page. A redirect is fine.
not_served_over_http() {
  not_served "A plain HTTP request for $3" "$1" curl -s -m 1 --resolve "${3%%/*}:80:$2" "http://$3" "${@:4}"
}

# no_other_hosts REGEX ADDRESS HOST[/PATH] [CURL FLAGS]: no similar host gets the page, over HTTP or HTTPS.
no_other_hosts() {
  local host=${3%%/*} other
  for other in $(similar_names "$host"); do
    not_served "A request for $other${3#"$host"}" "$1" curl -sk -m 1 --resolve "$other:80:$2" --resolve "$other:443:$2" \
      "${@:4}" "http://$other${3#"$host"}" "https://$other${3#"$host"}" || return
  done
}

# not_resolved NAME...: no ready server of the cluster's DNS gives one of them an address.
not_resolved() {
  local servers server name answer
  servers=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
    -n kube-system -l kubernetes.io/service-name=kube-dns) || return
  [ -n "$servers" ] || _unexpected 'No DNS server is ready' one || return
  for server in $servers; do
    for name in "$@"; do
      answer=$(dig +short +time=1 +tries=1 "@$server" "$name" | grep -Em1 '^[0-9.]+$') || continue
      _got_through "\`$name\` resolves to $answer" 'no address'
      return
    done
  done
}

# no_other_names NAME: no similar name resolves.
no_other_names() { not_resolved $(similar_names "$1"); }

# served_certificate ADDRESS:PORT HOST: prints the certificate that the server presents for HOST.
served_certificate() {
  timeout 2 openssl s_client -connect "$1" -servername "$2" < /dev/null 2>/dev/null | openssl x509 2>/dev/null ||
    _unexpected "Port ${1##*:} presents no certificate for \`$2\`" one
}

# certificate_only_for 'NAME...' PEM: the certificate has no other subject alternative name, and no wildcard.
certificate_only_for() {
  local text name
  text=$(openssl x509 -noout -text <<< "$2") || _unexpected 'The certificate is missing or cannot be read' one || return
  while read -r name; do
    [[ -z $name || " $1 " == *" $name "* ]] || _unexpected "The certificate is also valid for \`$name\`" "only ${1// /, }" || return
  done <<< "$(grep -Eo '(DNS|IP Address):[^, ]+' <<< "$text" | cut -d: -f2-)"
}

# only_accounts 'USER...' NAMESPACE: the Ingresses there accept no other user's password. Passwords cannot be guessed,
# so this reads the Secrets that the controller reads.
only_accounts() {
  local json secret type users user
  json=$(kubectl get ingresses -n "$2" -o json --request-timeout=3s) || _note _unreadable ingresses -n "$2" || return
  while read -r secret type; do
    [ -n "$secret" ] || continue
    [[ $secret == */* ]] || secret=$2/$secret
    users=$(kubectl get secret "${secret#*/}" -n "${secret%/*}" -o json --request-timeout=3s | jq -r --arg type "$type" '
      .data // {} | if $type == "auth-map" then keys[] else .auth // "" | @base64d | split("\n")[]
        | select(test("^[^#].*:")) | split(":")[0] end')
    for user in $users; do
      [[ " $1 " == *" $user "* ]] || _unexpected "The user \`$user\` can log in too" "only ${1// /, }" || return
    done
  done <<< "$(jq -r '.items[].metadata.annotations // {} | with_entries(.key |= ltrimstr("nginx.ingress.kubernetes.io/"))
    | select(."auth-type" and ."auth-secret") | "\(."auth-secret") \(."auth-secret-type" // "")"' <<< "$json")"
}

# others_forbidden NAMESPACE VERB RESOURCE [FLAGS OF kubectl auth can-i]: neither an unrelated user nor an unrelated
# ServiceAccount of the namespace may do it there, as they could after a binding to a group.
others_forbidden() {
  _denied another-user "${@:2}" -n "$1" && _denied "system:serviceaccount:$1:another-account" "${@:2}" -n "$1"
}

# forbidden_elsewhere USER VERB RESOURCE [FLAGS OF kubectl auth can-i]: the user may not do it in an unrelated
# namespace, as they could after a ClusterRoleBinding.
forbidden_elsewhere() { _denied "$@" -n another-namespace; }

_denied() {
  local _output _errors _status
  _try 'The access review' kubectl auth can-i --request-timeout=3s --as "$@" || return
  ((_status != 0)) || { _note _access may forbidden "$@"; return 1; }
}

# no_connection SUBJECT COMMAND...: a curl, wget or nc, which may run in a pod, is refused or times out. An HTTP or TLS
# error means that it connected.
no_connection() {
  local _output _errors _status connected='HTTP/[0-9]|returned error|curl: \((35|52|56|60)\)' unknown='bad address|curl: \(6\)'
  _try "$1" "${@:2}" || return
  [[ ! $_errors$_output =~ $unknown ]] || _misbehaved "$1 could not be tried, because the name does not resolve" "${_show_expected:+it to resolve}" || return
  ((_status != 0 && _status != 22)) && [[ ! $_errors$_output =~ $connected ]] || _got_through "$1 connects" 'no connection'
}

# only_ports 'PORT...' SERVICE [KUBECTL FLAGS]: the Service has no other port. List its node ports too, or `nodePort`
# for any.
only_ports() {
  local ports port
  ports=$(field "service/$2" '.spec.ports[*].port}/{.spec.ports[*].nodePort' "${@:3}") || return
  for port in ${ports%/*}; do
    [[ " $1 " == *" $port "* ]] || _unexpected "Service \`$2\` also has port $port" "only ${1// /, }" || return
  done
  for port in ${ports#*/}; do
    [[ " $1 " == *" $port "* || $1 == *nodePort* ]] || _misbehaved "Service \`$2\` is open on port $port of every node" "${_show_expected:+that port to be closed}" || return
  done
}
