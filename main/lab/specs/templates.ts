import type { NewLab } from '../../../preload/contract/lab.ts'
import { parseSpec, type ClusterSpec } from '../../cluster/spec/spec.ts'
import { LabUsageError } from '../errors/usage-error.ts'

/** Each template as the spec file that describes it. */
const templates = {
  standard: {},
  single: { nodes: 0 },
  ha: { controlPlanes: 3 },
  cloud: { cloud: true },
  example: { cloud: true },
  bare: { controlPlanes: 3, bare: true },
  empty: { empty: true, jumpBox: true },
}

/** The `kubeadm init` that suits a bare lab. It is typed into a terminal, and an imported spec may hold any text. */
export function initCommand({ bare, empty, podCidr, loadBalancerAddress = '' }: ClusterSpec): string | undefined {
  if (!bare || empty || /[^\da-f.:,/]/.test(podCidr + loadBalancerAddress)) return undefined
  const ha = loadBalancerAddress && ` --control-plane-endpoint ${loadBalancerAddress}:6443 --upload-certs`
  return `kubeadm init --pod-network-cidr ${podCidr}${ha}`
}

export function specFromTemplate(lab: NewLab): ClusterSpec {
  const { name, template, workers, containerRuntime, dualStack, kubernetesVersion } = lab
  if (!Object.hasOwn(templates, template)) {
    throw new LabUsageError(`the template must be one of ${Object.keys(templates).join(', ')}`)
  }
  if (template === 'single' && workers) throw new LabUsageError('a single-node lab has no workers')
  if (template === 'example' && (workers ?? 3) < 3) throw new LabUsageError('the example needs at least three workers')
  const ipFamily = dualStack ? 'dual' : 'ipv4'
  const given = { nodes: workers, containerRuntime, ipFamily, kubernetesVersion, ...templates[template] }
  return { ...parseSpec(given, name, 1), ...(template === 'example' && { example: true }) }
}
