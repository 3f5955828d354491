import { code } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { markedName } from '../picture/marked-name.ts'
import { tense } from '../picture/tense.ts'
import { isUnpaired, type Pair, type Pairs } from './pairs.ts'

const lacksResource = (pair: Pair): boolean => isUnpaired(pair) && !pair.resource

/** Says how the pairs stand, with a missing half first. Without the provider's view, only the API's side is known. */
export function standingSentence({ service, node, route }: Pairs, hasCloud: boolean): string {
  const [has, have] = [tense('has', 'had'), tense('have', 'had')]
  const services = service.filter(({ object }) => object)
  if (hasCloud) {
    const [unserved, machineless, unrouted] = [service, node, route].map((pairs) => pairs.find(lacksResource))
    const orphan = service.find(({ object, resource }) => resource && !object)
    if (unserved) return `Service ${markedName(unserved.key)} ${has} no load balancer.`
    if (orphan) return `Load balancer ${code(orphan.resource!.name)} ${has} no Service.`
    if (machineless) return `Node ${code(machineless.key)} ${has} no machine in the cloud.`
    if (unrouted) return `Pod range ${code(unrouted.key)} ${has} no route.`
  }
  const [first] = services
  if (!first)
    return `No Service ${has} the type ${code('LoadBalancer')}, so none ${tense('needs', 'needed')} a load balancer.`
  if (services.length > 1)
    return `${counted(services.length, 'Service')} ${have} ${hasCloud ? 'a load balancer each' : `the type ${code('LoadBalancer')}`}.`
  const what = first.resource ? `the load balancer ${code(first.resource.name)}` : `the type ${code('LoadBalancer')}`
  return `Service ${markedName(first.key)} ${has} ${what}.`
}
