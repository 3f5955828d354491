repairs/service-selector/task.md:
  service-selector: Select the right pods for a Service
repairs/target-port/task.md:
  service-target-port: A Service's port, targetPort and protocol
  service-listen-address: A server that listens only on loopback
tasks/expose-deployment/task.md:
  service-node-port: Publish a Service on a node port
  service-traffic-policy: Internal and external traffic policies
  service-session-affinity: Keep a client on one pod, or spread it
questions/endpoints/text.md:
  service-not-ready-addresses: Traffic to pods that are not ready
  service-without-selector: Write an EndpointSlice for a Service
  endpointslice-controller: The controller that writes EndpointSlices
questions/headless-service/text.md:
  service-headless: Resolve a name to all of its pods
  pod-dns-names: Give each pod its own DNS name
  service-for-one-replica: A Service for one pod of a StatefulSet
questions/service-in-other-namespace/text.md:
  service-dns-name: The DNS name of a Service
  service-external-name: A DNS alias with an ExternalName Service
  pod-dns-search: Add search domains and ndots to a pod
tasks/custom-dns/task.md:
  coredns-rewrite: Give a Service another name in CoreDNS
  coredns-query-log: Log the queries that CoreDNS gets
  coredns-stub-domain: Forward one domain to another DNS server
  pod-dns-policy: Choose a pod's name server with dnsPolicy
  pod-host-aliases: Fix a name's address with hostAliases
repairs/coredns/task.md:
  coredns-not-ready: CoreDNS crashes or is not ready
  kube-dns-service: The Service in front of CoreDNS
  kubelet-cluster-dns: The DNS settings that the kubelet gives pods
tour/08-kube-proxy/step5/text.md:
  kube-proxy-repair: Get kube-proxy working on every node
  kube-proxy-rights: The rights that kube-proxy needs
  kube-proxy-mode: Switch kube-proxy to nftables
tasks/isolate-pods/task.md:
  policy-ingress: Admit some clients with a NetworkPolicy
tasks/default-deny/step1/task.md:
  policy-allow-dns: Allow DNS in an egress policy
tasks/default-deny/deny/task.md:
  policy-default-deny: Isolate pods with policyTypes
tasks/default-deny/step2/task.md:
  policy-egress: Allow a connection at both of its ends
  policy-ranges: Address and port ranges in a NetworkPolicy
repairs/network-policy/task.md:
  policy-debug: Find the mistake in a NetworkPolicy
  policy-client-labels: Label a client to pass an existing policy
tasks/ingress-routes/task.md:
  ingress-path-types: Prefix and Exact paths in an Ingress
  ingress-other-hosts: Wildcard hosts and the default backend
  ingress-rewrite: Strip a path prefix with ingress-nginx
  ingress-redirects: Redirect requests with ingress-nginx
repairs/ingress/task.md:
  ingress-debug: Check an Ingress's class and backends
  ingress-default-class: The default IngressClass
tasks/edge-tls/task.md:
  ingress-tls: Serve a certificate from an Ingress
tasks/edge-tls/redirect.md:
  ingress-https-redirect: Redirect HTTP to HTTPS at an Ingress
tasks/ingress-protect/step1/task.md:
  ingress-basic-auth: Ask for a password on one path
tasks/ingress-canary/step1/task.md:
  ingress-canary-header: Choose an Ingress canary by header
tasks/gateway-routes/gateway.md:
  gateway-listeners: A Gateway's listeners and allowed routes
tasks/gateway-routes/route.md:
  httproute-matches: Match paths, headers and query parameters
tasks/gateway-routes/weights.md:
  httproute-weights: Split traffic by weight in an HTTPRoute
tasks/migrate-to-gateway/route.md:
  httproute-url-rewrite: Rewrite the path or host in an HTTPRoute
tasks/migrate-to-gateway/storefront.md:
  ingress-to-httproute: Translate an Ingress into an HTTPRoute
tasks/gateway-https/step1/task.md:
  gateway-https-listener: A certificate for each host of a Gateway
tasks/gateway-https/step2/task.md:
  httproute-redirect: Redirect HTTP to HTTPS at a Gateway
tasks/gateway-https/section/task.md:
  httproute-section-name: Attach a route to one listener
tasks/gateway-https/header/task.md:
  httproute-response-header: Set a response header in an HTTPRoute
tasks/reference-grant/step1/task.md:
  reference-grant-service: Route to a Service in another namespace
  reference-grant-secret: Use a certificate from another namespace
