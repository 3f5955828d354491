import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { humanDuration } from '../../../api/machinery/time.ts'
import { certificatesOf, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { textOfData } from '../../../node/kubelet/config/credentials.ts'
import { issueFiles, type CertificateFiles } from '../../../api/machinery/x509/issue-files.ts'
import { kubeadmAuthorities, kubeadmCertificates, readAuthority, type AuthorityName } from '../certificates.ts'
import { columns, type Run } from '../run.ts'

const folder = '/etc/kubernetes'

/** A certificate that kubeadm renews, in a PEM file or a kubeconfig. */
interface Renewable {
  readonly name: string
  readonly longName: string
  readonly authority: AuthorityName
  read(run: Run): Certificate | undefined
  write(run: Run, files: CertificateFiles): void
}

function inKubeconfig(file: string, longName: string): Renewable {
  const path = `${folder}/${file}`
  const parse = (run: Run): { users?: { user?: Record<string, string> }[] } =>
    parseYaml(run.context.files.readText(path)) as never
  return {
    name: file,
    longName: `certificate embedded in the kubeconfig file for ${longName}`,
    authority: 'ca',
    read: (run) =>
      run.context.files.exists(path)
        ? certificatesOf(textOfData(parse(run).users?.[0]?.user?.['client-certificate-data']) ?? '')[0]
        : undefined,
    write(run, { certificate, key }) {
      const config = parse(run)
      Object.assign(config.users![0]!.user!, {
        'client-certificate-data': btoa(certificate),
        'client-key-data': btoa(key),
      })
      run.context.files.write(path, formatYaml(config), { mode: 0o600 })
    },
  }
}

const pathOf = (run: Run, file: string): string => `${run.text('cert-dir') ?? `${folder}/pki`}/${file}`

function inPki({ name, longName, authority, file }: (typeof kubeadmCertificates)[number]): Renewable {
  return {
    name,
    longName,
    authority,
    read: (run) => readCertificate(run, file),
    write(run, files) {
      run.context.files.write(pathOf(run, `${file}.crt`), files.certificate)
      run.context.files.write(pathOf(run, `${file}.key`), files.key, { mode: 0o600 })
    },
  }
}

function readCertificate(run: Run, file: string): Certificate | undefined {
  const path = pathOf(run, `${file}.crt`)
  return run.context.files.exists(path) ? certificatesOf(run.context.files.readText(path))[0] : undefined
}

const renewables: readonly Renewable[] = [
  ...kubeadmCertificates.map(inPki),
  inKubeconfig('admin.conf', 'the admin to use and for kubeadm itself'),
  inKubeconfig('super-admin.conf', 'the super-admin'),
  inKubeconfig('controller-manager.conf', 'the controller manager to use'),
  inKubeconfig('scheduler.conf', 'the scheduler manager to use'),
].sort((one, other) => (one.name < other.name ? -1 : 1))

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
  const [name] = run.flags.operands
  const chosen = name === 'all' ? renewables : renewables.filter((each) => each.name === name)
  if (chosen.length === 0)
    throw new Error(
      name === undefined
        ? 'missing subcommand; "renew" is not meant to be run on its own'
        : `invalid subcommand ${JSON.stringify(name)}`,
    )
  await readConfiguration(run, 'renew')
  for (const each of chosen) await renewOne(run, each)
  if (name === 'all')
    await run.print(
      '',
      'Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
    )
}

/** Renews the certificates that this node has, as an upgrade does. */
export async function renewExisting(run: Run): Promise<void> {
  for (const each of renewables) if (each.read(run)) await renewOne(run, each)
}

async function renewOne(run: Run, each: Renewable): Promise<void> {
  const { files, random } = run.context
  const old = each.read(run)
  if (!old) return run.print(`MISSING! ${each.longName}`)
  const [certificatePath, keyPath] = [pathOf(run, `${each.authority}.crt`), pathOf(run, `${each.authority}.key`)]
  const authority =
    files.exists(certificatePath) && files.exists(keyPath)
      ? readAuthority({ certificate: files.readText(certificatePath), key: files.readText(keyPath) })
      : undefined
  if (!authority) return run.print(`Detected external ${each.authority}, ${each.longName} can't be renewed`)
  const { dnsNames, ipAddresses } = old.alternativeNames
  each.write(
    run,
    issueFiles(authority, random, run.now, {
      subject: old.subject,
      uses: old.extendedKeyUsage ?? [],
      ...(dnsNames.length + ipAddresses.length > 0 ? { names: old.alternativeNames } : {}),
    }),
  )
  await run.print(`${each.longName} renewed`)
}
