. /opt/orrery/lesson.sh
address=$(field gateway/edge '.status.addresses[0].value')

# Prints the TLS Secrets that hold the wiki's certificate, as NAMESPACE/NAME.
certificates() {
  kubectl get secrets -A -o json --request-timeout=3s | jq -r --arg wanted "$(base64 -w0 /opt/orrery/wiki.crt)" '.items[]
    | select(.type == "kubernetes.io/tls" and .data["tls.crt"] == $wanted).metadata | "\(.namespace)/\(.name)"'
}

https() { curl -sSk -m 1 --resolve "wiki.example:443:$address" https://wiki.example/ "$@"; }

serves_https() {
  local status
  [ "$(https)" != wiki-page ] || return 0
  conforms httproute/wiki '(.status.parents[]?.conditions[] | must(.status == "True"; "is not in use. The Gateway says: \(.message)")),
    must(any(.spec.parentRefs[]; .sectionName != "http"); "has sectionName http. Its HTTPS listener is named wiki")' || return
  status=$(https -o /dev/null -w '%{http_code}')
  found "An HTTPS request gets ${status/000/no answer} instead of the page. HTTPRoute wiki needs one rule, with the backend wiki on port 80"
}

# got_request PATH: the wiki has logged a request for it.
got_request() { kubectl logs deployment/wiki --request-timeout=3s | grep -q "GET $1"; }

redirect_is_right() {
  conforms httproute/redirect 'must(.spec.parentRefs; "has no parentRefs yet. Add them under spec, beside hostnames"),
    (.spec.parentRefs[] | must(.name == "edge"; "names the Gateway \(.name). The Gateway is edge"),
      must(.sectionName == "http" or .port == 80; "has sectionName \(.sectionName | shown). The listener for plain HTTP is named http")),
    (one(.spec.rules[].filters[]?.requestRedirect | values)
      | must(.; "has no RequestRedirect filter yet"),
        must(.scheme == "https"; "redirects to the scheme \(.scheme | shown). Set scheme to https"),
        must(.statusCode == 301; "has statusCode \(.statusCode // 302). A permanent redirect needs 301")),
    must(.status.parents | length > 0; "is waiting for the Gateway to accept it"),
    (.status.parents[].conditions[] | must(.status == "True"; "is not in use. The Gateway says: \(.message)"))'
}

redirects() {
  local answer
  answer=$(curl -s -m 1 -H 'Host: wiki.example' "http://$address/login" -o /dev/null -w '%{http_code} %{redirect_url}')
  [[ ! $answer =~ ^301\ https://wiki.example(:443)?/login$ ]] || return 0
  redirect_is_right && conforms httproute/wiki '.spec.parentRefs[] | must(.sectionName != "http" and (.sectionName or .port == 443);
    "has sectionName \(.sectionName | shown), so it still answers on the listener http")' || return
  found "An HTTP request for /login gets the status ${answer%% *}, and is not sent to https://wiki.example/login"
}
