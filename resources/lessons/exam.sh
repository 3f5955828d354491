# Helpers for exam tasks, which judge a field by what it means and not by how it is written. Load them after lesson.sh.

_selectors='
  def meets($labels): all(.[]?; $labels[.key] as $value | any(.values[]?; . == $value) as $listed
    | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator]);
  def selects($labels): . != null and all(.matchLabels // {} | to_entries[]; $labels[.key] == .value)
    and (.matchExpressions | meets($labels));
  def in_block($block): def number: split(".") | reduce (.[] | tonumber) as $byte (0; . * 256 + $byte);
    ($block | split("/")) as [$base, $bits] | pow(2; 32 - ($bits | tonumber)) as $size
    | (number / $size | floor) == ($base | number / $size | floor);'

# More conditions for `conforms`. README.md lists them.
_conditions+=$_selectors'
  def selects_node($node): any(.nodeSelectorTerms[]?;
    (.matchExpressions | meets($node.labels)) and (.matchFields | meets({"metadata.name": $node.name})));
  def command_line: .command + .args | join(" ");
  def runs($image): accept("image"; .image; same($image) or (image_name | split(":")[0]) == $image; $image);
  def cron_field($low; $high; $names):
    def number: . as $word | ($names | index([$word])) as $place | if $place then $place + $low else tonumber end;
    [split(",")[] | split("/") as [$span, $step] | $span | split("-")
      | (if IN(.[0]; "*", "?") then [$low, $high] elif length == 1 and $step then [(.[0] | number), $high] else map(number) end)
      | range(first; last + 1; $step // "1" | tonumber)] | unique;
  # A Job starts when either of the two day fields matches, unless one of them is a star.
  def cron: [ascii_downcase | splits(" +") | select(. != "")] | [length, any(.[2], .[4]; IN("*", "?", "*/1")),
    (.[0] | cron_field(0; 59; [])), (.[1] | cron_field(0; 23; [])), (.[2] | cron_field(1; 31; [])),
    (.[3] | cron_field(1; 12; "jan feb mar apr may jun jul aug sep oct nov dec" | split(" "))),
    (.[4] | cron_field(0; 6; "sun mon tue wed thu fri sat" | split(" ")))];
  def scheduled($schedule): accept(.schedule; cron == ($schedule | cron); $schedule);'

# run_command DEPLOYMENT CONTAINER JSON FILTER [KUBECTL FLAGS]: runs the command of a probe or hook in one of the pods,
# after the jq filter has changed each of its words.
run_command() {
  local words
  eval "words=($(jq -r "map($4) | @sh" <<< "$3"))"
  timeout 15 kubectl exec "$(pods_of "$1" "${@:5}" | head -1)" -c "$2" "${@:5}" -- "${words[@]}"
}

# probe_tests PROBE DEPLOYMENT CONTAINER PORT 'TEST...' [KUBECTL FLAGS]: the probe makes one of the tests of the
# container's own port. A test is `tcp`, or the path of an HTTP request. A command is tried: it must succeed as it is,
# and fail for a closed port and for a missing page.
probe_tests() {
  local subject="The ${1%Probe} probe of $3" expected=${5/tcp/a TCP connection} container command
  expected=${expected// \// or /}
  container=$(field "deployment/$2" ".spec.template.spec.containers[?(@.name==\"$3\")]" "${@:6}") || return
  json_conforms "$subject" '.ports as $ports | .'"$1"' | must(.; "is missing; expected one"),
    (select(.exec == null) | ((.httpGet // .tcpSocket) | want("host"; .host; null), want("scheme"; .scheme // "HTTP"; "HTTP"),
        want("port"; .port as $port | ($ports | named($port).containerPort) // $port; '"$4"')),
      accept("the test"; if .httpGet then "/" + (.httpGet.path | ltrimstr("/") | sub("[?].*"; "")) else "tcp" end;
        IN("'"$5"'" | split(" ")[]); "'"$expected"'"))' "$container" || return
  command=$(jq -ce ".$1.exec.command" <<< "$container") || return 0
  succeeds "$subject" run_command "$2" "$3" "$command" . "${@:6}" || return
  ! run_command "$2" "$3" "$command" 'if test("\\b'"$4"'\\b") then gsub("\\b'"$4"'\\b"; "1")
      elif '"$4"' == 80 and ('"$command"' | join(" ") | test("\\b80\\b") | not) then gsub("localhost|127\\.0\\.0\\.1"; "localhost:1") else . end' "${@:6}" ||
    _misbehaved "$subject also passes if nothing listens on port $4" 'it to fail then' || return
  [[ $5 == /?* && $5 != *' '* ]] || return 0
  ! run_command "$2" "$3" "$command" 'gsub("'"$5"'\\b"; "/absent")' "${@:6}" ||
    _misbehaved "$subject also passes if the request for $5 fails" 'it to fail then'
}

# Real connections show that the asked-for traffic flows. They cannot try every port, or a pod that is added later, so
# the two helpers below evaluate the cluster's NetworkPolicies for peers that need not exist. A peer is an IP address,
# or NAMESPACE[,LABEL...]/[LABEL,...], as in `shop/app=web` and `later,team=ops/`. A port is `80` or `53/UDP`.
_traffic=$_selectors'
  def words: splits("\\s+") | select(. != "");
  def labels: [split(",")[] | split("=") | select(length == 2) | {(.[0]): .[1]}] | add // {};
  def span: split("/") as [$ports, $protocol] | $ports | split("-") | map(tonumber) | [$protocol // "TCP", first, last];
  .items as $items
  | def rules($type; $key): . as $pod | [$items[] | select(.kind == "NetworkPolicy" and .metadata.namespace == $pod.namespace).spec
      | select(any(.policyTypes[]; . == $type) and (.podSelector // {} | selects($pod.labels)))]
      | if length == 0 then [{}] else [.[][$key][]?] end;
    def peer: . as $text | if contains("/") then split("/") as [$space, $own] | ($space | split(",")[0]) as $name
        | {namespace: $name, labels: ($own | labels), ip: "10.244.0.250",
          shown: "a pod with \(if $own == "" then "no labels" else $own end) in \($space | sub(",(?<label>.*)"; " (\(.label))"))",
          namespaceLabels: ({"kubernetes.io/metadata.name": $name} + ($space | labels)
            + ([$items[] | select(.kind == "Namespace" and .metadata.name == $name).metadata.labels][0]))}
      else {ip: ., shown: .} end | . + {text: $text, egress: rules("Egress"; "egress"), ingress: rules("Ingress"; "ingress")};
    def admits($namespace; $peer): if .ipBlock then .ipBlock | (.cidr as $block | $peer.ip | in_block($block))
        and all(.except[]?; . as $block | $peer.ip | in_block($block) | not)
      else $peer.namespace != null and (.podSelector // {} | selects($peer.labels))
        and (if .namespaceSelector then .namespaceSelector | selects($peer.namespaceLabels) else $peer.namespace == $namespace end) end;
    # Of the peers, only the DNS pods name their ports.
    def spans($key; $namespace; $peer; $target): .[] | select(.[$key] | length == 0 or any(.[]; admits($namespace; $peer)))
      | if .ports | length == 0 then ["TCP", 1, 65535], ["UDP", 1, 65535] else .ports[]
        | (if .port | type != "string" then .port // 1 elif $target.labels["k8s-app"] == "kube-dns"
          then {dns: 53, "dns-tcp": 53, metrics: 9153}[.port] | values else empty end) as $low
        | [.protocol // "TCP", $low, .endPort // (if .port then $low else 65535 end)] end;
    def open($source; $target): [$source.egress | spans("to"; $source.namespace; $target; $target)] as $out
      | select($out | length > 0) | $target.ingress | spans("from"; $target.namespace; $source; $target) as $in | $out[]
      | select(.[0] == $in[0]) | [.[0], ([.[1], $in[1]] | max), ([.[2], $in[2]] | min)] | select(.[1] <= .[2]);
    def covers($span): .[0] == $span[0] and .[1] <= $span[1] and $span[2] <= .[2];
    def pairs: [$targets | words | peer] as $all | ($sources | words | peer) as $source | $all[]
      | select(.text != $source.text) | [$source, .];'

# _traffic_fault FILTER SOURCES TARGETS RULES EXPECTED
_traffic_fault() {
  local fault
  [ -n "${_policies-}" ] || _policies=$(kubectl get networkpolicies,namespaces -A -o json --request-timeout=3s) ||
    _note _unreadable networkpolicies -A || return
  fault=$(jq -r --arg sources "$2" --arg targets "$3" --arg rules "$4" "$_traffic first($1)" <<< "$_policies") ||
    found 'The NetworkPolicies cannot be evaluated' || return
  [ -z "$fault" ] || _misbehaved "$fault" "$5"
}

# allows_traffic 'SOURCE...' 'TARGET...' PORT...: each source may connect to each target on each port.
allows_traffic() {
  _traffic_fault 'pairs as [$source, $target] | [open($source; $target)] as $open | $rules | words | span as $span
    | select(any($open[]; covers($span)) | not)
    | "The policies keep \($source.shown) from \($span[0]) port \($span[1]) of \($target.shown)"' \
    "$1" "$2" "${*:3}" 'them to allow it'
}

# only_traffic 'SOURCE...' 'TARGET...' ['SOURCE TARGET PORT[-PORT]'...]: no source may connect to a target, except as
# listed. In the list, * stands for any peer.
only_traffic() {
  _traffic_fault '[$rules | split(";")[] | [words] | select(length == 3)] as $exceptions | pairs as [$source, $target]
    | open($source; $target) as $open
    | [$exceptions[] | select(IN(.[0]; "*", $source.text) and IN(.[1]; "*", $target.text)) | .[2] | span] as $allowed
    | select(any($allowed[]; covers($open)) | not)
    | (first($open[1, 2] | select(. as $port | any($allowed[]; covers([$open[0], $port, $port])) | not)) // $open[1] + 1) as $port
    | "The policies let \($source.shown) connect to \(if $open[1:] == [1, 65535] then "every \($open[0]) port"
      else "\($open[0]) port \($port)" end) of \($target.shown)"' \
    "$1" "$2" "$(printf '%s;' "${@:3}")" 'them to block that'
}
