import { sha512 } from '../../api/machinery/sha512.ts'
import { formatDuration, parseDuration } from '../../api/machinery/time.ts'
import type { ContainerProcess } from '../../node/network/daemon-host.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import { openFlags } from '../shared/flags.ts'
import { CorefileError, parseCorefile, SetupError } from './corefile.ts'
import { DnsServer } from './server.ts'
import { notSimulated, notSimulatedMessage } from '../../api/machinery/settings/settings.ts'
import { corefileSettings } from './corefile-validation.ts'

const defaultVersion = '1.14.2'
/** The reload plugin's check interval and maximum jitter. */
const reloadMs = 30_000
const reloadJitterMs = 15_000
/** CoreDNS's default Corefile. */
const defaultCorefile = '.:53 {\n    whoami\n    log\n}\n'

/**
 * CoreDNS as a container program. It serves the Corefile that `-conf` names (kubeadm's ConfigMap), and calls the API
 * with its service account. With the reload plugin, it picks up changes to the file.
 */
export async function runCoreDns(
  context: ContainerProcess,
  onWarnings?: (settings: readonly string[]) => void,
): Promise<number> {
  const print = (line: string): void => void context.stdout.write(`${line}\n`)
  const version = (context.settings as { version?: string } | undefined)?.version?.replace(/^v/, '') ?? defaultVersion
  const banner = `CoreDNS-${version}\nlinux/amd64, go1.25.2, 1db4568`
  const flags = [...openFlags(context).flags].map(([name, value]) => ({ name, value }))
  if (flags.some(({ name }) => name === '--version')) {
    print(banner)
    return 0
  }
  const named = flags.findLast(({ name }) => name === '--conf')?.value
  const path = named ?? 'Corefile'
  const read = (): string | undefined => {
    try {
      return context.files.readText(path).replace(/\{\$(\w+)\}/g, (_, name: string) => context.env.get(name) ?? '')
    } catch {
      return named === undefined ? defaultCorefile : undefined
    }
  }
  let onLoop!: () => void
  const looped = new Promise<'loop'>((resolve) => (onLoop = () => resolve('loop')))
  const server = new DnsServer(hosted(context, 'coredns'), {
    client: () => inClusterClient(context, `CoreDNS/${version}`),
    readText: (name) => context.files.readText(name),
    print,
    onLoop,
  })
  let text = ''
  /** Returns why the Corefile is rejected. */
  const load = (corefile: string | undefined): string | undefined => {
    if (corefile === undefined) return `loading Caddyfile via flag: open ${path}: no such file or directory`
    try {
      server.use(corefile)
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      return error instanceof SetupError ? error.message : `${path}:${error.message}`
    }
    text = corefile
    const warnings = notSimulated('coredns', [...flags, ...corefileSettings(parseCorefile(corefile))])
    for (const setting of warnings) print(`[WARNING] ${notSimulatedMessage}: ${setting}`)
    onWarnings?.(warnings)
    return undefined
  }
  const failure = load(read())
  if (failure !== undefined) {
    print(failure)
    return 1
  }
  print(`.:53`)
  if (follows(text)) print(`[INFO] plugin/reload: Running configuration SHA512 = ${sha512(text)}`)
  print(banner)
  const checkFile = (): void => {
    if (!follows(text)) return
    context.clock.after(reloadMs + context.random.below(reloadJitterMs), () => {
      const now = read()
      if (now !== text) {
        print('[INFO] Reloading')
        const problem = load(now)
        print(
          problem === undefined
            ? `[INFO] plugin/reload: Running configuration SHA512 = ${sha512(text)}\n[INFO] Reloading complete`
            : `[ERROR] Restart failed: ${problem}\n[ERROR] plugin/reload: Corefile changed but reload failed: ${problem}`,
        )
      }
      checkFile()
    })
  }
  checkFile()
  const cause = await Promise.race([looped, context.untilSignal('TERM', 'INT')])
  if (cause === 'loop') return 1
  print(`[INFO] ${cause === 'TERM' ? 'SIGTERM: Shutting down servers then terminating' : 'SIGINT: Shutting down'}`)
  const lameduckMs = lameduckOf(text)
  if (lameduckMs > 0) {
    print(`[INFO] plugin/health: Going into lameduck mode for ${formatDuration(lameduckMs)}`)
    server.closeReadiness()
    await context.clock.sleep(lameduckMs)
  }
  return 0
}

/** How long the health plugin keeps the server answering after it is told to stop. */
function lameduckOf(corefile: string): number {
  const health = parseCorefile(corefile)
    .flatMap(({ directives }) => directives)
    .find(({ name }) => name === 'health')
  return parseDuration(health?.block.find(([name]) => name === 'lameduck')?.[1] ?? '0s') ?? 0
}

function follows(corefile: string): boolean {
  return /^\s*reload\b/m.test(corefile)
}
