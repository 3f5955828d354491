. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
canary=$(kubectl get ingresses -o json --request-timeout=3s |
  jq -r '[.items[] | select(any(.spec.rules[]?.http.paths[]?; .backend.service.name == "shop-v2"))]
    | sort_by(.metadata.creationTimestamp) | last.metadata.name // ""')
exists() { [ -n "$canary" ] || found 'No Ingress leads to the Service shop-v2 yet'; }

# weighted PERCENT: ingress-nginx ignores a total below 100.
weighted() {
  exists && conforms "ingress/$canary" 'def setting($key): .metadata.annotations["nginx.ingress.kubernetes.io/" + $key];
    must(setting("canary") == "true"; "lacks the annotation nginx.ingress.kubernetes.io/canary=true. Add it with kubectl annotate"),
    must(setting("canary-weight") | tonumber; "has canary-weight \(setting("canary-weight") | shown). It must be a number, without a percent sign"),
    (([(setting("canary-weight-total") // 0 | tonumber), 100] | max) as $total | setting("canary-weight") | tonumber
      | must(. * 100 == $total * '"$1"'; "has canary-weight \(.) of \($total). Change it with kubectl annotate --overwrite"))'
}

# The choice is random for each request.
sometimes() {
  for _ in $(seq 60); do [ "$(curl -s -m 1 -H 'Host: shop.example' "$address/cart")" = "$1" ] && return; done
  found "None of 60 requests was answered by $1"
}
both_answer() {
  exists && conforms "ingress/$canary" '(must(.spec.ingressClassName == "nginx"; "has the class \(.spec.ingressClassName | shown), not nginx"),
    (.spec.rules[] | must(.host == "shop.example"; "has the host \(.host | shown), not shop.example"),
      (.http.paths[] | must(.path == "/" and .pathType == "Prefix"; "has the \(.pathType) path \(.path). Like shop, it needs the path /*"),
        (.backend.service.port.number | must(. == 80; "uses port \(.), but Service shop-v2 has port 80")))))
    + ". Delete the Ingress, and create it again"' && sometimes v2 && sometimes v1
}

main_is_unchanged() {
  saying 'Ingress shop has other rules, or has annotations for the controller. Restore it with kubectl replace -f shop.yaml' \
  satisfies ingress/shop '[.spec.rules[] | .host, (.http.paths[] | .path, .pathType, .backend.service.name)]
    == ["shop.example", "/", "Prefix", "shop-v1"] and all(.metadata.annotations // {} | keys[]; startswith("nginx.") | not)'
}
