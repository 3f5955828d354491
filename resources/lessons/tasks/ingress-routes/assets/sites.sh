. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
get() { curl -si -m 1 -H "Host: $1" "http://$address$2"; }

# Prints the TLS Secrets that hold the shop's certificate, as NAMESPACE/NAME.
certificates() {
  kubectl get secrets -A -o json --request-timeout=3s | jq -r --arg wanted "$(base64 -w0 /root/shop.crt)" '.items[]
    | select(.type == "kubernetes.io/tls" and .data["tls.crt"] == $wanted).metadata | "\(.namespace)/\(.name)"'
}

# each_ingress SITE CONDITIONS: an Ingress has a rule for the site, and each that does meets the conditions. In them,
# `paths_of_site` yields that rule's paths.
each_ingress() {
  local name names
  names=$(kubectl get ingresses -o json --request-timeout=3s | jq -r ".items[] | select(any(.spec.rules[]?; .host == \"$1.example\")).metadata.name")
  [ -n "$names" ] || found "No Ingress in default has a rule for the host $1.example yet" || return
  for name in $names; do
    conforms "ingress/$name" "def paths_of_site: .spec.rules[] | select(.host == \"$1.example\").http.paths[]?; $2" || return
  done
}

# leads_to SITE: its rules name only the Service of the same name.
leads_to() {
  each_ingress "$1" 'paths_of_site.backend.service.name
    | must(. == "'"$1"'"; "sends '"$1"'.example to the Service \(.), not to '"$1"'. Delete the Ingress, and create it again")'
}

# why_unreachable SITE PORT: always fails.
why_unreachable() {
  each_ingress "$1" 'must(.spec.ingressClassName == "nginx"; "has the class \(.spec.ingressClassName | shown). Delete it, and create it with --class=nginx"),
    (paths_of_site.backend.service.port.number | must(IN(null, '"$2"'); "uses port \(.), but Service '"$1"' has port '"$2"'. Delete the Ingress, and create it again")),
    must(any(paths_of_site; .path == "/" and .pathType != "Exact");
      "matches only \([paths_of_site | "the \(.pathType) path \(.path)"] | join(" and ")). Delete it, and write /* after the host")' &&
    found "The controller does not serve all paths of $1.example yet"
}

# The second page is one that the controller would not send itself.
reaches_docs() {
  leads_to docs || return
  prints 'It works' get docs.example / && prints 'URL was not found' get docs.example "/page/$RANDOM" && return
  each_ingress docs 'must(.spec.tls == null; "has a tls section, so docs.example is redirected to HTTPS. Give each site its own Ingress")' &&
    why_unreachable docs 8080
}

other_hosts() {
  conforms ingresses '.items[] | .metadata.name as $name | .spec.rules[]? | must(.http == null or (.host | IN("shop.example", "docs.example"));
    "has an Ingress \($name) with a rule for \(.host // "every host"). Delete it, and create it again")' &&
    saying 'other.example gets a page. An Ingress with a defaultBackend serves every host' prints '^HTTP.* 404' get other.example / &&
    no_other_hosts 'Welcome to nginx|It works' "$address" shop.example/
}

keeps_port() { saying "Service $1 no longer has port $2, which its other clients use" satisfies service/$1 "any(.spec.ports[]; .port == $2)"; }
keep_ports() { keeps_port shop 80 && keeps_port docs 8080; }
