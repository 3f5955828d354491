import { statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { defaultRelease, releases } from '../api/machinery/releases.ts'
import { downloadFlagOptions, downloadFlagsUsage, parseDownloadFlags } from './downloads/flags.ts'
import type { DownloadFlags } from './downloads/gate.ts'
import { fileErrorReason } from './errors/file-error.ts'
import type { LabOptions } from './lifecycle/lab.ts'
import { lastUsedLab } from './last-used.ts'
import { homeFolder, labNameProblem, productFolder } from './host/paths.ts'
import { clusterFlags, contradiction, specNames, type GivenFlags } from './specs/contradiction.ts'
import {
  bareSpec,
  emptySpec,
  exampleSpec,
  defaultSeed,
  haSpec,
  markExplicitSeed,
  runtimeNamed,
  singleSpec,
  SpecError,
  standardSpec,
  versionNamed,
  withCloud,
  withContainerRuntime,
  withDualStack,
  withKubernetesVersion,
  workersMax,
  type LabSpec,
} from './specs/specs.ts'
import { readLabFile } from './store/lab-file.ts'

const unknownImagePolicies = ['ask', 'placeholder', 'fail'] as const

/** What `orrery serve` or the desktop app was asked for. */
export interface ServeFlags {
  readonly headless: boolean
  readonly ephemeral: boolean
  readonly safe: boolean
  readonly allowsAssistant: boolean
  readonly trustsPort: boolean
  readonly lab: string
  readonly spec: LabSpec
  /** A flag or a file says what to open. */
  readonly namesLab: boolean
  readonly kubeconfig: string | undefined
  readonly port: number
  readonly windowPort: number
  readonly speed: number
  readonly open: boolean
  /** The absolute paths of the files and folders to open in the window, with that of `--replay`. */
  readonly files: readonly string[]
  readonly downloads: DownloadFlags
  readonly unknownImages: (typeof unknownImagePolicies)[number]
}

/** Wrong flags: one line for a person, exit code 2. */
export class UsageError extends Error {}

export const serveUsage = `Start a lab: a cluster, its API server on 127.0.0.1, and (unless --headless) its window in a browser.

Usage:
  orrery serve [flags] [FILE...]

A FILE opens in the window: manifests, a chart or a kustomization for review, or a lab, replay or lesson.

Flags:
  --headless           no window; print one JSON line when every node is Ready
  --ephemeral          store nothing on disk
  --safe               start with workloads stopped, to remove one that hangs or crashes the lab
  --lab NAME           name of the lab (default "standard"); its files are kept under that name
  --resume             open the last-used lab, unless other flags name or describe one
  --spec FILE|standard|single|ha|bare|empty|example
                       the cluster's nodes: a spec file or kind configuration, three workers, a single node,
                       three control-plane nodes and three workers, those six machines before kubeadm init,
                       a jump box, a server and two nodes with nothing installed,
                       or a cloud that runs the example shop (in the lab "example", unless --lab names another)
  --nodes N            number of worker nodes of the standard, ha, bare and empty specs, up to ${workersMax}
  --kubernetes-version ${releases.join('|')}
                       the release that a new lab starts with (default ${defaultRelease}), or one of its patch versions
                       (in a spec file: "kubernetesVersion")
  --cloud              instances in a simulated cloud: zones, load balancers on 127.0.0.1, routes
                       (in a spec file: "cloud", also with node groups for the cluster autoscaler)
  --dual-stack         IPv6 as well as IPv4 for nodes, pods and Services (in a spec file: "ipFamily: dual")
  --container-runtime containerd|cri-o|cri-dockerd
                       the runtime of every node (in a spec file: "containerRuntime", also per node)
  --kubeconfig FILE    merge the lab into this kubeconfig (default: a file in the lab's folder)
  --port N             port of the API server (default: a free one, kept for the lab)
  --window-port N      port of the window's page (default: a free one)
  --speed X            virtual seconds per real second; 0 or "max": as fast as it can (default 1)
  --seed N             make the lab's first start reproducible, /dev/urandom included
${downloadFlagsUsage}
  --unknown-images ask|placeholder|fail
                       an image outside the catalogue that cannot be downloaded: fail and offer remedies (default),
                       run a placeholder, or fail as a missing image does and never download
  --allow-assistant    with --headless: let "orrery mcp" read this lab and try commands on a copy
  --trust              with --ephemeral: the port also accepts credentials that others could know, such as a token file's
  --replay FILE        also open a rehearsal's replay file in the window
  --no-open            do not open a browser
  --self-test          start no lab of yours: test Orrery on this computer, and print a report
  --help               show this help
`

/** Answers the flags, or 'help'. Files are relative to `workingFolder`. Rejects with a UsageError. */
export async function parseServeFlags(argv: readonly string[], workingFolder = '.'): Promise<ServeFlags | 'help'> {
  let values: Record<string, string | string[] | boolean | undefined>
  let positionals: string[]
  let downloads: DownloadFlags
  try {
    ;({ values, positionals } = parseArgs({
      args: [...argv],
      allowPositionals: true,
      options: {
        headless: { type: 'boolean' },
        ephemeral: { type: 'boolean' },
        safe: { type: 'boolean' },
        'allow-assistant': { type: 'boolean' },
        trust: { type: 'boolean' },
        resume: { type: 'boolean' },
        lab: { type: 'string' },
        spec: { type: 'string' },
        nodes: { type: 'string' },
        'kubernetes-version': { type: 'string' },
        kubeconfig: { type: 'string' },
        port: { type: 'string' },
        'window-port': { type: 'string' },
        speed: { type: 'string' },
        seed: { type: 'string' },
        cloud: { type: 'boolean' },
        'dual-stack': { type: 'boolean' },
        'container-runtime': { type: 'string' },
        ...downloadFlagOptions,
        'unknown-images': { type: 'string' },
        replay: { type: 'string' },
        'no-open': { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    }))
    downloads = parseDownloadFlags(values)
  } catch (error) {
    throw new UsageError((error as Error).message.split('\n')[0]!.replace(/\.? To specify .*$/, ''))
  }
  if (values.help) return 'help'
  const text = (name: string): string | undefined => values[name] as string | undefined
  const describesCluster = clusterFlags.some((name) => values[name] !== undefined)
  const resume = values.resume && !describesCluster && !values.ephemeral
  const lab =
    text('lab') ??
    (resume ? lastUsedLab(homeFolder()) : undefined) ??
    (values.ephemeral ? ephemeralName(text('spec')) : text('spec') === 'example' ? 'example' : 'standard')
  const problem = labNameProblem(lab)
  if (problem) throw new UsageError(`--lab: ${problem}`)
  const seed = whole(text('seed'), 'seed', 0, 2 ** 32 - 1) ?? defaultSeed
  const spec = withKubernetesVersion(
    markExplicitSeed(await specOf(text('spec'), whole(text('nodes'), 'nodes', 0, workersMax), lab, seed), text('seed')),
    specValue(versionNamed, 'kubernetes-version', text('kubernetes-version')),
  )
  if (spec.empty && (values.cloud || (text('container-runtime') ?? 'containerd') !== 'containerd'))
    throw new UsageError(`--${values.cloud ? 'cloud' : 'container-runtime'} cannot be used with empty machines`)
  if (spec.bare && values.cloud) throw new UsageError('--cloud cannot be used with a bare lab')
  const replay = text('replay')
  if (replay !== undefined) await checkReplay(resolve(workingFolder, replay), values.headless === true)
  const files = [replay ?? [], positionals].flat().map((given) => existingPath(given, workingFolder))
  if (values.headless && files.length > 0)
    throw new UsageError('a file opens in the window, so it cannot be used with --headless')
  if (values.trust && !values.ephemeral)
    throw new UsageError(`--trust needs --ephemeral; for a stored lab, run "orrery lab trust ${lab}"`)
  if (values['allow-assistant'] && !values.headless)
    throw new UsageError('--allow-assistant needs --headless; with a window, allow an assistant in Settings')
  const wanted = withContainerRuntime(
    withDualStack(withCloud(spec, values.cloud === true), values['dual-stack'] === true),
    specValue(runtimeNamed, 'container-runtime', text('container-runtime')),
  )
  if (describesCluster && !values.ephemeral) checkStoredLab(lab, values, wanted)
  return {
    headless: values.headless === true,
    ephemeral: values.ephemeral === true,
    lab,
    safe: values.safe === true,
    trustsPort: values.trust === true,
    allowsAssistant: values['allow-assistant'] === true,
    namesLab: describesCluster || files.length > 0 || ['lab', 'ephemeral', 'safe'].some((name) => name in values),
    spec: wanted,
    kubeconfig: text('kubeconfig'),
    port: whole(text('port'), 'port', 0, 65_535) ?? 0,
    windowPort: whole(text('window-port'), 'window-port', 0, 65_535) ?? 0,
    speed: speedOf(text('speed')),
    open: values['no-open'] !== true,
    files,
    downloads,
    unknownImages: unknownImagesOf(text('unknown-images')),
  }
}

/** Refuses flags that ask a stored lab for another cluster than its own. */
function checkStoredLab(lab: string, given: GivenFlags, wanted: LabSpec): void {
  let stored: LabSpec | undefined
  try {
    stored = readLabFile(join(homeFolder(), 'labs', lab))?.spec
  } catch {
    // The lab's start reports a damaged file.
  }
  const found = stored && contradiction(given, wanted, stored)
  if (!found) return
  const flag = `--${found.flag}`
  // The user may have upgraded the cluster since.
  const verb = found.flag === 'kubernetes-version' ? 'was created' : 'already exists'
  throw new UsageError(
    `${flag} asks for ${found.wanted}, but lab "${lab}" ${verb} with ${found.stored}. ` +
      `To open that lab, leave out ${flag}. To create another lab, add --lab with a new name.`,
  )
}

export function labOptionsOf(flags: ServeFlags, host: LabOptions['host'], launchedAt: number): LabOptions {
  return {
    name: flags.lab,
    spec: flags.spec,
    home: homeFolder(),
    product: productFolder(),
    ephemeral: flags.ephemeral,
    safe: flags.safe,
    // An assistant reads the history, as a window does.
    headless: flags.headless && !flags.allowsAssistant,
    allowsAssistant: flags.allowsAssistant,
    trustsPort: flags.trustsPort,
    unknownImages: flags.unknownImages,
    port: flags.port,
    speed: flags.speed,
    downloads: { ...flags.downloads, temporaryCache: flags.ephemeral, opensLoopback: flags.headless },
    host,
    launchedAt,
    ...(flags.kubeconfig === undefined ? {} : { kubeconfigPath: flags.kubeconfig }),
  }
}

/** File managers pass `file:` URLs. */
function existingPath(given: string, workingFolder: string): string {
  if (/^(?!file:)[a-z][a-z\d+.-]+:\/\//i.test(given))
    throw new UsageError(`cannot open ${given}: nothing is downloaded; save it and name the local copy`)
  try {
    const path = /^file:\/\//i.test(given) ? fileURLToPath(given) : given && resolve(workingFolder, given)
    statSync(path)
    return path
  } catch (error) {
    throw new UsageError(`cannot open ${given || '""'}: ${fileErrorReason(error)}`)
  }
}

/** Refuses a bad file before a lab starts. */
async function checkReplay(path: string, headless: boolean): Promise<void> {
  if (headless) throw new UsageError('a replay opens in the window, so it cannot be used with --headless')
  const { readReplayFile } = await import('./rehearsal/replay-file.ts')
  try {
    readReplayFile(path)
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}

function ephemeralName(spec = 'standard'): string {
  return specNames.includes(spec) ? spec : 'custom'
}

async function specOf(
  spec: string | undefined,
  nodes: number | undefined,
  lab: string,
  seed: number,
): Promise<LabSpec> {
  if (spec === undefined || spec === 'standard') return standardSpec(lab, seed, nodes)
  if (spec === 'bare') return bareSpec(lab, seed, nodes)
  if (spec === 'empty') return emptySpec(lab, seed, nodes)
  if (spec === 'ha') return haSpec(lab, seed, nodes)
  if (nodes !== undefined) throw new UsageError('--nodes applies only to the standard, ha, bare and empty specs')
  if (spec === 'single') return singleSpec(lab, seed)
  if (spec === 'example') return exampleSpec(lab, seed)
  // The parser takes a while to load, and few starts read a file.
  const { readSpecFile } = await import('./specs/read-spec-file.ts')
  try {
    return readSpecFile(spec, lab, seed)
  } catch (error) {
    throw error instanceof SpecError ? new UsageError(`--spec: ${error.message}`) : error
  }
}

function whole(text: string | undefined, flag: string, min: number, max: number): number | undefined {
  if (text === undefined) return undefined
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < min || value > max)
    throw new UsageError(`--${flag} must be a whole number from ${min} to ${max}, not "${text}"`)
  return value
}

/** Parses a flag like the spec field of the same meaning. */
function specValue<T>(
  parse: (value: unknown, what: string) => T,
  flag: string,
  text: string | undefined,
): T | undefined {
  try {
    return text === undefined ? undefined : parse(text, `--${flag}`)
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}

function unknownImagesOf(text = 'ask'): ServeFlags['unknownImages'] {
  const policy = unknownImagePolicies.find((each) => each === text)
  if (!policy) throw new UsageError(`--unknown-images must be ask, placeholder or fail, not "${text}"`)
  return policy
}

function speedOf(text: string | undefined): number {
  if (text === undefined) return 1
  if (text === 'max') return 0
  const value = Number(text)
  if (text.trim() === '' || !Number.isFinite(value) || value < 0 || value > 1_000)
    throw new UsageError(`--speed must be a number from 0 to 1000 or "max", not "${text}"`)
  return value
}
