import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { progressExtension } from '../../../../preload/contract/progress.ts'
import { writeLesson } from '../../lessons/undo-lesson.ts'
import { showView } from '../../support/settled.ts'
import { dialogsOf, judgeDialog, type Tour } from './tour.ts'

const release = 'monitoring-kube-prometheus-stack'
const configMap = (name: string, namespace: string): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace } })

function manifests(namespace: string): Record<string, string> {
  const dashboards = ['cluster', 'namespace', 'node', 'pod', 'workload', 'workloads-namespace', 'Rejected_Name']
  const pod = {
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: `${release}-config-reloader`, namespace } },
    spec: { containers: [{ name: 'reloader', image: 'registry.example/prometheus-operator/config-reloader:v0.81.0' }] },
  }
  return {
    'reloader.json': JSON.stringify(pod),
    ...Object.fromEntries(
      dashboards.map((each) => [`${each}.json`, configMap(`${release}-k8s-resources-${each}`, namespace)]),
    ),
  }
}

const chart = (namespace: string): Record<string, string> => ({
  'Chart.yaml': `apiVersion: v2\nname: ${release}\nversion: 70.4.2`,
  'templates/map.yaml': configMap(`${release}-grafana-config-dashboards`, namespace),
})

const kindCluster = `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: observability-production
featureGates: { InPlacePodVerticalScaling: true }
nodes:
- extraPortMappings: [{ containerPort: 30500, hostPort: 30500 }]
- { role: worker, labels: { topology.kubernetes.io/zone: europe-west1-b } }
- { role: worker, labels: { topology.kubernetes.io/zone: europe-west1-c } }
`

const learners = ['Maria-Magdalena Featherstonehaugh', 'Maria-Magdalena Featherstonehaugh-Okonkwo', 'Bo']
const results = Object.fromEntries(
  learners.map((learner) => [
    `${learner}.csv`,
    'learner,kind,id,title,date,passed,percent,seconds,attempts,hints,solutions,stuck_on\n' +
      `${learner},repair,exercise-1,Nobody can reach the operator,2026-05-28 20:26:40,false,0,754,2,1,0,` +
      `Service ${release}-operator answers on port 80\n`,
  ]),
)

/** The review of each kind of file but an exported lab, which `visitCheckpoints` opens. */
export async function visitFileReviews(tour: Tour): Promise<void> {
  const { page, bridge, served, lab, judge } = tour
  function write(folder: string, files: Readonly<Record<string, string>>): string {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(served.home, folder, name)), { recursive: true })
      writeFileSync(join(served.home, folder, name), text)
    }
    return join(served.home, folder)
  }
  const writeOne = (name: string, text: string): string => join(write('opened', { [name]: text }), name)
  async function review(name: string, path: string, hasText: string): Promise<void> {
    await bridge.call('files.open', { paths: [path] })
    await judgeDialog(tour, `review of ${name}`, hasText)
  }

  await showView(page, 'problems')
  const { namespace } = lab.workload
  // A review says what would change only while the clock runs.
  await bridge.call('time.setSpeed', { speed: 1 })
  await bridge.call('time.resume', null)
  await bridge.call('files.open', { paths: [write(`${release}-manifests`, manifests(namespace))] })
  await dialogsOf(page).getByText('is invalid').waitFor()
  await judge('dialog review of manifests')
  await dialogsOf(page).getByRole('tab', { name: 'Picture' }).click()
  await judgeDialog(tour, 'review of manifests > Picture', 'config-reloader')
  await review('a chart', write(release, chart(namespace)), 'Create')
  await bridge.call('time.pause', null)
  await review('a kind configuration', writeOne('kind.yaml', kindCluster), 'worker2')
  await review('a lesson', writeLesson(join(served.home, 'offered-lesson')), 'Start lesson')
  await review('results', write('class', results), 'Export as CSV')
  const { text } = await bridge.call('progress.save', null)
  await review('progress', writeOne(`learner${progressExtension}`, text), 'Restore')
  await review('a broken file', writeOne(`${release}-values.yaml`, 'kind: [Pod'), 'Cannot open')
}
