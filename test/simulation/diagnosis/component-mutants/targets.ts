import type { NodeFile, ObjectId } from '../../../../preload/contract/finding.ts'
import type { Random } from '../../../../main/kernel/random.ts'
import { quoteWord } from '../../../../main/text/quote.ts'
import type { TrialLab } from '../mutants/trial-lab.ts'
import { mutateLine, pick, slip } from './line-mutation.ts'

export interface Mutant {
  readonly description: string
  /** What was changed, then the other ends of its references. */
  readonly targets: readonly (NodeFile | Omit<ObjectId, 'group'>)[]
  /** The virtual times between which it was written. */
  readonly written: readonly [number, number]
}

/** Makes one fault as a user would, with harmless changes to the same thing before and after it. */
export type Target = (lab: TrialLab, random: Random) => Promise<Mutant>

const quoted = (word: string): string => quoteWord(word, 'posix')
const kubectl = 'kubectl -n kube-system'
const brief = (line = '(deleted)'): string => line.trim().slice(0, 100)

async function output(lab: TrialLab, script: string): Promise<string> {
  const [result] = await lab.each([script], (each) => lab.shell(each))
  if (result?.exitCode !== 0) throw new Error(`${script.slice(0, 200)}\n${result?.output}`)
  return result.output
}

/** The cluster may already be too broken for the command. */
export const attempt = async (lab: TrialLab, script: string): Promise<boolean> =>
  (await lab.each([script], (each) => lab.shell(each)))[0]?.exitCode === 0

async function timed(lab: TrialLab, script: string): Promise<Mutant['written']> {
  const from = lab.now()
  await output(lab, script)
  return [from, lab.now()]
}

const stopContainer = (name: string): string => `crictl stop $(crictl ps -q --name ${name})`
const restartPods = (app: string): string => `${kubectl} delete pods -l k8s-app=${app} --wait=false`

function file(machines: readonly string[], path: string, reread: string): Target {
  return async (lab, random) => {
    const machine = pick(random, machines)
    const on = (script: string): string => `ssh ${machine} ${quoted(script)}`
    await output(lab, on(`echo '# reviewed' >> ${path}; sleep 5`))
    const { text, before, after } = mutateLine(random, await output(lab, on(`cat ${path}`)))
    const written = await timed(lab, on(`printf %s ${quoted(text)} > ${path}`))
    await attempt(lab, on(reread))
    await output(lab, on(`sleep 5; echo '# reviewed again' >> ${path}; echo welcome >> /etc/motd`))
    return {
      description: `${machine}:${path}: ${brief(before)} → ${brief(after)}`,
      targets: [{ machine, path }],
      written,
    }
  }
}

function configMap(name: string, key: string, app: string): Target {
  return async (lab, random) => {
    const annotate = (value: string): string => `${kubectl} annotate --overwrite configmap ${name} reviewed=${value}`
    const { data } = JSON.parse(
      await output(lab, `${annotate('once')} > /dev/null; ${kubectl} get configmap ${name} -o json`),
    )
    const { text, before, after } = mutateLine(random, data[key])
    const patch = quoted(JSON.stringify({ data: { [key]: text } }))
    const written = await timed(lab, `${kubectl} patch configmap ${name} --type merge -p ${patch}`)
    await output(lab, `${restartPods(app)}; sleep 5; ${annotate('twice')}`)
    const targets = [{ kind: 'ConfigMap', namespace: 'kube-system', name }]
    return { description: `ConfigMap ${name} ${key}: ${brief(before)} → ${brief(after)}`, targets, written }
  }
}

interface Rbac {
  metadata: object
  rules?: Record<string, string[]>[]
  subjects?: { name: string }[]
  roleRef?: { name: string }
}

function mutateRbac(random: Random, { rules, subjects = [], roleRef }: Rbac): string {
  if (!rules) {
    const end = pick(random, [...subjects, ...(roleRef ? [roleRef] : [])])
    return `${end.name} → ${(end.name = slip(random, end.name))}`
  }
  const rule = pick(random, rules)
  const shown = JSON.stringify(rule)
  if (random.chance(0.3)) return `without ${JSON.stringify(rules.splice(rules.indexOf(rule), 1))}`
  const list = rule[pick(random, ['verbs', 'resources'])] ?? []
  const at = random.below(list.length)
  return `${shown}: ${list[at]} → ${(list[at] = slip(random, list[at] ?? ''))}`
}

/** Open watches outlast a permission, so the component restarts. */
function access(role: string, binding: string, restart: string): Target {
  return async (lab, random) => {
    const ends = [
      { kind: 'ClusterRole', namespace: '', name: role },
      { kind: 'ClusterRoleBinding', namespace: '', name: binding },
    ]
    const targets = random.chance(0.6) ? ends : ends.toReversed()
    const id = `${targets[0]!.kind.toLowerCase()} ${targets[0]!.name}`
    const annotate = (value: string): string => `kubectl annotate --overwrite ${id} reviewed=${value}`
    const object: Rbac = JSON.parse(await output(lab, `${annotate('once')} > /dev/null; kubectl get ${id} -o json`))
    const roleName = object.roleRef?.name
    const change = mutateRbac(random, object)
    const manifest = JSON.stringify({
      ...object,
      metadata: { ...object.metadata, resourceVersion: undefined, uid: undefined },
    })
    const force = object.roleRef?.name === roleName ? '' : '--force'
    const written = await timed(lab, `echo ${quoted(manifest)} | kubectl replace ${force} -f -`)
    await output(lab, `${restart}; sleep 5; ${annotate('twice')}`)
    return { description: `${id}: ${change}`, targets, written }
  }
}

const controlPlane = ['controlplane']
const anyNode = ['controlplane', 'worker-1']
const manifest = (name: string): Target => file(controlPlane, `/etc/kubernetes/manifests/${name}.yaml`, 'true')
const restartKubelet = 'systemctl daemon-reload; systemctl restart kubelet'
const controller = (name: string): Target => access(`system:controller:${name}`, `system:controller:${name}`, 'true')
const ownRole = (name: string): Target => access(`system:${name}`, `system:${name}`, stopContainer(name))

export const targets: Readonly<Record<string, Target>> = {
  etcd: manifest('etcd'),
  'api-server': manifest('kube-apiserver'),
  scheduler: manifest('kube-scheduler'),
  controllers: manifest('kube-controller-manager'),
  'kubelet-config': file(anyNode, '/var/lib/kubelet/config.yaml', restartKubelet),
  'kubelet-unit': file(anyNode, '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf', restartKubelet),
  'kubelet-kubeconfig': file(anyNode, '/etc/kubernetes/kubelet.conf', restartKubelet),
  'scheduler-kubeconfig': file(controlPlane, '/etc/kubernetes/scheduler.conf', stopContainer('kube-scheduler')),
  'controllers-kubeconfig': file(
    controlPlane,
    '/etc/kubernetes/controller-manager.conf',
    stopContainer('kube-controller-manager'),
  ),
  containerd: file(anyNode, '/etc/containerd/config.toml', 'systemctl restart containerd'),
  corefile: configMap('coredns', 'Corefile', 'kube-dns'),
  'proxy-config': configMap('kube-proxy', 'config.conf', 'kube-proxy'),
  'proxy-kubeconfig': configMap('kube-proxy', 'kubeconfig.conf', 'kube-proxy'),
  'scheduler-role': ownRole('kube-scheduler'),
  'controllers-role': ownRole('kube-controller-manager'),
  'controller-role': (lab, random) =>
    controller(pick(random, ['deployment-controller', 'replicaset-controller', 'endpointslice-controller']))(
      lab,
      random,
    ),
  'proxy-role': access('system:node-proxier', 'kubeadm:node-proxier', restartPods('kube-proxy')),
  'dns-role': access('system:coredns', 'system:coredns', restartPods('kube-dns')),
}
