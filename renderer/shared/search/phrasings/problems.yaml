# Model-written: how users might say that something is wrong. Commas separate the phrasings.
problem: what is wrong, it is broken, it is not working, why is it failing, something is wrong, it is down,
  why is it red, find the problem, debug it, troubleshoot it, it has errors, it is not running, it does not start,
  it is stuck, it is unhealthy, why is it not ready, diagnose it, root cause, it stopped working, it is unavailable,
  what is the issue, it is not responding, it is acting weird, why is it yellow, nothing works, what failed,
  why is it down, it does not come up, what went wrong, why is it broken, we have an outage, it is unhappy,
  which pods are failing, why does it not work, what is broken, it broke, anything broken, find the errors,
  it is in a bad state, what is the matter, why is it unhealthy, investigate the failure, explain this error,
  what needs fixing, broken pods, what is failing, it is misbehaving, why is it offline, it does not load,
  what is up with it, why is it not starting, tell me the cause, why is it sick, something is off, why is it not up,
  why is it unavailable, what are these warnings, it gives errors, why does it fail, my app is broken,
  my app does not work, the app is failing, my cluster is broken, app is down, it fails for no clear reason,
  my setup fails, did it break, did I break something
status: is it ok, is it healthy, status, is it up, is it running, is everything fine, health, is it ready,
  how is it doing, what is going on, is it working, any problems, is it alive, all good, check the cluster's health,
  current state, is the cluster up, is anything wrong, is it down, is it running properly, health of the cluster,
  is it alright now, did it recover, is it fine, is everything healthy, how is the cluster, does it work, is it online,
  is it up yet
fix.try: fix it, how do I fix this, try the fix, repair it, suggest a solution, test the fix first, will the fix work,
  solve the problem, make it work again, auto fix, fix it for me, preview the repair, what should I do about it,
  apply the fix, verify a fix safely, remedy, resolve the error, fix the broken app, check that a fix works,
  fix the error, fix the failing pod, how can I repair it, heal it, suggest a fix, try a fix before I apply it,
  get it running again, fix the crash, would the fix help, does the fix work, what is the solution, show me the fix,
  make the error go away, get it working, can you repair it, fix everything, test a repair safely,
  try the suggested fix, fix the broken deployment
fix.bisect: what broke it, which change broke it, which command caused this, what did I do wrong, bisect,
  find the culprit, it worked before, what changed, who broke it, which edit caused the failure, find the bad change,
  track down the regression, was it my fault, it was fine earlier, what caused the outage, find the breaking commit,
  which of my commands broke the app, how did I break it, which of my changes caused it,
  what did I change that broke it, when did it stop working, find the cause, what did I break, which step went wrong,
  find my mistake, which command broke it, what made it fail, which change is to blame,
  what is the cause of this breakage, why did it work before, which update broke things, hunt down the bad command,
  what changed since it worked, what made it start to fail

symptom.pending: pending, why is it pending, stuck pending, unschedulable, failedscheduling, not scheduled,
  insufficient cpu, no nodes available, no node fits, untolerated taint, cannot be placed, waiting forever for a node,
  never gets assigned, why is it waiting, too big to schedule
symptom.crash: crashloopbackoff, crash loop, it keeps crashing, it keeps restarting, why did it restart, the pod dies,
  it crashed, exits right away, exit code 1, back off restarting, why is it crashing, flapping, pod keeps dying,
  restarts over and over, why does it keep restarting
symptom.memory: oomkilled, out of memory, oom, exit code 137, killed for memory, memory limit exceeded, memory leak,
  ran out of ram, uses too much memory, oom killer, not enough memory, hits its memory limit
symptom.image: imagepullbackoff, errimagepull, cannot pull the image, image not found, pull access denied,
  manifest unknown, wrong image tag, image does not download, invalidimagename, bad image name, registry error,
  image pull fails, errimageneverpull
symptom.unreachable: cannot reach it, connection refused, it times out, 502 bad gateway, 503 errors, 504, unreachable,
  no endpoints, service does not work, requests are failing, cannot connect, site does not load, traffic is dropped,
  curl fails, no response, users get errors, why can it not talk to it, connection reset, 500 errors
symptom.readiness: pod not ready, readiness probe fails, liveness probe fails, running but not ready,
  health check failing, never becomes ready, probe errors, minimum availability, replicas missing, unready pods,
  startup probe fails, not all replicas are up
symptom.node: node not ready, notready, node is down, node unreachable, dead node, node status unknown, kubelet stopped,
  disk pressure, memory pressure, machine is offline, why is the node red, worker not responding, which node is broken
symptom.config: createcontainerconfigerror, configmap not found, secret not found, missing key, missing secret,
  missing configmap, config error, secret does not exist, cannot find the config, env var reference broken,
  bad config reference, key not found
symptom.mount: containercreating, stuck creating, failedmount, volume does not mount, cannot attach the disk,
  multi attach error, sandbox fails, mount error, failedattachvolume, mount timed out, network plugin not ready,
  disk does not attach
symptom.claim: claim is pending, pvc not bound, unbound claim, no volume available, storage is not provisioned,
  waiting for a volume, pvc stuck, cannot get a disk, claim does not bind, storage class not found, provisioning failed,
  no storage
symptom.terminating: stuck in terminating, pod stuck terminating, does not delete, still terminating,
  finalizer blocks it, cannot delete it, deletion hangs, does not go away, namespace stuck terminating,
  never finishes deleting, zombie pod, terminating forever
symptom.dns: dns is broken, cannot resolve the name, nxdomain, no such host, unknown host, bad address, lookup fails,
  dns not working, name not found, dns errors, hostname does not resolve, name resolution fails
symptom.forbidden: forbidden, 403, 401, unauthorized, permission denied, rbac error, not allowed, cannot list resources,
  missing permissions, no token, not authorized, access denied error
symptom.address: external ip pending, load balancer pending, no external ip, ingress has no address, no public address,
  load balancer gets no ip, address stays empty, external address missing, service stuck pending, lb not provisioned,
  no ip assigned, waiting for an external ip
symptom.create: failedcreate, pods are not created, deployment has no pods, quota exceeded, no pods appear,
  replicaset cannot create pods, zero pods, pods rejected, admission denied, fewer pods than I asked for,
  where are my pods, missing pods
symptom.rollout: rollout stuck, progress deadline exceeded, update does not finish, deploy hangs,
  new version does not come up, rollout failed, old pods still running, release stalled, upgrade stuck halfway,
  deploy failed, rollout not progressing, stuck updating
symptom.evicted: evicted, pod was evicted, pods get kicked off, eviction, why evicted, thrown off the node,
  evicted pods pile up, node was low on resources, ephemeral storage exceeded, pods keep getting evicted,
  kubelet evicted it, evicted status
symptom.control-plane: api server is down, kubectl does not work, connection to the server was refused, etcd is down,
  scheduler is down, control plane is broken, cannot reach the api server, kubectl hangs,
  controller manager not running, cluster does not respond, kubectl times out, control plane not healthy
