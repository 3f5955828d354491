# Model-written: what users might ask the manual, each with the pages that answer it.
# The phrasings are tuned on both sets, so they guard against a regression. To measure the search, write new questions.
first:
  what is the blue half circle next to my pod: window problems-reference
  why is a pod drawn with dashes: window
  kube-system pods missing from the map: window first-application
  turn a worker off and on again: window faults
  simulate a network split: window faults
  switch to dark mode: window
  make the text bigger: window keys
  replay what kubectl apply did slowly: stories stories-reference
  trace a curl request through the service: stories stories-reference
  why did the scheduler choose that node: dashboards stories
  pause a controller and single step it: dashboards stories
  see logs of a crashed container: objects first-application
  edit deployment yaml in the gui: objects
  cpu memory graph for a pod: objects
  open my app in the browser: objects terminal first-application
  my pod keeps crashing how do I find the cause: problems problems-reference
  difference between culprit and suspect: problems-reference
  which command broke my cluster: problems-reference
  generate network policies automatically: application
  load test during a rolling update: application faults
  speed up the clock: time
  undo my last command: time faults
  is it safe to rm -rf in the terminal: terminal
  what linux tools are available: terminal node-shell
  command says not simulated what now: terminal troubleshooting differences
  ctrl c ctrl v does not paste: terminal
  get files from my laptop into the cluster: terminal your-own-tools
  ssh into a worker: node-shell first-application
  can I follow a minikube tutorial: node-shell
  which docker images work offline: images catalogue
  placeholder or download which should I pick: images
  can I run my Java or Go app: images
  pull from my private registry: images
  docker build and push: images your-own-server
  ImagePullBackOff: troubleshooting images
  behind a corporate proxy: downloads
  does it send telemetry: downloads
  run postgres with a password: servers
  custom nginx.conf: servers
  expose a service with a hostname: routing your-own-tools
  ingress returns 404: routing
  loadbalancer external ip stays pending: addons your-own-tools
  install a helm chart: addons your-own-tools
  I am a complete beginner where do I begin: lessons learning installing
  best way to prepare for CKAD: exams learning lessons
  stuck on a lesson step: lessons learning
  my answer is right but the check is red: lessons
  flashcards for kubectl: lessons learning
  what score do I need to pass: exams learning
  take a break during the mock exam: exams learning
  transfer my progress to a new laptop: lessons
  hook up Claude or Cursor: assistant
  add more worker nodes: labs your-labs
  wipe everything and start over: labs your-labs
  where is the kubeconfig: labs your-own-tools
  use Lens with orrery: your-own-tools labs
  will my work be there after I quit: saved-data labs
  what is an ephemeral lab: labs
  snapshot the cluster before an experiment: saved-data your-labs
  give my cluster to a teammate: saved-data your-labs
  etcd snapshot restore: administration
  practise kubeadm upgrade: administration
  turn on audit logging in the apiserver: component-configuration
  could it damage my production cluster: real-clusters
  look at my EKS cluster: real-clusters
  check my manifests survive a node drain: rehearse your-own-tools
  start a cluster from jest: testing
  create exercises for my students: writing-lessons
  put a lesson on my blog: site
  how is it different from real kubernetes: differences installing
  use an older kubernetes version: versions
  how much RAM does it need: performance
  list of hotkeys: keys
  maximum number of nodes: limits
  white screen after launch: troubleshooting
  app is frozen: troubleshooting labs
  where are orrery's own logs: troubleshooting installers
  how do I uninstall: installers
  does it run on Windows: installers
  update to the newest orrery: upgrade-orrery
  what are the purple triangles: window
  a pod has a grey box on it: window
  how can I cut the power to worker-2: window faults
  node is off how do I get it running again: window faults
  can I see again what that command did: stories stories-reference
  animation too quick to follow: stories stories-reference time
  what is a suspect in problems: problems-reference
  pod stuck in pending how to find out why: problems problems-reference objects
  terminal doesn't know htop: terminal node-shell
  will deleting files in the terminal delete them on my mac: terminal
  how do I bring my project folder in: terminal your-own-tools objects
  can k9s talk to this: your-own-tools labs terminal
  is it ok to point orrery at our staging cluster: real-clusters
  does kafka image exist here: images catalogue
  my spring boot image starts but does nothing: images
  is my lab saved when I shut the laptop: saved-data labs
  make a restore point: saved-data your-labs
  email my cluster to my teacher: saved-data your-labs
  never used kubernetes which lesson first: lessons learning installing
  CKA exam in three weeks what should I do: exams lessons learning
  do half finished tasks count in the exam: exams learning
  stop exam timer for lunch: exams learning
  start lessons from zero again: lessons
  orrery crashed what do I send the developers: troubleshooting
  how do I see the yaml of a service: objects first-application
  get a shell in my nginx pod: first-application terminal objects
  why can't I curl a service name from the node: node-shell first-application
  clock says paused and kubectl apply hangs: time troubleshooting
  what is the difference between a checkpoint and a branch: time saved-data
  how many requests fail when I deploy: application faults rehearse
  are network policies enforced: addons differences application
  delete an old lab I don't need: labs your-labs
  get a 5 node cluster: labs your-labs
  open nodeport in chrome: objects terminal routing
  change terminal font size: window
  what does the gold highlight mean in scheduler view: dashboards
  can chatgpt see my cluster: assistant
  does orrery upload anything: downloads
  install prometheus with helm: addons images your-own-tools
  how do I exit the lesson and get my cluster back: lessons learning
second:
  meaning of the little icons on nodes: window
  crash a node to see pods move: window faults
  export the diagram as an image: window stories-reference
  what happened behind the scenes when I created a deployment: stories stories-reference
  watch raft leader election: dashboards
  browse the filesystem inside a container: objects
  drag and drop a yaml file: objects your-own-tools
  test a fix without touching my cluster: problems problems-reference
  diagram of which microservices talk to each other: application
  rewind to five minutes ago: time faults
  am I really root on my own machine here: terminal
  open a second shell tab: terminal first-application
  where do I put my helm chart folder: terminal your-own-tools objects
  is nano or vim installed: node-shell
  is mysql image supported: images catalogue servers
  why is my container only a placeholder: images
  keeps asking permission to download: downloads
  works on a plane without wifi: downloads installing
  set up HTTPRoute: routing
  get cert-manager working: addons
  understand practise exam tabs what order: lessons learning
  how long is the practice exam: exams learning
  resume a lesson I left yesterday: lessons
  which CKS topics are covered: coverage
  high availability cluster with three masters: labs your-labs
  import my kind config: labs
  point helm on my mac at the simulator: your-own-tools terminal labs
  back up my lab to a file: saved-data your-labs
  return to a saved state: saved-data your-labs
  encrypt secrets in etcd: component-configuration
  clone a production namespace locally: real-clusters
  run in github actions: testing rehearse
  convert a killercoda scenario: writing-lessons
  does it need docker installed: installing installers
  connection refused from my kubectl: troubleshooting
  file an issue: troubleshooting
  macOS says the app is from an unidentified developer: installers troubleshooting
  sample application to play with: example
  command line options of orrery serve: commands
  enable a feature gate: versions component-configuration
