import { quoteWord } from '../../../../main/text/quote.ts'
import type { TrialLab } from '../mutants/trial-lab.ts'
import { attempt } from './targets.ts'

const pollMs = 10_000

/** One pod on each node, which is Ready only while it reaches the pods through their Service's short name. */
function application(name: string, replicas: number): object {
  const labels = { app: name }
  const readinessProbe = {
    exec: { command: ['curl', '-sf', '-m', '2', `http://${name}`] },
    periodSeconds: 5,
    timeoutSeconds: 3,
  }
  const apart = [{ labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' }]
  const pod = {
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } },
    containers: [{ name: 'web', image: 'nginx', readinessProbe }],
  }
  const template = { metadata: { labels }, spec: pod }
  const items = [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: labels, ports: [{ port: 80 }], publishNotReadyAddresses: true },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
  ]
  return { apiVersion: 'v1', kind: 'List', items }
}

/** Whether a new application deploys, resolves and serves on each node within `limitMs`. */
export async function works(lab: TrialLab, name: string, limitMs: number): Promise<boolean> {
  const replicas = lab.cluster.nodes.size
  const kubectl = 'kubectl --request-timeout=5s'
  const apply = `echo ${quoteWord(JSON.stringify(application(name, replicas)), 'posix')} | ${kubectl} apply -f -`
  const isReady = `[ "$(${kubectl} get deployment ${name} -o jsonpath={.status.readyReplicas})" = ${replicas} ]`
  const deadline = lab.now() + limitMs
  let isApplied = false
  while (lab.now() < deadline) {
    isApplied ||= await attempt(lab, apply)
    await lab.wait(pollMs)
    if (isApplied && (await attempt(lab, isReady))) return true
  }
  return false
}
