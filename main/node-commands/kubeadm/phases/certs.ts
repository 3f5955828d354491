import { parseIp } from '../../../api/machinery/ip.ts'
import { issueFiles, type Authority } from '../../../api/machinery/x509/issue-files.ts'
import { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { DirectoryInode } from '../../../node/runtime/files/inode.ts'
import { issueClient, kubeadmCertificates, readAuthority, type AuthorityName } from '../certificates.ts'
import { clusterEndpoint, localEndpoint } from '../cluster-configuration.ts'
import type { Run } from '../run.ts'
import type { Phase } from './phase.ts'
import { embedded, kubeconfig } from '../kubeconfig.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export const pkiFolder = '/etc/kubernetes/pki'
const sharedPairs = ['ca', 'front-proxy-ca', 'etcd/ca', 'sa']
const filesOf = (pair: string): string[] => [`${pair}.${pair === 'sa' ? 'pub' : 'crt'}`, `${pair}.key`]
/** The files that are identical on every control-plane node. */
export const sharedFiles = sharedPairs.flatMap(filesOf)

export function writePki(run: Run, file: string, text: string): void {
  run.write(`${pkiFolder}/${file}`, text, file.endsWith('.crt') ? 0o644 : 0o600)
}

function loadAuthority(run: Run, name: AuthorityName): Authority {
  const path = `${pkiFolder}/${name}`
  const authority = readAuthority({ certificate: run.read(`${path}.crt`), key: run.read(`${path}.key`) })
  if (!authority) throw new Error(`failure loading ${name} certificate: ${path}.crt or its key is not valid PEM`)
  return authority
}

/** Prints whether a key pair is reused or generated. Returns true if it must be generated. */
async function announce(run: Run, pair: string): Promise<boolean> {
  const exists = filesOf(pair).every((file) => run.context.files.exists(`${pkiFolder}/${file}`))
  const what = pair === 'sa' ? 'key and public key' : 'certificate and key'
  await run.print(`[certs] ${exists ? 'Using the existing' : 'Generating'} "${pair}" ${what}`)
  return !exists
}

/** Reuse the lab's CAs and keys, so that the UI and the host's kubeconfig work with the new cluster. */
export const authorityPhases = sharedPairs.map((pair): Phase => [
  `certs/${pair.replace('/', '-')}`,
  async (run) => {
    if (await announce(run, pair)) {
      const root = new DirectoryInode()
      run.environment.writeLabPki(root)
      const lab = new FileSystem({ root, now: () => run.now })
      for (const file of filesOf(pair)) writePki(run, file, lab.readText(`${pkiFolder}/${file}`))
    } else if (pair === 'ca' && run.read(`${pkiFolder}/ca.crt`).trim() !== run.environment.caCertificate.trim())
      throw new NotSimulatedError('a custom cluster CA', `remove ${pkiFolder}/ca.crt and ca.key`, {
        manual: 'administration.md#install-a-cluster',
      })
  },
])

export const certificatePhases = kubeadmCertificates.map(({ name, file, authority, subject, uses, names }): Phase => [
  `certs/${name}`,
  async (run, { spec, certSans }) => {
    if (!(await announce(run, file))) return
    const { machine } = run.environment
    const own = names?.(spec, machine)
    const all = [
      ...new Set([...(own?.dnsNames ?? []), ...(own?.ipAddresses ?? []), ...(name === 'apiserver' ? certSans : [])]),
    ]
    const dnsNames = all.filter((each) => !parseIp(each))
    const ipAddresses = all.filter((each) => parseIp(each))
    const issued = issueFiles(loadAuthority(run, authority), run.context.random, run.now, {
      subject: subject(machine),
      uses,
      names: own && { dnsNames, ipAddresses },
    })
    writePki(run, `${file}.crt`, issued.certificate)
    writePki(run, `${file}.key`, issued.key)
    if (own)
      await run.print(
        `[certs] ${file} serving cert is signed for DNS names [${dnsNames.join(' ')}] ` +
          `and IPs [${ipAddresses.join(' ')}]`,
      )
  },
])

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
      if (run.context.files.exists(path) && run.read(path) !== '')
        return run.print(`[kubeconfig] Using existing kubeconfig file: "${path}"`)
      const [prefix, ...groups] = identities[name]
      const user = name === 'kubelet' ? prefix + run.environment.machine.name : prefix
      const pair = issueClient(loadAuthority(run, 'ca'), run.context.random, run.now, user, groups)
      const server = name.endsWith('admin') ? clusterEndpoint(run, config) : localEndpoint(run)
      run.write(path, kubeconfig(server, run.read(`${pkiFolder}/ca.crt`), user, embedded(pair)), 0o600)
      await run.print(`[kubeconfig] Writing "${name}.conf" kubeconfig file`)
    },
  ])
}
