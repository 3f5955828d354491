# The slow files and lessons that a change in each folder can break. A change runs the rows of all its enclosing folders.
#
# A name is a glob for a slow file or its folder, without `test/` and `.slow.test.ts`. `lesson/ID` is a lesson.
# test/README.md, under "What CI runs", says which other tests a change runs.

# Every change: the first half hour, the desktop app from launch to relaunch, and what users have stored.
.: >
  e2e/transcripts/screens e2e/desktop/{first-launch,launch,shutdown}
  simulation/stored-labs/{ignored-settings-upgrade,stored-workloads,stricter-images,uid-repair}

main/addons: simulation/addons/addons e2e/objects/addons
main/addons/calico: simulation/kubeadm/policy-enforcement lesson/exam/calico-operator
main/addons/cert-manager: simulation/addons/cert-manager lesson/tasks/{edge-tls,gateway-https}
main/addons/cloud-controller-manager: simulation/cloud e2e/clients/cloud simulation/dashboards/cloud-picture
main/addons/cluster-autoscaler: simulation/cloud e2e/clients/cloud
main/addons/coredns: >
  simulation/addons/coredns-import simulation/diagnosis/{shares,symptoms,mutants/paths} conformance/network
  simulation/dashboards/network-stories lesson/**/*dns*
main/addons/csi: simulation/workloads/csi lesson/tasks/{volume-snapshot,dynamic-volume}
main/addons/dra-example-driver: lesson/**/*gpu*
main/addons/envoy-gateway: simulation/network/gateway-api simulation/addons/published-controllers lesson/**/*gateway*
main/addons/flannel: simulation/kubeadm/{kubeadm-install,policy-enforcement}
main/addons/gateway-api: >
  simulation/network/gateway-api simulation/addons/published-controllers e2e/traffic/route-test
  lesson/**/*{gateway,route,grant}*
main/addons/ingress-nginx: simulation/network/ingress* parity/ingress-nginx e2e/traffic/route-test lesson/**/*ingress*
main/addons/kube-proxy: conformance/network simulation/cluster/{startup,component-settings,pre-joined}
main/addons/local-path-provisioner: >
  conformance/volumes simulation/stored-labs/servers-keep-data e2e/stored-labs/interrupted-shop
  lesson/**/*{volume,claim,storage}*
main/addons/metrics-server: simulation/objects/usage lesson/tasks/autoscale lesson/exam/{usage-report,elastic-service}
main/addons/network-policies: >
  simulation/kubeadm/policy-enforcement simulation/diagnosis/reachability-answers
  simulation/application/drafted-policies lesson/**/*{network-policy,default-deny,isolate,allowlist}*
main/addons/nginx-gateway-fabric: simulation/network/gateway-api simulation/addons/published-controllers
main/addons/registry: simulation/addons/registry e2e/helm/ship-application lesson/tasks/private-registry
main/addons/sample-apiserver: simulation/api-server/servers-in-pods
main/addons/sample-device-plugin: lesson/**/*gpu*
main/addons/shared: simulation/network simulation/addons
main/addons/traefik: simulation/addons/published-controllers
main/addons/webhook-certgen: simulation/network/ingress* simulation/addons/published-controllers

main/api: >
  main/control-plane/apiserver/integration parity/{api-server,kinds,generated-objects,custom-resources}
  simulation/api-server/releases
main/api/cel: simulation/api-server/webhooks lesson/**/*admission*
main/api/client: >
  main/control-plane/controllers/testing/faults simulation/api-server/rate-limits simulation/etcd/etcd-faults
main/api/etcd: simulation/etcd simulation/api-server/encryption
main/api/kinds: parity/{mistakes,parity} conformance
main/api/machinery: parity/{parity,kubeadm-certs} e2e/window/typed-credentials simulation/diagnosis/mutants/secrets
main/api/workloads: simulation/objects/workloads simulation/workloads/{bounded-controllers,countdowns}

main/cli: e2e/desktop/command e2e/terminal/node-shell parity/routines/editing e2e/windows/windows
main/cli/common: parity/{completion,flags,help,help-wording,mistakes,parity} e2e/real-clusters/connect-like-kubectl
main/cli/etcdctl: simulation/etcd e2e/desktop/signature-schemes lesson/**/*etcd*
main/cli/helm: >
  e2e/helm parity/{client-interfaces,completion,routines/helm} simulation/images/placeholder-charts
  lesson/**/*{helm,chart,release-,values}*
main/cli/kubectl: >
  parity/{parity,flags,help,help-wording,kinds,mistakes,generated-objects,custom-resources,completion}
  parity/routines/{cards-*,editing,objects,sessions} simulation/kubectl/help-examples e2e/clients/kubectl-flows
  e2e/terminal/links
main/cli/kubectl/kustomize: lesson/**/*overlay*
main/cli/manifests: parity/{mistakes,parity} simulation/diagnosis/preview
main/cli/ssh: e2e/terminal/node-shell simulation/node-shell/node-login

main/cluster: simulation/cluster/{startup,component-settings} simulation/stored-labs/{shutdown,start-problems}
main/cluster/cloud: simulation/cloud e2e/clients/cloud
main/cluster/console: >
  simulation/node-shell/node-{shell,login} simulation/workloads/pause e2e/terminal/{terminal,node-shell}
  simulation/kubectl/output-marks-digest
main/cluster/debugger: simulation/debugger e2e/app/library-debugger e2e/branches/debugger
main/cluster/external-input: >
  e2e/branches/branch-{lab,kinds,property} e2e/clients/{ha,outside-calls,port-*} simulation/cloud/cloud-replay
main/cluster/images: simulation/images e2e/objects/images simulation/lessons/image-guard
main/cluster/lesson-history: simulation/lessons/{closed-grading,point-pictures,pod-trial} e2e/lessons/lost-point
main/cluster/live-traffic: simulation/traffic/traffic-* e2e/traffic/traffic-panel e2e/app/library-traffic
main/cluster/nodes: simulation/cluster simulation/kubeadm/{node-setup,kubeadm-install} e2e/stored-labs/labs
main/cluster/placeholder-secrets.ts: simulation/images/placeholder-*
main/cluster/pre-join: simulation/cluster/pre-joined
main/cluster/spec: simulation/images/catalogue-images simulation/kubectl/minikube-and-kind simulation/cluster
main/cluster/startup: simulation/stored-labs simulation/cluster/ha e2e/stored-labs/recovery

main/cluster-thread: >
  e2e/app/{library*,memory-budget,engine-memories} e2e/branches/{branch-lab,timeline,trailing-replay}
  e2e/stored-labs/{recovery,marked-start} e2e/dashboards/dashboards
main/cluster-thread/disk-storage: e2e/stored-labs
main/cluster-thread/listeners: e2e/clients e2e/desktop/{signature-schemes,untrusted-ports}

main/control-plane/apiserver: >
  main/control-plane/apiserver simulation/api-server parity/{api-server,custom-resources,rbac-answers}
  e2e/clients/{client-node-surface,operator}
main/control-plane/apiserver/admission: simulation/objects/quota lesson/**/*{quota,restricted,pod-security,priority}*
main/control-plane/apiserver/authn: e2e/clients/port-{credentials,trust} lesson/**/*{token,user-access}*
main/control-plane/apiserver/authz: simulation/objects/aggregated-roles lesson/**/*{role,rbac,access}*
main/control-plane/apiserver/outbound: e2e/clients/outside-calls
main/control-plane/apiserver/pki: parity/kubeadm-certs simulation/kubeadm/kubeadm-ca
main/control-plane/apiserver/streams: e2e/clients/kubectl-flows parity/routines/sessions
main/control-plane/cloud: simulation/cloud e2e/clients/cloud e2e/dashboards/cloud-dashboard lesson/tour/09-cloud
main/control-plane/controllers: >
  main/control-plane/controllers simulation/workloads/{bounded-controllers,countdowns*} simulation/stories/reasons
  simulation/dashboards/{control-loop-records,decisions,captions/own-reasons}
  simulation/objects/{workloads,quota,aggregated-roles,candidates/{selections,forecasts,drain}}
  simulation/api-server/rate-limits simulation/diagnosis/two-objects simulation/debugger/debugger conformance
  lesson/tasks/workload-kinds lesson/tour/{05-controllers,11-workloads}
main/control-plane/controllers/certificate-signing-request: simulation/kubelet/kubelet-certificates lesson/tasks/user-access
main/control-plane/controllers/cron-job: lesson/tasks/scheduled-job lesson/exam/batch-work simulation/stories/repairs
main/control-plane/controllers/deployment: simulation/stories/{commands,board,seeded-rollouts} lesson/**/*{rollout,rolling}*
main/control-plane/controllers/disruption: lesson/**/*{disruption,drain,maintenance}*
main/control-plane/controllers/horizontal-pod-autoscaler: >
  simulation/api-server/servers-in-pods lesson/tasks/autoscale lesson/exam/elastic-service lesson/incidents/overload
main/control-plane/controllers/job: lesson/**/*{job,batch}*
main/control-plane/controllers/node-lifecycle: simulation/stories/{faults,seeded-faults} lesson/incidents/node-down
main/control-plane/controllers/persistent-volume-binder: simulation/workloads/csi lesson/**/*{volume,claim,storage}*
main/control-plane/controllers/stateful-set: simulation/workloads/tutorials lesson/**/*{stateful,ordinal}*
main/control-plane/etcd: >
  simulation/etcd simulation/dashboards/etcd-members-picture simulation/cluster/ha lesson/**/*{etcd,raft}*
main/control-plane/load-balancer: simulation/cluster/ha simulation/kubeadm/kubeadm-install e2e/clients/ha
main/control-plane/scheduler: >
  main/control-plane/scheduler simulation/objects/candidates simulation/dashboards/{rule-wording,decisions}
  simulation/cluster/component-settings simulation/debugger/debugger
  lesson/**/*{scheduler,affinity,topology,priority,placement,dedicated,pending-pod,claim-gpu}*

main/desktop: e2e/desktop e2e/packaging/packaged-app

main/experiments/assistant: e2e/assistant e2e/desktop/assistant simulation/stories/assistant
main/experiments/bisect: simulation/bisect e2e/objects/problems-command e2e/desktop/try-fix
main/experiments/rehearsal: simulation/traffic/rehearsal* e2e/traffic/rehearse-* lesson/tasks/rehearse
main/experiments/replay: e2e/branches/{branch-*,trailing-*} e2e/traffic/replay-passwords

main/explain/application: simulation/application simulation/objects/namespace-connections e2e/window/application*
main/explain/diagnosis: simulation/diagnosis simulation/{pod-states,kubelet/start-faults,traffic/traffic-problems}
main/explain/hints: simulation/{hints,manifest-check} e2e/terminal/hints e2e/lessons/own-mistakes
main/explain/objects: simulation/objects simulation/diagnosis/reachability-answers e2e/objects/{answers,inspector}
main/explain/observer: >
  simulation/dashboards simulation/diagnosis/{component-health,hand-built-health,calls,shares}
  simulation/objects/{usage,pod-picture} simulation/workloads/countdowns* simulation/requests
  e2e/dashboards/{dashboards,node-dashboards} e2e/objects/files e2e/branches/timeline
main/explain/problems: >
  simulation/diagnosis/{brief,cluster,marker,printed-commands,preview} simulation/stored-labs/start-problems
  e2e/objects/{problems-command,diagnosis} e2e/branches/try-fix
main/explain/search: e2e/window/help e2e/objects/{answers,inspector}
main/explain/story: >
  simulation/stories simulation/dashboards simulation/requests simulation/lessons/point-pictures
  e2e/window/{share,request,story-fit,typed-credentials} e2e/lessons/map-*
main/explain/story/anatomy: e2e/terminal/explain
main/explain/usage: simulation/objects/usage

main/kernel: >
  simulation/etcd/etcd-faults simulation/workloads/pause simulation/debugger/frozen-components
  simulation/stored-labs/{shutdown,servers-keep-data} main/programs/runaway-programs
  e2e/branches/branch-{property,kinds} e2e/site/digest
main/kernel/network: conformance/network parity/tcpdump simulation/requests simulation/traffic/traffic-scenarios
main/kernel/tar: parity/differential/archives simulation/images/image-builds

main/lab: e2e/app/library* e2e/stored-labs/{labs,recently-deleted} e2e/window/example e2e/objects/objects
main/lab/addons: e2e/objects/addons
main/lab/assistant: e2e/assistant e2e/desktop/assistant
main/lab/bisect: e2e/objects/problems-command e2e/desktop/try-fix
main/lab/branches: e2e/branches e2e/lessons/{lesson-undo,kept-work} e2e/desktop/kept-at-quit
main/lab/checkpoints: e2e/stored-labs/marked-start e2e/clients/port-credentials e2e/desktop/destroying-buttons
main/lab/downloads: >
  e2e/terminal/downloads e2e/objects/images e2e/clients/outside-calls parity/failed-transfers
  simulation/images/{downloads,git-clone,image-pulls,npm-install}
main/lab/drafts: e2e/desktop/{kept-at-quit,destroying-attempts}
main/lab/errors: e2e/stored-labs/recovery e2e/app/self-test
main/lab/exercises: simulation/lessons/exercises e2e/{desktop,site}/exercise
main/lab/files: e2e/desktop/{files*,paste} e2e/site/links
main/lab/help: e2e/window/help e2e/desktop/tutorial
main/lab/host: e2e/desktop/command e2e/packaging/npm-package e2e/windows/windows
main/lab/lessons: main/lab/lessons lessons simulation/lessons e2e/lessons/{lessons,next-lesson,predictions,incident}
main/lab/lessons/attempts: e2e/lessons/{kept-work,lesson-undo,study-paths} e2e/desktop/destroying-attempts
main/lab/lessons/backup: e2e/site/progress
main/lab/lessons/cards: simulation/cards e2e/lessons/cards
main/lab/lessons/exam: e2e/lessons/exam*
main/lab/lessons/format: e2e/lessons/killercoda e2e/desktop/files
main/lab/lessons/progress: e2e/lessons/{study-paths,exam-plan} e2e/site/progress
main/lab/lessons/quiz: simulation/quiz e2e/lessons/quiz
main/lab/lessons/results: e2e/desktop/{files,exercise}
main/lab/lifecycle: e2e/stored-labs e2e/app/memory-budget e2e/clients/{ha,host-ports,port-*}
main/lab/problems: e2e/objects/problems-command e2e/branches/try-fix
main/lab/redaction: e2e/traffic/replay-passwords e2e/real-clusters/real-cluster simulation/lessons/exercises/faults
main/lab/rehearsal: e2e/traffic/{rehearse-*,replay-passwords}
main/lab/remote: e2e/real-clusters e2e/desktop/signature-schemes
main/lab/self-test: e2e/app/self-test
main/lab/specs: simulation/kubectl/minikube-and-kind e2e/clients/{cloud,ha}
main/lab/store: e2e/stored-labs e2e/clients/port-credentials e2e/site/recently-deleted e2e/desktop/destroying-buttons
main/lab/terminals: e2e/terminal e2e/windows/windows

main/loader: e2e/packaging e2e/app/self-test e2e/desktop/{command,signature-schemes} e2e/windows/windows

main/node: conformance/containers simulation/kubelet/{kubelet-configuration,node-pressure}
main/node/kubelet: >
  simulation/kubelet simulation/pod-states conformance/{containers,volumes} simulation/node-shell/node-{files,access}
  simulation/dashboards/rule-wording simulation/objects/{pod-picture,usage} simulation/diagnosis/{symptoms,object-faults}
  simulation/stored-labs/shutdown simulation/api-server/rate-limits simulation/workloads/{csi,countdowns}
  lesson/**/*{kubelet,probe,resize,pressure,qos,sidecar}*
main/node/network: >
  conformance/network parity/tcpdump simulation/requests simulation/kubeadm/policy-enforcement
  simulation/diagnosis/{calls,reachability-answers} simulation/dashboards/network-stories
  simulation/kubelet/resolv-conf simulation/application lesson/tour/build-8-pod-network
main/node/proxy: >
  conformance/network simulation/requests simulation/dashboards/network-stories simulation/objects/service-picture
  simulation/traffic/traffic-scenarios simulation/cluster/component-settings simulation/cloud/cloud
  e2e/clients/port-forwarders e2e/dashboards/node-dashboards lesson/**/*kube-proxy
main/node/runtime: >
  conformance/{containers,volumes} simulation/kubelet/{container-*,memory-volumes,start-faults} simulation/pod-states
  simulation/node-shell/node-access simulation/workloads/data-locks simulation/stored-labs/volume-migration
  main/programs/runaway-programs e2e/objects/files lesson/**/*{runtime,harden,debug-containers}*
main/node/runtime/images: simulation/images simulation/addons/registry
main/node/systemd: >
  simulation/node-shell simulation/kubeadm/{node-setup,kubeadm-upgrade} simulation/bisect/node-causes
  simulation/diagnosis/{hand-built-health,component-causes} simulation/kubelet/container-runtimes
  lesson/repairs/kubelet-config

main/node-commands: simulation/node-shell parity/{option-tables,node-tools}
main/node-commands/clients: >
  parity/routines/{editing,sessions,helm} e2e/helm/node-helm simulation/images/downloads
  simulation/kubectl/output-marks-digest
main/node-commands/containerd: simulation/images/image-builds simulation/kubelet/container-runtimes
main/node-commands/crictl: simulation/kubelet/container-runtimes simulation/cards lesson/tour/*runtime
main/node-commands/docker: >
  simulation/images/{image-builds,node-application} simulation/addons/registry e2e/helm/ship-application
  lesson/**/*{build-image,ship-image,dockerfile}*
main/node-commands/git: simulation/images/git-clone
main/node-commands/host: e2e/terminal/{node-shell,hints} simulation/hints/missed-aims
main/node-commands/kubeadm: >
  simulation/kubeadm parity/kubeadm-* simulation/kubelet/kubelet-certificates
  lesson/**/*{kubeadm,join-worker,ha-,certificate}*
main/node-commands/local-cluster: simulation/kubectl/minikube-and-kind
main/node-commands/network: parity/tcpdump lesson/tour/{*kube-proxy,build-8-pod-network}
main/node-commands/packages: simulation/kubeadm/{kubeadm-upgrade,node-setup} lesson/exam/runtime-package
main/node-commands/system: simulation/kubeadm/node-setup simulation/bisect/node-causes simulation/cards

main/programs: parity/option-tables simulation/images/catalogue-images main/programs/runaway-programs
main/programs/coreutils: parity/{differential,tools,node-tools}
main/programs/databases: >
  main/programs/{databases,lib} e2e/clients/{databases,rabbitmq} parity/node-packages e2e/branches/branch-kinds
  simulation/workloads/{tutorials,data-locks} simulation/stored-labs/servers-keep-data
main/programs/editors: parity/{vim,routines/editing} simulation/node-shell/node-login
main/programs/kubernetes: conformance simulation/pod-states
main/programs/languages: parity/{tools,differential/text-tools,node-tools}
main/programs/languages/javascript: >
  main/programs/{languages,lib} parity/node-{packages,runtime} simulation/images/node-application
  simulation/example/suggestions e2e/app/engine-memories
main/programs/languages/python: parity/flask
main/programs/lib: main/programs parity/{differential,tools}
main/programs/load: simulation/traffic/traffic-* simulation/objects/usage lesson/tasks/autoscale
main/programs/network: >
  parity/{failed-transfers,tools} simulation/images/downloads simulation/requests simulation/network
  simulation/dashboards/network-stories simulation/diagnosis/{calls,unanswered}
main/programs/packages: parity/npm simulation/images/{npm-install,node-application}
main/programs/servers: >
  parity/{nginx,ingress-nginx} simulation/workloads/tutorials simulation/traffic/traffic-causes
  simulation/addons/registry simulation/diagnosis/unanswered
main/programs/shell: parity/{differential,tools} simulation/node-shell/node-{shell,login} e2e/terminal/terminal
main/programs/shell/interactive: e2e/terminal/{line,where,blocks}

main/server: >
  e2e/app/{window-token,self-test} e2e/desktop/{command,files-in-browser} e2e/objects/{problems-command,addons}
  e2e/stored-labs/{recently-deleted,recovery} e2e/clients/{host-ports,port-trust} e2e/window/share
main/server/mcp: e2e/assistant e2e/desktop/assistant
main/server/rehearse: e2e/traffic/{rehearse-command,rehearse-exact,replay-passwords}
main/site: e2e/site
main/text: simulation/diagnosis/brief simulation/dashboards/rule-wording e2e/transcripts

preload: e2e/desktop/every-command e2e/window/{window-views,start-and-idle} e2e/transcripts e2e/site/limits

renderer/dashboards: >
  e2e/dashboards e2e/transcripts/views e2e/window/{window-views,legibility,follow} simulation/dashboards/{captions,now}
renderer/dashboards/debugger: e2e/branches/debugger
renderer/experiments/branch: e2e/branches/{branches,branch-dialogs,try-fix} e2e/desktop/{try-fix,destroying-attempts}
renderer/experiments/rehearsal: e2e/traffic/{rehearse-window,replay-passwords}
renderer/experiments/traffic: e2e/traffic/{traffic-panel,route-test} e2e/lessons/incident
renderer/learning: e2e/transcripts/practice e2e/lessons/{study-paths,lessons}
renderer/learning/cards: e2e/lessons/cards
renderer/learning/exam: e2e/lessons/exam*
renderer/learning/example: e2e/window/example
renderer/learning/exercises: e2e/{desktop,site}/exercise
renderer/learning/lesson-text: e2e/lessons/{killercoda,questions,guide,step-fit} e2e/desktop/tutorial
renderer/learning/lessons: e2e/lessons e2e/site/{progress,links}
renderer/learning/quiz: e2e/lessons/quiz
renderer/map: e2e/window/{map,any-size,legibility,start-and-idle,countdowns} e2e/transcripts/views e2e/lessons/map-*
renderer/map/application: e2e/window/{application*,example}
renderer/map/calls: e2e/window/request
renderer/map/share: e2e/window/{share,typed-credentials} e2e/desktop/pictures
renderer/map/story: e2e/window/{story*,follow,share}
renderer/main.ts: e2e/window/start-and-idle
renderer/objects: e2e/objects/{objects,inspector,diagnosis} e2e/transcripts/views e2e/window/every-mode
renderer/objects/answers: e2e/objects/answers simulation/objects/answers
renderer/objects/candidates: simulation/objects/candidates e2e/objects/answers
renderer/objects/diagnosis: e2e/objects/{addons,images,files} e2e/branches/try-fix simulation/diagnosis/marker
renderer/objects/editor: e2e/desktop/{kept-at-quit,destroying-attempts} e2e/objects/editor-marks
renderer/objects/field-reference: e2e/lessons/cards
renderer/objects/helm: e2e/helm/helm-view
renderer/objects/inspector: e2e/objects/files e2e/traffic/route-test
renderer/objects/pictures: >
  simulation/objects/{*-picture,workloads,quota,usage,namespace-connections,aggregated-roles}
  e2e/lessons/{questions,prediction*} e2e/objects/files e2e/window/legibility
renderer/shared: >
  e2e/transcripts e2e/window e2e/objects/{objects,diagnosis} e2e/terminal/{terminal,hints} e2e/branches/timeline
  e2e/lessons/{lessons,predictions} e2e/dashboards/{dashboards,control-plane-outage} e2e/desktop/destroying-buttons
renderer/shell/addons: e2e/objects/addons
renderer/shell/app: >
  e2e/window/{any-size,fit,every-mode,start-and-idle,window-views} e2e/desktop/{every-command,paste,pictures}
  e2e/stored-labs/recovery e2e/site/translation e2e/lessons/step-fit e2e/terminal/room
renderer/shell/assistant: e2e/desktop/assistant e2e/assistant/promises
renderer/shell/downloads: e2e/terminal/downloads e2e/objects/images e2e/clients/outside-calls
renderer/shell/file-review: e2e/desktop/{files*,paste}
renderer/shell/files: e2e/desktop/{files*,paste} e2e/site/links
renderer/shell/glossary: e2e/window/{help,any-size}
renderer/shell/help: e2e/window/help e2e/desktop/tutorial
renderer/shell/labs: >
  e2e/stored-labs/{labs,recently-deleted,recovery} e2e/desktop/{destroying-buttons,untrusted-ports}
  e2e/site/recently-deleted
renderer/shell/lately: e2e/window/{story,follow,typed-credentials} e2e/branches/branches
renderer/shell/menu: e2e/desktop/every-command
renderer/shell/remote: e2e/real-clusters/real-cluster e2e/window/every-mode
renderer/shell/settings: e2e/terminal/downloads e2e/objects/addons e2e/desktop/{assistant,destroying-buttons}
renderer/shell/story: e2e/window/{story*,follow,map,typed-credentials,countdowns}
renderer/shell/terminal: e2e/terminal e2e/desktop/paste e2e/lessons/step-fit e2e/window/start-and-idle
renderer/shell/timeline: e2e/branches/{timeline,branch-dialogs,debugger} e2e/window/countdowns
renderer/site: e2e/site

resources/api: main/control-plane/apiserver/integration/every-kind parity/{kinds,generated-objects} simulation/api-server/releases
resources/applications: e2e/helm/ship-application lesson/tasks/{first-application,build-image}
resources/bin: e2e/terminal/host-shell e2e/windows
resources/cards: simulation/cards parity/routines/cards-*
resources/example: simulation/example e2e/window/example e2e/stored-labs/interrupted-shop
resources/icons: e2e/packaging/{deb,packaged-app}
resources/images: simulation/images/{catalogue-images,placeholder-*}
resources/installers: e2e/packaging/deb e2e/windows/installer
resources/lessons: >
  main/lab/lessons/format/needs lessons/{start-over,subjects} simulation/lessons/{guide,output-fits,prediction-answers}
  simulation/lessons/{negative-cases,typed-answers,incidents,drills} e2e/lessons/{task-steps,step-fit,prediction-spoilers-*}
  parity/routines/lessons-* e2e/site/foundations
resources/lessons/assemble.sh: lesson/tour/build-* e2e/dashboards/assemble-window
resources/lessons/exam.sh: lesson/exam
resources/lessons/findings.sh: simulation/lessons/lesson-findings lesson
resources/lessons/killercoda.sh: e2e/lessons/killercoda
resources/lessons/lesson.sh: simulation/lessons/{lesson-*,closed-grading} lesson
resources/lessons/outcomes.sh: simulation/lessons/pod-trial lesson
resources/lessons/paths.json: e2e/lessons/{study-paths,exam-plan}
resources/lessons/tour: e2e/lessons/map-*
resources/manifests: simulation/addons simulation/network simulation/kubeadm/policy-enforcement
resources/quiz: simulation/quiz e2e/lessons/quiz
resources/shell: e2e/terminal/host-shell e2e/windows/windows

docs: simulation/manual e2e/window/help e2e/desktop/tutorial
electron-builder.yml: e2e/packaging e2e/windows/installer
electron.vite.config.ts: e2e/packaging e2e/app e2e/window/start-and-idle
package-lock.json: e2e/packaging e2e/app e2e/clients parity/node-{packages,runtime} e2e/site/digest
test/bench: e2e/app/bench-command
test/e2e/fixtures: e2e/stored-labs simulation/stored-labs
test/transcripts: e2e/transcripts e2e/site/screens
