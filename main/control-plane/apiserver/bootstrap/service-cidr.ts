import type { ServiceCIDR } from '../../../api/generated/types.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { serviceCIDRKind } from '../../../api/kinds/networking/service-cidr.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Resources } from '../registry/resources.ts'
import type { OwnObjects } from './own-objects.ts'

const name = 'kubernetes'
const identity = { apiVersion: 'networking.k8s.io/v1', kind: 'ServiceCIDR', metadata: { name } }

/** Creates the default ServiceCIDR from the server's flags and marks it Ready. */
export async function ensureDefaultServiceCidr(
  process: Process,
  own: OwnObjects,
  resources: Resources,
  cidrs: readonly string[],
): Promise<void> {
  if (!own.get(serviceCIDRKind as unknown as Kind, '', name))
    process.journal.info('Creating default ServiceCIDR', { CIDRs: cidrs })
  await own.ensure(serviceCIDRKind as unknown as Kind, { ...identity, spec: { cidrs: [...cidrs] } } as ServiceCIDR)
  const { store } = resources.storeOf(serviceCIDRKind.group, serviceCIDRKind.plural)
  const known = store.cached('', name) as ServiceCIDR | undefined
  if (known && conditionOf(known.status?.conditions, 'Ready')?.status === 'True') return
  process.journal.info('Setting default ServiceCIDR condition Ready to True')
  const ready = {
    type: 'Ready',
    status: 'True',
    message: 'Kubernetes default Service CIDR is ready',
    lastTransitionTime: formatTime(process.clock.now()),
  }
  await own.applyStatus(
    serviceCIDRKind,
    { ...identity, status: { conditions: [ready] } } as ServiceCIDR,
    'kubernetes-service-cidr-controller',
  )
}
