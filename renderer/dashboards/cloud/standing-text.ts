import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { markedName } from '../picture/marked-name.ts'
import { tense } from '../picture/tense.ts'
import { isUnpaired, type Pair, type Pairs } from './pairs.ts'

const lacksResource = (pair: Pair): boolean => isUnpaired(pair) && !pair.resource

/** Says how the pairs stand, with a missing half first. Without the provider's view, only the API's side is known. */
export function standingSentence({ service, node, route }: Pairs, hasCloud: boolean): Prose {
  const [has, have] = [tense('has', 'had'), tense('have', 'had')]
  const services = service.filter(({ object }) => object)
  if (hasCloud) {
    const [unserved, machineless, unrouted] = [service, node, route].map((pairs) => pairs.find(lacksResource))
    const orphan = service.find(({ object, resource }) => resource && !object)
    if (unserved) return prose`Service ${markedName(unserved.key)} ${has} no load balancer.`
    if (orphan) return prose`Load balancer ${code(orphan.resource!.name)} ${has} no Service.`
    if (machineless) return prose`Node ${code(machineless.key)} ${has} no machine in the cloud.`
    if (unrouted) return prose`Pod range ${code(unrouted.key)} ${has} no route.`
  }
  const [first] = services
  if (!first)
    return prose`No Service ${has} the type ${code('LoadBalancer')}, so none ${tense('needs', 'needed')} a load balancer.`
  if (services.length > 1)
    return prose`${counted(services.length, 'Service')} ${have} ${hasCloud ? 'a load balancer each' : prose`the type ${code('LoadBalancer')}`}.`
  const what = first.resource
    ? prose`the load balancer ${code(first.resource.name)}`
    : prose`the type ${code('LoadBalancer')}`
  return prose`Service ${markedName(first.key)} ${has} ${what}.`
}
