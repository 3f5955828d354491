import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'

/** Files under `path` may import only the repository paths in `may` (as prefixes) and the listed packages. */
export interface Layer {
  readonly path: string
  readonly may: readonly string[]
  /** npm packages (or `node:` modules) that may be imported; '*' = any. */
  readonly packages: readonly string[]
  /** What to do instead, shown with every violation. */
  readonly instead: string
}

const contracts = [
  'main/node/file-error.ts',
  'main/control-plane/etcd/client.ts',
  'main/node/cri.ts',
  'main/node/cni.ts',
  'main/api/contracts/csi.ts',
  'main/node/device-plugin.ts',
  'main/node/dra.ts',
  'main/node/machine-files.ts',
  'main/node/machine-usage.ts',
  'main/node/cpu-set.ts',
  'main/api/contracts/kubelet-streams.ts',
]
const processInterface = ['processes', 'files', 'images', 'persisted-files.ts'].map(
  (part) => `main/node/runtime/${part}`,
)
/** Types only: the values that components expose to dashboards. */
const topics = 'preload/contract/topics'
/** Types only: why a component refused or failed an object. */
const failures = 'preload/contract/object-failure.ts'
/** The type of a sentence, and its marks. It imports nothing. */
const markedText = 'main/text/marked-text.ts'
/** Turns a clause into a sentence. It imports only `markedText`. */
const letterCase = 'preload/contract/letter-case.ts'
/** What a terminal's output means. */
const terminalMarks = [
  'preload/contract/terminal-marks.ts',
  'preload/contract/shell-kubeconfig.ts',
  'main/text/marked-output.ts',
]
const base = [
  'main/kernel',
  'main/api/machinery',
  'main/api/generated',
  topics,
  failures,
  markedText,
  letterCase,
  ...terminalMarks,
]
const api = [...base, 'main/api/kinds', 'main/api/client', 'main/api/cel', 'main/api/workloads']
/** The parts of the API that the window may import too. */
const apiDeclarations = ['main/api/kinds', 'main/api/workloads', 'main/api/machinery', 'main/api/generated']
/** Diagnosis, and the helpers that it shares with the window. */
const diagnosis = [
  'main/text',
  'main/explain/objects',
  'main/explain/diagnosis',
  'main/explain/story/storyboard',
  'main/explain/story/share',
  'main/explain/application',
  'main/explain/usage',
  'main/explain/problems',
]
/** etcd's gRPC messages, shared by the server and etcdctl. */
const etcdApi = 'main/api/etcd'
const cliBase = [
  ...api,
  ...[
    'common',
    'host-paths.node.ts',
    'host-paths.ts',
    'host-programs.node.ts',
    'process-streams.node.ts',
    'streams.ts',
    'windows-console.node.ts',
  ].map((part) => `main/cli/${part}`),
]
const addons = [
  ...api,
  ...contracts,
  ...processInterface,
  'main/addons',
  'main/control-plane/controllers/framework',
  'main/node/network',
  'main/node/runtime/network-disks.ts',
  'main/programs',
]
const nodeCommands = [
  ...terminalMarks,
  markedText,
  'main/kernel',
  'main/api',
  'main/node',
  'main/programs',
  'main/node-commands',
]
const simulation = [...nodeCommands, 'main/control-plane']
/** What the rest of the product sees of the add-ons: never an add-on's folder. */
const addonTable = ['shared/addon.ts', 'shared/installer.ts', 'shared/object-client.ts', 'table.ts'].map(
  (part) => `main/addons/${part}`,
)
/** The composition root and everything that it composes. */
const cluster = [
  ...simulation,
  ...addonTable,
  'main/cluster/lesson-history',
  ...diagnosis,
  'main/explain/observer',
  'main/explain/story',
  'main/cluster/external-input',
  'main/cluster/live-traffic',
  'main/cluster/debugger',
  'main/cluster',
  'preload/contract',
]
/** Leave to import the folder around one of these does not cover it. */
const separate = [
  'main/cluster/console',
  'main/cluster-thread/disk-storage',
  'main/explain/story/anatomy',
  'main/lab/self-test',
]
const isIn = (file: string, path: string): boolean => file === path || file.startsWith(`${path}/`)
const covers = (path: string, file: string): boolean =>
  isIn(file, path) && separate.every((each) => !isIn(file, each) || isIn(path, each))
const belowCluster = 'main/cluster composes this folder: declare an interface for what it should pass in'

/** The narrowest path applies. `*.node.ts` files may also use `node:` modules and any package. */
export const layers: readonly Layer[] = [
  {
    path: 'main/kernel',
    may: ['main/kernel'],
    packages: [],
    instead: 'the kernel is the lowest layer: move this code to a layer that has the dependency',
  },
  {
    path: 'main/api/machinery',
    may: base,
    packages: ['yaml', 're2js', '@noble/hashes'],
    instead: 'machinery knows no kind: pass the fact in, or put it on the kind declaration',
  },
  {
    path: 'main/api/cel',
    may: [...base, 'main/api/cel'],
    packages: ['re2js'],
    instead: 'CEL is a language over plain values: what an expression may see is passed in',
  },
  {
    path: 'main/api/generated',
    may: base,
    packages: [],
    instead: 'generated code imports nothing: change main/api/generate',
  },
  {
    path: 'main/api/generate',
    may: ['main/api/generate'],
    packages: ['*'],
    instead: 'the generator reads packages as data',
  },
  {
    path: 'main/api/kinds',
    may: [...base, 'main/api/kinds', 'main/api/cel'],
    packages: [],
    instead:
      'a kind is data and pure functions: behaviour that needs a client belongs to a controller or the API server',
  },
  {
    path: 'main/api/workloads',
    may: [...base, 'main/api/kinds', 'main/api/workloads'],
    packages: [],
    instead: 'the window imports these decisions too: what needs a client belongs to the controller',
  },
  {
    path: 'main/api/client',
    may: api,
    packages: [],
    instead: 'the client knows the API only: component logic belongs in that component',
  },
  { path: etcdApi, may: [etcdApi], packages: [], instead: 'this folder holds only etcd message types and their codec' },
  {
    path: 'main/control-plane/etcd',
    may: ['main/kernel', 'main/control-plane/etcd', etcdApi, topics, markedText],
    packages: ['@grpc/grpc-js', '@noble/hashes'],
    instead: 'etcd knows keys and bytes, not Kubernetes',
  },
  {
    path: 'main/control-plane/apiserver',
    may: [...api, 'main/control-plane/apiserver', 'main/control-plane/etcd/client.ts', 'main/api/contracts'],
    packages: ['@noble/ciphers'],
    instead: 'the API server reaches other components through etcd/client.ts or the network',
  },
  {
    path: 'main/control-plane/scheduler',
    may: [...api, 'main/control-plane/scheduler'],
    packages: [],
    instead: 'components communicate through the API server: read what you need through an informer',
  },
  {
    path: 'main/control-plane/controllers',
    may: [...api, 'main/control-plane/controllers', 'main/api/contracts/csi.ts'],
    packages: [],
    instead: 'components communicate through the API server: read what you need through an informer',
  },
  {
    path: 'main/control-plane/cloud/cluster-autoscaler',
    may: [
      ...api,
      'main/control-plane/cloud',
      'main/control-plane/scheduler/framework',
      'main/control-plane/scheduler/plugins',
      'main/control-plane/scheduler/cache',
    ],
    packages: [],
    instead: "the autoscaler may use only the scheduler's filter plugins and cache",
  },
  {
    path: 'main/control-plane/cloud',
    may: [...api, 'main/control-plane/cloud'],
    packages: [],
    instead: 'components communicate through the API server',
  },
  {
    path: 'main/control-plane/load-balancer',
    may: ['main/kernel', 'main/control-plane/load-balancer'],
    packages: [],
    instead: 'the load balancer reaches the API servers through the network',
  },
  { path: 'main/api/contracts', may: base, packages: [], instead: 'contract files import only the lowest layer' },
  {
    path: 'main/node/kubelet/config',
    may: [...api, 'main/node/kubelet', ...contracts],
    packages: ['yaml'],
    instead: 'pass in the files that the configuration is read from',
  },
  {
    path: 'main/node/kubelet',
    may: [...api, 'main/node/kubelet', ...contracts],
    packages: [],
    instead: 'the kubelet reaches the runtime through main/node/cri.ts',
  },
  {
    path: 'main/node/runtime',
    may: [...api, 'main/node/runtime', 'resources/images', ...contracts],
    packages: [],
    instead: 'the runtime reaches the network through main/node/cni.ts',
  },
  {
    path: 'main/programs/lib',
    may: [...api, 'main/programs/lib', ...processInterface, ...contracts],
    packages: ['@noble/hashes'],
    instead: 'lib is the base of all programs: move this code to the folder that it imports',
  },
  {
    path: 'main/programs/languages/javascript',
    // The sources of Node's library are imported as text, by paths that their packages do not export.
    may: [...api, 'main/programs', 'node_modules', ...processInterface, ...contracts],
    packages: [
      '@noble/hashes',
      'fflate',
      'quickjs-emscripten-core',
      '@jitl/quickjs-singlefile-mjs-release-sync',
      'resolve.exports',
    ],
    instead: 'programs see only the process interface of the runtime',
  },
  {
    path: 'main/programs/packages/npm',
    may: [...api, 'main/programs', ...processInterface, ...contracts],
    packages: ['semver', 'valibot'],
    instead: 'programs see only the process interface of the runtime',
  },
  {
    path: 'main/programs',
    may: [...api, 'main/programs', ...processInterface, ...contracts],
    packages: ['unbash', 'yaml', '@noble/hashes', 'fflate', 'diff', 're2js', '@sqlite.org/sqlite-wasm'],
    instead: 'programs see only the process interface of the runtime',
  },
  {
    path: 'main/node/proxy',
    may: [...api, 'main/node/proxy', 'main/node/network'],
    packages: [],
    instead: 'kube-proxy reads Services and EndpointSlices through informers',
  },
  {
    path: 'main/node/network',
    may: [...api, 'main/node/network', ...contracts],
    packages: [],
    instead: 'the network knows addresses and packets: pass in what it should know of pods',
  },
  {
    path: 'main/node',
    may: [...base, ...contracts, 'main/node/systemd'],
    packages: [],
    instead: 'contract files import only the kernel and API machinery',
  },
  {
    path: 'main/node-commands/kubeadm',
    may: [...nodeCommands, 'main/control-plane'],
    packages: ['diff'],
    instead: 'add what kubeadm needs from the cluster to KubeadmEnvironment, which main/cluster supplies',
  },
  {
    path: 'main/node-commands/clients',
    may: [...nodeCommands, 'main/cli', 'main/control-plane/apiserver/streams', 'main/control-plane/etcd'],
    packages: [],
    instead: 'these adapters run the clients of main/cli on a node: pass in what they need from main/cluster',
  },
  {
    path: 'main/node-commands/docker',
    may: [...nodeCommands, 'main/cli'],
    packages: ['dockerfile-ast', 'fflate'],
    instead: 'node commands are below main/cluster: pass in what they need from it',
  },
  {
    path: 'main/node-commands/local-cluster',
    may: [...nodeCommands, 'main/cli/common'],
    packages: [],
    instead: 'add what minikube and kind need from the cluster to LabEnvironment, which main/cluster supplies',
  },
  {
    path: 'main/node-commands',
    may: nodeCommands,
    packages: ['@noble/curves'],
    instead: 'node commands are below main/cluster: pass in what they need from it',
  },
  {
    path: 'main/addons/sample-apiserver',
    may: [...addons, 'main/control-plane/apiserver/aggregation', 'main/control-plane/etcd/network-client.ts'],
    packages: [],
    instead: 'an aggregated API server uses only the extension server and an etcd client',
  },
  {
    path: 'main/addons/traefik',
    may: addons,
    packages: ['smol-toml'],
    instead: 'like any add-on, Traefik is below main/cluster and main/lab',
  },
  {
    path: 'main/addons',
    may: addons,
    packages: [],
    instead:
      'add-ons are below main/cluster and main/lab: add what they need to the interfaces of main/addons/shared/addon.ts',
  },
  {
    path: 'main/cluster-thread/disk-storage',
    may: ['main/kernel', 'main/cluster-thread/disk-storage'],
    packages: [],
    instead: 'disk storage knows files and bytes, not clusters',
  },
  {
    path: 'main/cluster/lesson-history',
    may: [...simulation, 'main/explain/objects', 'main/cluster/lesson-history'],
    packages: [],
    instead: belowCluster,
  },
  {
    path: 'main/text',
    may: ['main/text', 'preload/contract'],
    packages: [],
    instead: 'this folder formats plain values: pass the value in',
  },
  {
    path: 'main/explain/objects',
    may: [...apiDeclarations, markedText, 'main/explain/objects', 'preload/contract'],
    packages: [],
    instead:
      'these helpers read the objects that they are given: what judges an object belongs in main/explain/diagnosis',
  },
  {
    path: 'main/explain/diagnosis',
    may: [...apiDeclarations, ...diagnosis, 'preload/contract'],
    packages: ['yaml'],
    instead: 'the window imports diagnosis too: put the fact in the snapshot, or move the decision to main/api',
  },
  {
    path: 'main/explain/story/storyboard',
    may: [...apiDeclarations, 'main/text', 'main/explain/objects', 'main/explain/story/storyboard', 'preload/contract'],
    packages: [],
    instead: 'the window draws storyboards too: pass in the objects’ versions',
  },
  {
    path: 'main/explain/search',
    may: [...apiDeclarations, 'main/explain/search'],
    packages: ['minisearch', 'stemmer', 'yaml'],
    instead: 'the window and the lab share this index: pass in the documents',
  },
  {
    path: 'main/explain/story/share',
    may: [
      'main/text',
      'main/api/machinery/masking',
      'main/explain/objects',
      'main/explain/story/storyboard',
      'main/explain/story/share',
      'preload/contract',
    ],
    packages: [],
    instead: 'the window and the orrery command share this text: pass in the story',
  },
  {
    path: 'main/explain/application',
    may: [...apiDeclarations, ...diagnosis, 'preload/contract'],
    packages: [],
    instead: 'the window builds this picture: put the fact in the snapshot',
  },
  {
    path: 'main/explain/usage',
    may: [...apiDeclarations, ...diagnosis, 'preload/contract'],
    packages: [],
    instead: 'the window builds this chart for a real cluster: put the fact in the source',
  },
  {
    path: 'main/explain/problems',
    may: [...apiDeclarations, ...diagnosis, 'preload/contract'],
    packages: [],
    instead: 'the window builds this report: put the fact in the snapshot',
  },
  {
    path: 'main/explain/observer',
    may: [...simulation, 'main/explain/observer', ...diagnosis, 'preload/contract'],
    packages: ['diff'],
    instead: belowCluster,
  },
  {
    path: 'main/explain/story',
    may: [...simulation, 'main/explain/observer', 'main/explain/story', ...diagnosis, 'preload/contract'],
    packages: ['diff'],
    instead: belowCluster,
  },
  {
    path: 'main/cluster/debugger',
    may: [...simulation, 'main/explain/observer', 'main/cluster/debugger', 'preload/contract'],
    packages: [],
    instead: belowCluster,
  },
  {
    path: 'main/cluster/external-input',
    may: [...simulation, 'main/cluster/external-input', 'preload/contract'],
    packages: [],
    instead: belowCluster,
  },
  {
    path: 'main/cluster/live-traffic',
    may: [
      ...simulation,
      'main/addons/shared/routing',
      ...diagnosis,
      'main/cluster/external-input',
      'main/cluster/live-traffic',
      'preload/contract',
    ],
    packages: [],
    instead: belowCluster,
  },
  {
    path: 'main/cluster',
    may: [...cluster, 'resources'],
    packages: ['yaml', 'smol-toml'],
    instead: 'main/cluster only composes a cluster: code that drives one belongs in a layer above it',
  },
  {
    path: 'main/cluster/console',
    may: [...cluster, 'main/cluster/console'],
    packages: [],
    instead: 'the console drives a cluster: main/cluster-thread passes in what it needs of recordings and storage',
  },
  {
    path: 'main/explain/hints',
    may: [...cluster, 'main/cli', 'main/explain/hints'],
    packages: ['diff', 'unbash'],
    instead: 'hints only read a cluster and the declarations of its commands',
  },
  {
    path: 'main/explain/story/anatomy',
    may: [...cluster, 'main/cli/etcdctl', 'main/explain/hints', 'main/explain/story/anatomy'],
    packages: ['unbash', 'yaml'],
    instead: 'it only reads the history and the declarations of commands',
  },
  {
    path: 'main/experiments/assistant',
    may: [...cluster, 'main/cli', 'main/cluster/console', 'main/experiments/assistant'],
    packages: [],
    instead: 'this folder reads a cluster for an assistant: main/lab/assistant decides what it may see',
  },
  {
    path: 'main/experiments/bisect',
    may: [...cluster, 'main/experiments/bisect'],
    packages: ['diff'],
    instead: 'this folder only reads a cluster: main/lab/bisect runs the experiments',
  },
  {
    path: 'main/experiments/replay',
    may: [...cluster, 'main/cluster/console', 'main/experiments/replay'],
    packages: [],
    instead: 'main/cluster-thread passes in what a replay needs of the stored lab',
  },
  {
    path: 'main/experiments/rehearsal',
    may: [...cluster, 'main/addons/shared', 'main/experiments/rehearsal', 'resources'],
    packages: ['yaml'],
    instead: 'a rehearsal drives a cluster: main/lab/rehearsal passes in plain objects, and starts the threads',
  },
  {
    path: 'main/cluster-thread',
    may: [
      ...cluster,
      'main/cluster/console',
      'main/experiments/replay',
      'main/experiments/rehearsal',
      'main/cluster-thread/disk-storage',
      'main/explain/hints',
      'main/explain/story/anatomy',
      'main/experiments/bisect',
      'main/experiments/assistant',
      'main/cluster-thread',
    ],
    packages: [],
    instead: 'the thread reaches the lab through the messages of thread.ts',
  },
  {
    path: 'main/cli/common',
    may: cliBase,
    packages: ['*'],
    instead: 'shared code imports no command: pass in what it needs',
  },
  {
    path: 'main/cli/kubectl',
    may: [...cliBase, 'main/cli/kubectl'],
    packages: ['*'],
    instead: 'kubectl is an API client: move what it shares with Helm to main/cli/common',
  },
  {
    path: 'main/cli/helm',
    may: [...cliBase, 'main/cli/helm'],
    packages: ['*'],
    instead: 'Helm is an API client: move what it shares with kubectl to main/cli/common',
  },
  {
    path: 'main/cli',
    may: [...api, 'main/cli', etcdApi],
    packages: ['*'],
    instead: 'commands are API clients: they cannot import cluster internals',
  },
  {
    path: 'main/lab',
    may: [
      'main/kernel',
      'main/api',
      ...addonTable,
      'main/experiments/assistant/bridge.ts',
      'main/experiments/bisect/bridge.ts',
      'main/cli/manifests',
      'main/cluster/spec',
      ...diagnosis,
      'main/cluster-thread/thread.ts',
      'main/cluster-thread/storage-layout.ts',
      'main/cluster-thread/key-provenance.node.ts',
      'main/cluster-thread/port-access-file.node.ts',
      'main/cluster/console/console-services.ts',
      'main/cluster/console/console-sessions.ts',
      'main/cluster/console/headless-cluster.node.ts',
      'main/cluster/console/jump-host-login.ts',
      'main/cluster/console/lab-capture.ts',
      'main/cluster/console/run-command.ts',
      'main/cluster/console/workspace-folder.node.ts',
      'main/control-plane/apiserver/registry/metadata-validation.ts',
      'main/cluster-thread/disk-storage/stored-disks.node.ts',
      'main/cluster/lesson-history/grading/declaration.ts',
      'main/cluster/live-traffic/inputs.ts',
      'main/cluster/live-traffic/score.ts',
      'main/experiments/rehearsal/input',
      'main/experiments/rehearsal/report',
      'main/experiments/replay/recording.ts',
      'main/explain/hints/manifest/real-cluster.ts',
      'main/explain/search',
      'main/node-commands/kubeadm/certificates.ts',
      'main/lab',
      'preload/contract',
      'resources',
    ],
    packages: ['*'],
    instead:
      'the lab talks to a cluster through main/cluster-thread/thread.ts, and to a window through preload/contract',
  },
  {
    path: 'main/lab/self-test',
    may: [
      'main/lab',
      'main/lab/self-test',
      'main/text',
      'main/cluster/console/console-services.ts',
      'preload/contract',
    ],
    packages: ['node:*'],
    instead: 'the self-test uses a lab as the hosts do, and runs in both',
  },
  {
    path: 'main/loader',
    may: ['main/loader'],
    packages: ['node:*', 'vite'],
    instead: 'the loader runs before the bundle, and shares no code with it',
  },
  ...['engines', 'pki', 'node'].map((part) => ({
    path: `main/site/${part}`,
    may: [
      'main/site',
      'main/kernel',
      'main/api/machinery/x509',
      'main/api/kinds/certificates/certificate-request.ts',
      'main/control-plane/apiserver/pki/tokens.ts',
      'main/programs/coreutils/archives/gzip.ts',
      'node_modules/@electric-sql',
      'preload/contract',
    ],
    packages: ['*'],
    instead: "a stand-in for Node uses only the contract that it implements, and the simulation's codecs",
  })),
  {
    path: 'main/site',
    may: [
      'main/site',
      'main/lab',
      'main/cluster-thread',
      'main/cluster/spec',
      'main/loader/window-build.ts',
      'main/experiments/assistant/service.node.ts',
      'main/kernel/host-advice.ts',
      'preload/contract',
    ],
    packages: ['*'],
    instead: 'keep hosts thin: code that others need belongs in main/lab',
  },
  {
    path: 'main/desktop',
    may: ['main/lab', 'main/lab/self-test', 'main/desktop', 'preload/contract'],
    packages: ['electron', 'node:*'],
    instead: 'keep hosts thin: code that both need belongs in main/lab',
  },
  {
    path: 'main/server',
    may: ['main/lab', 'main/lab/self-test', 'main/server', 'main/cli', ...diagnosis, 'preload/contract'],
    packages: ['*'],
    instead: 'keep hosts thin: code that both need belongs in main/lab',
  },
  {
    path: 'preload/contract',
    may: [
      'preload/contract',
      markedText,
      'main/api/machinery',
      'main/api/kinds',
      'main/kernel/network/hop.ts',
      'main/kernel/network/lookup.ts',
      'main/kernel/network/obstacle.ts',
      'main/kernel/not-simulated.ts',
      'main/kernel/tally-kind.ts',
      'main/kernel/traffic-kind.ts',
    ],
    packages: [],
    instead: 'the contract is types and pure functions',
  },
  {
    path: 'preload',
    may: ['preload'],
    packages: ['electron'],
    instead: 'the preload carries the contract and nothing else',
  },
  {
    path: 'renderer',
    may: ['renderer', 'preload/contract', 'main/explain/search', ...apiDeclarations, ...diagnosis],
    packages: ['*'],
    instead: 'the window is a client: ask the lab over preload/contract',
  },
]

export interface Violation {
  readonly file: string
  readonly line: number
  readonly imported: string
  readonly instead: string
}

/** Controllers must not import each other; shared code belongs in controllers/framework. */
const controllersFolder = 'main/control-plane/controllers'

export function listSources(root: string, folders: readonly string[]): string[] {
  const files: string[] = []
  const walk = (folder: string): void => {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (entry.name === 'node_modules' || entry.name === 'out') continue
      const path = join(folder, entry.name)
      if (entry.isDirectory()) walk(path)
      else if (/\.(ts|mts|vue|mjs)$/.test(entry.name)) files.push(path)
    }
  }
  for (const folder of folders) if (existsSync(join(root, folder))) walk(join(root, folder))
  return files.map((file) => relative(root, file).split(sep).join('/')).sort()
}

/** Every import of `text` with its line. */
export function importsOf(text: string): { line: number; imported: string }[] {
  const found: { line: number; imported: string }[] = []
  const pattern =
    /(?:^|\n)\s*(?:import|export)\s[^'"\n]*?(?:\{[^}]*\}[^'"\n]*?)?from\s*['"]([^'"]+)['"]|(?:^|\n)\s*import\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/g
  for (const match of text.matchAll(pattern)) {
    found.push({
      line: text.slice(0, match.index + match[0].length).split('\n').length,
      imported: (match[1] ?? match[2] ?? match[3])!,
    })
  }
  return found
}

export function violationsIn(file: string, text: string): Violation[] {
  const [layer] = layers.filter(({ path }) => isIn(file, path)).sort((a, b) => b.path.length - a.path.length)
  if (!layer) return []
  const violations: Violation[] = []
  const isTest = /\.test\.ts$/.test(file) || file.includes('/testing/')
  const isNode = /\.node\.ts$/.test(file)
  for (const { line, imported } of importsOf(text)) {
    const bare = imported.replace(/\?.*$/, '')
    if (bare.startsWith('.')) {
      const target = relative('/', resolve('/', dirname(file), bare))
        .split(sep)
        .join('/')
      const allowed = layer.may.some((path) => covers(path, target))
      if (
        !allowed &&
        !(isTest && /^(main|test\/support)\//.test(target)) &&
        !(isNode && target.startsWith('main/kernel'))
      )
        violations.push({ file, line, imported, instead: layer.instead })
      else if (importsAnotherController(file, target) && !isTest)
        violations.push({
          file,
          line,
          imported,
          instead: 'controllers never import each other: move what both need to controllers/framework',
        })
      else if (importsAnotherAddon(file, target) && !isTest)
        violations.push({
          file,
          line,
          imported,
          instead: 'only the table imports an add-on: move what several add-ons need to main/addons/shared',
        })
      continue
    }
    if (isTest || isNode || layer.packages.includes('*')) continue
    const ok = layer.packages.some((name) =>
      name.endsWith('*') ? bare.startsWith(name.slice(0, -1)) : bare === name || bare.startsWith(`${name}/`),
    )
    if (!ok) violations.push({ file, line, imported, instead: layer.instead })
  }
  return violations
}

function importsAnotherController(file: string, target: string): boolean {
  if (!file.startsWith(`${controllersFolder}/`) || !target.startsWith(`${controllersFolder}/`)) return false
  const controllerOf = (path: string): string => path.slice(controllersFolder.length + 1).split('/')[0]!
  const from = controllerOf(file)
  const to = controllerOf(target)
  const isInSubfolder = (path: string): boolean => path.slice(controllersFolder.length + 1).includes('/')
  return isInSubfolder(file) && isInSubfolder(target) && from !== to && to !== 'framework'
}

function importsAnotherAddon(file: string, target: string): boolean {
  if (!file.startsWith('main/addons/') || !target.startsWith('main/addons/')) return false
  const [from, to] = [file, target].map((path) => path.split('/')[2]!)
  return from !== 'table.ts' && ![from, 'shared', 'addon.ts'].includes(to)
}

/** Wall clocks, timers and unseeded randomness, each with its deterministic replacement. */
export const banned: readonly { readonly pattern: RegExp; readonly instead: string }[] = [
  { pattern: /\bDate\.now\(/, instead: 'process.clock.now(): virtual time' },
  { pattern: /\bnew Date\(\)/, instead: 'new Date(process.clock.now())' },
  { pattern: /\bMath\.random\(/, instead: 'process.random: a seeded stream' },
  { pattern: /\b(setTimeout|setInterval|setImmediate)\(/, instead: 'process.clock.after / every' },
  { pattern: /\bperformance\.now\(/, instead: 'process.clock.now()' },
  { pattern: /\bcrypto\.(randomUUID|getRandomValues)\(/, instead: 'process.random.uuid()' },
]

const pureFolders = [
  'main/kernel/',
  'main/api/machinery/',
  'main/api/kinds/',
  'main/api/cel/',
  'main/api/client/',
  'main/control-plane/',
  'main/node/',
  'main/programs/',
  'main/addons/',
  'main/node-commands/',
  'main/text/',
  'main/explain/objects/',
  'main/explain/diagnosis/',
  'main/explain/application/',
  'main/explain/problems/',
  'main/explain/usage/',
  'main/explain/observer/',
  'main/explain/story/',
  'main/experiments/rehearsal/',
  'main/cluster/',
  'main/explain/hints/',
  'main/experiments/assistant/',
  'main/experiments/replay/',
  'main/cluster-thread/',
]

export function bannedNamesIn(file: string, text: string): Violation[] {
  if (
    !pureFolders.some((folder) => file.startsWith(folder)) ||
    /\.(node|test)\.ts$/.test(file) ||
    file.includes('/testing/')
  )
    return []
  const violations: Violation[] = []
  text.split('\n').forEach((content, index) => {
    if (/^\s*(\/\/|\*|\/\*)/.test(content)) return
    for (const { pattern, instead } of banned)
      if (pattern.test(content))
        violations.push({ file, line: index + 1, imported: content.trim().slice(0, 60), instead })
  })
  return violations
}

/** Source that runs inside a simulated interpreter, where clocks and imports are simulated too. */
const guestCode = /^main\/programs\/.*\.mjs$/

export function checkLayers(root: string): Violation[] {
  return listSources(root, ['main', 'preload', 'renderer'])
    .filter((file) => !guestCode.test(file))
    .flatMap((file) => {
      const text = readFileSync(join(root, file), 'utf8')
      return [...violationsIn(file, text), ...bannedNamesIn(file, text)]
    })
}
