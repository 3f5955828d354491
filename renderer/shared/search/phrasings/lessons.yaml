# Model-written: what users might type for the main lessons and cards, by their ids. Commas separate the phrasings.
# They are kept here, since a change to a lesson's files changes its fingerprint. "It" stands for a workload's name.
# Words such as "learn" and "how it works" go with every lesson, and "create" with every card that creates something.
lesson/tasks/first-pod: pods, run a pod, start a container, my first pod, pod basics, hello world
lesson/tasks/first-deployment: deployments, replicas, self healing, deployment basics, replicasets, keep my app running,
  how pods get replaced, how self healing works
lesson/tasks/first-service: services, service basics, stable address for pods, networking basics,
  put a service in front, why do I need a service
lesson/tasks/first-manifest: yaml, yaml basics, manifests, my first yaml file, structure of a manifest
lesson/tasks/labels-selectors: labels, selectors, labels and selectors, how a service finds pods, tag pods,
  how a service picks its pods
lesson/tasks/namespaces: namespaces, separate teams, separate environments, organise objects, namespace basics
lesson/tasks/expose-deployment: expose it, expose it outside, expose it to the internet, make it public, publish it,
  reach it from outside, open it to the world, make it reachable from my browser, expose it on a port,
  give it a public address, external access to it, put a load balancer in front of it, make it available externally,
  expose a service, let outside traffic in, open it in a browser
lesson/tasks/configure-app: configmaps, secrets, configmaps and secrets, pass configuration to it,
  give it a config file, give it a password, inject settings, use a secret in it, use a configmap in it,
  environment variables, app configuration, keep passwords out of the image, pass a secret to a pod, mount a configmap,
  manage secrets, handle credentials
lesson/tasks/health-probes: probes, health checks, add a health check to it, add probes to it, readiness probes,
  liveness probes, configure probes, restart it when it hangs, set up health checks
lesson/tasks/rolling-update: rolling updates, rollouts, update it without downtime, zero downtime deployment,
  release a new version, deployment strategies, rollbacks, ship a new release, max surge and max unavailable,
  deploy without downtime, roll out a new version of it, upgrade it
lesson/tasks/canary-release: canary, canary release of it, canary deployment, blue green deployment, gradual rollout,
  send some users to the new version, split traffic between versions, a b testing, run two versions at once
lesson/tasks/autoscale: autoscale it, autoscaling, autoscaler, hpa, scale it automatically, autoscale on cpu,
  autoscale under high load, scale when cpu is high, scale with traffic, add pods when it is busy, set up autoscaling,
  add an autoscaler, scale on memory, scale based on load, scale up when load is high, scale on demand,
  autoscale based on cpu usage, create an hpa, horizontal scaling, scaling
lesson/tasks/scheduled-job: cronjobs, jobs, run a job on a schedule, nightly job, run a task each night, run it daily,
  run a script every hour, run something every five minutes, recurring task, periodic job, scheduled task,
  schedule a job, run a job at midnight, run a job every day, weekly job, schedule a nightly backup, jobs and cronjobs,
  job at night
lesson/tasks/workload-kinds: daemonsets, statefulsets, a pod on every node, run it on all nodes, one pod per node,
  run an agent on each node, run a database, stateful apps, stable pod names, which workload type, job vs deployment,
  daemonset vs deployment, create a daemonset, create a statefulset, run a pod on each node,
  log collector on each node, monitoring agent on each node
lesson/tasks/isolate-pods: network policies, only let it talk to it, allow only it to reach it,
  block it from reaching it, restrict access to it, restrict who can connect, stop it from talking to it,
  write a network policy, firewall it, only allow traffic from one app, isolate it, protect it from other pods,
  block traffic to it, lock it down, limit who can reach it, block traffic from it, create a network policy,
  allow traffic from it, network security, network policy basics, only it may call it
lesson/tasks/default-deny: deny all traffic, block everything by default, block outgoing traffic, block internet access,
  restrict egress, close a namespace, block traffic between namespaces
lesson/tasks/user-access: rbac, rbac basics, roles and bindings, permissions, access control,
  give a user read only access, add a user, give a developer access, grant permissions, limit a user to one namespace,
  rbac roles, authorization, create a read only user, give a colleague access, set up rbac, role vs clusterrole,
  users and groups
lesson/tasks/service-account: service accounts, give it permissions, let it read secrets, let it list pods,
  give a pod api access, identity of a pod, give it its own service account, allow a pod to call the api
lesson/tasks/dynamic-volume: storage, persistent storage, volumes, persistent volumes, storage classes, give it a disk,
  add storage to it, resize a volume, make the disk bigger, add a persistent volume, give it persistent storage,
  storage basics, attach a disk to it
lesson/questions/volume-or-claim: does it keep its data after a restart, does data survive a restart, persist data,
  is data lost when a pod dies, keep data when the pod is deleted, make its data persistent, will it lose its data,
  is its data persistent, does its data survive, keep files across restarts, where does it keep its data,
  what happens to its data, where is its data stored, is its data safe
lesson/tasks/ingress-routes: ingress, put it behind an ingress, route a domain to it, give it a hostname, ingress rules,
  route by path, set up an ingress, reverse proxy, give it a url, custom domain, expose it with an ingress, http routing
lesson/tasks/edge-tls: tls, add https to it, enable tls, serve it over https, tls certificate for my site,
  secure it with tls, set up https, redirect http to https
lesson/tasks/gateway-routes: gateway api, gateways, httproutes, route by header
lesson/tour/12-dns-ingress: dns, dns between pods, service names, call a service by name, dns basics
lesson/tasks/affinity: affinity, node affinity, anti affinity, pin it to a node, run it on a specific node,
  node selector, keep it off a node, keep pods apart, put pods on the same node, force it onto a node,
  move it to another node, pin it, keep it off, run it only there, keep it away from it, choose the node for a pod,
  move it
lesson/tasks/claim-gpu: gpu, dra, dynamic resource allocation, give it a gpu, request a gpu, share a gpu between pods,
  use an accelerator, claim a device
lesson/tasks/dedicated-node: taints, tolerations, taints and tolerations, reserve a node, gpu nodes,
  keep other pods off a node, node for one team only
lesson/tasks/topology-spread: spread it across nodes, spread it over zones, spread replicas evenly, balance pods,
  distribute pods across nodes, multi zone, make it highly available, rebalance pods, spread it out, zones
lesson/tasks/disruption-budget: disruption budgets, keep it up during a drain, protect it from eviction,
  minimum available pods, drain without downtime
lesson/tasks/priority-class: priorities, preemption, make it more important, give it a higher priority
lesson/tasks/namespace-quota: quotas, limit a namespace, cap a team's resources, limit what a team can use, set a quota,
  limit ranges, restrict cpu and memory per namespace
lesson/questions/requests-or-limits: resource limits, resource requests, cpu throttling, what is oomkilled, qos classes,
  how much memory should it get, size a container
lesson/tasks/restricted-pod: security, pod security, secure it, harden it, run as non root, stop running as root,
  security context, security basics, make it more secure, secure my cluster, security best practices
lesson/tasks/encrypt-secrets: encrypt secrets, encryption at rest, are secrets encrypted, are secrets safe
lesson/tasks/audit-log: auditing, who deleted it, who deleted my pod, audit trail, who read the secret
lesson/tasks/etcd-backup: back up etcd, restore etcd, etcd snapshot, disaster recovery,
  recover the cluster from a backup
lesson/tasks/kubeadm-upgrade: upgrade the cluster, upgrade a node, upgrade the control plane,
  move to a newer kubernetes version, kubeadm upgrade, upgrade to a newer kubernetes
lesson/tasks/kubeadm-install: kubeadm, install kubernetes, bootstrap a cluster, build a cluster by hand, kubeadm init
lesson/tasks/ha-control-plane: high availability, several control planes, ha cluster
lesson/repairs/expired-certificate: renew certificates, rotate certificates, renew the expired certificates
lesson/tasks/helm-release: helm, helm basics, install a chart, install it with helm, upgrade a release, helm charts
lesson/tasks/kustomize-overlay: kustomize, overlays, different config per environment
lesson/tasks/custom-resource: crds, what is a crd, custom resources, extend the api, create a crd
lesson/tasks/operator: operators, what is an operator
lesson/tasks/log-sidecar: sidecars, what is a sidecar, add a sidecar to it, two containers in one pod,
  multi container pods
lesson/tasks/build-image: build an image, dockerfile, containerize my app, push an image, use my own image
lesson/tasks/private-registry: private registry, pull secret, private images, registry login
lesson/tasks/inspect-workloads: debugging basics, monitoring, observability, debug a pod, how to debug
lesson/tasks/shell-basics: shell basics, linux basics, never used a terminal, bash basics
lesson/tour/01-cluster: kubectl, kubectl basics, basic commands, first kubectl commands, which commands can I type
lesson/tour/04-scheduler: scheduling, scheduling basics
lesson/tour/build-8-pod-network: pod network, how pods talk across nodes, cni, who assigns pod addresses
lesson/tour/08-kube-proxy: networking, service networking
lesson/questions/secret-or-configmap: where to put a password, store an api key, store a token safely,
  keep a password safe, where do credentials go, sensitive data
lesson/questions/port-forward: forward a port to it, reach it on localhost, port forward to it
lesson/questions/deleted-pod-returns: why did the pod come back, pod reappears, who recreated my pod
lesson/questions/service-types: types of services, what is a nodeport, kinds of service

card/creating/configmap: configmap, configmap for it, config for it
card/creating/secret: secret, secret for it, password for it, save a password
card/creating/job: job, one off task, run a task once, run a one time job, run a migration, run a job
card/creating/namespace: namespace, another namespace
card/creating/expose: service, service for it
card/creating/ingress: ingress, ingress for it
card/changing/set-resources: give it more memory, give it more cpu, set its limits, set cpu limits, set memory limits,
  increase the memory limit, limit its memory, limit its cpu, change resource requests, add resource limits,
  reduce its cpu request, cap its memory, set requests and limits
card/changing/set-env: add an environment variable, set an env var, change an environment variable,
  pass a variable to it
card/changing/label: add a label, label it, tag it
card/changing/diff: preview an apply, what would apply change, diff my yaml against the cluster
card/rollouts/set-image: change its image, update the image, new image tag, switch to another image, use a newer image,
  update it, update it to a version, update it to the latest, upgrade its image
card/rollouts/pause: pause the rollout, halt a rollout
card/manifests/mount-claim: mount a volume, mount a disk in it, attach a volume
card/manifests/init-container: init container, run something before it starts, wait for a dependency before starting,
  wait for it before starting, wait for the database before starting, wait until the database is up,
  wait for another service, start it after the database, startup order
card/nodes/taint: taint it, taint a node, add a taint
card/nodes/label: label a node, add a label to a node
card/access/can-i: am I allowed, can I create deployments, can I delete pods, check my permissions, can a user do this,
  is a user allowed to create or delete it, who can delete pods
card/access/whoami: who am I, which user am I
card/containers/logs-previous: logs from before the crash, previous logs, logs of the last run
card/containers/copy-from-pod: copy a file out of it, get a file from it
card/containers/copy-to-pod: copy a file into it, upload a file to it
card/output/decode-secret: read a secret's value, reveal the password, show the secret in plain text
card/finding/warnings: warning events, recent warnings, only the warning events
