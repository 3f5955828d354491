import type { Flag } from '../../api/machinery/flags/flag.ts'
import { FlagValues } from '../../api/machinery/flags/values.ts'
import { globalFlags as kubectlFlags } from '../common/global-flags.ts'
import type { Environment } from '../streams.ts'
import { bool, oneOf, text } from './helm.ts'
import { refusal, unsimulatedGlobalFlags } from './unsimulated.ts'

/** Helm's connection flags, each with the equivalent kubectl flag. */
const connection: readonly (readonly [Flag, string])[] = [
  [text('namespace', 'namespace of the release', { short: 'n' }), 'namespace'],
  [text('kubeconfig', 'path to the kubeconfig file'), 'kubeconfig'],
  [text('kube-context', 'kubeconfig context to use'), 'context'],
  [text('kube-as-user', 'user to impersonate'), 'as'],
  [text('kube-as-group', 'group to impersonate (repeatable)', { type: 'array' }), 'as-group'],
  [text('kube-token', 'bearer token to authenticate with'), 'token'],
  [text('kube-apiserver', 'address of the API server'), 'server'],
  [text('kube-ca-file', 'CA certificate file to trust'), 'certificate-authority'],
  [text('kube-tls-server-name', "name to expect in the API server's certificate"), 'tls-server-name'],
  [bool('kube-insecure-skip-tls-verify', 'trust any API server certificate (unsafe)'), 'insecure-skip-tls-verify'],
]

export const globalFlags: readonly Flag[] = [
  bool('debug', 'print values and manifests too'),
  text('color', 'never or auto; output has no colours', { aliases: ['colour'], ...oneOf('never', 'auto', 'always') }),
  text('repository-cache', 'directory of the cached repository indexes'),
  text('repository-config', 'file that lists the repositories'),
  ...connection.map(([flag]) => flag),
  ...unsimulatedGlobalFlags,
]

/** The flags that environment variables set. */
export const flagsByVariable: Readonly<Record<string, string>> = {
  HELM_DEBUG: 'debug',
  HELM_KUBEAPISERVER: 'kube-apiserver',
  HELM_KUBEASGROUPS: 'kube-as-group',
  HELM_KUBEASUSER: 'kube-as-user',
  HELM_KUBECAFILE: 'kube-ca-file',
  HELM_KUBECONTEXT: 'kube-context',
  HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'kube-insecure-skip-tls-verify',
  HELM_KUBETLS_SERVER_NAME: 'kube-tls-server-name',
  HELM_KUBETOKEN: 'kube-token',
  HELM_MAX_HISTORY: 'history-max',
  HELM_NAMESPACE: 'namespace',
  HELM_REPOSITORY_CACHE: 'repository-cache',
  HELM_REPOSITORY_CONFIG: 'repository-config',
}

/** Fills the flags that were not given from the environment, and refuses the settings that are not simulated. */
export function applyEnvironment(flags: readonly Flag[], values: FlagValues, { variables }: Environment): void {
  for (const [variable, name] of Object.entries(flagsByVariable)) {
    const flag = flags.find((each) => each.name === name)
    const value = variables[variable]
    if (!flag || !value || values.changed(name)) continue
    for (const part of flag.type === 'array' ? value.split(',') : [value]) values.set(flag, part)
  }
  const driver = variables['HELM_DRIVER'] ?? ''
  if (!/^(secrets?)?$/.test(driver)) throw refusal(`HELM_DRIVER=${driver}`, 'releases can only be stored in Secrets')
  if (values.text('color') === 'always') throw refusal('helm --color=always')
}

export function kubectlValues(values: FlagValues): FlagValues {
  const translated = new FlagValues(kubectlFlags)
  for (const [flag, name] of connection) {
    const target = kubectlFlags.find((each) => each.name === name)!
    for (const value of values.list(flag.name)) if (value) translated.set(target, value)
  }
  return translated
}
