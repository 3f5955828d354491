import { apiserverPolicy } from '../../../api/kinds/rbac/bootstrap.ts'
import type { Parts } from '../dependencies.ts'
import { reconcileApiServices } from './api-services.ts'
import type { EndpointReconciler } from './endpoint-reconciler.ts'
import { reconcileExtensionAuthentication } from './extension-authentication.ts'
import { ensureFlowControl } from './flow-control.ts'
import { reconcileKubernetesService } from './kubernetes-service.ts'
import { reconcileLegacyTokenTracking } from './legacy-token-tracking.ts'
import { ensurePriorityClasses } from './priority-classes.ts'
import { reconcileRbac } from './rbac.ts'
import { ensureDefaultServiceCidr } from './service-cidr.ts'
import { ensureSystemNamespaces } from './system-namespaces.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'

/** Creates the objects that the API server maintains, if they do not exist. */
export async function bootstrap(
  { process, resources, own, settings, services }: Parts,
  endpoints: EndpointReconciler,
): Promise<void> {
  await Promise.all([
    ensureSystemNamespaces(own),
    ensurePriorityClasses(own),
    endpoints.renew(),
    ensureDefaultServiceCidr(process, own, resources, settings.serviceCidrs),
    ensureFlowControl(own),
    reconcileApiServices(own, resources),
  ])
  process.journal.infof('all system priority classes are created successfully or already exist.')
  for (const policy of [apiserverPolicy(runningRelease(process)), ...(settings.policies ?? [])])
    await reconcileRbac(own, policy)
  await Promise.all([
    reconcileExtensionAuthentication(own, settings.clientAuthority),
    reconcileLegacyTokenTracking(process, own),
    reconcileKubernetesService(process, own, services.firstAddress, settings.port),
    endpoints.reconcile(),
  ])
}
