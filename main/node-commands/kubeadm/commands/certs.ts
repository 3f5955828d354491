import { humanDuration } from '../../../api/machinery/time.ts'
import type { Certificate } from '../../../api/machinery/x509/certificate.ts'
import { readCertificate, renewables, renewCertificate } from '../certificate-renewal.ts'
import { kubeadmAuthorities, type AuthorityName } from '../certificates.ts'
import { columns, type Run } from '../run.ts'

/** The CA names that kubeadm prints. */
const authorityNames: Readonly<Record<AuthorityName, string>> = {
  ca: 'ca',
  'etcd/ca': 'etcd-ca',
  'front-proxy-ca': 'front-proxy-ca',
}

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
function day(ms: number): string {
  const date = new Date(ms)
  return `${months[date.getUTCMonth()]} ${date.toISOString().slice(8, 10)}, ${date.getUTCFullYear()} ${date.toISOString().slice(11, 16)} UTC`
}

/**
 * Reads the cluster's configuration only to print kubeadm's messages. Renewal does not depend on it, so it works while
 * the API server is down.
 */
async function readConfiguration(run: Run, prefix: string): Promise<void> {
  try {
    run.client()
  } catch {
    return
  }
  await run.clusterConfiguration(prefix).then(
    () => run.print(''),
    () =>
      run.print(`[${prefix}] Error reading configuration from the Cluster. Falling back to default configuration`, ''),
  )
}

export async function checkExpiration(run: Run): Promise<void> {
  await readConfiguration(run, 'check-expiration')
  const left = (certificate: Certificate): string =>
    humanDuration(Math.trunc((certificate.notAfter - run.now) / 1000) * 1000)
  const own = renewables.map((each) => {
    const certificate = each.read(run)
    return certificate
      ? [each.name, day(certificate.notAfter), left(certificate), authorityNames[each.authority], 'no      ']
      : [`!MISSING! ${each.name}`, '', '', '', '']
  })
  const authorities = (Object.keys(kubeadmAuthorities) as AuthorityName[]).map((file) => {
    const certificate = readCertificate(run, file)
    return certificate
      ? [authorityNames[file], day(certificate.notAfter), left(certificate), 'no      ']
      : [`!MISSING! ${authorityNames[file]}`, '', '', '']
  })
  await run.print(
    ...columns([
      ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
      ...own,
      [],
      ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
      ...authorities,
    ]),
  )
}

export async function renew(run: Run): Promise<void> {
  const [name] = run.flags.subcommand
  const chosen = name === 'all' ? renewables : renewables.filter((each) => each.name === name)
  await readConfiguration(run, 'renew')
  for (const each of chosen) {
    const messages = {
      renewed: `${each.longName} renewed`,
      missing: `MISSING! ${each.longName}`,
      external: `Detected external ${each.authority}, ${each.longName} can't be renewed`,
    }
    await run.print(messages[renewCertificate(run, each)])
  }
  if (name === 'all')
    await run.print(
      '',
      'Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
    )
}
