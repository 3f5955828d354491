import type { ApiClient } from '../../../api/client/contract.ts'
import { InformerSet } from '../../../api/client/informer.ts'
import { restClient } from '../../../api/client/rest-client.ts'
import type { Namespace, NetworkPolicy, Pod } from '../../../api/generated/types.ts'
import { namespaceKind } from '../../../api/kinds/core/cluster/namespace.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { networkPolicyKind } from '../../../api/kinds/networking/network-policy.ts'
import { HttpClient, type ClientCertificate } from '../../../kernel/http.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { type DaemonHost, daemonDecided } from '../daemon-host.ts'
import type { NodePodNetwork } from '../pod-network.ts'
import { policiesOf, type PolicyState } from './node-policies.ts'
import { compilePolicy, type CompiledPolicy } from '../../../api/kinds/networking/policy-rules.ts'
import { enforcesPolicies } from '../../../api/kinds/networking/policy-enforcement.ts'
import { dropsPolicy, enforcesPolicy } from './policy-decisions.ts'
import type { OwnDecision } from '../../../api/machinery/component-record.ts'
import { matchesSelector } from '../../../api/machinery/labels.ts'

export interface PolicyAgentOptions {
  readonly network: NodePodNetwork
  readonly server: Endpoint
  readonly certificate: ClientCertificate
}

/** The node agent that enforces NetworkPolicies. It starts watching once the node has a pod CIDR. */
export function policyAgent(options: PolicyAgentOptions): (process: Process) => Program {
  return (process) => {
    process.scope.onClose(
      options.network.onReady(() => {
        const agent = new PolicyAgent(
          process,
          restClient(new HttpClient(process, options.server, options.certificate), {
            userAgent: 'kube-network-policies/v1.0.0',
          }),
          options.network,
        )
        process.expose('policies', () => agent.view())
        agent.onChange = () => process.changed('policies')
      }),
    )
    return {}
  }
}

interface NamespacePolicies {
  readonly generation: number
  readonly byName: ReadonlyMap<string, CompiledPolicy>
  readonly policies: readonly CompiledPolicy[]
}

const none: NamespacePolicies = { generation: 0, byName: new Map(), policies: [] }

/** Caches the state for a node's policy filter. Pods and namespaces are watched only once a policy exists. */
export class PolicyAgent implements PolicyState {
  onChange: (() => void) | undefined
  readonly #host: DaemonHost
  readonly #network: NodePodNetwork
  readonly #informers: InformerSet
  readonly #byNamespace = new Map<string, NamespacePolicies>()
  #pods: ReturnType<typeof podsOf> | undefined
  #namespaces: ReturnType<typeof namespacesOf> | undefined
  #generation = 0

  constructor(host: DaemonHost, client: ApiClient, network: NodePodNetwork) {
    this.#host = host
    this.#network = network
    this.#informers = new InformerSet(host, client)
    const policies = this.#informers.of(networkPolicyKind)
    policies.onChange({
      added: (policy) => this.#put(policy),
      updated: (policy, old) => this.#put(policy, policy.metadata.generation !== old.metadata.generation),
      deleted: (policy) => this.#remove(policy),
    })
    this.#informers.start()
    // The previous agent's rules stay in force until this one has synced.
    void this.#informers.whenSynced().then(() => this.#takeOver())
  }

  policiesOf(namespace: string): NamespacePolicies {
    return this.#byNamespace.get(namespace) ?? none
  }

  podAt(address: string): Pod | undefined {
    // Local pods are known from the CNI plugin before their status has an IP address.
    const local = this.#network.podAt(address)
    return local ? this.#pods?.get(local.namespace, local.pod) : this.#pods?.byIndex('address', address)[0]
  }

  namespace(name: string): Namespace | undefined {
    return this.#namespaces?.get(undefined, name)
  }

  view(): object {
    const isEnforced = enforcesPolicies(policiesOf(this.#host.stack).plugin)
    const policies = isEnforced ? [...this.#byNamespace.values()].flatMap((each) => each.policies) : []
    return {
      policies: policies.slice(0, 500).map(({ namespace, name, ingress, egress }) => ({
        namespace,
        name,
        directions: [...(ingress ? ['Ingress'] : []), ...(egress ? ['Egress'] : [])],
      })),
      ...policiesOf(this.#host.stack).counts,
    }
  }

  #put(policy: NetworkPolicy, isChanged = true): void {
    if (!this.#pods) {
      this.#pods = podsOf(this.#informers)
      this.#namespaces = namespacesOf(this.#informers)
      this.#informers.start()
    }
    const compiled = compilePolicy(policy)
    this.#replace(policy, compiled)
    if (isChanged) this.#record(compiled, enforcesPolicy)
  }

  #remove(policy: NetworkPolicy): void {
    this.#replace(policy, undefined)
    this.#record(compilePolicy(policy), dropsPolicy)
  }

  /** Tells the stories of a change, once the pods are known. What the agent finds at its start is no change. */
  #record(policy: CompiledPolicy, decide: (policy: CompiledPolicy, pods: readonly Pod[]) => OwnDecision): void {
    const { facts, plugin } = policiesOf(this.#host.stack)
    if (facts !== this || !enforcesPolicies(plugin)) return
    const spanId = this.#host.kernel.trace.current
    void this.#informers.whenSynced().then(() => {
      const pods = this.#pods?.list(policy.namespace) ?? []
      const selected = pods.filter(
        (pod) => !pod.spec?.hostNetwork && matchesSelector(policy.selects, pod.metadata.labels),
      )
      daemonDecided(this.#host, decide(policy, selected), spanId)
    })
  }

  #replace({ metadata: { name, namespace = '' } }: NetworkPolicy, compiled: CompiledPolicy | undefined): void {
    const byName = new Map(this.policiesOf(namespace).byName)
    if (compiled) byName.set(name, compiled)
    else byName.delete(name)
    if (byName.size === 0) this.#byNamespace.delete(namespace)
    else this.#byNamespace.set(namespace, { generation: ++this.#generation, byName, policies: [...byName.values()] })
    this.onChange?.()
  }

  #takeOver(): void {
    if (this.#byNamespace.size > 0 && !(this.#pods?.synced && this.#namespaces?.synced))
      return void this.#informers.whenSynced().then(() => this.#takeOver())
    policiesOf(this.#host.stack).facts = this
  }
}

function podsOf(informers: InformerSet): ReturnType<typeof informers.of<Pod>> {
  const pods = informers.of(podKind)
  pods.addIndex('address', (pod) =>
    pod.spec?.hostNetwork || pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
      ? []
      : (pod.status?.podIPs ?? []).map(({ ip }) => ip),
  )
  return pods
}

function namespacesOf(informers: InformerSet): ReturnType<typeof informers.of<Namespace>> {
  return informers.of(namespaceKind)
}
