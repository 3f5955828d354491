. /opt/orrery/lesson.sh
token=$(kubectl -n shop exec deployment/web -- cat /var/run/secrets/ledger/token 2>/dev/null)
present() { [ -n "$token" ] || found 'web has no file /var/run/secrets/ledger/token'; }
accepted_by() {
  kubectl create -o 'jsonpath={.status.authenticated}' -f - <<EOF
{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": "$token", "audiences": [$1]}}
EOF
}
for_ledger() { present && { [ "$(accepted_by '"ledger"')" = true ] || found 'A TokenReview for ledger rejects the token'; }; }
not_for_api() { present && { [ "$(accepted_by '')" != true ] || found 'The API server accepts the token'; }; }
short_lived() {
  local seconds
  present || return
  seconds=$(jq -R 'split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | (.exp // 1e9 + .iat) - .iat' <<< "$token")
  ((seconds <= 900)) || found "The token is valid for $seconds seconds" || return
  # The kubelet never updates a mount with subPath.
  saying 'The file is a copy or a subPath mount, which nothing renews' satisfies deployment/web '.spec.template.spec
    | .volumes as $volumes | any(.containers[0].volumeMounts[]? | select((.subPath // .subPathExpr) == null); . as $mount
      | any($volumes[] | select(.name == $mount.name).projected.sources[]?.serviceAccountToken | values;
        "\($mount.mountPath)/\(.path)" | gsub("/(\\.?/)+"; "/") | test("^(/var)?/run/secrets/ledger/token$")))' -n shop
}
check 'ledger would accept the token' for_ledger
check 'The API server rejects it' not_for_api
check 'It lasts at most 15 minutes, and is renewed' short_lived
