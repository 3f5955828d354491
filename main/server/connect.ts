import { parseArgs } from 'node:util'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { LabState } from '../../preload/contract/lab.ts'
import { labOptionsOf, parseServeFlags, UsageError, type ServeFlags } from '../lab/flags.ts'
import { openLab, type OpenLab } from '../lab/open-lab.ts'
import { productFolder } from '../lab/host/paths.ts'
import { listContexts } from '../lab/remote/client/kubeconfig.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { openBrowser } from './open-browser.ts'
import { formatTable } from './table.ts'
import { startWindowServer, type WindowServer } from './window-server.ts'
import { writeEscaped } from '../lab/host/write-escaped.ts'

export const usage = `Show a real cluster in the window, read-only.

Usage:
  orrery connect [flags]

Flags:
  --context NAME       connect to this context (default: list the contexts and choose one in the window)
  --kubeconfig FILE    read this file instead of KUBECONFIG or ~/.kube/config
  -n, --namespace NAME with --context, show only this namespace
  --list               print the contexts and exit
  --window-port N      port of the window's page (default: a free one)
  --no-open            do not open a browser
  --help               show this help
`

const options = {
  context: { type: 'string' },
  kubeconfig: { type: 'string' },
  namespace: { type: 'string', short: 'n' },
  list: { type: 'boolean' },
  'window-port': { type: 'string' },
  'no-open': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const

type Flags = ReturnType<typeof parseArgs<{ options: typeof options }>>['values']

/** `orrery connect`. Exit codes: 0 listed or stopped by a signal, 1 the connection failed, 2 wrong usage. */
export async function connect(argv: readonly string[]): Promise<number> {
  try {
    const { values: flags } = parseArgs({ args: [...argv], options })
    if (flags.help) return (process.stdout.write(usage), 0)
    // An unset shell variable must not select the default kubeconfig.
    for (const [name, value] of Object.entries(flags)) if (value === '') throw new UsageError(`--${name} is empty`)
    if (flags.namespace && !flags.context) throw new UsageError('--namespace needs --context')
    if (flags.list || !flags.context) printContexts(flags.kubeconfig)
    if (!flags.list) await showWindow(flags)
    return 0
  } catch (error) {
    const { message, code = '' } = error as NodeJS.ErrnoException
    writeEscaped(process.stderr, `orrery connect: ${message}\n`)
    if (error instanceof BridgeError) return error.code === 'invalid' ? 2 : 1
    return error instanceof UsageError || error instanceof LabUsageError || /PARSE_ARGS|EADDRINUSE/.test(code) ? 2 : 1
  }
}

function printContexts(kubeconfig?: string): void {
  const { files, contexts } = listContexts(kubeconfig)
  if (contexts.length === 0) throw new UsageError(`there are no contexts in ${files.join(', ')}`)
  const rows = contexts.map(({ current, name, server, user, namespace, problem }) =>
    [current ? '*' : '', name, problem ? `(${problem})` : server, user, namespace].map((cell) =>
      cell.replace(/\p{Cc}/gu, '?'),
    ),
  )
  process.stdout.write(formatTable(['CURRENT', 'NAME', 'SERVER', 'USER', 'NAMESPACE'], rows))
}

/** A terminal gets the plugin's own output instead. */
function printPrompts({ services }: OpenLab): void {
  let printed: string | undefined
  const print = ({ remote }: LabState): void => {
    if (remote?.prompt && remote.prompt !== printed) process.stderr.write(`${remote.prompt}\n`)
    printed = remote?.prompt
  }
  services.streams['lab.state'](null, print, () => {})
}

async function showWindow({ context, kubeconfig, namespace, ...flags }: Flags): Promise<void> {
  const serveFlags = (await parseServeFlags(['--resume', `--window-port=${flags['window-port'] ?? 0}`])) as ServeFlags
  // No lab starts until the window shows one. Failures arrive as states.
  const startLab = (): void => {
    if (open.lab.state.phase === 'starting' && !open.lab.bridge) open.lab.start(Date.now()).catch(() => {})
  }
  const open = openLab(
    labOptionsOf(serveFlags, 'server', Date.now()),
    { openExternal: async (url) => openBrowser(url) },
    { kubeconfig, onDisconnect: startLab },
  )
  const stopped = new Promise<'stopped'>((resolve) => {
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.once(signal, () => resolve('stopped'))
  })
  let window: WindowServer | undefined
  try {
    window = await startWindowServer({ product: productFolder(), services: open.services, port: serveFlags.windowPort })
    if (!process.stderr.isTTY) printPrompts(open)
    if (context) {
      const state = await Promise.race([open.services.calls['remote.connect']({ context, namespace }), stopped])
      if (state === 'stopped') return
      if (state.status !== 'connected') throw new Error(`cannot connect to ${state.server}. ${state.message}`)
      writeEscaped(process.stdout, `Connected to ${context} (${state.server}), read-only.\n`)
    } else startLab()
    const fragment = context ? '' : '#/connect'
    process.stdout.write(`Orrery's window: ${window.url}${fragment}\n`)
    if (!flags['no-open']) window.open(fragment)
    await stopped
  } finally {
    await window?.close()
    await open.close()
    // Sockets that a peer keeps half-open must not keep the process.
    setTimeout(() => process.exit(), 1_000).unref()
  }
}
