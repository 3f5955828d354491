import { pages } from './pages.ts'
import { renderPage } from './render.ts'

/**
 * Where the pages and sections of earlier releases are now, from `PAGE` or `PAGE#ANCHOR` to the same. Old routes and
 * labs' stored notes still name them.
 */
export const moved: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'addons#chart-compatibility': 'conformance#helm-charts',
    'addons#gateway-api': 'routing#gateway-api',
    'administration#upgrade': 'administration#upgrade-a-cluster',
    'building-images': 'images#building-images',
    checkpoints: 'labs#checkpoints',
    cli: 'labs#the-orrery-command',
    'conformance#run-real-components-against-a-lab': 'component-configuration#run-real-components-against-a-lab',
    'container-security': 'component-configuration#container-security',
    curriculum: 'lessons#cka-and-ckad-coverage',
    dashboards: 'window#dashboards',
    'dashboards#api-server': 'stories#see-why-a-request-was-refused',
    'dashboards#dns': 'window#connections-and-lookups',
    'dashboards#kube-proxy': 'window#connections-and-lookups',
    'dashboards#limits': 'limits#dashboards',
    'dashboards#scheduler': 'stories#open-a-component',
    diagnosis: 'objects#problems',
    'differences#cpu': 'limits#cpu',
    'differences#embedded-engines': 'limits#embedded-engines',
    'differences#log-limits': 'limits#log-limits',
    'differences#memory-files-and-processes': 'limits#memory-files-and-processes',
    'downloads#limits': 'limits#downloads',
    etcd: 'administration#etcd',
    'first-application#keys-worth-knowing': 'window#use-the-keyboard',
    'getting-started': 'installing#install-and-start',
    'getting-started#break-it-and-roll-back': 'first-application#update-it-and-roll-back',
    'getting-started#build-an-installer': 'installers#build-an-installer',
    'getting-started#clean-up': 'labs#manage-labs',
    'getting-started#deploy-an-application': 'first-application#deploy-it',
    'getting-started#drain-a-node': 'faults',
    'getting-started#files': 'installers#files',
    'getting-started#install': 'installing',
    'getting-started#install-the-command-only': 'installers#install-the-command-only',
    'getting-started#next': 'learning',
    'getting-started#pass-flags-to-the-app': 'installers#pass-flags-to-the-app',
    'getting-started#reach-it-through-a-service': 'first-application#deploy-it',
    'getting-started#roll-out-under-traffic': 'faults#send-traffic',
    'getting-started#run-from-a-clone': 'installers#run-from-a-clone',
    'getting-started#scale-it': 'first-application#find-anything',
    'getting-started#self-test': 'installers#self-test',
    'getting-started#tested-platforms': 'installers#tested-platforms',
    'images#pull-limits': 'images#pulling-from-a-registry',
    'index#get-started': 'index#tutorial',
    install: 'installers#installers-and-platforms',
    'installing#other-ways-to-install': 'installers',
    killercoda: 'writing-lessons#killercoda-compatibility',
    kubeconfig: 'labs#kubeconfig-files',
    map: 'window#the-cluster-map',
    'node-setup': 'component-configuration#node-setup',
    'objects#limits': 'limits#objects-and-problems',
    'objects#logs-and-port-forwarding': 'objects#port-forwarding',
    'objects#marks-in-other-views': 'objects#problems',
    'objects#resource-graph': 'application',
    'objects#the-picture-of-a-namespace': 'objects#pictures-of-objects',
    'objects#the-picture-of-a-pod': 'objects#pictures-of-objects',
    'objects#the-picture-of-a-service': 'objects#pictures-of-objects',
    'objects#the-picture-of-a-workload': 'objects#pictures-of-objects',
    'performance#etcd-failover': 'benchmarks#etcd-failover',
    'performance#workloads-and-the-api': 'benchmarks#workloads-and-the-api',
    'program-limits': 'limits#program-limits',
    recovery: 'labs#recover-a-lab',
    'rehearse#limits': 'limits#rehearsals',
    shell: 'node-shell#shell-scripts',
    'spec-files': 'labs#spec-files',
    'storage-format#a-full-disk': 'saved-data#a-full-disk',
    'storage-format#crashes-and-power-loss': 'saved-data#crashes-and-power-loss',
    'storage-format#damage-and-failed-writes': 'saved-data#damage-and-failed-writes',
    'storage-format#labs-from-before-050': 'saved-data#labs-from-before-050',
    'storage-format#what-survives-a-restart': 'saved-data#what-survives-a-restart',
    'stories#show-it-to-others': 'window#present-or-save-a-picture',
    'terminal#limits': 'limits#terminals-and-the-workspace',
    'testing#limits': 'testing#write-reliable-tests',
    'time#branch-limits': 'limits#the-timeline-and-branches',
    traffic: 'application#live-traffic',
    'traffic#from-a-test': 'testing#send-traffic',
    upgrading: 'administration#upgrade-a-cluster',
    'upgrading#limits': 'administration#upgrade-limits',
    vim: 'node-shell#vim',
    'vim#commands': 'node-shell#vim',
    'window#explain-a-command': 'window#inside-a-chapter',
    'window#follow-a-command-or-an-object': 'window#stories',
    'window#step-through-a-story': 'window#stories',
    'window#the-panel': 'window',
    workspace: 'terminal#the-workspace-folder',
    'your-labs#from-the-command-line': 'labs#the-orrery-command',
  }),
)

export interface ManualPlace {
  readonly name: string
  readonly anchor: string | undefined
}

/** The page and heading that a route opens. A merged page's heading is kept if the new page has it. */
export function currentPlace(name: string, anchor?: string): ManualPlace {
  const section = moved.get(`${name}#${anchor ?? ''}`)
  const target = section ?? moved.get(name)
  if (!target) return { name, anchor }
  const [page, start] = target.split('#') as [string, string?]
  const isKept = !section && anchor && renderPage(pages.get(page)!).includes(`data-anchor="${anchor}"`)
  return { name: page, anchor: isKept ? anchor : start }
}
