. /opt/orrery/lesson.sh

running=$(kubectl get --raw /api/v1/nodes/node01/proxy/configz --request-timeout=3s 2>/dev/null | jq .kubeletconfig)

# in_force CONDITIONS [FILE CONDITIONS]: the running kubelet of node01 meets them. If not, says whether its file is wrong
# or only not loaded.
in_force() {
  local text json restart='run `systemctl restart kubelet` on `node01`'
  json_conforms '' "$1" "$running" && return
  text=$(timeout 10 ssh node01 cat /var/lib/kubelet/config.yaml)
  json=$(yq -o json . <<< "$text") ||
    found '`config.yaml` on `node01` is not valid YAML. Start each new line in the first column, and close each `{` with `}`' || return
  local twice=$(grep -Eo '^[a-zA-Z]+:' <<< "$text" | sort | uniq -d | head -1)
  [ -z "$twice" ] || found "\`config.yaml\` on \`node01\` has \`${twice%:}\` twice. Remove one of the lines, and $restart" || return
  json_conforms '`config.yaml` on `node01`' "(${2:-$1})"' + ". Edit that file after `ssh node01`, and restart the kubelet there"' "$json" || return
  [ -n "$running" ] || found 'The kubelet of `node01` does not answer. If that lasts, `journalctl -u kubelet | tail` on that node says why' || return
  found "\`config.yaml\` is right, but the kubelet still has its old settings. To load the file, $restart"
}

reserved() {
  in_force '.systemReserved | amount("`systemReserved.cpu`"; .cpu; "250m"; "250m"),
    amount("`systemReserved.memory`"; .memory; "256Mi"; "256Mi")'
}
memory_threshold() { in_force 'amount("`memory.available` in `evictionHard`"; .evictionHard."memory.available"; "200Mi"; "200Mi")'; }
