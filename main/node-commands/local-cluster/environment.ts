import type { KubeObject } from '../../api/machinery/object.ts'
import type { RuntimeIdentityName } from '../../node/runtime/identity.ts'
import type { FindNodePort } from '../clients/listening.ts'
import type { Engine } from '../docker/engine/invocation.ts'
import type { ImageNode } from '../docker/engine/node-images.ts'
import type { Host } from '../host/host.ts'
import type { KindConfig, KindOverrides } from './kind-config.ts'

export interface LabNode extends ImageNode {
  readonly role: 'control-plane' | 'worker'
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly containerRuntime: RuntimeIdentityName
  runsKubelet(): boolean
  runsApiServer(): boolean
}

export interface ApiRequest {
  readonly method: string
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

export type SendRequest = (request: ApiRequest) => Promise<{ readonly status: number; readonly body: string }>

/** The lab's add-ons, by the names that `orrery addon` takes. */
export interface LabAddons {
  /** `installed` means by the user, from a manifest or a chart. */
  status(name: string): Promise<'unavailable' | 'disabled' | 'installed' | 'starting' | 'enabled'>
  enable(name: string, adjust?: (object: KubeObject) => KubeObject): Promise<void>
  disable(name: string): Promise<void>
}

/** Reads and writes objects by their kind and name. */
export interface LabObjects {
  get<T extends KubeObject>(object: T): Promise<T | undefined>
  list<T extends KubeObject>(apiVersion: string, kind: string): Promise<T[]>
  /** An object that exists is left as it is. */
  create(object: KubeObject): Promise<void>
  patch(object: KubeObject, mergePatch: object): Promise<void>
  delete(object: KubeObject): Promise<void>
}

export type PreinstalledAddon = 'local-path-provisioner' | 'metrics-server'

/** What minikube and kind need from the lab. `main/cluster` supplies it. */
export interface LabEnvironment {
  readonly spec: { readonly bare?: boolean; readonly podCidr: string; readonly kind?: KindConfig }
  /** The machine that the command runs on. */
  readonly host: Host
  /** That machine's docker. */
  readonly docker: Engine
  /** The first is the primary node, where terminals start. */
  readonly nodes: () => readonly LabNode[]
  /** The cluster's Kubernetes version. */
  readonly version: () => string
  readonly findNodePort: FindNodePort | undefined
  readonly addons: (send: SendRequest, pause: () => Promise<unknown>) => LabAddons
  readonly objects: (send: SendRequest, pause: () => Promise<unknown>) => LabObjects
  /** Throws if no lab can be created from the configuration. */
  readonly readKindConfig: (text: string, overrides: KindOverrides) => KindConfig
  /** The objects of an add-on that a ready-made lab starts with. */
  readonly preinstalled: (name: PreinstalledAddon) => KubeObject[]
}
