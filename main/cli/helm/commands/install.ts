import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { ConnectionError } from '../../common/connection/connection-error.ts'
import { offlineCapabilities } from '../chart/built-in-objects.ts'
import { crdsOf, type Chart } from '../chart/chart.ts'
import { computeValues, fillMap } from '../chart/coalesce.ts'
import { withEnabledSubcharts } from '../chart/subcharts.ts'
import { baseName } from '../functions/strings.ts'
import { bool, oneOf, text, type Helm, type HelmCommand } from '../helm.ts'
import { outputFlag, printAs, statusText } from '../output.ts'
import { deployRevision, plan, rollBack, uninstall, type DeployOptions } from '../release/deploy.ts'
import { withSource } from '../release/manifests.ts'
import { chartOf, storedChart, type Release } from '../release/release.ts'
import { render } from '../release/render.ts'
import { checkReleaseName } from '../release/storage.ts'
import { ready, waitFor } from '../release/wait.ts'
import { chartFlags, locateChart } from '../repository/locate.ts'
import { toYaml, type Values } from '../values.ts'
import { updateDependencies } from './dependency.ts'
import { givenValues, valueFlags } from './value-flags.ts'
import type { Resource } from '../release/cluster.ts'
import { withMistake, wrongArguments } from '../../common/mistake.ts'
import { reusesValues, undoesRelease } from '../release/decisions.ts'
import { labelled } from '../../common/marks/labelled.ts'

export const timeoutFlag: Flag = {
  name: 'timeout',
  type: 'duration',
  default: '5m0s',
  help: 'time limit for each wait on resources or hooks',
}
export const noHooksFlag = bool('no-hooks', 'skip hooks')
export const waitFlag = text('wait', 'wait until the resources are ready', {
  bare: 'watcher',
  ...oneOf('watcher', 'legacy', 'hookOnly', 'true', 'false'),
})
const dryRunFlag = text('dry-run', 'preview without changing the cluster: client or server', {
  bare: 'client',
  ...oneOf('none', 'client', 'server', 'true', 'false'),
})
export const historyMaxFlag: Flag = {
  name: 'history-max',
  type: 'int',
  default: '10',
  help: 'maximum number of revisions to keep; 0 for no limit',
}
export const cleanUpFlag = bool('cleanup-on-fail', 'on failure, delete the resources that this operation created')

export const deployFlags: readonly Flag[] = [
  timeoutFlag,
  noHooksFlag,
  waitFlag,
  dryRunFlag,
  bool('wait-for-jobs', 'with --wait, also wait until Jobs complete'),
  bool('force-conflicts', 'with server-side apply, take over fields that another field manager owns'),
  bool('force-replace', 'replace resources instead of patching them'),
  { ...bool('force', ''), hidden: true, deprecated: 'use --force-replace instead' },
]

/** Shared with `helm template`. */
export const renderFlags: readonly Flag[] = [
  ...valueFlags,
  ...chartFlags,
  bool('dependency-update', 'update missing dependencies first'),
  bool('skip-schema-validation', 'do not check values against values.schema.json'),
  bool('skip-crds', "do not install the chart's crds directory"),
  bool('create-namespace', 'create the namespace if it is missing'),
]

/** `helm template` takes these too, and ignores all but --no-hooks and --dry-run, as the real one does. */
export const releaseFlags: readonly Flag[] = [
  ...deployFlags,
  bool('rollback-on-failure', 'on failure, roll back the upgrade or uninstall the new release; implies --wait'),
  { ...bool('atomic', ''), hidden: true, deprecated: 'use --rollback-on-failure instead' },
  bool('take-ownership', 'adopt existing resources into the release'),
]

const installFlags: readonly Flag[] = [
  ...renderFlags,
  ...releaseFlags,
  outputFlag,
  text('description', 'a description for the revision'),
  bool('hide-notes', 'do not print the notes'),
  bool('hide-secret', 'with --dry-run, do not print Secrets'),
  bool('render-subchart-notes', "print the subcharts' notes too"),
]

const isOn = ({ flags }: Helm, name: string): boolean => flags.has(name) && flags.bool(name)
const isAtomic = (helm: Helm): boolean => isOn(helm, 'rollback-on-failure') || isOn(helm, 'atomic')
const waits = (helm: Helm): boolean => /watcher|legacy|true/.test(helm.flags.text('wait')) || isAtomic(helm)
export const dryRunOf = ({ flags }: Helm): string =>
  flags
    .text('dry-run')
    .replace('true', 'client')
    .replace(/none|false/, '')

export function deployOptions(helm: Helm): DeployOptions {
  return {
    timeoutMs: helm.flags.duration('timeout'),
    hooks: !isOn(helm, 'no-hooks'),
    wait: waits(helm),
    waitForJobs: isOn(helm, 'wait-for-jobs'),
    forceConflicts: isOn(helm, 'force-conflicts'),
    forceReplace: isOn(helm, 'force-replace') || isOn(helm, 'force'),
    cleanUpOnFail: isOn(helm, 'cleanup-on-fail'),
  }
}

/** Loads the chart to install, with only the subcharts that the values enable. */
export async function installableChart(helm: Helm, reference: string, values: Values): Promise<Chart> {
  let chart = await locateChart(helm, reference)
  const { type, deprecated, dependencies = [] } = chart.metadata
  if (type === 'library') throw new Error('library charts are not installable')
  if (deprecated) helm.streams.err(...labelled('WARNING: This chart is deprecated\n'))
  const lacks = dependencies.some(({ name }) => !chart.subcharts.some(({ metadata }) => metadata.name === name))
  if (lacks && helm.flags.bool('dependency-update')) {
    await updateDependencies(helm, reference, false)
    chart = await locateChart(helm, reference)
  }
  return withEnabledSubcharts(chart, values)
}

export function nameAndChart(helm: Helm, defaultName?: string): [string, string] {
  const { args, flags } = helm
  const generates = flags.bool('generate-name')
  if (args.length === 2 && generates) throw new Error('cannot set --generate-name and also specify a name')
  if (args.length === 2) return [args[0]!, args[1]!]
  const base = baseName(args[0]!).replace(/^\.*$/, 'chart').split('.')[0]
  const name = generates ? `${base}-${Math.floor(helm.environment.now() / 1_000)}` : defaultName
  if (!name) throw withMistake(new Error('must either provide a name or specify --generate-name'), wrongArguments)
  return [name, args[0]!]
}

interface Revision {
  readonly name: string
  readonly chart: Chart
  readonly values: Values
  /** The previous revision, if any. */
  readonly last?: Release
  readonly isUpgrade: boolean
}

async function newRelease(helm: Helm, { name, chart, values, last, isUpgrade }: Revision): Promise<Release> {
  const { flags } = helm
  const dryRun = dryRunOf(helm)
  if (flags.bool('hide-secret') && !dryRun) throw new Error('hiding Kubernetes secrets requires a dry-run mode')
  const revision = (last?.version ?? 0) + 1
  const offline = dryRun === 'client' && !isUpgrade
  const { manifests, hooks, notes } = await render(helm, {
    ...{ chart, values, name, revision, isUpgrade },
    capabilities: offline ? offlineCapabilities : await helm.cluster.capabilities(),
    online: dryRun !== 'client',
    skipSchema: flags.bool('skip-schema-validation'),
    subchartNotes: flags.bool('render-subchart-notes'),
  })
  const hidden = (kind: string): boolean => kind === 'Secret' && flags.bool('hide-secret')
  const serverSide =
    flags.text('server-side') === 'auto' ? !isUpgrade || last!.apply_method === 'ssa' : flags.bool('server-side')
  const now = helm.timestamp()
  return {
    name,
    info: {
      first_deployed: isUpgrade ? last!.info.first_deployed : now,
      last_deployed: now,
      description: dryRun ? 'Dry run complete' : isUpgrade ? 'Preparing upgrade' : 'Initial install underway',
      status: isUpgrade ? 'pending-upgrade' : 'pending-install',
      notes: notes || undefined,
    },
    chart: storedChart(chart),
    config: Object.keys(values).length > 0 ? values : undefined,
    manifest: manifests
      .map(({ path, kind, content }) =>
        withSource(path, hidden(kind) ? '# HIDDEN: The Secret output has been suppressed' : content),
      )
      .join(''),
    hooks,
    version: revision,
    namespace: helm.namespace,
    apply_method: serverSide ? 'ssa' : 'csa',
  }
}

export function valuesText(release: Release): string {
  const computed = computeValues(chartOf(release), release.config ?? {})
  return `USER-SUPPLIED VALUES:\n${toYaml(release.config ?? {})}\nCOMPUTED VALUES:\n${toYaml(computed)}`
}

function printRelease(helm: Helm, release: Release): void {
  const debug = helm.flags.bool('debug')
  const parts = { values: debug ? valuesText(release) : undefined, manifests: debug || dryRunOf(helm) !== '' }
  printAs(helm, release, () => statusText(release, { ...parts, hideNotes: helm.flags.bool('hide-notes') }))
}

/** Creates the chart's CRDs. Existing CRDs are not updated. */
async function installCrds(helm: Helm, chart: Chart): Promise<void> {
  const { cluster } = helm
  const definitions: Resource[] = []
  for (const { path, content } of crdsOf(chart))
    definitions.push(...(await cluster.resources(content, helm.namespace, false, path)))
  for (const each of definitions)
    if (!(await cluster.get(each))) await cluster.apply(each, undefined, { serverSide: true })
  await waitFor(helm, definitions, ready(false), 60_000)
  if (definitions.length > 0) cluster.resetDiscovery()
}

/** From here on, SIGINT and SIGTERM fail the release instead of ending the process. No other command catches them. */
function cancelOnSignal(helm: Helm, name: string): void {
  let isFirst = true
  const cancel = (): void => {
    if (!isFirst) return
    isFirst = false
    helm.isCancelled = true
    helm.print(`Release ${name} has been cancelled.`)
  }
  helm.streams.onInterrupt(cancel)
  helm.streams.onTerminate?.(cancel)
}

async function install(helm: Helm, name: string, reference: string, replaces: boolean): Promise<void> {
  const { flags, cluster, storage, namespace } = helm
  const dryRun = dryRunOf(helm)
  checkReleaseName(name)
  const values = await givenValues(helm)
  const chart = await installableChart(helm, reference, values)
  cancelOnSignal(helm, name)
  const last = dryRun ? undefined : (await storage.history(name)).at(-1)
  if (last && !(replaces && ['uninstalled', 'failed'].includes(last.info.status)))
    throw withMistake(new Error('release name check failed: cannot reuse a name that is still in use'), {
      reason: 'release-exists',
      name,
    })
  if (!dryRun && !flags.bool('skip-crds')) await installCrds(helm, chart)
  const release = await newRelease(helm, { name, chart, values, last, isUpgrade: false })
  helm.machine.rendered?.({ chart, values, manifest: release.manifest ?? '' })
  const planned = dryRun === 'client' ? undefined : await plan(helm, release, undefined, flags.bool('take-ownership'))
  if (!planned || dryRun) return printRelease(helm, release)
  if (flags.bool('create-namespace')) {
    const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: { name: namespace } } }
    const [resource] = await cluster.resources(JSON.stringify(object), '')
    if (!(await cluster.get(resource!))) await cluster.apply(resource!, undefined, { serverSide: true })
  }
  if (last?.info.status === 'uninstalled') {
    const info = { ...last.info, status: 'superseded', description: 'superseded by new release' }
    await storage.update({ ...last, info })
  }
  const options = deployOptions(helm)
  try {
    await deployRevision(helm, planned, 'install', options, {
      done: flags.text('description') || 'Install complete',
      failed: 'Release',
    })
  } catch (error) {
    if (!isAtomic(helm) || release.info.status !== 'failed') throw error
    helm.machine.decided?.(undoesRelease(release))
    await uninstall(helm, await storage.history(name), options)
    throw new Error(
      `release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${(error as Error).message}`,
      { cause: error },
    )
  }
  printRelease(helm, release)
}

async function upgrade(helm: Helm, name: string, reference: string, history: readonly Release[]): Promise<void> {
  const { flags } = helm
  const last = history.at(-1)
  if (last?.info.status.startsWith('pending'))
    throw new Error('another operation (install/upgrade/rollback) is in progress')
  const deployed = history.findLast(({ info }) => info.status === 'deployed')
  const current = deployed ?? (last && ['failed', 'superseded'].includes(last.info.status) ? last : undefined)
  if (!current) throw withMistake(new Error(`"${name}" has no deployed releases`), { reason: 'unknown-release', name })
  let values = await givenValues(helm)
  const resets = flags.bool('reset-values')
  const reuses = !resets && flags.bool('reuse-values')
  if (!resets && (reuses || flags.bool('reset-then-reuse-values') || Object.keys(values).length === 0)) {
    values = fillMap(values, current.config ?? {}, false)
    const flag = ['reuse-values', 'reset-then-reuse-values'].find((each) => flags.bool(each))
    if (Object.keys(current.config ?? {}).length > 0) helm.machine.decided?.(reusesValues(current, flag))
  }
  let chart = await installableChart(helm, reference, values)
  cancelOnSignal(helm, name)
  // With --reuse-values, the previous chart's defaults are reused too.
  if (reuses) chart = { ...chart, values: computeValues(chartOf(current), current.config ?? {}) }
  const release = await newRelease(helm, { name, chart, values, last, isUpgrade: true })
  const previous = {
    values: current.config ?? {},
    defaults: current.chart.values ?? {},
    manifest: current.manifest ?? '',
  }
  helm.machine.rendered?.({ chart, values, manifest: release.manifest ?? '', previous })
  const planned = await plan(helm, release, current, flags.bool('take-ownership'))
  if (!dryRunOf(helm)) {
    const options = { ...deployOptions(helm), historyMax: flags.int('history-max') }
    await helm.storage.trim(history, options.historyMax)
    try {
      const texts = { done: flags.text('description') || 'Upgrade complete', failed: 'Upgrade' }
      await deployRevision(helm, planned, 'upgrade', options, texts, current.version)
    } catch (error) {
      if (!isAtomic(helm) || !deployed || release.info.status !== 'failed') throw error
      helm.machine.decided?.(undoesRelease(release, deployed))
      await rollBack(helm, name, deployed.version, options)
      throw new Error(
        `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${(error as Error).message}`,
        { cause: error },
      )
    }
  }
  if (flags.text('output') === 'table') helm.print(`Release "${name}" has been upgraded. Happy Helming!`)
  printRelease(helm, release)
}

export function errorText(error: unknown): string {
  return `${error instanceof ConnectionError ? 'kubernetes cluster unreachable: ' : ''}${(error as Error).message}`
}

const failedAs = (prefix: string) => (error: unknown) => {
  throw new Error(`${prefix} FAILED: ${errorText(error)}`, { cause: error })
}

export const generateNameFlag = bool('generate-name', 'generate the release name', 'g')

export const installCommand: HelmCommand = {
  use: 'install [NAME] [CHART]',
  short: 'install a chart',
  args: [1, 2],
  flags: [
    ...installFlags,
    generateNameFlag,
    { ...bool('server-side', 'use server-side apply'), default: 'true' },
    bool('replace', 'reuse the name of a deleted or failed release'),
  ],
  run: (helm) =>
    (async () => install(helm, ...nameAndChart(helm), helm.flags.bool('replace')))().catch(failedAs('INSTALLATION')),
}

export const upgradeCommand: HelmCommand = {
  use: 'upgrade [RELEASE] [CHART]',
  short: 'upgrade a release',
  args: [2, 2],
  flags: [
    ...installFlags,
    text('server-side', 'use server-side apply: true, false, or auto to do as the last revision did', {
      default: 'auto',
      ...oneOf('true', 'false', 'auto'),
    }),
    historyMaxFlag,
    cleanUpFlag,
    bool('install', 'install the release if it does not exist', 'i'),
    bool('reuse-values', "start from the last revision's values"),
    bool('reset-values', "discard the last revision's values; use the chart's defaults and the values given now"),
    bool(
      'reset-then-reuse-values',
      "start from the new chart's defaults, then apply the last revision's user-supplied values",
    ),
  ],
  async run(helm) {
    const [name, reference] = helm.args as [string, string]
    const history = await helm.storage.history(name)
    if (!helm.flags.bool('install') || (history.length > 0 && history.at(-1)!.info.status !== 'uninstalled'))
      return upgrade(helm, name, reference, history).catch(failedAs('UPGRADE'))
    if (helm.flags.text('output') === 'table') helm.print(`Release "${name}" does not exist. Installing it now.`)
    return install(helm, name, reference, true)
  },
}
