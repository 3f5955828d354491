import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { clientIdentity, insecureClient, verifyingClient } from '../../../api/machinery/x509/components.ts'
import { fileTokens, publicKeysOf } from '../../../control-plane/apiserver/pki/file-tokens.ts'
import type { Tokens } from '../../../control-plane/apiserver/pki/tokens.ts'
import type { ApiServerOptions } from '../../../control-plane/apiserver/server.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import { nodeAuthority } from './node-authority.ts'
import type { NodeContext } from './node-context.ts'
import { ComponentFiles } from './component-files.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { isWildcard } from '../../../kernel/network/bind.ts'
import { addressAt, ipText, parseCidr } from '../../../api/machinery/ip.ts'
import { selfSignedChain } from '../../../api/machinery/x509/self-signed-chain.ts'
import { readPair } from '../../../node/kubelet/certificates/certificate-store.ts'
import { because } from '../../../kernel/failure-cause.ts'

/** The certificates, CAs and keys that the API server's flags name. */
export function apiserverCredentials(
  files: ComponentFiles,
  { options, machine }: NodeContext,
  now: () => number,
): Partial<ApiServerOptions> & Pick<ApiServerOptions, 'tokens'> {
  const clientAuthority = files.authorities('--client-ca-file')
  // The lab's credentials stand in for those of the CA that kubeadm generated or was given.
  const kubeadmCa = options.spec.empty ? '' : nodeAuthority(machine)
  const clusterCas = [options.caCertificate, kubeadmCa]
    .flatMap((pem) => certificatesOf(pem ?? ''))
    .map(({ der }) => String(der))
  const kubeletCa = files.authorities('--kubelet-certificate-authority')
  const kubeletClient = files.keyPair('--kubelet-client-certificate', '--kubelet-client-key')
  const proxyClient = clientIdentity(
    files.keyPair('--proxy-client-cert-file', '--proxy-client-key-file')?.certificate,
    files.authorities('--requestheader-client-ca-file') ?? '',
    now(),
  )
  return {
    labTokens: options.tokens,
    portPolicy: options.portPolicy,
    isHandBuilt: options.spec.empty,
    clientAuthority,
    distrustsClusterCa: !certificatesOf(clientAuthority ?? '').some(({ der }) => clusterCas.includes(String(der))),
    tokens: serviceAccountTokens(files, options),
    kubeletTls: (serverName) => ({
      ...(kubeletCa ? verifyingClient({ serverName, authorities: kubeletCa, now }) : insecureClient('')),
      chain: kubeletClient?.certificate,
    }),
    proxyClientName: proxyClient && proxyClient.problem === undefined ? proxyClient.commonName : '',
  }
}

function serviceAccountTokens(files: ComponentFiles, { tokens, keyPairs }: ClusterOptions): Tokens {
  const signingKey = files.privateKey('--service-account-signing-key-file')!
  const paths = files.flags.filter(({ name }) => name === '--service-account-key-file').map(({ value }) => value)
  const publicKeys = paths.flatMap((path) => {
    const keys = publicKeysOf(files.read(path))
    if (keys.length === 0)
      throw because(new Error(`error reading ${path}: data does not contain any valid RSA or ECDSA public keys`), {
        reason: 'invalid-file',
        path,
      })
    return keys
  })
  return fileTokens({ tokens, key: keyPairs.tokenKey }, signingKey, publicKeys)
}

/** --tls-cert-file, or else a self-signed certificate, which is kept in --cert-dir. */
export function servingCertificate(
  { journal, clock, random }: Process,
  context: ProcessContext,
  advertisedAddress: string,
  serviceCidr: string,
): ServerCertificate {
  const files = new ComponentFiles(context)
  const given = files.keyPair('--tls-cert-file', '--tls-private-key-file')
  if (given) return given
  const folder = files.flag('--cert-dir') ?? '/var/run/kubernetes'
  const [certificatePath, keyPath] = [`${folder}/apiserver.crt`, `${folder}/apiserver.key`]
  if (!files.relative.exists(certificatePath) || !files.relative.exists(keyPath)) {
    const bound = files.flag('--bind-address') ?? '*'
    const { certificate, key } = selfSignedChain(advertisedAddress, random.secure, clock.now(), {
      dnsNames: [
        'kubernetes.default.svc',
        'kubernetes.default',
        'kubernetes',
        ...(isWildcard(bound) ? ['localhost'] : []),
      ],
      ipAddresses: [
        advertisedAddress,
        ipText(addressAt(parseCidr(serviceCidr)!, 1)!),
        ...(isWildcard(bound) ? [] : [bound]),
      ],
    })
    files.relative.makeDirectory(folder, { parents: true })
    files.relative.write(certificatePath, certificate)
    files.relative.write(keyPath, key, { mode: 0o600 })
    journal.infof(`Generated self-signed cert (${certificatePath}, ${keyPath})`)
  }
  const pair = { certificate: files.read(certificatePath), key: files.read(keyPath) }
  readPair(pair.certificate, pair.key)
  return pair
}
