import { setTimeout } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import type { AddonState } from '../../preload/contract/addons.ts'
import { addonName } from '../lab/addons/addons.ts'
import { performAddonRequest, type AddonRequest } from '../lab/addons/requests.ts'
import { askHolder } from '../lab/checkpoints/control.ts'
import { labOptionsOf, parseServeFlags, type ServeFlags } from '../lab/flags.ts'
import { Lab } from '../lab/lifecycle/lab.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { LabStore } from '../lab/store/lab-store.ts'
import { lockHolder } from '../lab/store/lock.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { formatTable } from './table.ts'
import { errorText } from '../lab/errors/error-text.ts'

const defaultTimeoutSeconds = 90
const pollMs = 1_000

export const usage = `Manage the add-ons of a lab. A stopped lab is started for a moment.

Usage:
  orrery addon list LAB [--json]
  orrery addon enable LAB NAME     on a running lab, waits until the add-on is available
      --timeout SECONDS            default: ${defaultTimeoutSeconds}; 0 does not wait
  orrery addon disable LAB NAME    keeps its namespace, claims, CustomResourceDefinitions and your objects

Add-ons: ingress, gateway-api, load-balancer, volume-snapshots, registry, private-registry
`

/** `orrery addon`. Exit codes: 0 done, 1 the lab or its API server failed, 2 invalid request. */
export async function addonCommand(argv: readonly string[]): Promise<number> {
  try {
    process.stdout.write(await run(argv))
    return 0
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException
    process.stderr.write(`orrery addon: ${errorText(message.split('\n')[0]!)}\n`)
    return error instanceof LabUsageError || code?.startsWith('ERR_PARSE_ARGS') ? 2 : 1
  }
}

async function run(argv: readonly string[]): Promise<string> {
  const [verb = 'help', ...args] = argv
  if (verb === 'help' || argv.includes('--help') || argv.includes('-h')) return usage
  if (verb !== 'list' && verb !== 'enable' && verb !== 'disable')
    throw new LabUsageError(`unknown command ${JSON.stringify(verb)}; "orrery addon help" lists the commands`)
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: verb === 'list' ? { json: { type: 'boolean' } } : verb === 'enable' ? { timeout: { type: 'string' } } : {},
  })
  if (positionals.length !== (verb === 'list' ? 1 : 2))
    throw new LabUsageError(`usage: orrery addon ${verb} LAB${verb === 'list' ? '' : ' NAME'}`)
  const [lab, name] = positionals as [string, string]
  if (verb !== 'list') {
    const timeout = String('timeout' in values ? values.timeout : defaultTimeoutSeconds)
    if (!/^\d{1,5}s?$/.test(timeout)) throw new LabUsageError(`--timeout takes a number of seconds, not "${timeout}"`)
    const seconds = Number.parseInt(timeout)
    const addons = await send(lab, { addon: verb, name: addonName(name) })
    const holder = lockHolder(homeFolder(), lab)
    if (verb === 'enable' && holder !== undefined && seconds > 0 && statusOf(addons, name) === 'starting')
      await untilAvailable(lab, holder, name, seconds)
    return `add-on "${name}" ${verb}d in lab "${lab}"\n`
  }
  const addons = await send(lab, { addon: verb })
  if ('json' in values) return `${JSON.stringify(addons, null, 2)}\n`
  return formatTable(
    ['NAME', 'STATUS', 'DESCRIPTION'],
    addons.map((each) => [each.name, each.status, each.summary]),
  )
}

const statusOf = (addons: readonly AddonState[], name: string): AddonState['status'] | undefined =>
  addons.find((each) => each.name === name)?.status

async function untilAvailable(lab: string, holder: number, name: string, seconds: number): Promise<void> {
  if (process.stderr.isTTY) process.stderr.write(`waiting up to ${seconds} s for the add-on's pods…\n`)
  const folder = new LabStore(homeFolder()).folderOf(lab)
  const signal = AbortSignal.timeout(seconds * 1_000)
  for (;;) {
    const { addons = [] } = await askHolder(folder, lab, holder, { addon: 'list' }, signal).catch((cause: unknown) => {
      if (!signal.aborted) throw cause
      const advice = 'check that the lab is not paused, and look at its pods with: kubectl get pods -A'
      throw new Error(`add-on "${name}" is installed, but not available after ${seconds} s; ${advice}`)
    })
    if (statusOf(addons, name) === 'disabled') throw new Error(`add-on "${name}" was disabled before it was available`)
    // Also after the last check, because endpoints and kube-proxy's rules follow the pods' readiness.
    await setTimeout(pollMs)
    if (statusOf(addons, name) !== 'starting') return
  }
}

async function send(name: string, request: AddonRequest): Promise<AddonState[]> {
  const folder = new LabStore(homeFolder()).folderOf(name)
  const holder = lockHolder(homeFolder(), name)
  if (holder !== undefined) return (await askHolder(folder, name, holder, request)).addons ?? []
  const flags = (await parseServeFlags([`--lab=${name}`, '--headless'])) as ServeFlags
  // The user did not ask for a headless lab, so its webhooks get no access to this computer.
  const lab = new Lab({ ...labOptionsOf(flags, 'server', Date.now()), downloads: {} })
  try {
    await lab.start()
    return await performAddonRequest(lab, request)
  } finally {
    await lab.dispose()
  }
}
