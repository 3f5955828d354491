/**
 * Every benchmark. `file` is bundled by in-process.mjs; one without a file is a part of run.mjs.
 * `baseline` marks those that read BASELINE and alternate with that build themselves. `needs` are programs on PATH.
 */
export const benchmarks = [
  { name: 'start', measures: 'Launch to all nodes Ready' },
  { name: 'window', measures: 'Launch to a window that shows every node Ready' },
  {
    name: 'startup',
    file: 'startup.ts',
    baseline: 'required',
    measures: "Lab, window and the host shell's kubectl, with a full and an empty code cache",
    args: '[lab] [window] [kubectl]',
  },
  {
    name: 'branch',
    file: 'branch.ts',
    measures: "A branch against a lab's start, and the CPU that recording takes",
    args: '[MINUTES [ROUNDS]]',
  },
  { name: 'idle', measures: 'CPU and memory of an idle standard lab' },
  { name: 'idle-events', file: 'idle.ts', measures: 'CPU and events per idle minute', args: '[MINUTES [NODES]]' },
  {
    name: 'api',
    measures: 'Requests, lists, watches and churn over real sockets',
    args: '[--api PART,…] [--http 1,2] [--kubeconfig FILE] [--flags NODE_FLAGS]',
  },
  {
    name: 'api-peer',
    file: 'api-peer.ts',
    needs: ['kube-apiserver', 'etcd'],
    measures: 'Durable creates and watch fan-out against the real kube-apiserver',
    args: '[HTTP_VERSION [ROUNDS]]',
  },
  {
    name: 'flush',
    file: 'flush.ts',
    baseline: 'optional',
    measures: 'Boot and top speed of a stored lab, with free flushes and with flushes of 20 ms',
    args: '[ROUNDS [SPEC]]',
  },
  { name: 'write-ratio', file: 'write-ratio.ts', baseline: 'required', measures: 'ConfigMap writes per second' },
  { name: 'etcd-failover', file: 'etcd-failover.ts', measures: 'Virtual time from losing the leader to the next write' },
  { name: 'terminal', measures: 'Key press to drawn prompt, against the real kubectl; Ctrl-C' },
  { name: 'exec', measures: 'Round trip of kubectl exec' },
  { name: 'scheduler', measures: 'The scheduler alone: 10,000 pods on 1,000 nodes' },
  { name: 'pods', measures: '300 and 1,000 pods to Ready, against webernetes', args: '[--no-peer]' },
  { name: 'nodes', measures: 'Launch and idle CPU with 100 and 1,000 nodes' },
  { name: 'scale', file: 'scale.ts', baseline: 'optional', measures: 'Large labs and rollouts', args: '[ROW…]' },
  {
    name: 'rollout',
    file: 'in-process.ts',
    measures: 'Pods to Ready in one process, for profiling',
    args: '[PODS [NODES [RUNS]]]',
  },
  { name: 'probes', file: 'pods.ts', measures: 'CPU per probe and per request through a Service', args: '[REQUESTS]' },
  { name: 'runaway', file: 'runaway.ts', measures: '/readyz latency and memory with ten runaway pods' },
  { name: 'map', file: 'map.ts', measures: "The map's frame times, and CPU when idle and hidden", args: '[NODES:PODS…]' },
  { name: 'object-list', file: 'object-list.ts', measures: 'Opening a long list of pods', args: '[PODS]' },
  { name: 'restore', file: 'restore.ts', measures: 'Restoring a checkpoint, against a start' },
  { name: 'lessons', file: 'lessons.ts', measures: 'Opening each lesson, against a start', args: '[ID_PREFIX…]' },
  {
    name: 'image-pull',
    file: 'image-pull.ts',
    needs: ['docker-registry', 'umoci'],
    measures: 'Pulling a stored image, against one of the catalogue',
  },
  { name: 'image-build', file: 'image-build.ts', measures: 'A cached image build, against one without the cache' },
]
