/** @type {(folder: string, names: string) => string[]} */
const tests = (folder, names) => names.split(/\s+/).map((name) => `${folder}/${name}.test.ts`)

/** What `npm test` runs. These must pass on any computer: no host tool, host file or fixed host path. */
export const quickFiles = [
  ...tests('main/kernel', 'disk input-log journal kernel queue scope trace network/network'),
  ...tests('main/api', 'client/informer client/work-queue kinds/apps/apps-kinds kinds/core/pod/pod'),
  ...tests('main/api/machinery', 'json-patch labels quantity strategic-merge-patch server-side-apply/field-manager'),
  ...tests('main/control-plane', 'etcd/mvcc/store etcd/raft/raft scheduler/scheduler cloud/cloud-controllers'),
  ...tests('main/control-plane', 'apiserver/integration/pods controllers/deployment/plan'),
  ...tests('main/node', 'kubelet/kubelet proxy/kube-proxy runtime/runtime systemd/systemd'),
  ...tests('main', 'programs/shell/shell addons/coredns/dns node-commands/kubeadm/bootstrap-token'),
  ...tests(
    'main',
    'cli/common/tab-writer cluster/spec/spec cluster-thread/compact-list cluster-thread/disk-storage/file-change',
  ),
  ...tests(
    'main',
    'cluster/external-input/api-servers explain/observer/feeds/feeds cluster/live-traffic/results experiments/rehearsal/run/setup/hook-time',
  ),
  ...tests('main', 'lab/branches/compare lab/lessons/runner/check-lines lab/lessons/exam/grade desktop/menus'),
  ...tests('preload/contract', 'bridge json-frames'),
  ...tests('renderer', 'shell/app/app map/canvas/wiring dashboards/charts/series learning/lessons/step-checks'),
  ...tests('renderer', 'objects/list/table-columns shared/bridge/stream'),
  ...tests('test/architecture', 'docs-links generated-docs import-cycles layers renderer-layers'),
  ...tests('test', 'runner/quick-files simulation/network/service e2e/app/built-app e2e/window/window'),
]
