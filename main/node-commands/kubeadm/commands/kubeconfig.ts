import { parseDuration } from '../../../api/machinery/time.ts'
import { issueClient, readAuthority } from '../certificates.ts'
import type { Run } from '../run.ts'
import { embedded, kubeconfig } from '../kubeconfig.ts'

const caPath = '/etc/kubernetes/pki/ca'

/** `kubeadm kubeconfig user`: prints a kubeconfig with a client certificate that this node's CA key signs. */
export async function kubeconfigUser(run: Run): Promise<void> {
  const name = run.text('client-name')
  if (name === undefined) throw new Error('required flag(s) "client-name" not set')
  const { files, random } = run.context
  const [certificate, key] = [`${caPath}.crt`, `${caPath}.key`].map((path) =>
    files.exists(path) ? files.readText(path) : undefined,
  )
  const authority = certificate !== undefined && key !== undefined ? readAuthority({ certificate, key }) : undefined
  if (certificate === undefined || !authority)
    throw new Error(
      `couldn't create a kubeconfig; the CA files couldn't be loaded: failed to load ${certificate === undefined ? 'certificate' : 'key'}: couldn't load the ${certificate === undefined ? `certificate file ${caPath}.crt: open ${caPath}.crt` : `private key file ${caPath}.key: open ${caPath}.key`}: no such file or directory`,
    )
  const token = run.text('token')
  const validity = run.text('validity-period')
  const credentials =
    token === undefined
      ? embedded(
          issueClient(
            authority,
            random,
            run.now,
            name,
            run.list('org'),
            validity === undefined ? undefined : parseDuration(validity),
          ),
        )
      : { token }
  const server = { address: run.environment.spec.loadBalancerAddress ?? run.environment.machine.address, port: 6443 }
  await run.context.stdout.write(kubeconfig(server, certificate, name, credentials))
}
