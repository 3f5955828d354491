goal: Create a `v1beta1` ReferenceGrant `<name>` that lets the HTTPRoutes of the namespace `edge` use only the Service `<other>` of this namespace.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/gateway]
view: api-server
setup: bare_kind gateway.networking.k8s.io/v1beta1 ReferenceGrant
check: |-
  conforms referencegrant/<name> 'want(.spec.from; [{group: "gateway.networking.k8s.io", kind: "HTTPRoute", namespace: "edge"}]), want(.spec.to; [{group: "", kind: "Service", name: "<other>"}])'
manifest: |-
  apiVersion: gateway.networking.k8s.io/v1beta1
  kind: ReferenceGrant
  metadata:
    name: <name>
  spec:
    from:
    - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: edge}
    to:
    - {group: "", kind: Service, name: <other>}
answer: kubectl apply -f <manifest>
note: A grant is in the namespace of its target. Without a `name`, it covers every Service there.
alternative: |-
  sed 's/kind: Service, name: <other>/name: <other>, kind: Service/' <manifest> | kubectl apply -f -
nearMiss: |-
  sed 's/, name: <other>//' <manifest> | kubectl apply -f -
