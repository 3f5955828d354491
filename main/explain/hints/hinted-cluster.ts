import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import type { Release } from '../../api/machinery/releases.ts'
import type { KnownSecrets } from '../observer/feeds/known-secrets.ts'
import type { Kernel } from '../../kernel/kernel.ts'

interface HintedNode {
  readonly spec: { readonly name: string; readonly address: string; readonly role: string }
  readonly machine: { readonly poweredOn: boolean }
  readonly systemd: {
    names(): readonly string[]
    find(unit: string): { readonly state: string; readonly enabled: boolean } | undefined
  }
}

/** What hints read of a `Cluster`. */
export interface HintedCluster {
  readonly kernel: Kernel
  readonly nodes: ReadonlyMap<string, HintedNode>
  readonly load: { readonly objects: ServedObjects & { readonly release: Release } }
  readonly options: { readonly spec: { readonly clusterDomain: string }; readonly warn?: (message: string) => void }
  readonly server: Endpoint
  readonly observer: { readonly secrets: KnownSecrets }
}
