edit() {
  kubectl -n {{param.ns}} get deployment $1 -o json |
    jq "del(.metadata.resourceVersion) | .spec.template.spec.containers[0] |= ($2)" | kubectl replace -f -
}
edit inbox '.readinessProbe = {exec: {command: ["sh", "-c", "curl -fs localhost/index.html > /dev/null"]}}'
edit outbox '.readinessProbe.exec.command |= ["sh", "-c", .[0] + " && echo ok"]'
edit scanner '.readinessProbe += {timeoutSeconds: 10, periodSeconds: 15}'
edit drafts '.readinessProbe = {exec: {command: ["sh", "-c", "wget -qO- -T 1 store && echo up"]}, timeoutSeconds: 2} |
  .livenessProbe = {exec: {command: ["sh", "-c", "nc -z 127.0.0.1 8000 || exit 1"]}}'
edit archive '.readinessProbe.httpGet.httpHeaders = [{name: "Host", value: "archive.example:80"}]'
