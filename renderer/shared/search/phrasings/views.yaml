# Model-written: what users might type to reach each view, tab and place. Commas separate the phrasings.
go.map: overview, show the whole cluster, picture of my cluster, what is running where, cluster diagram, big picture,
  visualize the cluster, back to the home screen, main page, draw all machines and their pods, cluster architecture,
  bird's eye view, how is the cluster laid out, which pods are on which nodes, cluster topology, watch the cluster live,
  what parts does a cluster have, see everything at a glance, control plane and workers, show the control plane,
  show the map, see all my nodes and pods, cluster overview, go home, how does everything fit together,
  show the cluster, see the machines, what does my cluster look like, see all the components, visual overview,
  where are my pods, legend of the map, what the colors and shapes stand for, what do the lines mean,
  what do the dots and icons mean, dotted lines on the map, what is the control plane doing, what am I looking at
go.graph: who calls whom, how do my services talk to each other, service map, app architecture diagram,
  dependency graph, what depends on what, draw my application, show my app, how is my app wired together,
  connections between microservices, relationships between objects, call graph, which app uses which,
  picture of my microservices, traffic between my services, how the pieces of my app fit together,
  which calls are failing, service dependencies, upstream and downstream, which services call each other,
  who talks to whom, visualize my app, app topology, which apps talk to each other, how are my apps connected,
  map of my application, see the calls between services, flow of requests through my app, dependencies of my app,
  what does it depend on, how are my services linked, how do the apps relate, who depends on whom,
  links between services, which services are connected, see my app's structure, what talks to what,
  how does my app work, frontend to backend calls, application view, draw my services
go.objects: list everything, all resources, browse resources, what is in my cluster, table of objects,
  what have I deployed, inventory, resource browser, show my workloads, kubectl get all, what did I create,
  what is running, explore resources by kind, custom resources, see my stuff, show all objects, see all my resources,
  everything I have, list my apps
go.problems: list all errors, all warnings, list of issues, troubleshooting page, show alerts, what needs attention,
  everything that is red, root causes, run a health check, scan for misconfigurations, audit my cluster for mistakes,
  diagnostics overview, list failing things, show all problems, open the problem list
go.api-server: api server dashboard, kube-apiserver, inside the api server, how a request is authenticated,
  front door of the cluster, admission chain, what happens to my kubectl request,
  authentication and authorization steps, path of an api request, what is the api server doing, stages of a request,
  is the api server healthy, watch the api server work, who is watching the api, look inside the api server,
  how does the api server handle a request
go.etcd: the cluster's database, where is cluster state stored, inside etcd, key value store, is etcd healthy,
  etcd dashboard, what is etcd doing, where does kubernetes keep its data, watch writes being saved, backing store,
  etcd status, where are objects saved, source of truth, datastore, look inside etcd, see the cluster's stored state
go.scheduler: how are pods placed, who picks the node, inside the scheduler, kube-scheduler, scheduling queue,
  filter and score nodes, how is a node chosen, watch scheduling happen, what is the scheduler doing,
  scheduler dashboard, pod placement, who decides where pods go, is the scheduler healthy,
  how pods get assigned to machines, how does scheduling work, watch the scheduler pick a node,
  how does it decide where pods run
go.controllers: controller manager, kube-controller-manager, reconcile loops, control loops, who recreates my pods,
  desired versus actual state, what are the controllers doing, watch self healing, who keeps the replica count,
  reconciliation, inside the deployment controller, controller work queues, replicaset controller at work,
  who creates the pods
go.cloud: cloud provider, cloud controller manager, aws side of things, pretend cloud, cloud resources,
  infrastructure provider, what does the cloud do, cloud integration, gcp or azure, cloud dashboard,
  inside the cloud controller, what runs in the cloud
go.nodes: node agent, inside a node, what is the kubelet doing, who starts the containers, kubelet dashboard,
  how a pod starts on a node, what happens on a worker, node internals, watch probes run, health checks on a node,
  is the kubelet healthy, node heartbeats, look inside a machine, kubelet sync loop
go.kube-proxy: how does a service forward traffic, service load balancing, how a cluster ip works, inside kube-proxy,
  virtual ip, who routes service traffic, what is kube-proxy doing, proxy dashboard, how requests are spread over pods,
  nat for services, how does a service pick a pod, service routing on a node
go.runtime: containerd, container runtime, docker engine, what actually runs containers, inside containerd,
  pod sandboxes, how a container is created, container engine, what is the runtime doing, runtime dashboard,
  low level containers, cgroups and namespaces
go.network: networking, how does traffic flow, service endpoints overview, network overview, ips and ports,
  how is my app exposed, which ports are open, cluster networking, services and ingresses, traffic paths,
  network diagram, what is exposed to the outside, what address does my app have, url of my app, expose my app,
  reach my app from the internet, open my app in a browser, access my app from outside
go.dns: coredns, name resolution, how are service names resolved, service discovery, how do pods find each other,
  cluster dns, name server, hostname to ip, inside coredns, dns dashboard, how does a name become an address,
  is dns healthy, what is dns doing, how does dns work, how do pods resolve names, dns between pods,
  how does a pod find a service by name
go.storage: disks, volumes overview, where is my data stored, persistent storage, disk usage, show my volumes,
  persistent data, which pod uses which disk, storage overview, mounted drives, how much disk space,
  where do my files live, claims and volumes
go.devices: who holds the gpus, free devices, device holders, device list, accelerators in use, allocated devices,
  claims that wait for a device, graphics cards, device plugins, extended resources, devices of each node,
  hardware inventory
go.helm: helm releases, installed charts, what did helm install, package manager, chart values, release history,
  list my charts, helm dashboard, installed packages, revisions of a helm release, see a chart's manifests,
  manage helm apps
go.editor: write yaml, edit a manifest, yaml editor, create a new resource, write a deployment, paste my yaml,
  start from a template, deploy an app, create a pod, text editor, new manifest, make a new service, apply some yaml,
  edit my files, run my own app, launch a new application, change the yaml, deploy something, create a deployment,
  deploy a sample app, deploy my first app, deploy nginx, run a container, add a new app, create something,
  install an application, edit yaml, write a config file, author a manifest, start a new app, deploy a website,
  deploy a database, validate my yaml, check a manifest for mistakes, lint a manifest, is my yaml valid,
  dry run a manifest, check yaml before I apply it, review a manifest before applying, test my yaml,
  find errors in my yaml, why is my yaml rejected, yaml template
go.traces: request traces, spans, waterfall of a request, everything one request caused, distributed tracing,
  trace list, follow an api call end to end, chain of calls, causal chain, how long each step took, jaeger style view,
  full trace of a command
go.rehearse: is my app production ready, will my app survive failures, resilience test, dry run a rollout,
  chaos test my app, check for downtime before shipping, zero downtime check, try failures safely, game day,
  disaster drill for my app, test high availability, will an update drop requests, reliability report, find weak spots,
  would an update cause downtime, is my rollout safe, what if a zone fails, zone outage, lose an availability zone,
  what if a zone is down, simulate a zone failure, data center outage, survive a region failure, take down a zone,
  single points of failure, why are requests dropped in a rollout, requests fail during an update,
  errors during a deploy
go.compare: compare branch and original, side by side, diff two timelines, what differs in the branch, compare outcomes,
  before and after, compare two runs, which version did better, a b comparison,
  difference between my experiment and the original, compare both worlds, see both clusters together
go.lessons: learn kubernetes, tutorials, teach me, courses, where do I start, getting started, training, study,
  learning path, list of lessons, beginner course, guided exercises, what should I learn next, next lesson, curriculum,
  something to learn, step by step walkthrough, start learning, take a lesson, start a course, browse lessons,
  teach me something, I want to learn, learn the concepts, what can I learn, show the tutorials, open the course,
  help me learn, beginner lessons, learn step by step, first lesson, lesson for beginners, what should I study next,
  recommend a lesson, easiest lesson, advanced lessons
go.settings: preferences, options, configure the app, terminal font size, turn off animations, reduce motion,
  screen reader support, turn off hints, change the appearance, accessibility, change the api port,
  customize the window, change the theme,
  where is my kubeconfig, default speed, disable animations, stop the animations, fewer animations, change settings,
  allow an ai assistant, mcp configuration
go.manual: help, documentation, docs, user guide, how do I use this app, read the instructions, handbook, rtfm,
  reference, faq, I need help, I am lost, how does this tool work, what can I do here, readme, how do I use this,
  how does this app work, open the docs, read the manual, search the documentation, how to use orrery,
  what can this app do for me, features of this app

# The tabs that several components have. The wish names the component.
tab.log: logs, journal, log output, what did it print, error messages, tail its log, stdout, read its messages,
  journalctl, recent log lines, debug output, warnings it logged
tab.configuration: flags, config file, command line arguments, how is it configured, startup options, its settings,
  static pod manifest, parameters, feature gates, which flags are set, change its config, configuration files
tab.identity: certificates, which user does it run as, its credentials, client certificate, tls cert expiry,
  how does it authenticate, its kubeconfig, its permissions, who is it logged in as, pki, its keys and certs,
  when does its certificate expire
tab.metrics: charts, graphs, latency, performance, how busy is it, throughput, statistics, is it slow, monitoring,
  request rate, numbers over time, how much load, is it overloaded
connection: who talks to it, who connects to it, what does it talk to, which port does it use, who calls it,
  its clients, which protocol does it speak, how do they communicate, wire between them, who is allowed to contact it,
  line between them, who writes to it, who reads from it, who uses it

api-server/requests: api requests, who is calling the api, audit log, recent api calls, request log, denied requests,
  rejected api calls, http calls to the api server, what did kubectl send, live api traffic, list of rest calls,
  who is hammering the api server, requests to the api server, what is hitting the api server,
  watch api server requests, api server traffic
etcd/raft: raft consensus, who is the etcd leader, leader election in etcd, quorum, etcd members,
  replication between members, votes and terms, majority of etcd, followers and leader, log replication,
  consensus algorithm, does etcd have quorum
etcd/keys: what is stored in etcd, browse etcd keys, raw data in etcd, registry keys, etcd contents, read a key,
  dump etcd, keys and values, look inside the cluster's database, how is a secret stored, stored form of an object,
  etcd data, keys in etcd, keys inside etcd, list the etcd keys, what does etcd store, how is it stored in etcd,
  find it in etcd
scheduler/decisions: scheduling decisions, node scores, recent placements, which nodes were filtered out,
  scheduling history, why did the scheduler choose that, ranking of nodes, scheduling attempts, scoring results,
  where did the scheduler put pods, rejected nodes, scheduler choices
controllers/controllers: list of controllers, which controllers exist, every control loop, active controllers,
  which controller is busy, garbage collector, job controller, endpoint controller, node lifecycle controller,
  find a controller, table of controllers, queue lengths
cloud/balancers: cloud load balancers, elb, public addresses, provisioned balancers, load balancer targets,
  balancer health checks, list load balancers, who gave my service its public address, internet facing endpoints,
  lb backends, nlb or alb, balancer status
cloud/instances: cloud instances, virtual machines in the cloud, ec2, instance types, zones of my instances,
  provider ids, rented compute, list instances, terminate an instance, availability zones, cloud compute,
  instance status
cloud/routes: cloud routes, vpc route table, pod cidr routes, routing table of the cloud, routes between instances,
  subnet routes, provider routes, next hop for pods, vpc networking, cidr per node, list cloud routes, route controller
nodes/pods: pods of the kubelet, what does this kubelet run, pod workers, pods assigned to a node, kubelet's pod list,
  local pods, static pods, probe results, workloads on one machine, what is on this worker, pods per node,
  kubelet's view of pods
nodes/lifecycle: pod lifecycle, steps of starting a pod, life of a pod, pod startup sequence, how a pod shuts down,
  pod phases, from pending to running, init containers then main, graceful shutdown steps, birth and death of a pod,
  pod start timeline, why does a pod take long to start
nodes/nodes: table of kubelets, node conditions, kubelet versions, status of every machine, node health,
  are my nodes healthy, node readiness, compare nodes, last heartbeat of each node, machine overview,
  state of the workers, fleet status
kube-proxy/rules: iptables rules, nftables, ipvs, forwarding rules, dnat rules, nat table, firewall chains,
  rules for a service, kube-svc chains, what did kube-proxy write, packet rules, netfilter, iptables,
  iptables for a service
kube-proxy/connections: conntrack, connection tracking, open connections, tracked flows, active tcp sessions,
  sticky sessions, which backend got my connection, nat entries, current sockets, stale connections,
  live flows on a node, established connections
runtime/containers: crictl ps, docker ps, containers in containerd, exited containers, container ids, sandbox list,
  raw containers, processes behind pods, pause containers, dead containers, runtime's container list,
  low level container state
runtime/calls: cri calls, what does the kubelet ask the runtime, grpc calls to containerd, runpodsandbox,
  createcontainer, runtime requests, container runtime interface, cri log, startcontainer calls, cri traffic,
  pullimage calls, runtime api calls
runtime/images: pulled images, docker images, image cache, which images are on the node, downloaded images, image sizes,
  image pulls, list container images, local images, cached layers, what images do I have, image store
dns/lookups: dns queries, recent lookups, who asked for which name, failed lookups, query log, nslookup results, dig,
  watch names resolve, search list expansion, dns requests, dns traffic, nxdomain answers
dns/records: dns records, which names exist, a records, srv records, zone contents, hostnames of services,
  dns name of my service, fqdn, cluster.local names, dns entries, list of hostnames, dns table
network/: services and their endpoints, service backends, table of services, cluster ips, node ports in use,
  service ports, exposed services, pods behind each service, service addresses, endpoints of all services,
  service lanes, where each service leads
network/reachability: who can talk to whom, connectivity matrix, which traffic is allowed,
  what do network policies block, firewall overview, allowed and blocked connections, isolation between namespaces,
  can one pod reach another, network segmentation, access matrix, effect of my network policies, which pods are isolated
network/trace: trace a packet, follow a packet, traceroute, where does my packet get dropped, path of a connection,
  hop by hop, test a connection, ping from one pod to another, packet journey, debug connectivity, tcpdump,
  how does a packet reach a pod, follow a request through the network, trace a request, follow a request,
  path of a request, how does a request get there, trace a request between two apps
network/routes: test a url, which backend gets this path, test an ingress rule, try an http request,
  check host and path routing, test a gateway route, where does this url go, curl my ingress, http routing test,
  why do I get 404, route matching, which rule matches my request
network/metrics: network charts, bandwidth, packets per second, network throughput, dropped packets graph,
  connection rate, network statistics, bytes sent, network load, network performance, traffic graphs, network monitoring
storage/: volume claims overview, which claims are bound, storage requests, unbound claims, who asked for storage,
  claim status, claims and their pods, requested disk sizes, claim table, storage used by apps, claimed space,
  disks my apps asked for, attached disks, which node has the disk, csi attachments, where is the disk attached
storage/volumes: persistent volumes overview, provisioned disks, available volumes, released volumes, volume capacity,
  unused disks, volume table, free volumes, leftover volumes, reclaim policies, size of each volume, disks that exist
map/path/kubectl: how do components talk to each other, communication paths, ports and protocols,
  control plane connections, what are these lines, wires on the map, arrows between components,
  who connects to the api server, component communication, how is the cluster wired, tls between components,
  explain the numbered lines
map/faults: break something, inject a fault, chaos monkey, simulate an outage, network partition, split brain,
  kill a process, kill etcd, crash the scheduler, stop the api server, kill the kubelet, cut the network, cause trouble,
  take down the control plane, heal everything, chaos engineering, break the cluster on purpose, disconnect a node,
  what if etcd goes down, what if the api server dies, what if the scheduler stops, what if the control plane fails,
  undo all faults, sabotage, kill the controller manager, simulate a failure, repair the partition,
  unplug a network cable, break things, take the scheduler down, turn off etcd, shut down the api server,
  kill the scheduler, crash the api server, make the control plane fail, take a component offline,
  simulate a network failure, network outage, cause an outage, introduce a failure, drop the network between nodes,
  heal all, slow down the network, break the network, break etcd, kill coredns, kill kube-proxy, delete etcd,
  wreck the cluster, cause some chaos, break a component, damage something, cut a link between nodes,
  break the connection between machines, simulate a disaster, simulate a control plane outage, simulate an etcd failure,
  what if the network fails, isolate a node, make trouble, failure injection, take down dns, fail over the leader,
  lose etcd quorum, turn off the scheduler, destroy a component, unreliable network, flaky connection,
  make a component fail, kill the etcd leader, what if etcd loses quorum, bring all nodes back up, restore all machines,
  reconnect the network, add network latency, packet loss, take the api server down, kill the control plane,
  delete the control plane
map/versions: which kubernetes version, version skew, component versions, upgrade progress,
  are all nodes on the same version, what release is the cluster on, outdated components, version of each node,
  cluster version, mixed versions, what needs upgrading, control plane version
map/application/policies: generate network policies, suggest firewall rules, lock down traffic,
  write policies from observed calls, least privilege networking, allow only what is used, zero trust,
  propose a network policy, secure my app's network, restrict who can call my app, block unneeded connections,
  isolate my namespace, block traffic between pods
map/application/corrections: add a call, add a missing line, hide a call, hide a wrong line, show hidden calls,
  draw a missing arrow, my corrections, leave a call out of the draft, a call is missing from the picture,
  correct the picture, take back a correction, unhide a call
lessons/exam: take a mock exam, practice exam, cka simulator, ckad practice test, timed exam, exam under time pressure,
  killer.sh, start an exam, my past exam results, certification test, simulate the real exam, try the cka, exam score,
  sit a full test, mock test, exam simulation, practise the certification exam, full practice exam, timed test,
  exam mode, exam questions, how did I do in the exam, cks mock exam, timed ckad exam
lessons/plan: prepare for the cka, study plan, get certified, ckad preparation, what should I study for the exam,
  certification prep, cks training, revision schedule, my exam is next month, placement test, plan my studying,
  pass the certification, am I ready for the exam
lessons/progress: my progress, how am I doing, what have I completed, my scores, my weak topics, skills rating,
  export my results, how far have I got, learning statistics, competency levels, what have I learned, finished lessons,
  report card, how good am I, where am I weak, how much have I done, track my learning, my quiz results,
  reset progress, delete my progress, clear my scores
lessons/drill: give me a broken cluster, random fault to fix, troubleshooting practice, debugging challenge,
  surprise me with a problem, practise fixing things, puzzle to solve, break it and let me fix it, on call training,
  mystery outage, fix it game, challenge me, practise an incident, practise troubleshooting, practise debugging,
  give me a problem to solve, break something for me to find, give me a fault to find, something broken for me to repair,
  I want something to troubleshoot, give me something to debug
lessons/unfinished: continue my lesson, resume where I left off, lessons in progress, pick up the last lesson,
  half done lessons, saved lessons, go back to my lesson, discard an old lesson, carry on learning, reopen a lesson,
  started but not finished, paused lessons, where was I, where did I stop
lessons/practise: hands on practice, practice tasks, give me an exercise, something to practise, learn by doing,
  hands on labs, homework, practical tasks, exercises in the terminal, give me a task, open a course folder,
  practice scenarios, let me practise, give me something to do, try some exercises, practice problems,
  practise kubernetes

new: new, create, create new, write, example, example yaml, example manifest, sample yaml, template, yaml template,
  skeleton, boilerplate, write a manifest
list: them, list them, show all, get all, which do I have, how many are there, table of them, see every one,
  browse them, list across all namespaces, what is running, find all, which exist, overview of all, count them,
  show them, view the list, recent ones, the latest, what are there, display them, the running ones

# What the guide explains.
guide: what is kubernetes, how does kubernetes work, introduction, the basics, I am a beginner, give me a tour,
  I am new here, explain the architecture, kubernetes from zero, kubernetes 101, show me around, first steps,
  explain it like I am five, what are the components, new to this, total beginner, never used it before,
  where should a beginner start, guided tour, give me an overview of the basics, explain kubernetes, I am new,
  just starting out
