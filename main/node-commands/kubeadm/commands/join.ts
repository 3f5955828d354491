import type { ApiClient } from '../../../api/client/contract.ts'
import { configMapKind } from '../../../api/kinds/core/config/config-map.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { detachedSignature } from '../../../control-plane/controllers/bootstrap-tokens/bootstrap-signer-controller.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { endpointOf, textOfData } from '../../../node/kubelet/config/credentials.ts'
import { tokenPattern } from '../bootstrap-token.ts'
import { publicKeyPin } from './token.ts'
import { controlPlaneChecks, fileAvailable, nodeChecks, preflight } from '../phases/preflight.ts'
import type { Run } from '../run.ts'
import { checkFixedFlags, localEndpoint, storedConfiguration } from '../cluster-configuration.ts'
import { withConfigFile } from './config-file.ts'
import { caPath, certificatePhases, isAuthorityKey, pkiFolder, sharedFiles } from '../phases/certs.ts'
import { kubeconfigPhases } from '../phases/kubeconfigs.ts'
import { manifestPhases, markControlPlane, waitForControlPlane } from '../phases/control-plane.ts'
import { joinEtcd } from '../phases/etcd.ts'
import { startKubelet, waitForKubelet, waitForKubeletCertificate } from '../phases/kubelet.ts'
import { runPhases, type Phase } from '../phases/phase.ts'
import { downloadCerts } from '../phases/upload-certs.ts'
import { resolveHost } from '../../host/etc-hosts.ts'
import { bootstrapKubeconfigPath, kubeconfig, kubeletKubeconfigPath } from '../kubeconfig.ts'
import { checkDeployable } from '../versions.ts'

const discoveryMs = 5 * 60_000
const discoveryRetryMs = 5_000

/** The API server's endpoint and CA, from the cluster-info ConfigMap. */
interface ClusterInfo {
  readonly server: Endpoint
  /** The CA certificate (PEM). */
  readonly authority: string
}

/** `kubeadm join` of a worker or a control-plane node. */
export async function join(command: Run): Promise<void> {
  const run = await withConfigFile(command, 'join')
  const { context, environment } = run
  const { files } = context
  const [endpoint = run.text('endpoint')] = run.flags.operands
  const token = run.text('discovery-token') ?? run.text('token') ?? ''
  const bootstrapToken = run.text('tls-bootstrap-token') ?? run.text('token') ?? token
  const isControlPlane = run.isSet('control-plane')
  if (isControlPlane && (environment.machine.role !== 'control-plane' || environment.spec.cloud))
    throw new Error('--control-plane needs a machine with the control-plane role, in a lab without a cloud')
  if (endpoint === undefined || token === '')
    throw new Error('discovery: Invalid value: "": bootstrapToken or file must be set')
  if (!tokenPattern.test(token))
    throw new Error(`discovery.bootstrapToken.token: Invalid value: "": the bootstrap token is invalid`)
  const pins = run.list('discovery-token-ca-cert-hash')
  if (pins.length === 0 && !run.isSet('discovery-token-unsafe-skip-ca-verification'))
    throw new Error(
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    )
  checkFixedFlags(run)
  const { name } = environment.machine

  await run.print('[preflight] Running pre-flight checks')
  await preflight(run, [
    fileAvailable(run, kubeletKubeconfigPath),
    fileAvailable(run, bootstrapKubeconfigPath),
    ...(await nodeChecks(run)),
    ...(isControlPlane ? await controlPlaneChecks(run) : [fileAvailable(run, caPath)]),
  ])

  const { address, port } = endpointOf(`https://${endpoint}`)
  const info = await discover(run, { address: resolveHost(context, address), port }, token, pins)
  const client = run.tokenClient(info.server, bootstrapToken)
  await run.print(
    `[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
    "[preflight] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
  )
  // As upstream, a short retry gets past a load balancer's backend that has just stopped.
  const configuration = await run.retry(
    350,
    'error execution phase preflight: unable to fetch the kubeadm-config ConfigMap: failed to get component configs',
    () => client.get(configMapKind, 'kubelet-config', 'kube-system'),
  )

  const config = await storedConfiguration(run, await client.get(configMapKind, 'kubeadm-config', 'kube-system'))
  try {
    checkDeployable(run, config.version)
  } catch (cause) {
    throw new Error(
      `error execution phase preflight: unable to fetch the kubeadm-config ConfigMap: ${(cause as Error).message}`,
      { cause },
    )
  }
  const node = await client.get(nodeKind, name).catch((error: unknown) => {
    if (isNotFound(error)) return undefined
    throw new Error(
      `error execution phase kubelet-start: cannot get Node ${JSON.stringify(name)}: ${(error as Error).message}`,
    )
  })
  if (node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
    throw new Error(
      `error execution phase kubelet-start: a Node with name ${JSON.stringify(name)} and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    )
  if (isControlPlane) await runPhases(run, config, controlPlanePreparation(client))
  // A control-plane node's kubelet uses its own API server.
  const server = isControlPlane ? localEndpoint(run) : info.server
  run.write(
    bootstrapKubeconfigPath,
    kubeconfig(server, info.authority, 'tls-bootstrap-token-user', { token: bootstrapToken }),
    0o600,
  )
  if (!files.exists(caPath)) run.write(caPath, info.authority)
  try {
    await startKubelet(run, configuration.data?.['kubelet'] ?? '')
    await waitForKubelet(run)
    if (isControlPlane)
      await runPhases(run, config, [
        ['etcd-join', joinEtcd],
        ['wait-control-plane', waitForControlPlane],
      ])
    await run.print('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap')
    await waitForKubeletCertificate(run)
    run.report(
      isControlPlane
        ? 'kubeadm added an etcd member, and wrote static pod manifests for another control plane.'
        : 'With the bootstrap token, the kubelet got its own certificate.',
    )
    if (isControlPlane) await markControlPlane(run)
  } finally {
    if (files.exists(bootstrapKubeconfigPath)) files.remove(bootstrapKubeconfigPath)
  }
  await run.print(
    '',
    'This node has joined the cluster:',
    '* Certificate signing request was sent to apiserver and a response was received.',
    '* The Kubelet was informed of the new secure connection details.',
    ...(isControlPlane ? ['* It runs a new control plane instance and a new etcd member.'] : []),
    '',
    "Run 'kubectl get nodes' on the control-plane to see this node join the cluster.",
    '',
  )
}

function controlPlanePreparation(client: ApiClient): Phase[] {
  return [
    [
      'preflight',
      async (run, { spec }) => {
        if (spec.loadBalancerAddress === undefined)
          throw new Error(
            "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
          )
        await downloadCerts(run, client)
        const missing = sharedFiles.filter((file) => !run.context.files.exists(`${pkiFolder}/${file}`))
        // An external CA's key is on no node.
        if (!missing.every(isAuthorityKey))
          throw new Error(
            `${pkiFolder} lacks ${missing.join(', ')}: pass --certificate-key, or copy them from a control-plane node`,
          )
      },
    ],
    ...certificatePhases,
    ...kubeconfigPhases('admin', 'controller-manager', 'scheduler'),
    ...manifestPhases,
  ]
}

/**
 * Token-based discovery: reads cluster-info anonymously, and trusts it if the token's signature and the CA's public key
 * pin match.
 */
async function discover(run: Run, server: Endpoint, token: string, pins: readonly string[]): Promise<ClusterInfo> {
  const [, id, secret] = tokenPattern.exec(token)!
  const fail = (why: string): Error =>
    new Error(`error execution phase preflight: couldn't validate the identity of the API Server: ${why}`)
  const deadline = run.now + discoveryMs
  for (;;) {
    let problem: string
    try {
      const { data = {} } = await run.tokenClient(server).get(configMapKind, 'cluster-info', 'kube-public')
      const text = data['kubeconfig']
      const signature = data[`jws-kubeconfig-${id}`]
      if (text !== undefined && signature !== undefined) {
        if (signature !== detachedSignature(text, id!, secret!))
          throw new Untrusted(
            "failed to verify JWS signature of received cluster info object, can't trust this API Server",
          )
        return trusted(text, pins)
      }
      problem = `could not find a JWS signature in the cluster-info ConfigMap for token ID ${JSON.stringify(id)}`
    } catch (error) {
      if (error instanceof Untrusted) throw fail(error.message)
      problem = `failed to request the cluster-info ConfigMap: ${(error as Error).message}`
    }
    if (run.now >= deadline) throw fail(problem)
    await run.context.sleep(discoveryRetryMs)
  }
}

class Untrusted extends Error {}

function trusted(text: string, pins: readonly string[]): ClusterInfo {
  const cluster = (
    parseYaml(text) as { clusters: { cluster: { server: string; 'certificate-authority-data': string } }[] }
  ).clusters[0]!.cluster
  const authority = textOfData(cluster['certificate-authority-data']) ?? ''
  const found = certificatesOf(authority).map(({ publicKeyInfo }) => publicKeyPin(publicKeyInfo))
  if (pins.length > 0 && !found.some((pin) => pins.includes(pin)))
    throw new Untrusted(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys ${JSON.stringify(found.join(':'))} are pinned`,
    )
  return { server: endpointOf(cluster.server), authority }
}
