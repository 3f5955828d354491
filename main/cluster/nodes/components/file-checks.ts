import { fileFlags, type Setting } from '../../../api/machinery/settings/settings.ts'
import type { SettingsOwner } from '../../../api/machinery/settings/table.ts'
import { loadKubeconfig } from '../../../node/kubelet/config/credentials.ts'
import type { ComponentFiles } from './component-files.ts'

const keyPairFlags = [
  ['--cert-file', '--key-file'],
  ['--peer-cert-file', '--peer-key-file'],
  ['--tls-cert-file', '--tls-private-key-file'],
] as const

const configKinds: Readonly<Record<string, string>> = {
  '--egress-selector-config-file': 'EgressSelectorConfiguration',
  '--tracing-config-file': 'TracingConfiguration',
}

/** Throws the error that a component exits with if a file that its flags name is missing or malformed. */
export function checkFiles(name: SettingsOwner, files: ComponentFiles): void {
  for (const flag of fileFlags(name, files.flags)) {
    try {
      checkFile(flag, files)
    } catch (cause) {
      const prefix = errorPrefix(flag, files)
      throw prefix ? new Error(`${prefix}: ${(cause as Error).message}`, { cause }) : cause
    }
  }
  for (const [certificate, key] of keyPairFlags) files.keyPair(certificate, key)
}

const signingFlag = /^--cluster-signing-(?:(.+)-)?(?:cert|key)-file$/

function checkFile({ name, value }: Setting, files: ComponentFiles): void {
  const pair = [name.replace('-key-', '-cert-'), name.replace('-cert-', '-key-')] as const
  const signing = signingFlag.exec(name)
  if (/ca-?file$/.test(name)) files.authorities(name)
  else if (signing && (signing[1] || pair.every((flag) => files.flag(flag)))) files.keyPair(...pair)
  else if (/^--service-account-(?:signing|private)-key-file$/.test(name)) files.privateKey(name)
  else if (configKinds[name]) files.requireKind(value, configKinds[name])
  else files.read(value)
  if (name.endsWith('-kubeconfig')) loadKubeconfig(files.relative, value)
}

/** What upstream puts before the error of a flag's file. */
function errorPrefix({ name, value }: Setting, files: ComponentFiles): string | undefined {
  if (name === '--root-ca-file') return `error parsing root-ca-file at ${value}`
  if (name === '--service-account-private-key-file') return 'error reading key for service account token controller'
  if (name === '--service-account-signing-key-file') return 'failed to parse service-account-issuer-key-file'
  const [signing, signer = 'kubelet-serving'] = signingFlag.exec(name) ?? []
  const certificate = JSON.stringify(files.flag(name.replace('-key-', '-cert-')) ?? '')
  return (
    signing &&
    `failed to init kubernetes.io/${signer} certificate controller: error reading CA cert file ${certificate}`
  )
}
