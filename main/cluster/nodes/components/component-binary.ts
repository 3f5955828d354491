import { readFlags } from '../../../api/machinery/command-line.ts'
import { FlagError } from '../../../api/machinery/flags/parse.ts'
import { kubernetesVersion, setRunningVersion } from '../../../api/machinery/kubernetes-version.ts'
import { formatLogLine } from '../../../api/machinery/logs/format.ts'
import { entriesOf, notSimulated } from '../../../api/machinery/settings/settings.ts'
import { settingsTable } from '../../../api/machinery/settings/table.ts'
import { admissionHelp } from '../../../control-plane/apiserver/configuration/admission.ts'
import { apiServerFlags } from '../../../control-plane/apiserver/configuration/flag-names.ts'
import { cloudManagerFlags } from '../../../control-plane/cloud/flag-names.ts'
import { managerFlags } from '../../../control-plane/controllers/flag-names.ts'
import { etcdFlags, readEtcdCommandLine, releaseOfEtcd } from '../etcd/flag-names.ts'
import { schedulerFlags } from '../../../control-plane/scheduler/configuration/flags.ts'
import { proxyFlags } from '../../../node/proxy/flag-names.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { isInOtherPod } from './component-copy.ts'
import { commandFailed, processNameOf, startFailureMs } from './component-programs.ts'
import { checkFiles } from './file-checks.ts'
import { warnNotSimulated } from './setting-warnings.ts'
import { ComponentFiles } from './component-files.ts'
import type { NodeContext, ProgramEntry } from './node-context.ts'
import { kubeletFlags } from '../../../node/kubelet/config/flag-names.ts'
import { existsIn, nearestRelease } from '../../../api/machinery/releases.ts'
import { noteOtherRelease, settingsOfRelease } from './release-settings.ts'
import { tolerates } from '../../../programs/lib/lenient-flags.ts'
import { launchFailed, recordLaunch } from '../../../node/runtime/launches.ts'
import { etcdArguments, etcdCommandLine } from '../etcd/command-line.ts'
import { readEtcdFlags } from '../etcd/flags.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { recordLastFailure } from '../../../kernel/last-failures.ts'

const knownFlags = {
  etcd: etcdFlags,
  'kube-apiserver': apiServerFlags,
  'kube-controller-manager': managerFlags,
  'kube-scheduler': schedulerFlags,
  'cloud-controller-manager': cloudManagerFlags,
  'kube-proxy': proxyFlags,
  kubelet: kubeletFlags,
}
type Binary = keyof typeof knownFlags

/** Adds what all component binaries share: flag errors, `--version`, `--help`, file checks and "not simulated" warnings. */
export function asComponentBinary(node: NodeContext, [name, program]: ProgramEntry): ProgramEntry {
  return [name, Object.hasOwn(knownFlags, name) ? (context) => run(node, name as Binary, program, context) : program]
}

async function run(node: NodeContext, name: Binary, program: Program, context: ProcessContext): Promise<number> {
  const isMachines = context.stack === node.machine.stack && !isInOtherPod(node, name, context)
  if (isMachines) recordLaunch(node.machine, name, context)
  const report = (error: unknown): void => {
    if (isMachines) recordLastFailure({ name, stack: context.stack, clock: context.clock }, causeOf(error))
  }
  let files = new ComponentFiles(context)
  const { version = kubernetesVersion } = (context.settings ?? {}) as { version?: string }
  const isOn = (flag: string): boolean => (files.flag(flag) ?? 'false') !== 'false'
  if (isOn('--version') || isOn('--help') || isOn('--h') || isOn('-h')) {
    await context.stdout.write(isOn('--version') ? versionOf(name, version) : helpOf(name, version))
    return 0
  }
  try {
    if (name === 'etcd' && context.stack === node.machine.stack) {
      const line = etcdCommandLine(context, version)
      readEtcdFlags(context, line)
      files = new ComponentFiles({ argv: etcdArguments(line), files: context.files, cwd: context.cwd })
    } else if (name === 'etcd') readEtcdCommandLine(context.argv, context.env, version)
    else readFlags(name, knownFlags[name], context.argv.slice(1), nearestRelease(version))
  } catch (error) {
    const wasUnchecked = name === 'kube-proxy' || (name === 'etcd' && context.stack !== node.machine.stack)
    if (!wasUnchecked || !tolerates(context, name, (error as Error).message)) {
      report(error)
      return rejectCommandLine(name, context, error as Error)
    }
  }
  let warnings: string[]
  try {
    checkFiles(name, files)
    const settings = [...files.flags, ...files.fields()]
    const given = name === 'etcd' ? settings : settingsOfRelease(settings, nearestRelease(version))
    warnings = notSimulated(name, given)
  } catch (error) {
    report(error)
    // These binaries validate feature gates after parsing, so the error does not name the flag.
    const reason = error instanceof FlagError && name !== 'kube-proxy' ? (error.cause ?? error) : error
    return commandFailed(context, reason, name, 'listener failed')
  }
  const stopWatching = node.machine.onEvent(({ type, process }) => {
    if (type !== 'process-started' || process.name !== processNameOf(context)) return
    stopWatching()
    setRunningVersion(process, version)
    warnNotSimulated(process, warnings)
    if (name !== 'etcd') noteOtherRelease(process, name, version)
  })
  context.scope.onClose(stopWatching)
  return program(context)
}

/** These errors come before logging is set up, so most have no header. */
async function rejectCommandLine(name: Binary, context: ProcessContext, error: Error): Promise<number> {
  launchFailed(context, error.message)
  await context.clock.sleep(startFailureMs)
  if (name !== 'etcd') await context.stderr.write(`Error: ${error.message}\n`)
  else if (error instanceof FlagError) await context.stderr.write(`${error.message}\n`)
  else {
    const text = `"failed to verify flags" error=${JSON.stringify(error.message)}`
    await context.stderr.write(`${formatLogLine('zap', { time: context.clock.now(), level: 'warning', text }, 0)}\n`)
  }
  return name === 'etcd' && error instanceof FlagError ? 2 : 1
}

function versionOf(name: Binary, version: string): string {
  return name === 'etcd'
    ? `etcd Version: ${version.replace(/^v|-\d+$/g, '')}\nGo OS/Arch: linux/amd64\n`
    : `Kubernetes ${version}\n`
}

export function helpOf(name: Binary, version: string): string {
  const fixed = entriesOf(settingsTable[name].fixed)
  const release = name === 'etcd' ? releaseOfEtcd(version) : nearestRelease(version)
  const flags = [...knownFlags[name].values()]
    .filter((flag) => flag.name !== 'help' && flag.name !== 'version' && existsIn(flag, release))
    .map((flag) => `--${flag.name}`)
  const note = (flag: string): string => {
    if (flag === '--enable-admission-plugins') return admissionHelp()
    const only = fixed.find((entry) => entry.startsWith(`${flag}=`))
    if (only) return `(simulated only as ${only.slice(flag.length + 1)})`
    return notSimulated(name, [{ name: flag, value: '' }]).includes(flag) ? '(not simulated)' : ''
  }
  const lines = flags.sort().map((flag) => `  ${flag.padEnd(48)} ${note(flag)}`.trimEnd())
  return `Usage:\n  ${name} [flags]\n\nFlags:\n${lines.join('\n')}\n`
}
