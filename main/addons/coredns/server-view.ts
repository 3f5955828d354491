import type { DnsServerView } from '../../../preload/contract/topics/node-network.ts'
import { isAliasOfAddress } from '../../api/kinds/discovery/service-endpoints.ts'
import { answeringPlugins } from './answer-chain.ts'
import type { InformerRecords } from './cluster-records.ts'
import { normalName, type ServerBlock } from './corefile.ts'

const servicesMax = 200

/** A bounded snapshot of a server, for the dashboard. Services with a `wanted` name are listed first. */
export function serverView(
  blocks: readonly ServerBlock[],
  records: InformerRecords | undefined,
  wanted: ReadonlySet<string>,
): DnsServerView {
  const zones = blocks.flatMap((block) =>
    block.directives
      .filter(({ name }) => name === 'kubernetes')
      .flatMap(({ args }) => (args.length > 0 ? args.map(normalName) : block.zones)),
  )
  const services = zones.length > 0 ? (records?.services() ?? []).filter((each) => !isAliasOfAddress(each)) : []
  const directives = blocks.flatMap((block) => block.directives)
  const domain = zones.find((zone) => !zone.endsWith('.arpa'))
  const cacheOptions = directives.filter(({ name }) => name === 'cache').flatMap(({ block }) => block)
  const isDisabled = (kind: string): boolean =>
    cacheOptions.some(
      ([option, which, ...names]) =>
        option === 'disable' && which === kind && names.some((name) => normalName(name) === domain),
    )
  return {
    plugins: answeringPlugins(directives),
    domain,
    ...(isDisabled('success') && isDisabled('denial') && { isDomainUncached: true }),
    synced: records?.synced() ?? true,
    serviceCount: services.length,
    services: [...services]
      .sort((a, b) => Number(wanted.has(b.metadata.name)) - Number(wanted.has(a.metadata.name)))
      .slice(0, servicesMax)
      .map(({ metadata, spec }) => ({
        namespace: metadata.namespace!,
        name: metadata.name,
        data: spec?.externalName ?? spec?.clusterIP ?? '',
      })),
  }
}
