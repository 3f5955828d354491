import { availableParallelism, homedir, release, totalmem } from 'node:os'
import { stripVTControlCharacters } from 'node:util'
import type { LabState } from '../../../preload/contract/lab.ts'
import { hostTitles } from '../../../preload/contract/hosts.ts'
import { redactText } from '../../text/redact-text.ts'

const logLines = 100
const lineLengthMax = 500

export interface DiagnosticsInput {
  readonly lab: LabState
  /** Its server, context and user are left out. */
  readonly remote?: LabState['remote']
  readonly log: string
  readonly userAgent?: string
  /** Used only to recognize credentials. */
  readonly environment: NodeJS.ProcessEnv
  /** Credentials that are known to be in use. */
  readonly secrets: Iterable<string>
}

export function diagnosticsText({ lab, remote, log, userAgent, environment, secrets }: DiagnosticsInput): string {
  const { electron, chrome, node } = process.versions
  const clean = (text: string): string => {
    for (const secret of secrets) text = text.replaceAll(secret, '(hidden)')
    return hideRandomStrings(redactText(hideHome(stripVTControlCharacters(text)), environment))
  }
  const facts = {
    Orrery: `${lab.version} (${hostTitles[lab.host]})`,
    Kubernetes: `${lab.kubernetesVersion} (simulated)`,
    Electron: electron && `${electron}, Chromium ${chrome}`,
    Node: node,
    Browser: electron ? undefined : userAgent,
    Platform: `${process.platform} ${release()} ${process.arch}`,
    Hardware: `${availableParallelism()} CPUs, ${Math.round(totalmem() / 2 ** 30)} GiB`,
    Lab: `${lab.name}, ${lab.phase}, nodes: ${lab.nodes.length}${lab.ephemeral ? ', ephemeral' : ''}`,
    Problem: lab.failure ?? lab.cause,
    'Real cluster': remote && [remote.status, remote.version, remote.message].filter(Boolean).join(', '),
  }
  // Cleaned before it is cut, so that no credential loses the part that identifies it.
  const lines = clean(log).trimEnd().split('\n').slice(-logLines)
  return [
    ...Object.entries(facts).flatMap(([name, value]) => (value ? [`${name}: ${clean(value)}`] : [])),
    '',
    'Recent log:',
    ...lines.map((line) => (line.length > lineLengthMax ? `${line.slice(0, lineLengthMax)}…` : line)),
    '',
  ].join('\n')
}

function hideHome(text: string): string {
  const home = homedir()
  return home.length > 1 ? text.replaceAll(home, '~') : text
}

/** Keys and tokens without a label: long runs of hex or of mixed case and digits, and AWS key IDs. */
export function hideRandomStrings(text: string): string {
  const hideIfMixed = (run: string): string =>
    [/[a-z]/, /[A-Z]/, /\d/].every((kind) => kind.test(run)) ? '(hidden)' : run
  return text
    .replace(/[A-Za-z\d+/]{40,}={0,2}/g, hideIfMixed)
    .replace(/[\w-]{28,}/g, hideIfMixed)
    .replace(/\b([\da-f]{32,}|A[KS]IA[A-Z\d]{16})\b/g, '(hidden)')
}
