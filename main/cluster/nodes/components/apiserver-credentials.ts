import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { clientIdentity, insecureClient, verifyingClient } from '../../../api/machinery/x509/components.ts'
import { fileTokens, publicKeysOf } from '../../../control-plane/apiserver/pki/file-tokens.ts'
import type { Tokens } from '../../../control-plane/apiserver/pki/tokens.ts'
import type { ApiServerOptions } from '../../../control-plane/apiserver/server.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { TlsClient } from '../../../kernel/tls.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import type { ComponentFiles } from './component-files.ts'

/** The certificates, CAs and keys that the API server's flags name. */
export function apiserverCredentials(
  files: ComponentFiles,
  options: ClusterOptions,
  now: () => number,
): Partial<ApiServerOptions> {
  const clientAuthority = files.authorities('--client-ca-file')
  const clusterCa = String(certificatesOf(options.caCertificate)[0]?.der)
  const kubeletCa = files.authorities('--kubelet-certificate-authority')
  const kubeletClient = files.keyPair('--kubelet-client-certificate', '--kubelet-client-key')
  const proxyClient = clientIdentity(
    files.keyPair('--proxy-client-cert-file', '--proxy-client-key-file')?.certificate,
    files.authorities('--requestheader-client-ca-file') ?? '',
    now(),
  )
  return {
    serving: files.keyPair('--tls-cert-file', '--tls-private-key-file'),
    clientAuthority,
    distrustsClusterCa: !certificatesOf(clientAuthority ?? '').some(({ der }) => String(der) === clusterCa),
    tokens: serviceAccountTokens(files, options),
    kubeletTls: (serverName) => ({
      ...(kubeletCa ? verifyingClient({ serverName, authorities: kubeletCa, now }) : insecureClient('')),
      chain: kubeletClient?.certificate,
    }),
    proxyClientName: proxyClient && proxyClient.problem === undefined ? proxyClient.commonName : '',
  }
}

function serviceAccountTokens(files: ComponentFiles, { tokens, keyPairs }: ClusterOptions): Tokens {
  const signingKey = files.privateKey('--service-account-signing-key-file')
  if (!signingKey) throw new Error('--service-account-signing-key-file and --service-account-issuer are required flags')
  const paths = files.flags.filter(({ name }) => name === '--service-account-key-file').map(({ value }) => value)
  if (paths.length === 0) throw new Error('service-account-key-file is a required flag')
  const publicKeys = paths.flatMap((path) => {
    const keys = publicKeysOf(files.read(path))
    if (keys.length === 0)
      throw new Error(`error reading ${path}: data does not contain any valid RSA or ECDSA public keys`)
    return keys
  })
  return fileTokens({ tokens, key: keyPairs?.tokenKey }, signingKey, publicKeys)
}

/** The API server's TLS settings for etcd. A member's certificate must name one of the endpoints. */
export function etcdSecurity(
  files: ComponentFiles,
  endpoints: readonly Endpoint[],
  now: () => number,
): TlsClient | 'plain' {
  if (files.flag('--etcd-servers')?.startsWith('http://')) return 'plain'
  const authorities = files.authorities('--etcd-cafile') ?? ''
  const clients = endpoints.map(({ address }) => verifyingClient({ serverName: address, authorities, now }))
  return {
    ...clients[0]!,
    chain: files.keyPair('--etcd-certfile', '--etcd-keyfile')?.certificate,
    verify(hello) {
      const errors = clients.map((client) => client.verify(hello))
      return errors.includes(undefined) ? undefined : errors[0]
    },
  }
}
