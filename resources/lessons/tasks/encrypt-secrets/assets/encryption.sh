. /opt/orrery/lesson.sh
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml

manifest_is_valid() { valid_static_pod $manifest; }

# flag NAME: prints its value in the manifest.
flag() { yq -o json $manifest | jq -r --arg flag "$1=" '[.spec.containers[0].command[] | select(startswith($flag))] | last // "" | ltrimstr($flag)'; }

# is_up: the API server answers. If it does not, its last container may say why.
is_up() {
  kubectl get --raw /version --request-timeout=2s && return
  manifest_is_valid || return
  local log unknown='unknown flag: (--[a-z-]+)' missing='open ([^ :]+): no such file'
  log=$(crictl logs --tail=5 "$(crictl ps -aq --name kube-apiserver | head -1)" 2>&1)
  [[ ! $log =~ $unknown ]] || found "The API server does not know the flag \`${BASH_REMATCH[1]}\`. Correct it in \`kube-apiserver.yaml\`, and wait" || return
  [[ ! $log =~ $missing ]] || found "The API server cannot start, because it finds no file \`${BASH_REMATCH[1]}\`. Correct or remove its flag in \`kube-apiserver.yaml\`, and wait" || return
  found 'The API server does not answer. A restart takes up to a minute. If it stays down, find its container with `crictl ps -a`, and read `crictl logs ID`'
}

# has_flag NAME VALUE
has_flag() {
  manifest_is_valid || return
  local value=$(flag "$1")
  # A misspelt flag stops the API server, whose log names it.
  [ -n "$value" ] || is_up || return
  [ -n "$value" ] || found "\`kube-apiserver.yaml\` has no flag \`$1\` yet. Add it under \`command\`, and save" || return
  [ "$value" = "$2" ] || found "\`$1\` is \`$value\`. Change it to \`$2\`, and save"
}

# has_read FILE: the API server has started since the file last changed.
has_read() {
  local started
  is_up || return
  started=$(crictl inspect "$(crictl ps -q --name kube-apiserver)" | jq -r .status.startedAt)
  (($(date -d "$started" +%s) >= $(stat -c %Y "$1"))) ||
    found "The API server has not read \`${1##*/}\` since the file changed. Restart the API server with \`crictl stop\`"
}

config=/etc/kubernetes/pki/encryption.yaml

config_conforms() {
  local json
  json=$(yq -o json $config) || found '`encryption.yaml` is not valid YAML. Put `secret` in the same column as `name`, with a space after each colon' || return
  json_conforms '`encryption.yaml`' 'def providers: first(.resources[] | select(any(.resources[]; IN("secrets", "*.", "*.*")))).providers;
    def entries: providers[][].keys[]?;
    must(providers; "has no providers for `secrets`. Undo your last change"), '"$1" "$json"
}

# encrypts_with NAME: the next Secret is written with the first key of the first provider.
encrypts_with() {
  config_conforms 'must(providers[0].identity | not; "has `identity` as its first provider, which encrypts nothing. Move it to the end"),
    (providers[0][].keys[0].name | must(. == "'"$1"'"; "has `\(.)` as its first key. Put a key named `'"$1"'` first, and save")),
    (entries | must(.secret != "KEY"; "still has the word `KEY`. Replace it with a random key, and save"),
      must(.secret | test("^[A-Za-z0-9+/]{43}=$"); "has a `secret` of \(.secret | tostring | length) characters for `\(.name)`. Paste all 44 characters of a random key, with the `=` at its end"))'
}

uses_config() { has_flag --encryption-provider-config $config; }
loaded() { if grep -Eq '^[^#]*-automatic-reload(=true)?["'\'']? *$' $manifest; then is_up; else has_read $config; fi; }

# all_encrypted NAME
all_encrypted() {
  local key keys start form='not encrypted' prefix='^k8s:enc:[a-z]+:v1:([^:]+):'
  keys=$(etcdctl get /registry/secrets/ --prefix --keys-only) || found 'etcd does not answer. Wait a moment' || return
  for key in $keys; do
    start=$(etcdctl get "$key" --print-value-only | head -c 40 | grep -aEo "$prefix" | head -1)
    if [[ $start =~ $prefix ]]; then
      [ "${BASH_REMATCH[1]}" != "$1" ] || continue
      form="encrypted with \`${BASH_REMATCH[1]}\`"
    fi
    key=${key#/registry/secrets/}
    found "In etcd, Secret \`${key#*/}\` of the namespace \`${key%/*}\` is $form. Write the Secrets of all namespaces again"
    return
  done
}

# readable ADVICE: it holds while the API server is down, which other lines report.
readable() {
  is_up || return 0
  kubectl get secrets -A --request-timeout=3s || found "The API server cannot decrypt the stored Secrets. $1" || return
  [ "$(field secret/payment-key .data.key -n shop | base64 -d)$(field secret/mail-key .data.key | base64 -d)" = \
    practice-4471practice-9024 ] || found 'Secret `payment-key` or `mail-key` was deleted or changed. Restart the lesson to get it back'
}
lost_key='Put `key1` back from `/root/ticket.txt`, after `key2`, and restart the API server'
