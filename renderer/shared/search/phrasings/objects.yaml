# Model-written: what users might type for each action and answer of an object. Commas separate the phrasings.
# A wish may add the object's name or kind, so "it" stands for any object.
object: it, show it, open it, find it, where is it, look at it, go to it, select it, tell me about it, view it,
  what is it, take me to it, what is in it, ip address of it, which image does it run, which port does it use,
  how many replicas does it have, what does it do, edit it, change it, which version is it running, change its image,
  its environment variables, what runs on it, pods on it, update its image, deploy a new version of it, run it,
  what port does it listen on, its ip, how is it configured, its limits, its labels, how old is it, its password,
  where is its password stored
action.Describe: describe it, details, inspect it, more information, its events, recent events, full description,
  everything about it, what are its labels, its conditions, kubectl describe, summary of it, what happened to it,
  info about it, more about it, details of it, events of it, warnings for it
action.Cordon: cordon a node, mark a node unschedulable, no new pods on this node, stop scheduling on a node,
  keep pods away from a machine, close a node for new work, disable scheduling, block new pods from a worker,
  fence off a node, take a node out of rotation, do not put anything else there, quarantine a server,
  stop putting pods there
action.Uncordon: uncordon a node, make a node schedulable, undrain, allow pods on the node again,
  put the node back in service, enable scheduling, maintenance is over, reopen the node, schedulingdisabled,
  back into rotation, let the worker take pods, undo the cordon, let pods back on it, accept pods again,
  let pods go back there
action.Drain: drain a node, node maintenance, empty a node, evacuate a machine, move pods off a node,
  evict everything from a worker, take a server out for patching, safely remove a node, clear a node,
  prepare a node for a reboot, migrate workloads to other nodes, decommission a machine, retire a server,
  take a node out of service, move everything off it, patch a node, take a worker down for maintenance, drain it,
  stop a node gracefully, shut down a node gracefully, turn off a node gracefully, reboot a node gracefully,
  take a node down gracefully, stop a node safely, shut down a node safely, stop a node without downtime
action.Follow logs: logs, show the logs, tail the logs, what is it printing, container output, stdout, read the log,
  stream logs, app logs, see error messages, console output, watch the pod's logs, what did it say, stack trace,
  check the logs, view its output, logs of the failing pod, logs of the crashed container, pod logs, what is in the log,
  look at the error logs, live logs, print its logs, see what it writes, what is it logging, messages from the app,
  container logs, dump the logs, log output of the pod, what errors does it print, why did it log an error,
  search its logs, errors in its logs
action.Shell: shell in a pod, exec into a container, get inside the pod, bash in the container, ssh into a pod,
  run a command inside it, open a terminal in the pod, log in to the container, poke around inside,
  attach to it, jump into the pod, go inside it, enter the container,
  connect to the pod, get a shell, terminal in it, exec into it, command line inside the container, log in to it,
  hop into the container, go into the pod, open a console in it, sh in the pod, run a command in the container,
  ssh into it, get into it, connect to it with a shell, psql in it, open a client in it
action.Files: files in a container, look at files in the container, browse its file system, read a file in the pod,
  what has the container written, what does a volume hide, what is mounted where, file browser, folders of the image,
  files of a crashed container, files without a shell, who owns this folder, list its directories
action.Scale: scale up, scale down, more replicas, fewer replicas, add more pods, run more copies,
  increase the instances, reduce the replica count, scale to zero, stop the deployment, set the number of pods,
  scale out, handle more load, make it bigger, run three copies, fewer pods, add another replica, turn the app off,
  double the pods, shrink the deployment, change how many are running, stop it, add capacity to my app, shut it down,
  more of it, run more of them, scale it, scale the deployment, spin up more pods, increase replicas, too many pods,
  extra copies, cut the replicas, scale in, make it smaller, grow it, downsize it, more instances of it,
  give it more pods, duplicate the pods, only one replica, add copies, remove a replica, scale to many replicas,
  beef it up, run fewer copies, boost it, make more copies of my app, triple it, halve the replicas
action.Restart: restart it, rolling restart, redeploy, bounce the pods, recreate the pods, reboot the app,
  restart the service, kick it, refresh the pods, cycle the deployment, reload the app, fresh pods,
  restart to pick up config, relaunch it, restart the containers, restart the deployment, restart a pod, restart my app,
  reboot it, restart all its pods, give it a restart, roll the pods, turn it off and on, reset it, respawn it
action.Undo: roll back, revert the deployment, undo the rollout, previous version, go back to the old version,
  bad release, undo the last deploy, restore the last working version, downgrade, back out the update,
  return to the earlier revision, the new version is bad, cancel the update, revert it, roll it back,
  undo the deployment, go back to the previous release, revert the update, undo the update, revert to the last version,
  undo the release, go back a version, use the older version, put the old version back, roll back the update,
  roll back a bad deploy of it
action.YAML: yaml, show the manifest, see the spec, its definition, export as yaml, raw object, print the config,
  source of it, get yaml, dump it, view as json, full spec, how is it defined
action.Edit: edit it, edit its yaml, change the manifest, edit the spec, modify its definition, kubectl edit,
  edit the yaml of it, open it in the editor, edit the live object, edit the deployment, edit the service,
  edit it in place
action.Delete: delete it, remove it, get rid of it, kill a pod, terminate a pod, tear it down, trash it, clean it up,
  uninstall it, drop it, throw it away, crash a pod, shoot a pod, delete a pod and watch it return, take down a pod,
  what if a pod dies, delete the deployment, delete the service, make a pod crash, kill the container, wipe it,
  what if I kill a pod, simulate a pod failure, delete a pod, take it away, remove my app, undeploy it, knock out a pod,
  kill a random pod, kill it and watch, kill a pod and see it come back, delete it and see what happens
action.Log in: ssh to a node, log in to a machine, shell on a node, terminal on the worker, get onto the server,
  root on the host, node console, go inside the node, run commands on a machine, remote into the box,
  open bash on a node, connect to the node
action.Power off: power off a node, turn off a machine, shut down a server, node dies, simulate a node failure,
  crash a node, pull the plug, kill a node, take a worker down, lose a machine, node outage, what if a node fails,
  unplug a server, stop a node, break a node, knock a node offline, hardware failure, power cut,
  what if a server goes down, make a node fail, reboot a node, what if a machine dies, switch off a worker,
  take a node offline, make a machine go down, simulate a server crash, fail a node, power down a worker,
  what if I lose a node, simulate losing a machine, bring down a node, simulate a dead machine, destroy a server,
  shoot a node, make a server die, what if a node crashes, blow up a machine, yank the power, take out a node,
  node crash, turn a node off, test a node failure, knock out a worker, shut off a node, make a node go down,
  make a worker go offline
action.Power on: power on a node, turn the machine back on, start the server, boot the node, bring the node back,
  revive the worker, wake up a machine, plug it back in, restore power, node back online, recover the dead node,
  switch the server on, bring it back up, turn on a node, restart the stopped machine, power the worker back up,
  get the node running again, start the node again, resurrect a machine, switch the worker back on
action.Faults…: partition a node, isolate a machine from the network, cut off a worker, kill a process on a node,
  disconnect it, inject a fault on a node, break its network, stop the kubelet on a node, chaos on a machine,
  make a node unreachable, sever its connection, mess with a node, cut it off the network, unplug its network,
  partition it, isolate it from the others, stop its kubelet
action.Show on the map: locate the pod, where is the pod on the map, zoom in on a pod, pod close up,
  find it in the picture, look inside a pod, highlight it on the map, see the pod's containers, point to the pod,
  anatomy of a pod, draw the pod, what is inside the pod
action.Send traffic with options…: send traffic to it, load test it, generate requests for it, stress it,
  hit it with requests, hammer it, put load on it, simulate users on it, benchmark it, flood it, call it repeatedly,
  throw traffic at it, send it a request, overload it, flood it with requests, send load to it, send requests to it,
  make requests to it, give it some traffic, test it under load, ping it with traffic, simulate traffic to it,
  its latency, its error rate, its success rate, latency and errors, its response time, how fast does it respond,
  how slow is it, is it dropping requests, requests per second to it, measure its performance, its throughput,
  how many requests fail, traffic to it, its metrics
action.Test reachability: test the route, check the ingress, is the url reachable, try the host name, verify routing,
  test it from outside, curl it, does the path match, probe the gateway, can the internet reach it, check connectivity,
  where would a request go
action.Rehearse…: rehearse it, will it survive, is it resilient, is it production ready, test it against failures,
  does it have downtime, is it highly available, can it handle a node loss, dry run its rollout, how robust is it,
  check its reliability, is it safe to ship, is it fault tolerant, will it survive a drain,
  will it survive a node failure, can it survive a zone outage, would it stay up, will its rollout drop requests,
  what if it crashes, what if it goes down
action.Breakpoint…: break when it changes, pause when it is modified, stop on its next write, set a breakpoint on it,
  catch who changes it, freeze when it is deleted, watchpoint on it, halt when it updates, trap changes to it,
  debug its changes, stop the clock when it changes, alert me when it changes

answer.finalizers: stuck in terminating, pod stuck terminating, it will not delete, will not go away, finalizers,
  cannot delete it, force delete, deletion hangs, still there after deleting, namespace stuck terminating,
  what blocks the deletion, why is it not gone, delete takes forever
answer.daemon-nodes: daemonset missing on a node, why no daemon pod here, daemonset not scheduled,
  which nodes get the daemonset, agent not on every node, daemonset skips a node,
  daemonset not running on the control plane, daemon coverage, too few daemon pods, daemonset tolerations,
  where does the daemonset run, daemonset not created
answer.rollout: what changed in the last deploy, rollout history, diff between revisions, rollout status,
  compare versions, what is new in this release, revision history, how is the update going, old versus new pods,
  deploy progress, previous revisions, what did the update change, watch the rolling update, what changed in it,
  rollout progress
answer.certificate: certificate expiry, when does the cert expire, is the tls certificate valid, expired certificate,
  renewal date, how long is the cert good, ssl expiration, check the certificate, who signed the certificate,
  days left on the cert, certificate details, https validity
answer.pending: why pending, pod is pending, not scheduled, unschedulable, stuck pending, why does it not start,
  waiting for a node, failedscheduling, why does no node fit, pod never starts, what is it waiting for, cannot be placed
answer.restarts: why did it restart, keeps restarting, restart count, why did it crash, last exit code,
  why was it killed, reason for the restarts, crash history, why did the container die, previous crash,
  was it out of memory, how often has it crashed, when is the next restart, how long until it restarts
answer.scaling: why did it scale, why is it not scaling, autoscaler does nothing, hpa shows unknown,
  why so many replicas, who changed the replica count, autoscaling decisions, why did it not scale down,
  when will it autoscale, scaling history, is autoscaling working, why did my pods multiply
answer.pods: which pods belong to it, which pods does it own, selector matches, what does it manage, its pods,
  which pods match the labels, children of it, pods it covers, does the selector match, pods under it,
  who are its members, label selection
answer.volumes: which volume does the claim get, claim is pending, claim not bound, why does the pvc not bind,
  matching volumes, disk behind the claim, pvc stuck, no volume for my claim, what is the claim bound to,
  storage not provisioned, candidates for the claim, claim waits for a disk
answer.claims: which claim gets the volume, volume is released, pv not bound, who uses this volume,
  volume stays available, why does no claim take it, owner of the disk, reuse a released volume, matching claims,
  who claimed it, what is the pv bound to, unclaimed volume
answer.aggregated-roles: aggregated roles, which roles are merged in, aggregation rule, where do its rules come from,
  combined cluster roles, roles included in admin, inherited rules, role composition, what feeds this clusterrole,
  aggregate labels, parts of the role, nested roles
answer.reachability: who can reach the pod, who can talk to it, who can connect to it, is traffic to it blocked,
  can it be pinged, is the pod isolated, allowed callers, who calls it, is it firewalled, incoming connections allowed,
  can other pods reach it, what can it talk to, can it reach the other one
answer.policy-reachability: what does the network policy allow, what does the policy block,
  is my network policy working, test the network policy, effect of the policy, who gets through the policy,
  policy denies traffic, which pods does the policy protect, is the firewall rule right, check the netpol,
  who is locked out by the policy, allowed sources
answer.service-reachability: who can reach the service, who talks to it, who can call it, who can connect to it,
  is it reachable, clients of the service, is the service blocked, can others access it, who uses it,
  is it open to everyone, who depends on it, can it be reached from another namespace, which services talk to it,
  what connects to it, what calls it, what depends on it, what does it depend on, what does it call, its dependencies
answer.service-pods: which pods are behind the service, service endpoints, why is my pod not in the service,
  service selector, backends of it, service has no endpoints, where does the service send traffic, pod gets no traffic,
  does the service match my pods, service targets, label mismatch, which pods serve it, which pods does the service use,
  where does the service point
answer.placement: why this node, why did it land there, which node is it on, where does the pod run,
  why was it scheduled here, why not another node, placement reason, how was its node picked,
  why are all pods on one node, where is it running, who put the pod there, node score for the pod,
  why was the pod put on that node, why did the scheduler pick this node, why is it on this worker,
  which machine is it on, which server runs it, why did the pod go there, why is it running there, why is it on it,
  why does it run on that node, why did it end up there, why was it placed there, where did it get scheduled
answer.drain: what if I drain the node, is it safe to drain, preview a drain, drain is stuck, cannot drain,
  what blocks the drain, impact of node maintenance, which pods would be evicted, dry run a drain,
  will a drain cause downtime, where would the pods go, disruption budget blocks eviction
answer.capacity: how full is the cluster, node capacity, free cpu, memory left, resource usage,
  is there room for more pods, cpu and memory usage, which node is busiest, allocatable resources, are we out of space,
  node utilization, what is using all the memory, who is hogging the cpu, headroom, how much memory is used,
  are the nodes overloaded, how loaded are my machines, top consumers, is there enough cpu on the nodes,
  how much cpu is used, which pod uses the most memory, how busy are the nodes, cpu usage, memory usage,
  are the nodes running out of memory, which node has room, what uses the most cpu, resource consumption,
  how much space is left on the nodes, is the cluster full
answer.eviction: who is evicted first, eviction order, which pod gets killed first, memory pressure victims,
  qos ranking, why was it evicted, what if the node runs out of memory, node pressure, who gets kicked out,
  will my pod be evicted, pods at risk, eviction priority
answer.usage: usage over time, usage chart, memory graph, cpu graph, cpu history, memory history, is memory growing,
  is there a memory leak, is it throttled, cpu throttling, plot cpu and memory, usage against its limit, cpu spike,
  how much memory has the pod used, how much cpu has the pod used, memory trend, peak memory, metrics over time
answer.quota: who uses the quota, quota exceeded, how much quota is left, namespace budget, quota usage, quota is full,
  what counts against the quota, over the limit in my namespace, remaining allowance, what eats the quota,
  quota breakdown, hit the quota
answer.limit-range: what does the limit range do, default limits for new containers, minimum and maximum resources,
  limitrange effect, namespace default requests, why was my pod's size rejected, allowed container sizes,
  limit range defaults, largest pod allowed, automatic limits, limits injected, resource bounds
answer.defaults: where did these values come from, I did not set this, default values, who added these limits,
  fields I never wrote, injected settings, what was filled in automatically, why does it have a toleration,
  mutated by admission, defaulted fields, extra fields in my pod, who injected this container
answer.permissions: what can the service account do, service account permissions, its rights, rbac of the account,
  which roles does it have, is the account too powerful, allowed verbs, privileges of the account, can i, check rbac,
  account access, what is it allowed to do, can the service account read secrets, may the account list pods,
  what can the default service account do, may the default account read a secret, can it create or delete pods,
  is the service account allowed to
answer.pod-permissions: what can the pod do, pod permissions, api access of the pod, is the pod overprivileged,
  can the pod read secrets, rights of my app, pod's rbac, which account does it use, privileges of the container,
  what may it call in the api, what if the pod is hacked, what is it allowed to do
answer.subject-permissions: what does the binding grant, who gets this role, rolebinding permissions,
  rights of these users, what can the group do, effect of the role binding, who is bound, granted access,
  subjects of the binding, what does this give them, user permissions, binding privileges
answer.node-failure: when are pods moved off a dead node, how long until eviction, node down timer,
  when will pods be rescheduled, toleration seconds, why are pods still on the dead node, failover time,
  how long can a node be notready, eviction countdown, when do pods leave the node, five minute wait,
  pods not moving after node failure, when do its pods get evicted
answer.pod-node-failure: what if its node fails, will the pod be replaced, does the pod survive a node crash,
  pod failover, will it move to another node, what if the pod's machine dies, is the pod recreated elsewhere,
  how long would the pod be down, fate of the pod, pod recovery time, will the pod come back, pod after losing its host
answer.retries: will the job retry, backoff limit, how many attempts are left, when is the job cleaned up, job ttl,
  job keeps failing, when does the job give up, finished job still there, next retry, job deadline, failed job attempts,
  job cleanup
answer.lease: who is the leader, lease holder, who holds the lock, when does the lease expire, active instance,
  leader election status, current leader, lease renewal, who has the lease, standby or active,
  when is the next election, lock owner
answer.signing: csr is pending, why is the certificate not issued, approve the request, who signs it, csr denied,
  certificate request status, signer, approved but no certificate, csr stuck, waiting for approval, signing request,
  will it be signed
answer.webhooks: which requests hit the webhook, what does the webhook intercept, webhook scope, webhook rules,
  is the webhook blocking me, what if the webhook is down, failure policy, webhook matches, admission hook coverage,
  what gets mutated, which namespaces does the webhook cover, webhook effect
answer.enforcement: is the policy enforced, admission policy does nothing, policy binding, warn or deny,
  is the rule active, why was it not rejected, where does the admission policy apply, audit only,
  validation policy status, policy has no effect, cel policy in force, enforcement mode
answer.default-class: default storage class, default ingress class, who uses this class, which class is the default,
  claims of this class, no default class, two default classes, ingresses of this class, is this the default,
  class users, what gets this class, class assignment
answer.priority: who can preempt whom, preemption, pod priority, which pods have this priority, who gets bumped,
  priority order, more important pods, can it push others out, default priority, priority ranking, who wins when full,
  preempted pods
answer.claim-class: why this storage class, which class does the claim use, where did the class come from,
  wrong storage class, claim has no class, which provisioner, class of my pvc, disk type of the claim,
  default class applied, who chose the class, storage tier, claim's provisioner
answer.reclaim: will I lose my data, reclaim policy, is the data kept, what if I delete the claim, retain or delete,
  is the disk wiped, data after deletion, does the data survive, volume cleanup, is my data safe,
  will the volume be deleted, data loss, does it keep its data
answer.ingress: which controller serves the ingress, ingress certificate, who handles this ingress,
  ingress has no address, which cert is served, ingress class in use, wrong certificate on my site, ingress is ignored,
  tls of the ingress, fake certificate, who serves this host, ingress controller for it
answer.tokens: when does the token expire, token lifetime, token rotation, is the token still valid,
  service account token age, expired token, token refresh, how long do tokens last, projected token expiry, jwt expiry,
  long lived token, token validity
answer.data-change: when do pods see the new config, config change not picked up, does it reload the secret,
  do I need to restart after editing config, configmap update delay, pods still use old values, who uses this configmap,
  who uses this secret, stale config, hot reload, env not updated, propagation of config
answer.access: who can read it, who can change it, who has access, who can delete it, who can see this secret,
  permissions on it, who is allowed to edit, is it protected, which users have rights to it, access review,
  who can touch it, who can read my secrets
answer.managers: who set this field, who changed it, managed fields, field owner, who edited it, blame,
  who keeps overwriting my change, last modified by, apply conflict, which controller wrote this, who touched it,
  who did this, who modified it, who last touched it, who made this change
answer.deletion: what if I delete it, is it safe to delete, preview the deletion, what goes with it, cascade,
  impact of removing it, dry run a delete, what else would be lost, blast radius, consequences of deleting,
  what breaks if I remove it, what would be lost with it

# Two workloads are named.
pair: can it reach it, why can it not reach it, it cannot connect to it, is it allowed to call it, does it talk to it,
  is traffic between them blocked, test the connection between them, why is it blocked, can it ping it,
  it times out calling it, why do its calls fail, check connectivity between them, is it reachable, connection refused,
  what blocks the traffic, it cannot see it, why can it not call it, requests from it fail, traffic between them,
  can it curl it, is it allowed to talk to it, what is blocking it
used.Secret: its secret, which secrets does it use, where is its password stored, its credentials,
  where does its password come from, what is its password, its api key, its token, find its password,
  secrets mounted in it, where are its credentials kept, change its password
used.ConfigMap: its configmap, which configmaps does it use, its config, where is its config stored, its settings,
  its config file, where does its configuration come from, change its config, edit its configmap, config mounted in it,
  read its configuration, show its config values
used.PersistentVolumeClaim: its claim, its volume, its disk, its storage, where is its data stored,
  where does it keep its data, does it keep its data after a restart, is its data persistent, will it lose its data,
  does its data survive a restart, how big is its disk, which volume does it use, is its data safe,
  what happens to its data
namespace: list everything in it, what is in it, show all objects in it, what runs in it, all resources in it,
  list them, show them, browse it, contents of it, switch to it, filter by it, only show it, get all,
  what is running in it, them, show all of them, list all of them, see everything in it, pods in it, list the pods in it

# Everyday words for the table of a kind.
kind.Secret: where are passwords stored, my credentials, stored passwords, api keys, where are my secrets kept,
  sensitive values, tokens and keys
kind.ConfigMap: config files of my apps, app settings, where is my configuration stored, stored configuration
kind.CronJob: scheduled jobs, what runs on a schedule, list the recurring tasks, when does the next job run
kind.Ingress: my domains, which hostnames are served, public urls, http entry points
kind.NetworkPolicy: firewall rules, which firewall rules exist, list the traffic rules
kind.HorizontalPodAutoscaler: autoscalers, list the autoscalers, what is autoscaled, autoscaling rules
kind.Event: what is happening in the cluster, event log, cluster events, latest warning events, recent activity,
  events with warnings
kind.Role: who has which permissions, list the rbac rules
kind.Pod: system pods, kubernetes' own pods
