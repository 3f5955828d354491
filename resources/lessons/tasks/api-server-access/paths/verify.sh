. /opt/orrery/lesson.sh
listed() {
  local json
  json=$(yq -o json /etc/kubernetes/pki/authentication.yaml) ||
    found '`authentication.yaml` is not valid YAML. Put each `- path:` in the same column as the first' || return
  json_conforms '`authentication.yaml`' 'want(.apiVersion; "apiserver.config.k8s.io/v1"), want(.kind; "AuthenticationConfiguration"),
    want("`anonymous.enabled`"; .anonymous.enabled; true),
    must(all(.anonymous.conditions[]; keys == ["path"]); "has a condition that is not a path. Write `- path: PATH`, with a space after the colon"),
    ([.anonymous.conditions[].path] as $paths | ["/livez", "/readyz", "/healthz"] as $wanted
      | (($paths - $wanted)[] | "lists the path `\(.)`. List only `/livez`, `/readyz` and `/healthz`, each with its slash"),
        (($wanted - $paths)[] | "does not list `\(.)` yet. Add it under `conditions`, and save"))' "$json"
}
check 'The file lists the three health checks' listed
