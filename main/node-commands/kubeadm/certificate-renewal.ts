import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import { certificatesOf, type Certificate } from '../../api/machinery/x509/certificate.ts'
import { textOfData } from '../../node/kubelet/config/credentials.ts'
import { issueFiles, type CertificateFiles } from '../../api/machinery/x509/issue-files.ts'
import { kubeadmCertificates, readAuthority, type AuthorityName } from './certificates.ts'
import type { Run } from './run.ts'

const folder = '/etc/kubernetes'

/** A certificate that kubeadm renews, in a PEM file or a kubeconfig. */
export interface Renewable {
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

export function readCertificate(run: Run, file: string): Certificate | undefined {
  const path = pathOf(run, `${file}.crt`)
  return run.context.files.exists(path) ? certificatesOf(run.context.files.readText(path))[0] : undefined
}

export const renewables: readonly Renewable[] = [
  ...kubeadmCertificates.map(inPki),
  inKubeconfig('admin.conf', 'the admin to use and for kubeadm itself'),
  inKubeconfig('super-admin.conf', 'the super-admin'),
  inKubeconfig('controller-manager.conf', 'the controller manager to use'),
  inKubeconfig('scheduler.conf', 'the scheduler manager to use'),
].sort((one, other) => (one.name < other.name ? -1 : 1))

/** Issues a certificate again, with its subject and names. `external` means that this node lacks the CA's key. */
export function renewCertificate(run: Run, each: Renewable): 'renewed' | 'missing' | 'external' {
  const { files, random } = run.context
  const old = each.read(run)
  if (!old) return 'missing'
  const [certificatePath, keyPath] = [pathOf(run, `${each.authority}.crt`), pathOf(run, `${each.authority}.key`)]
  const authority =
    files.exists(certificatePath) && files.exists(keyPath)
      ? readAuthority({ certificate: files.readText(certificatePath), key: files.readText(keyPath) })
      : undefined
  if (!authority) return 'external'
  const { dnsNames, ipAddresses } = old.alternativeNames
  each.write(
    run,
    issueFiles(authority, random, run.now, {
      subject: old.subject,
      uses: old.extendedKeyUsage ?? [],
      ...(dnsNames.length + ipAddresses.length > 0 ? { names: old.alternativeNames } : {}),
    }),
  )
  return 'renewed'
}
