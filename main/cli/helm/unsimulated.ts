/** The commands and flags of Helm 4.2 that are refused, or have no effect. A parity test checks them. */
import type { Flag } from '../../api/machinery/flags/flag.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { refused, withoutEffect } from '../common/unsimulated-flags.ts'
import type { HelmCommand } from './helm.ts'

export const manual = 'addons.md#differences-from-the-real-helm'

export function refusal(feature: string, instead = 'the command fails'): NotSimulatedError {
  return new NotSimulatedError(feature, instead, { manual })
}

export const refusedCommand = (use: string): HelmCommand => ({ use, short: 'not simulated', isRefused: true })

const credentials = 'ca-file= cert-file= insecure-skip-tls-verify key-file= password= username='
const download = `${credentials} plain-http verify`
const rendering = `${download} enable-dns post-renderer= post-renderer-args=`
const deploying = `${rendering} disable-openapi-validation l|labels=`
/** These matter only together with a refused flag. */
const dependent = 'keyring= pass-credentials'

/** By command: the refused flags, and those without effect. */
const tables: Readonly<Record<string, readonly [string, string?]>> = {
  create: ['p|starter='],
  'dependency build': [download, 'keyring='],
  'dependency list': ['max-col-width='],
  'dependency update': [download, 'keyring='],
  'get all': ['template='],
  install: [`${deploying} name-template=`, dependent],
  lint: ['with-subcharts'],
  package: [`${credentials} plain-http sign`, 'key= keyring= passphrase-file='],
  pull: [`${download} prov`, dependent],
  'repo add': [`${credentials} password-stdin timeout=`, 'allow-deprecated-repos pass-credentials'],
  'repo index': ['json merge='],
  'repo update': ['timeout='],
  rollback: ['server-side='],
  'show all': [download, dependent],
  'show chart': [download, dependent],
  'show crds': [download, dependent],
  'show readme': [download, dependent],
  'show values': [`${download} jsonpath=`, dependent],
  template: [
    `${rendering} name-template= release-name`,
    `${dependent} description= disable-openapi-validation l|labels= replace server-side`,
  ],
  upgrade: [deploying, dependent],
}

const hidden = (flags: readonly Flag[]): Flag[] => flags.map((flag) => ({ ...flag, hidden: true }))

/** `path` starts with `helm `. */
export function unsimulatedFlags(path: string): Flag[] {
  const name = path.slice('helm '.length)
  const [refusedNames = '', otherNames = ''] = tables[name] ?? []
  const undocumented = hidden(refused(name === 'create' ? 'chart-api-version=' : ''))
  return [...refused(refusedNames), ...withoutEffect(otherNames), ...undocumented]
}

export const unsimulatedGlobalFlags: readonly Flag[] = [
  ...refused('registry-config='),
  ...withoutEffect('burst-limit= content-cache= qps='),
  // The real Helm also takes klog's flags, without listing them.
  ...hidden(
    refused(`v|v= vmodule= add_dir_header alsologtostderr log_backtrace_at= log_dir= log_file= log_file_max_size=
      logtostderr one_output skip_headers skip_log_headers stderrthreshold=`),
  ),
]
