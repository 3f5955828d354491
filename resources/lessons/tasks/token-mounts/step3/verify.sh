. /opt/orrery/token-mounts.sh
# projects CONDITIONS: web has a projected token that meets them.
projects() {
  conforms deployment/web 'one(pod.volumes[].projected.sources[]?.serviceAccountToken | values)
    | must(.; "has no volume with a `serviceAccountToken` yet. Edit `web.yaml`, and apply it"), ('"$1)" -n shop
}
jwt=$(kubectl -n shop exec deployment/web -- cat /var/run/secrets/ledger/token 2>/dev/null)
present() {
  rolled_out deployment/web 1 -n shop && { [ -n "$jwt" ] || found 'The pod of `web` has no file `/var/run/secrets/ledger/token`'; }
}
accepted_by() {
  kubectl create -o 'jsonpath={.status.authenticated}' -f - <<EOF
{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": "$jwt", "audiences": [$1]}}
EOF
}
for_ledger() {
  projects 'must(.audience == "ledger"; "has a token whose audience is \(.audience // "not set"). It must be ledger")' && present || return
  [ "$(accepted_by '"ledger"')" = true ] || found 'The token in the running pod is not for `ledger`' || return
  [ "$(accepted_by '')" != true ] || found 'The API server accepts the token in the running pod'
}
short_lived() {
  local seconds
  projects 'must((.expirationSeconds // 3600) <= 900;
    "has a token with `expirationSeconds` \(.expirationSeconds // 3600). 15 minutes are 900 seconds")' && present || return
  seconds=$(jq -R 'split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | (.exp // 1e9 + .iat) - .iat' <<< "$jwt")
  ((seconds <= 900)) || found "The token in the running pod is valid for $seconds seconds" || return
  # The kubelet never updates a mount with subPath.
  saying 'The token file is a copy or a `subPath` mount, which nothing renews. Mount the whole volume' satisfies deployment/web '.spec.template.spec
    | .volumes as $volumes | any(.containers[0].volumeMounts[]? | select((.subPath // .subPathExpr) == null); . as $mount
      | any($volumes[] | select(.name == $mount.name).projected.sources[]?.serviceAccountToken | values;
        "\($mount.mountPath)/\(.path)" | gsub("/(\\.?/)+"; "/") | test("^(/var)?/run/secrets/ledger/token$")))' -n shop
}
check 'ledger would accept the token, and the API server rejects it' from_file web.yaml for_ledger
check 'It lasts at most 15 minutes, and is renewed' short_lived
