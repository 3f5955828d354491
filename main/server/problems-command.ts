import { parseArgs } from 'node:util'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { ListOptions, ProblemList } from '../explain/problems/problem-list.ts'
import { askHolder, type ReadAnswer } from '../lab/checkpoints/control.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { problemsText } from '../lab/problems/text.ts'
import { printable } from '../lab/rehearsal/reports/printable.ts'
import { validNamespace } from '../lab/remote/client/connection.ts'
import { kubeconfigPaths } from '../lab/remote/client/kubeconfig.ts'
import { answerTimeoutMs, labBeside, runningLab, type RunningLab } from './running-lab.ts'

export const usage = `Print what is broken, with its cause and its fix, as the window's Problems does.

Usage:
  orrery problems [LAB] [flags]                 a running lab
  orrery problems --kubeconfig FILE [flags]     a real cluster, read-only
  orrery problems --context NAME [flags]

LAB defaults to the lab of this shell (ORRERY_LAB, or a lab's KUBECONFIG), or else to the only one that is running.

Flags:
  --kubeconfig FILE      with --context, the default is KUBECONFIG or ~/.kube/config
  --context NAME         default: the current context
  -n, --namespace NAME   only this namespace, and the nodes and components (default: all namespaces)
  --bisect               find the change behind each problem, by experiments in branches of the lab
  -v, --verbose          also print the evidence, long commands and every assumption
  --json                 print everything as JSON
  --show-secrets         print the values of a lab's Secrets, and the commands that hold them
  --help                 show this help

Exit codes: 0 no problems, or only warnings and assumptions, 1 errors, 2 wrong usage, 3 the check failed or is incomplete
`

const options = {
  kubeconfig: { type: 'string' },
  context: { type: 'string' },
  namespace: { type: 'string', short: 'n' },
  verbose: { type: 'boolean', short: 'v' },
  bisect: { type: 'boolean' },
  json: { type: 'boolean' },
  'show-secrets': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const

/** `orrery problems`. */
export async function problemsCommand(argv: readonly string[]): Promise<number> {
  try {
    const { values: flags, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true })
    if (flags.help) return (process.stdout.write(usage), 0)
    // An unset shell variable must not select another cluster, or all namespaces.
    for (const [name, value] of Object.entries(flags)) if (value === '') throw new LabUsageError(`--${name} is empty`)
    const { kubeconfig, context, namespace } = flags
    const isReal = kubeconfig !== undefined || context !== undefined
    if (positionals.length > (isReal ? 0 : 1))
      throw new LabUsageError(isReal ? 'name a lab or a kubeconfig, not both' : 'expected at most one lab name')
    if (isReal && flags.bisect) throw new LabUsageError('--bisect needs a lab: a real cluster cannot be run again')
    const wanted = { namespace: namespace && validNamespace(namespace), showSecrets: flags['show-secrets'] }
    const list = isReal
      ? await ofRealCluster(kubeconfig, context, wanted)
      : await ofLab(positionals[0], wanted, flags.bisect)
    const json = (): string => printable(JSON.stringify(list, null, 2).split('\n'))
    process.stdout.write(flags.json ? json() : problemsText(list, { ...wanted, isVerbose: flags.verbose }))
    if (list.errors > 0) return 1
    if (list.incomplete) throw new Error('the cluster could not be read in full, so it may have problems')
    return 0
  } catch (error) {
    const { message, code = '' } = error as NodeJS.ErrnoException
    process.stderr.write(printable([`orrery problems: ${message.split('\n')[0]}`]))
    const isUsage = error instanceof BridgeError ? error.code === 'invalid' : code.startsWith('ERR_PARSE_ARGS')
    return isUsage || error instanceof LabUsageError ? 2 : 3
  }
}

async function ask(
  { name, folder, pid }: RunningLab,
  problems: ListOptions | null,
  bisect?: boolean,
): Promise<ReadAnswer> {
  // Each search has a time limit of its own.
  const signal = bisect ? undefined : AbortSignal.timeout(answerTimeoutMs)
  const answer = await askHolder(folder, name, pid, { folder, problems, bisect }, signal)
  if (answer.isHidden) throw new Error('the diagnosis is hidden for this task of a lesson or an exam')
  return answer
}

async function ofLab(name: string | undefined, wanted: ListOptions, bisect?: boolean): Promise<ProblemList> {
  const lab = runningLab(name, ', or pass --kubeconfig or --context for a real cluster')
  return (await ask(lab, wanted, bisect)).problems!
}

async function ofRealCluster(
  kubeconfig: string | undefined,
  context: string | undefined,
  wanted: ListOptions,
): Promise<ProblemList> {
  const lab = labBeside(kubeconfigPaths(kubeconfig))
  if (lab) await ask(lab, null)
  const { realClusterProblems } = await import('../lab/problems/real-cluster.ts')
  // A terminal gets the credential plugin's own output instead.
  const onPrompt = (prompt: string): unknown =>
    process.stderr.isTTY || process.stderr.write(printable(prompt.split('\n')))
  return realClusterProblems({ kubeconfig, context }, wanted, onPrompt)
}
