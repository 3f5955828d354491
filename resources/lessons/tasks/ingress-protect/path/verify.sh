. /opt/orrery/admin.sh
has_path() {
  conforms ingress/admin '(.spec.rules[] | must(.host == "shop.example"; "has the host \(.host | shown), not shop.example"),
      (.http.paths[] | must((.path | rtrimstr("/")) == "/admin" and .pathType != "Exact"; "has the \(.pathType) path \(.path). The rule needs /admin*"),
        (.backend.service | must(.name == "admin" and .port.number == 5678; "leads to \(.name):\(.port.number), not to admin:5678"))))
    + ". Delete the Ingress, and create it again",
    must(.spec.ingressClassName == "nginx"; "has the class \(.spec.ingressClassName | shown). Delete it, and create it with --class=nginx")'
}
check 'The Ingress admin has the path /admin' has_path
check 'The Ingress shop no longer has it' conforms ingress/shop \
  'must(all(.spec.rules[].http.paths[]; .path != "/admin"); "still has the path /admin. Remove it from shop.yaml, and apply the file")'
guard 'The rest of the shop is public' public
