import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { kubeconfigPem, loadKubeconfig } from '../../../node/kubelet/config/credentials.ts'
import { issueClient } from '../certificates.ts'
import { clusterEndpoint, localEndpoint } from '../cluster-configuration.ts'
import { embedded, kubeconfig } from '../kubeconfig.ts'
import type { Run } from '../run.ts'
import { caPath, loadAuthority, usesExternalCa } from './certs.ts'
import type { Phase } from './phase.ts'

const identities = {
  admin: ['kubernetes-admin', 'kubeadm:cluster-admins'],
  'super-admin': ['kubernetes-super-admin', 'system:masters'],
  kubelet: ['system:node:', 'system:nodes'],
  'controller-manager': ['system:kube-controller-manager'],
  scheduler: ['system:kube-scheduler'],
} as const

export function kubeconfigPhases(...names: (keyof typeof identities)[]): Phase[] {
  return names.map((name) => [
    `kubeconfig/${name}`,
    async (run, config) => {
      const path = `/etc/kubernetes/${name}.conf`
      if (run.context.files.exists(path) && run.read(path) !== '') {
        checkAuthority(run, path)
        return run.print(
          usesExternalCa(run)
            ? `[kubeconfig] External CA mode: Using user provided ${name}.conf`
            : `[kubeconfig] Using existing kubeconfig file: "${path}"`,
        )
      }
      if (usesExternalCa(run))
        throw new Error(
          `the ${name}.conf file does not exists or it is not valid: stat ${path}: no such file or directory`,
        )
      const [prefix, ...groups] = identities[name]
      const user = name === 'kubelet' ? prefix + run.environment.machine.name : prefix
      const pair = issueClient(loadAuthority(run, 'ca'), run.context.random, run.now, user, groups)
      const server = name.endsWith('admin') ? clusterEndpoint(run, config) : localEndpoint(run)
      run.write(path, kubeconfig(server, run.read(caPath), user, embedded(pair)), 0o600)
      await run.print(`[kubeconfig] Writing "${name}.conf" kubeconfig file`)
    },
  ])
}

function checkAuthority(run: Run, path: string): void {
  const { files } = run.context
  const trusted = certificatesOf(kubeconfigPem(files, loadKubeconfig(files, path), 'certificate-authority') ?? '')
  const own = certificatesOf(run.read(caPath)).map(({ der }) => String(der))
  if (!trusted.some(({ der }) => own.includes(String(der))))
    throw new Error(
      `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster. Total CA certificates found: ${trusted.length}`,
    )
}
