# Model-written wishes, apart from the phrasings. Each has a pattern for the id of a fitting first result.
# The lab runs web, api and store (PostgreSQL). Its payments crashes, frontend has a wrong image, batch is Pending, and worker-2 is down.
kill a server: Power off
test me: quiz.open
go back to before I broke it: Branch before|time.timeline
who talks to etcd: connection etcd
why is web not ready: object .*web
restart the database: Restart Deployment store
why does payments keep dying: payments
whats wrong with the frontend: object .*frontend
is anything broken right now: object |go.problems
tell me why nothing works: object |go.problems
my pods won't start: object |answer pending
batch never gets scheduled: batch
how come the image can't be downloaded: frontend
is the database healthy: object .*store
something is eating all my memory: answer capacity
do my nodes have enough cpu: answer capacity
give web five copies: Scale Deployment web
I need more web servers: Scale Deployment web
scale the api back to 1: Scale Deployment api
bounce postgres: Restart Deployment store
let me see what api is logging: Follow logs Pod api
get me a shell in the db: Shell Pod store
open a terminal inside web: Shell Pod web
put web back to the previous release: Undo Deployment web
remove the api service: Delete Service api
kill one of the web pods: Delete Pod web
show me the yaml for store: YAML .*store
where is web running: answer placement|object .*web
who is allowed to talk to store: answer .*reachability
what happens if I remove the store: answer deletion
who modified the web deployment: answer managers
which pods does the web service use: answer service-pods
throw some load at web: Send traffic.*web
simulate lots of customers: lab.traffic|Send traffic
can web survive losing a node: Rehearse.*web|pod-node-failure
turn off worker-1: Power off worker-1
what happens when a machine crashes: Power off|node-failure
I want to patch worker-3: Drain worker-3
stop putting pods on worker-1: Cordon worker-1
ssh into the master: Log in
split the network in two: Faults
make etcd crash: Faults
I'd like to break things: Faults
bring worker-2 back online: Power on
which of my edits broke payments: fix.bisect
find what caused this: fix.bisect|object
it worked yesterday what changed: fix.bisect
can you fix the frontend for me: fix.try|object .*frontend
check a fix before applying it: fix.try
undo what I just did: Branch before
rewind five minutes: time.timeline
show me the cluster as it was earlier: time.timeline
stop time for a second: time.toggle
make the simulation go faster: time.faster
everything is moving too fast: time.slower
try an idea without breaking anything: branch.here
save where I am: lab.checkpoints
restore yesterday's snapshot: lab.checkpoints
start again with a clean cluster: lab.new
add one more worker: lab.manage
hook up my production cluster: lab.connect
how do my apps depend on each other: go.graph
diagram of who calls what: go.graph
show the big picture: go.map
explain what my command just did: terminal.explain
what went on behind the scenes: terminal.explain
send this story to my boss: file.share
save a picture for my presentation: file.savePicture|file.sharePng
ask me some quiz questions: quiz.open
see if I understood: quiz.open
practice for the CKA exam: Mock exams|Prepare for an exam
do a timed practice test: Mock exams
drill me on kubectl: cards\.
how far along am I: Progress
give me something broken to repair: Drills
I'm totally new to kubernetes: lesson tour|go.lessons
teach me the basics: lesson tour|go.lessons
make homework for my class: lab.exercise
which students are stuck: file.openResults
how does the scheduler choose a node: go.scheduler|Decisions|lesson .*scheduler
scheduler logs: scheduler Log
what flags does the api server have: api-server Configuration
is etcd slow: etcd Metrics
what's inside etcd: go.etcd|etcd Keys
which etcd member is leading: etcd Raft
show the iptables: kube-proxy Rules
how do names get resolved: go.dns
follow one packet to web: trace a packet
see requests hitting the api server: api-server Requests|go.api-server
what version of kubernetes is this: Versions
where are my disks: go.storage|view storage
show all my services: kind services|go.network|network Services
list secrets: kind secrets
what helm charts are installed: go.helm
I want to deploy my own yaml: file.open|go.editor
write a new manifest: go.editor
install ingress: lab.addons
the screen is too bright: view.dark
make the text larger: view.zoomIn
get rid of the terminal: terminal.toggle|terminal.close
where can I type kubectl: terminal.new
what are the keyboard shortcuts: help.keys
disable the animations: go.settings
what is a pod: term pod
difference between nodeport and loadbalancer: questions/service-types
decode a secret: card output/decode|secret-or-configmap
learn about rbac: lesson |term RBAC
how do readiness probes work: lesson |term
shedular decisons: scheduler Decisions
restrat web: Restart Deployment web
why is paymnets crashing: payments
drian a node: Drain
dark mdoe: view.dark
kubelet certficates: nodes Identity
show me what is broken: object |go.problems
why is my app down: object |go.problems
why can't web reach the database: object .*(web|store)|reachability
payments is in a crash loop: payments
help me fix my cluster: fix.try|object |go.problems
what does this error mean: object |go.problems|terminal.explain
see the logs from the crashing pod: Follow logs
add two more pods to web: Scale Deployment web
shut the api down: Scale Deployment api|Delete Deployment api
delete everything and begin again: lab.new|go.settings
wipe my cluster: lab.new|go.settings
make a node go offline: Power off
see what happens if a worker dies: Power off|node-failure
crash one of my pods: Delete Pod
simulate a network outage: Faults
cut worker-1 off from the others: Faults
take the scheduler offline: Faults|Hold scheduler
pause everything: time.toggle
jump forward in time: time.faster|time.next
replay what happened: terminal.explain|time.timeline
step through my last deployment: terminal.explain|answer rollout
how did this pod come to be: terminal.explain
revert my last edit: Branch before|Undo
compare two different approaches: branch.here
make a backup of the cluster: lab.checkpoints|etcd-backup
I want a cluster with ten nodes: lab.new|lab.manage
run nginx: go.editor|lesson tasks/first|card creating|object .*nginx
expose my app to the internet: lesson |card |go.network
how much memory does web use: answer capacity|top|object .*web
which node has the most room: answer capacity
what's running on worker-1: object .*worker-1
how many pods do I have: kind pods
show me the nodes: kind nodes|nodes Nodes
see recent events: kind events|Describe
which services talk to the database: go.graph|reachability
watch traffic flow between pods: go.graph|go.network|view network|go.map
is my app ready for production: go.rehearse|Rehearse
send some fake traffic: lab.traffic|Send traffic
what does the kubelet do: term kubelet|go.nodes
what do the controllers do: term controller|go.controllers
explain services to me: term Service|lesson
where does the cluster store its state: go.etcd|etcd Keys
look at the dns records: dns Records
give me a challenge: Drills|Practise
start a tutorial: go.lessons|lesson
carry on with my last lesson: Unfinished
study with flash cards: cards\.
how ready am I for CKAD: Prepare for an exam|Progress|Mock exams
let me try an exam: Mock exams
create a task for my students: lab.exercise
export this as an image: file.savePicture|file.sharePng
show this on a projector: view.present
switch to night theme: view.dark
open the settings page: go.settings
where's the documentation: go.manual
how do I use this thing: go.manual|lesson tour
use kubectl from my own terminal: your-own-tools|terminal.newShell
upgrade kubernetes: lesson .*upgrade|Versions
set up autoscaling for web: autoscal|answer scaling
update web to a new image: set-image|object .*web|rolling-update
what permissions does api have: permissions|answer access
pods stuck in pending: batch|answer pending
roll back the bad deploy: Undo
why was this pod put on worker-3: answer placement
why are my pods red: object |go.problems
what's the matter with payments: payments
the website gives errors: object |go.problems
frontend can't pull its image: frontend
is everything running fine: object |go.problems|no problem
figure out why batch is waiting: batch
repair the broken deployment automatically: fix.try|object
which command messed things up: fix.bisect
would this fix actually help: fix.try
take me back ten minutes: time.timeline
cancel what I did a moment ago: Branch before
unplug one of the machines: Power off
pretend a worker crashed: Power off
destroy the control plane: Faults|Power off controlplane
break the connection between two nodes: Faults
get worker-2 running again: Power on|fix.try|object .*worker-2
run ten copies of the api: Scale Deployment api
make web smaller: Scale Deployment web
reboot the web app: Restart Deployment web
print the database's logs: Follow logs Pod store
log into the postgres container: Shell Pod store
throw away the api deployment: Delete Deployment api
details about the store pod: Describe Pod store|object .*store
empty worker-3 before an upgrade: Drain worker-3
bombard the api with requests: Send traffic.*api
how many requests can my app take: lab.traffic|Send traffic|ehearse
what does web depend on: go.graph|reachability
see how my services are linked: go.graph
how does kubectl reach the cluster: connection kubectl|Connections
what does the scheduler talk to: connection scheduler
peek inside the api server: go.api-server
show the controller manager's logs: controllers Log
what keys does etcd hold: etcd Keys
are any nodes running out of memory: answer capacity|answer eviction
list the deployments: kind deployments
narrate my last kubectl command: terminal.explain
slow it down so I can watch: time.slower
skip the boring wait: time.faster
keep a copy of this cluster: lab.checkpoints|lab.manage|branch.here
give me a brand new lab: lab.new
attach my company's cluster: lab.connect
quiz me on pods: quiz.open
am I any good at this: quiz.open|Progress
practise typing commands quickly: cards\.
simulate the certification exam: Mock exams
where should I begin: go.lessons|lesson tour
a lesson on network policies: lesson .*(isolate|deny|polic)
what's a replicaset: term ReplicaSet
how do secrets work: term Secret|lesson .*secret
build an assignment from this cluster: lab.exercise
email this explanation to a friend: file.share
grab a screenshot of the map: file.(save|copy)Picture
I can't read the tiny text: view.zoomIn
change to a white theme: view.light
open a second command line: terminal.(new|split)
load my helm chart: file.openFolder|Install a chart
get a pod's ip address: card output/pod-ip|kind pods
scael web to 4: Scale Deployment web
termnal is too small: terminal.maximise
chekpoint my lab: lab.checkpoints
my site is not loading: object |go.problems
why are some pods not starting: object |answer pending
show all the errors: go.problems|object
what made payments start failing: fix.bisect|payments
suggest how to repair frontend: fix.try|object .*frontend
roll everything back to this morning: time.timeline|Branch before|lab.checkpoints
I deleted the wrong thing: Branch before
shut off a worker machine: Power off
what if the database goes down: store|Faults
make the network flaky: Faults
heal the cluster: Faults|fix.try
triple the web pods: Scale Deployment web
use fewer api replicas: Scale Deployment api
restart all the web containers: Restart Deployment web
tail api: Follow logs Pod api
run a command in the store container: Shell Pod store
get rid of web: Delete .*web
which machine hosts the database: answer placement|object .*store
who can access my secrets: answer access|lesson .*secret
is web reachable from outside: reachability|network
put heavy load on the site: lab.traffic|Send traffic
will my update cause downtime: ehearse
visualize how requests move between services: go.graph|go.network
what happens when I create a deployment: terminal.explain|lesson
show the steps of the rollout: terminal.explain|answer rollout|lesson .*roll
who writes into etcd: connection etcd|go.etcd
what is the kubelet up to: go.nodes|term kubelet
api server latency: api-server Metrics
see the cluster's ip addresses: network|node-addresses|pod-ip
hold everything still: time.toggle
go one step at a time: time.next|time.event
save my current setup: lab.checkpoints
add more servers to the cluster: lab.manage
check whether I've learned anything: quiz.open|Progress
get ready for certification: Prepare for an exam|Mock exams
an easy first lesson: go.lessons|lesson (tour|tasks/first)
let me fix a broken cluster: Drills
share this diagram with my team: file.(share|savePicture|copyPicture)
hide the side menu: view.sidebar
what do the colors mean: manual|go.manual|go.map
kubectl get pods -A: terminal.type
I'm new, where do I start: how-kubernetes-works|guide
edit the yaml of api: Edit Deployment api
give me something to troubleshoot: Drills
why can't web reach api: reachability .*Service.*api
only let api talk to the database: isolate-pods
does postgres keep its data after restart: volume-or-claim
can the default service account read secrets: answer permissions
where is the postgress password stored: object .*store|kind secrets
run a job every night: scheduled-job|creating/cronjob
create a configmap for web: creating/configmap|configure-app
autoscale api when cpu is high: /autoscale
teach me rbac: user-access
how does dns work between pods: go.dns|dns-ingress
check my manifest before applying it: go.editor
list everything in kube-system: namespace kube-system
why is web running on worker-2: answer placement .*web
I'm stuck, give me a hint: ^hint
latency and error rate of api: Send traffic.*api
don't want to wait for the eviction: ^skip|time.faster
what if a whole zone goes down: go.rehearse|action Rehearse
look at the keys inside etcd: etcd Keys
connect to my real cluster: lab.connect
kill a web pod and watch: Delete Pod web
update web to nginx 1.28: set-image|object .*web|rolling-update
mount a volume in postgres: mount-claim|volume
pods in kube-system: namespace kube-system
is everything ok with my cluster: object |go.problems
did something break: object |go.problems
put a log collector on all servers: workload-kinds
run a setup step before my app starts: init-container
keep two copies off the same machine: affinity|topology-spread
stop a team from using too much memory: namespace-quota
keep some pods up during maintenance: disruption-budget
let my pod use a gpu: claim-gpu|device-
