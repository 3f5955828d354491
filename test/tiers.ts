/** Glob patterns for the test files with these names in a folder. */
const tests = (folder: string, names: string): string[] => names.split(/\s+/).map((name) => `${folder}/${name}.test.ts`)

/** What `npm test` runs. These must pass on any computer: no host tool, host file or fixed host path. */
export const quickTests: readonly string[] = [
  ...tests('main/kernel', 'disk input-log journal kernel queue scope trace network/network'),
  ...tests('main/api', 'client/informer client/work-queue kinds/apps/apps-kinds kinds/core/pod/pod'),
  ...tests('main/api/machinery', 'json-patch labels quantity strategic-merge-patch server-side-apply/field-manager'),
  ...tests('main/control-plane', 'etcd/mvcc/store etcd/raft/raft scheduler/scheduler cloud/cloud-controllers'),
  ...tests('main/control-plane', 'apiserver/integration/pods controllers/deployment/plan'),
  ...tests('main/node', 'kubelet/kubelet proxy/kube-proxy runtime/runtime systemd/systemd'),
  ...tests('main', 'programs/shell/shell addons/coredns/dns node-commands/kubeadm/bootstrap-token'),
  ...tests('main', 'cli/common/tab-writer cluster/spec/spec cluster-thread/compact-list disk-storage/file-change'),
  ...tests('main', 'external-input/api-servers observer/feeds live-traffic/results rehearsal/run/setup/hook-time'),
  ...tests('main', 'lab/branches/compare lab/lessons/runner/check-lines lab/lessons/exam/grade desktop/menus'),
  ...tests('preload/contract', 'bridge json-frames'),
  ...tests('renderer', 'shell/app/app map/canvas/wiring dashboards/charts/series learning/lessons/step-checks'),
  ...tests('renderer', 'objects/list/table-columns shared/bridge/stream'),
  ...tests('test/architecture', 'docs-links import-cycles layers renderer-layers'),
  ...tests('test', 'runner/tiers simulation/service e2e/built-app e2e/window'),
]

/** What only `npm run test:all` runs. CI runs every other file, so name a slow new one `*.slow.test.ts`. */
export const slowTests: readonly string[] = [
  '**/*.slow.test.ts',
  ...tests('test/lessons', 'part-*'),

  // Installers, packages and other platforms.
  ...tests('test/e2e', 'windows/* deb npm-package packaged-app bench-command'),

  // Fuzzing, and sweeps over every kind, flag, image or fault.
  ...tests('main/control-plane/apiserver/integration', 'bad-input every-kind fuzz-* kubectl-* malformed-requests'),
  ...tests('main/control-plane/controllers/testing/faults', 'every-controller'),
  ...tests('main/control-plane/scheduler', 'bench invariants'),
  ...tests('main/programs', 'runaway-programs databases/malformed-messages'),
  ...tests('test/conformance', 'containers network volumes'),
  ...tests('test/parity', 'client-interfaces failed-transfers flags help help-wording kinds option-tables tools vim'),
  ...tests('test/parity', 'node-tools/* differential/job-control differential/readline differential/signals'),
  ...tests('test/simulation', 'catalogue-images component-settings drills etcd-faults pod-states/pod-states'),
  ...tests('test/e2e', 'branch-kinds branch-property connect-like-kubectl'),

  // Scenarios with many clusters, large ones, or long stretches of virtual time.
  ...tests(
    'test/simulation',
    `addons audit bounded-controllers cert-manager cloud cloud-replay container-runtimes container-security csi
    diagnosis/cluster downloads encryption etcd-backup etcd-members gateway-api git-clone ha ha-upgrade image-builds
    image-pulls incidents ingress ingress-nginx kubeadm-install kubeadm-upgrade kubelet-certificates
    kubelet-configuration lesson-engine lesson-findings node-access node-files node-interfaces node-login
    node-pressure node-setup pause pre-joined published-controllers rate-limits registry rehearsal releases
    servers-in-pods single-sign-on startup symptoms traffic-causes traffic-scenarios tutorials webhooks`,
  ),

  // Long walks through one feature of the built product, in real time.
  ...tests(
    'test/e2e',
    `addons answers branch-dialogs branch-lab branches client-node-surface cloud databases diagnosis downloads exam
    exam-labs ha helm helm-view host-shell images incident killercoda kubectl-flows labs lesson-undo library
    library-traffic memory-budget node-dashboards node-helm node-shell operator port-forwarders rabbitmq real-cluster
    recovery rehearse-* route-test ship-application study-paths terminal timeline traffic-strip trailing-replay`,
  ),
]

/** How many clusters CI starts for lessons, however many lessons there are. */
export const lessonClusters = { solutions: 18, otherAnswers: 6 }
