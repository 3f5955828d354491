import { Random } from '../../../../main/kernel/random.ts'

export interface TypedLine {
  readonly text: string
  /** The next line follows at once, so that their work overlaps. */
  readonly isHurried: boolean
}

interface Draft {
  readonly random: Random
  readonly deployments: Set<string>
  readonly services: Set<string>
  newName(): string
}

const workers = ['worker-1', 'worker-2', 'worker-3']
const images = ['nginx', 'nginx', 'nginx:1.27', 'httpd', 'nginx:no-such-tag']
const serviceFlags = ['', '', ' --type=NodePort', ' --type=LoadBalancer', ' --cluster-ip=None', ' --target-port=81']

function create({ random, deployments, newName }: Draft, name = newName()): string {
  deployments.add(name)
  return `kubectl create deployment ${name} --image=${random.pick(images)} --replicas=${1 + random.below(4)}`
}

function expose({ random, services }: Draft, name: string): string {
  services.add(name)
  return `kubectl expose deployment ${name} --port=80${random.pick(serviceFlags)}`
}

function createAndExpose(draft: Draft): string {
  const name = draft.newName()
  return `${create(draft, name)}; ${expose(draft, name)}`
}

/** Lists the lines that make sense now. Choosing one updates the draft. */
function choices(draft: Draft): (() => string)[] {
  const { random, deployments, services, newName } = draft
  const deployment = deployments.size > 0 ? random.pick([...deployments]) : undefined
  const service = services.size > 0 ? random.pick([...services]) : undefined
  const node = random.pick(workers)
  const always = [
    () => create(draft),
    () => createAndExpose(draft),
    () => `kubectl create job ${newName()} --image=busybox -- sh -c 'sleep 2; exit ${random.below(2)}'`,
    () => `kubectl run ${newName()} --image=busybox -- sh -c 'sleep 5; exit 1'`,
    () => `kubectl create configmap ${newName()}`,
    () => `kubectl label node ${node} zone=${newName()} --overwrite`,
    () => `kubectl cordon ${node}`,
    () => `kubectl drain ${node} --ignore-daemonsets --force --delete-emptydir-data`,
    () => 'kubectl get pods',
    () => `kubectl run ${newName()} --image=nginx --as=jane`,
  ]
  const onDeployment = [
    () => `kubectl scale deployment ${deployment} --replicas=${random.below(6)}`,
    () => `kubectl scale deployment ${deployment} --replicas=${random.below(6)}; kubectl get pods`,
    () => `kubectl set image deployment/${deployment} '*=${random.pick(images)}'`,
    () => `kubectl set resources deployment ${deployment} --requests=cpu=${random.pick(['250m', '1500m', '64'])}`,
    () => `kubectl delete pods -l app=${deployment}`,
    () => `kubectl logs deployment/${deployment} --tail=1`,
    () => expose(draft, deployment!),
    () => expose(draft, deployment!),
    () => (deployments.delete(deployment!), `kubectl delete deployment ${deployment}`),
  ]
  const onService = [
    () => `kubectl run ${newName()} --image=busybox --rm -i --restart=Never -- wget -qO/dev/null -T2 ${service}`,
    () => `kubectl run ${newName()} --image=busybox --rm -i --restart=Never -- nslookup ${service}`,
    () => (services.delete(service!), `kubectl delete service ${service}`),
  ]
  return [...always, ...(deployment ? onDeployment : []), ...(service ? [...onService, ...onService] : [])]
}

/** Makes three to five lines that a learner might type. The first one starts an application. */
export function sequenceOf(seed: number): TypedLine[] {
  const random = new Random(seed)
  let count = 0
  const newName = (): string => `${random.pick(['web', 'shop', 'api', 'cache'])}${++count}`
  const draft: Draft = { random, deployments: new Set(), services: new Set(), newName }
  const texts = [random.chance(0.6) ? createAndExpose(draft) : create(draft)]
  for (let more = 2 + random.below(3); more > 0; more--) texts.push(random.pick(choices(draft))())
  return texts.map((text, index) => ({ text, isHurried: index < texts.length - 1 && random.chance(0.3) }))
}

export const cleanUp = `kubectl delete deployments,jobs,pods --all --wait=false; kubectl delete services -l app; kubectl uncordon ${workers.join(' ')}; clear`
