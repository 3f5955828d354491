# Model-written: what users might type to find a page of the manual, or a section as PAGE/HEADING.
# Commas separate the phrasings. Give a phrasing to the section that has the answer, not to one that links to it.

# The tutorial
installing: getting started, quick start, first steps with orrery, what is orrery, what is this app for
installing/start-from-a-clone: how to install orrery, requirements, which node version do I need, npm start
installing/what-is-simulated: is this a real cluster, do I need docker or a virtual machine, are the containers real,
  do I need a cloud account, is it real kubernetes or fake, does it cost anything in the cloud,
  is anything really running
installing/the-first-launch: skip the introduction, leave the guide, explore freely, see the welcome tour again
installing/your-lab: what is the standard lab, do lessons change my lab
first-application: deploy my first app, hello world, run nginx
first-application/update-it-and-roll-back: rolling update, roll back a deployment, change the image version
first-application/log-in-to-a-pod-or-a-node: exec into a container, shell inside a pod
first-application/the-window: what are map components objects problems and learn for
first-application/find-anything: where is a feature
faults/power-off-a-node: what happens to pods when a node dies, watch pods move to another node, node outage,
  pods rescheduled after a node crash, why do pods stay on a dead node
faults/drain-a-node: cordon and uncordon, node maintenance, evict all pods of a node
problems/when-the-cluster-is-broken: debug a broken app, practise finding a fault
problems/ask-why: why is my pod pending, ask why something happened
your-own-tools/connect-the-real-kubectl: use my own kubectl, connect k9s, connect lens, kubeconfig for my tools,
  use helm from my laptop, access the cluster from outside, point a client library at the lab, local tools,
  reach the lab from my computer, point kubectl on my laptop at this cluster, external terminal, terraform or vs code,
  can k9s or lens talk to the lab, use the kubectl installed on my computer
your-own-tools/run-your-own-images: deploy my own application image
your-own-server: run my own code, deploy a node js app, express server, from source code to a pod
your-labs/create-a-lab-with-more-nodes: lab templates, high availability cluster, several control plane nodes, ha,
  bigger cluster, cloud with zones, multi node cluster, which template should I choose,
  standard single node or cloud template, bare machines versus empty machines, how many workers
your-labs/share-a-lab: send my lab to a colleague, give someone else the same cluster
your-labs/change-or-reset-a-lab: rename a lab, difference between restart and reset
learning/practise-repairs: troubleshooting practice, broken cluster exercises, break and fix challenges

# Set up
installers: download the installer, supported operating systems, desktop app
installers/run-from-a-clone: electron sandbox error on ubuntu, run from source
installers/install-the-command-only: install the cli with npm, orrery command not found, without electron
installers/build-an-installer: deb appimage dmg exe, macos blocks the app, gatekeeper, smartscreen warning,
  unsigned app
installers/pass-flags-to-the-app: run two copies of the app at once, desktop app arguments
installers/files: uninstall orrery, remove orrery from my computer, clear the cache folder
installers/self-test: check that my installation works, verify the install
installers/tested-platforms: does it run on windows, does it work on a mac, linux support, apple silicon or arm
example: demo application, sample app, ready made microservices to explore, cluster with something already running,
  what is the example shop, open the example shop
example/change-or-reset-the-shop: put the shop back
troubleshooting: orrery does not work, orrery is broken, something is wrong with orrery itself
troubleshooting/the-app-does-not-start: orrery will not open, crashes at launch, fails on startup, orrery's log file,
  where are the logs of orrery itself, nothing happens when I start it
troubleshooting/the-window-is-blank: white screen, black screen, empty window, nothing is drawn, reload the window
troubleshooting/the-lab-hangs: orrery freezes, the app is frozen, cluster is not responding, unresponsive,
  my command hangs forever, nothing moves, everything is stuck, kubectl apply hangs while paused,
  terminal does not respond
troubleshooting/the-lab-is-degraded: what does degraded mean, I broke the control plane, api server is down
troubleshooting/kubectl-cannot-connect: connection refused, unable to connect to the server, x509 certificate error,
  my kubectl stopped working
troubleshooting/an-image-does-not-pull: ImagePullBackOff, ErrImagePull, failed to pull image
troubleshooting/report-a-bug: open an issue, copy diagnostics, what to put in a bug report, contact support,
  send feedback, orrery freezes or will not start and I want to report it, file a bug, orrery crashed,
  tell the developers, which version of orrery do I have
upgrade-orrery: update orrery, newest release of the app, keep my labs after an update, migrate old data,
  does the app update itself

# Watch and debug
window: parts of the screen, user interface, layout, what is in the sidebar, top bar, tooltips
window/find-ask-or-do-anything: search box, command palette, ctrl k, ask in plain english
window/use-the-keyboard: work without a mouse, shortcuts type into the terminal, keys or shortcuts not working,
  leave the terminal focus
window/the-cluster-map: legend, what do the colours mean, red diamond, green dot, half filled blue circle,
  purple triangle, grey square or tick, what do the icons and symbols mean, state marks, status shapes on pods,
  why is a pod red, dashed or dotted pod, dashed line, 3 system on a node, system pods are hidden,
  kube-system pods missing from the map, cannot see the pods in a node, warning sign or arrow on a component,
  read the map, zoom into a node, what do the lines on the map mean, numbers on a service bar, 2/3 ready count,
  moving dots, pod colours, hide or show system pods, pod without a node, what am I looking at
window/faults: fail a node and bring it back, knock out a node on purpose, kill a node, take a node down,
  turn a node off and on again, shut down a node, power on a node, simulate a node failure, crash a node, break a node,
  network partition or split, chaos, inject a fault, kill the kubelet, heal all, lightning icon, revive a node,
  cut the power to a worker, get a dead node running again, disconnect a node, stop a node, partition versus power off,
  what does heal all do, break something on purpose, kill the api server or etcd, recover a node, make a node NotReady,
  make a node unreachable, restart or reboot a node
window/countdowns: skip the wait, timer on a pod, what is counting down, do not want to wait five minutes,
  what does skip do, eviction countdown
window/present-or-save-a-picture: screenshot, export the map as a png image, presentation mode, full screen for a talk,
  projector, picture for my slides
window/theme-and-text-size: dark mode, light mode, bigger font, text is too small, zoom the window, appearance settings,
  turn off animations, preferences, terminal font size, change the colour scheme, reduce motion, accessibility
window/help: read the manual beside the map, run button in the manual
stories-reference: what is a story, chapters and outcome
stories-reference/see-what-a-command-did: go back through a command step by step, replay my last command slowly,
  it went by too fast, watch again what happened, one step at a time, what did kubectl apply do, explain my command,
  under the hood, look closer, slow motion replay, what happens when I create a pod, walk me through it,
  behind the scenes of a command, animation is too quick to follow, see again what a command did,
  what does look closer do, line under the map, what just happened, story of an earlier command,
  step through a deployment, previous and next chapter, what happened when I created a deployment
stories-reference/inside-a-chapter: api requests that kubectl sent, diff of each write, turn a command into a manifest
stories-reference/follow-a-request: trace a request, path of a packet, why did curl fail, how traffic reaches a pod,
  hops through dns and the service, where was my connection dropped, traces view, why does my request time out,
  debug a dns lookup or connection
stories-reference/share-a-story: export a story as html or markdown, send an explanation to someone
stories-reference/what-happened-lately: what changed in the last five minutes, recent activity, list of earlier stories
dashboards: components view, look inside the control plane, how a component works, internals
dashboards/api-server: why was my request refused, authentication authorization and admission gates
dashboards/etcd: see the keys in etcd, raft log, etcd leader
dashboards/scheduler: why did the scheduler choose that node, filter and score, why did my pod land on this node
dashboards/controllers: reconcile loop, work queue of a controller, what does all idle mean,
  what is the controller manager doing
dashboards/connections-and-lookups: kube-proxy iptables rules, dns queries
dashboards/hold-and-step: pause one component, freeze the scheduler, single step a controller, release a held component,
  what does held mean, delay watch, place a pod on a node by hand, be the scheduler
dashboards/breakpoints: stop when an object changes, debugger, pause when a pod is deleted, who changed this object,
  set a breakpoint
dashboards/see-what-a-component-did: gold highlight, last work, logs and configuration of a component,
  what do the components do
dashboards/kubelet: how a pod starts, pod lifecycle stages
dashboards/when-a-component-fails: scheduler or api server does not start after my edit, component is not running
objects: inspector, panel on the right, browse resources
objects/inspect-an-object: see the logs of a pod, logs of a crashed container, view events, describe a pod,
  list all resources, filter by namespace, delete or scale from the window, see the yaml of an object,
  history of an object, previous logs, actions menu, details of a pod, who set each field
objects/create-and-edit-yaml: yaml editor, edit a deployment in the gui, create an object without kubectl,
  change a manifest in the window, review and apply, dry run diff, create button
objects/mistakes-and-refusals: validate my yaml, lint a manifest, red underline, why is my yaml refused
objects/edit-a-file-from-the-prompt: code command, vs code, edit a file without vim, kube_editor, kubectl edit in the window
objects/field-reference: look up a yaml field, kubectl explain, api reference
objects/open-a-file: drag a file onto the window, apply my own yaml file, load a manifest, open a kustomization
objects/paste-a-manifest: paste yaml from the clipboard
objects/files: file browser for a container, see a pod's filesystem, what is in a volume
objects/usage-over-time: cpu and memory graph, resource usage chart, metrics of a pod, throttling, monitoring,
  how much cpu or memory does my pod use, requests and limits chart
objects/port-forwarding: open my app in the browser, view my web page, reach a service from localhost,
  open a NodePort in chrome or firefox, see my website, forward button, url of my service
objects/network-and-storage: can one pod reach another, reachability, see volumes and claims, see endpoints
objects/devices: gpu, dynamic resource allocation
objects/drafts: are my unsaved edits kept
objects/questions-and-answers: ask a question about a pod, what would a drain do, who can reach this pod
objects/pictures-of-objects: what does stale mean, picture of a service or pod
problems-reference: problems page, diagnosis, list of errors and warnings
problems-reference/find-out-what-is-broken: what does culprit mean, culprit and suspect, effect and evidence,
  root cause, why does my pod keep crashing, CrashLoopBackOff, my app is not working, find the cause of an error,
  debug a pod, culprit and find the change, pod stuck in pending, pod is not ready, service has no endpoints, OOMKilled,
  number beside problems, error versus warning, how to fix a red pod
problems-reference/try-the-fix: test a fix safely before applying it, apply the fix, fix it automatically,
  does try the fix change my cluster, difference between try and apply the fix
problems-reference/find-the-change: which command broke my cluster, what did I do wrong, bisect, it worked before,
  what does find the change show
problems-reference/expected-denials: dismiss a warning, ignore a problem, mark as expected
problems-reference/secret-values: reveal masked secrets, show secret values
problems-reference/what-problems-cannot-see: problems is empty but my app fails, no problem is listed
problems-reference/from-the-command-line: problems as json, diagnose from a script
problems-reference/refusals-in-a-container: permission denied in a container, read-only file system error
problems-reference/what-problems-checks: how long until a problem appears, which faults are detected
application/the-application-picture: who calls whom, service dependency graph, architecture diagram of my app,
  which services talk to each other, cluster versus application view, cards and arrows, callers unknown
application/allow-only-these-calls: generate network policies, write a NetworkPolicy automatically, lock down traffic
application/live-traffic: load test, send requests to my service, generate traffic, measure downtime during a rollout,
  error rate and latency, dropped requests during a rolling update, send traffic button, stop the traffic,
  success rate p50 p99, how many requests fail when I deploy, requests per second
application/configured-calls: seen versus configured, dashed and solid lines between apps, only configured
application/correcting-the-picture: a call is missing from the picture, add or hide a line
application/timings-that-decide-the-loss: why are requests lost in a rollout
time/pause: speed up the clock, slow down the simulation, stop time, fast forward, freeze the cluster, resume,
  everything moves too fast, change the speed, what does paused mean, what does 1x do, clock in the top bar,
  step to the next change, what works while paused, run faster
time/look-back: rewind, time travel, see the cluster in the past, timeline, earlier state, go back in time, back to now,
  what did the cluster look like before, drag the timeline, how far back can I go
time/branches: undo my last command, I deleted something by mistake, fork the cluster, try an alternative,
  what is a branch, branch from here, branch versus checkpoint, undo kubectl delete, bring back a deleted object,
  what if I had done it differently, get back a deployment or namespace that I deleted, recover from a wrong command
time/work-in-a-branch: keep or discard a branch, switch back to the original
time/compare-a-branch-with-the-original: compare two runs side by side
time/where-you-cannot-branch: branch from here is disabled, merge a branch

# Run applications
terminal/run-a-command: where do I type kubectl, how to use the terminal
terminal/get-help-with-a-line: tab completion for kubectl flags, I forgot a flag, what does this command line do,
  explain a command before I run it, grey suggestion from history
terminal/read-the-output: colours in kubectl output, copy a command's output, search a long output, exit status,
  what does a column mean, dot beside a command
terminal/size-and-place: the terminal is too small, the terminal keeps changing its size, terminal beside the map
terminal/change-the-namespace: switch the current namespace or context, kubens, kubectx, which namespace am I in
terminal/commands-from-buttons: a button opened another terminal tab, where does a clicked command run
terminal/which-commands-exist: which commands can I use, list of available commands, supported linux tools,
  the terminal says not simulated, command not found, what can I type in the terminal,
  what to do when a command is not simulated, man pages, which programs are installed,
  the terminal does not know a command, is a tool available on the node, unknown command, htop git or tmux
terminal/can-the-terminal-harm-my-computer: is the terminal safe, I am root on a simulated node, is it a sandbox,
  can a command damage my real machine, is rm -rf dangerous, can I break my laptop, is the shell real or isolated,
  does it touch my own files, risk of running as root, hurt my pc, sudo,
  will deleting files in the terminal delete them on my computer, what does simulated node mean,
  can I type anything without risk
terminal/simulated-tabs: open another terminal, new tab, split or maximise the terminal, resize or hide the terminal
terminal/copy-paste-and-other-keys: ctrl c and ctrl v do not work, cannot paste, copy text from the terminal, clipboard
terminal/hints: line under the terminal, correct a mistyped command, suggestions after an error
terminal/the-workspace-folder: copy my files into the workspace, get my own yaml files or helm chart into the lab,
  upload files from my laptop, shared folder, transfer files to the node, where is the workspace on my disk,
  get a file out of the lab, edit files with my own editor, sample manifests, bring my project folder in,
  put my files in the lab, import local files, access my computer's files from the terminal, what is the workspace
terminal/this-computer: my real shell in the window, laptop button, host shell, amber tab, run k9s inside orrery,
  difference between this computer and the simulated terminal, new shell on this computer
terminal/on-windows: kubectl in powershell, quoting json on windows, cmd or wsl
terminal/open-a-pod-or-the-api-in-your-browser: kubectl port-forward, kubectl proxy
node-shell/log-in-to-a-node-with-ssh: ssh into a worker, read the kubelet's logs, journalctl, restart the kubelet,
  crictl, terminal on another node, password for a node
node-shell/commands: install a package with apt, alias k, etcdctl on a node, cannot curl a service name from a node,
  could not resolve host, kubectl does not work on a worker
node-shell/the-prompt: tab completion, autocomplete, bashrc and aliases, command history
node-shell/vim: text editor in the terminal, nano, vimrc, edit a file on a node, how to save and quit vim
node-shell/minikube-and-kind: follow a minikube tutorial, minikube commands, my course uses kind
node-shell/services: systemd unit file, systemctl
node-shell/shell-scripts: run a bash script, loops and pipes
images/which-images-are-built-in: image is not in the offline catalogue, which images are available,
  supported docker images, which images work offline, list of images, is redis or postgres included, unknown image,
  does an image exist here, what is the offline catalogue, which images can I use
images/run-your-own-image: allow download or run as a placeholder, placeholder or download which should I choose,
  will my app really run, can I run a java or go application, use any image from docker hub, compiled binary,
  image is missing, spring boot dotnet or rust image, difference between download and placeholder,
  run all as placeholders
images/pulling-from-a-registry: pull from my private registry, private image, docker hub ghcr or ecr login
images/building-images: docker build, build an image from my Dockerfile and use it in a pod, docker push, podman,
  custom image
images/image-registry: local registry, imagePullSecrets, localhost 5000
images/placeholders: what is a placeholder, my pod runs as a placeholder, stand-in container, fake container,
  why is my container a placeholder, my image starts but does nothing, kafka elasticsearch or grafana image,
  app shows the wrong page
images/operators-that-do-nothing: argo cd or prometheus does nothing, custom resources are ignored, run an operator
images/assumed: what does assumed mean
images/what-a-restart-keeps: my built image after a restart, build cache
images/build-limits: docker compose, my docker build fails, compile in a Dockerfile
images/tags: image tag does not exist, latest tag
downloads: does it need the internet, network access, fetch a url
downloads/allow-a-download: allow once or always allow, permission prompt for a download, revoke an origin,
  kubectl apply from a url, I denied a download, stop asking before each download, why does it ask to download,
  allowed origins in settings
downloads/proxies-vpns-and-certificates: corporate proxy, company firewall, proxy settings, custom ca
downloads/offline-use: work offline, air gapped, without internet, no network connection, no wifi,
  clear the download cache
downloads/what-leaves-a-lab: is my data sent anywhere, telemetry, privacy, what leaves my computer, tracking,
  does it phone home, does orrery upload anything, does it collect usage data, analytics
downloads/untrusted-labs: trust this lab, is it safe to import someone's lab
downloads/pods: internet access from a pod, egress to a public host
downloads/git: clone a github repository
downloads/failed-downloads: download is too large, download timed out
servers/configure-nginx-with-a-configmap: custom nginx.conf, reverse proxy, serve my own html page
servers/databases: run postgres mysql redis or mongodb, sql queries, connect to a database, database with a password
servers/load-generators: stress cpu, trigger the autoscaler, hpa demo
servers/passwords: default database password, database login fails
routing/create-an-ingress: expose a service by hostname, route by host and path, my ingress has no address,
  ingress does nothing, reach an ingress from my browser
routing/test-a-route: ingress returns 404 or 503, which rule matches, debug an ingress
routing/ingress-nginx: ingress annotations, rewrite target, tls on an ingress
routing/gateway-api: HTTPRoute, GatewayClass, traffic splitting, canary
addons/enable-an-add-on: turn on an addon, LoadBalancer external ip stays pending, metallb, volume snapshots,
  install an ingress controller, plugins, what are add-ons, which add-on do I need, disable an add-on
addons/helm: install a helm chart, add a chart repository, bitnami charts, does helm work, helm releases view,
  install prometheus or another public chart, helm upgrade and rollback
addons/published-manifests: install calico or flannel, metrics-server, are network policies enforced, which cni

# Study
lessons: learn kubernetes, courses and exercises
lessons/where-to-start: CKA where to start, studying for the CKA or CKAD, understand practise or exam, I am a beginner,
  what should I learn first, which order to take the lessons, learning path, new to kubernetes,
  how to study for the certification, which part of learn should I begin with, never used kubernetes,
  which lesson first, what is foundations, difference between understand and practise, recommended next
lessons/take-a-lesson: stuck on a lesson step, get a hint, show the solution, do hints count against me,
  wrong prediction, are lessons locked, skip a lesson, is there a penalty for a hint in a lesson,
  continue is greyed out or disabled, skip a step, how lessons are checked, what does explain do
lessons/kinds-of-lesson: tour task repair and drill, what is a drill
lessons/why-a-check-fails: my answer is right but the check fails, step does not pass, check stays red
lessons/going-back: undo a mistake in a lesson
lessons/continuing-a-lesson: back to my lab from the lesson's own cluster,
  resume an unfinished lesson, leave a lesson and finish later, restart a lesson,
  exit a lesson and get my own cluster back, quit in the middle of a lesson, is my lesson saved
lessons/command-cards: flashcards, memorise kubectl commands, spaced repetition, get faster at kubectl, what is due,
  five minutes of cards
lessons/check-yourself: quiz, multiple choice questions, KCNA practice
lessons/progress: am I ready for the exam, my weak areas, what does solid or needs practice mean, ratings,
  see my scores, how far have I got, review due
lessons/reset-or-export-your-progress: move my progress to another computer, transfer progress to a new laptop,
  back up my lesson results, sync progress, erase my progress, start the lessons again from zero,
  where is my progress stored
lessons/incidents: what is an incident, requests lost score
lessons/how-a-card-is-checked: card does not accept my answer
lessons/when-a-card-comes-back: why is a card due, repeat interval of cards
lessons/lessons-from-a-folder: open a lesson that my teacher sent, open a lesson folder
exams/mock-exams: practice exam, exam simulator, timed test, how many tasks and minutes, exam length,
  is it like the real exam, what is allowed in the exam, flag a task, short or full exam
exams/working-on-a-task: exam timer, kubectl is missing in the exam, notepad
exams/scoring: pass mark, what score do I need to pass, how is the mock exam graded, partial credit,
  mock exam scoring and pausing, do half finished tasks count, how points are calculated
exams/the-review: see exam solutions, why did I lose points, retry a task
exams/your-plan: prepare for the CKA or CKAD, study plan, daily schedule, placement test, set my exam date,
  my CKA exam is in a few weeks, what should I study today, CKA or CKAD which to choose
exams/leaving-and-restarts: pause a mock exam, take a break during the exam, finish the exam later, resume an exam
exams/exporting-results: send results to my teacher, csv of grades
exams/how-tasks-are-chosen: exam seed, standard or hard level, same questions every time, how difficult is the exam
exams/answers-must-survive-new-pods: lost a point after the pods were replaced
assistant: ai, llm, chatbot
assistant/connect-an-assistant: connect claude cursor copilot or chatgpt, mcp server, hook up an ai agent,
  can an ai see my cluster, assistant setting, read the lab or try commands on a copy
assistant/what-an-assistant-cannot-see: can the ai read my secrets
assistant/the-assistants-tools: can the assistant change my lab

# Administer
labs: what is a lab, several clusters, switch between clusters
labs/create-a-lab: new cluster, second cluster, fresh empty cluster, choose the container runtime, dual stack ipv6,
  cri-o or docker runtime, switch to another lab, open a different lab
labs/manage-labs: add more worker nodes, remove a node, reset the cluster, wipe everything and start over, delete a lab,
  duplicate a lab, clean slate, factory reset, delete an old lab that I do not need, what does reset erase,
  undo everything, add a node
labs/ephemeral-labs: the current lab is ephemeral, what does ephemeral mean, temporary lab, throwaway cluster,
  will I lose my work in an ephemeral lab, no stored labs, opening another lab discards it
labs/kubeconfig-files: where is the kubeconfig, export the kubeconfig, download the kubeconfig, get the kubeconfig,
  merge into my kube config, context name, api server port
labs/spec-files: describe a cluster in a file, custom node sizes and labels, more cpu or memory for nodes
labs/labs-from-a-kind-configuration: kind config file, kind create cluster, extraPortMappings,
  import a kind configuration
labs/build-a-cluster-by-hand: kubernetes the hard way, empty machines, from scratch
labs/recover-a-lab: safe start, safe mode, lab crashes every time it opens
labs/lab-time: the clock is wrong, ages are off
labs/locking: lab is locked, lab is already in use, can two people use one lab at once, open a lab twice
saved-data: where is my data stored, does it save automatically, orrery home folder, autosave,
  where on disk are labs and files saved, disk space that labs take
saved-data/checkpoints: save the cluster and restore it later, snapshot the cluster before an experiment, save point,
  get back to a known good state, save the current state, revert after I mess something up, restore point, save my work,
  go back to a saved state, what is a checkpoint
saved-data/export-and-import: share a lab with a colleague, give my cluster to someone, back up a lab,
  move a lab to another computer, open a lab file that I received, email my cluster to a teacher or friend, export lab,
  does the export contain secrets
saved-data/what-survives-a-restart: will I lose my work when I close the app, is my cluster kept after I quit,
  does data persist, files are gone after a restart, is my lab saved when I shut down my computer,
  what happens when I close the window, what does restart do
saved-data/damage-and-failed-writes: corrupt lab, lab does not open
saved-data/a-full-disk: out of disk space
administration/install-a-cluster: kubeadm init, kubeadm join, bootstrap a cluster
administration/upgrade-a-cluster: kubeadm upgrade, upgrade kubernetes to the next version
administration/kubeadms-commands: renew certificates, join token
administration/back-up-and-restore: etcd snapshot, etcd backup, etcdctl snapshot restore
administration/replace-a-member: etcd quorum lost
component-configuration/change-a-components-flag: edit a static pod manifest, api server flags, kubelet configuration,
  turn on audit logging, enable an admission plugin, set a feature gate
component-configuration/credentials-from-your-computer: log in as another user, service account token from outside,
  oidc, port refuses my token, can other users reach my lab
component-configuration/encryption-at-rest: encrypt secrets, EncryptionConfiguration
component-configuration/coredns: edit the Corefile, custom dns
component-configuration/container-security: securityContext, capabilities, run as non root, harden a pod
real-clusters/connect-to-a-cluster: look at my eks gke or aks cluster, use orrery with my work cluster,
  view a real cluster, visualise my company's cluster, point orrery at our company cluster, my own existing cluster,
  remote cluster, connect to minikube
real-clusters/read-only-mode: can orrery change anything in my real cluster, is it safe to connect to production,
  could it damage my work cluster, allow changes, blue or red frame, connect to a cluster read only
real-clusters/copy-a-namespace-into-a-lab: reproduce production in a lab, import from a real cluster
real-clusters/credentials: are my cluster credentials safe, sso login
real-clusters/what-you-can-see: no terminal on a real cluster, which features work on a real cluster
real-clusters/connection-states: cluster is unreachable, credentials expired, disconnect from the real cluster

# Automate and teach
rehearse: will my manifests survive a node drain, test resilience before deploying, check for zero downtime,
  what is a rehearsal, production readiness, what does rehearse do, new rehearsal,
  what a rollout or node failure does to my workloads
rehearse/replays: watch a failed rehearsal
rehearse/run-it-in-ci: check manifests in a pipeline, fail a pull request
rehearse/read-the-report: critical major minor findings, rehearsal results
rehearse/not-tested: what does not tested mean
testing: use this in ci, integration tests, automated tests, test my operator, run headless, github actions,
  replace kind in a pipeline, start a lab from code, unit test against a cluster, test library, scripted cluster,
  continuous integration
testing/from-node: jest or vitest, javascript api, start a cluster from a test
testing/from-any-language: go test or pytest, envtest
writing-lessons: author my own lesson, create a course
writing-lessons/make-an-exercise-from-a-lab: create exercises for my students, homework assignment, interview task,
  turn my broken cluster into a challenge, make an exercise from this lab
writing-lessons/teach-a-class: classroom, workshop, collect students' results, I am a teacher
writing-lessons/killercoda-compatibility: katacoda, import a scenario, run a killercoda scenario
site: web version, use it online without installing, chromebook or tablet
site/build-and-host-it: static hosting, github pages
site/embed-it: put a lesson on my blog, iframe
site/what-is-kept: is my work saved in the browser version
site/what-needs-the-desktop-app: browser version versus desktop app

# Limits and look-up
differences: how is it different from real kubernetes, what is not supported, how accurate is the simulation,
  missing features, limitations, how realistic
differences/not-simulated-notes: what does not simulated mean, not simulated button in the top bar,
  line starting with orrery
differences/nodes-and-storage: nfs volume, do persistent volumes work
differences/built-in-kubectl: is this the real kubectl, kubectl plugins and krew
versions/choose-a-version: which kubernetes version, use an older or newer kubernetes release,
  change the kubernetes version
performance: orrery is slow, hardware requirements, high cpu use, battery and fan
performance/memory: how much ram does it need
keys: hotkeys, key bindings, list of shortcuts, cheat sheet of keys
commands: cli reference, command line options
catalogue: full list of images and add-ons
limits/labs: maximum number of nodes, how many pods can it handle, how big can a cluster be
coverage: exam curriculum, which topics are covered, syllabus
glossary: definitions, terminology, what does this word mean
