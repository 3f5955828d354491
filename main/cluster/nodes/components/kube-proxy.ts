import { clientConnectionRateLimit, defaultRateLimits, type RateLimit } from '../../../api/client/rate-limit.ts'
import { RateLimiters } from '../../../api/client/rate-limiter.ts'
import type { Setting } from '../../../api/machinery/settings/settings.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { readOwnYaml } from '../../../node/kubelet/config/yaml-cache.ts'
import { kubeProxy } from '../../../node/proxy/kube-proxy.ts'
import { readProxySettings } from '../../../node/proxy/proxy-settings.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ignores, tolerates } from '../../../programs/lib/lenient-flags.ts'
import { component, type NodeContext, type ProgramEntry } from './node-context.ts'
import { apiConnection } from './api-connection.ts'
import { ComponentFiles } from './component-files.ts'
import { because } from '../../../kernel/failure-cause.ts'

export function kubeProxyPrograms({ machine, takePreJoined }: NodeContext): ProgramEntry[] {
  return [
    component(machine, 'kube-proxy', (process, context) => {
      const files = new ComponentFiles(context)
      const configuration = files.text('--config')
      const settings = settingsOf(context, files, configuration)
      const isRenamed = settings.nodeName !== machine.name && !ignores(context, "kube-proxy's hostname override")
      const connection = apiConnection(context)
      if (context.image === '' && context.userId !== 0)
        throw new Error('iptables is not available on this host: Permission denied (you must be root)')
      const limiters = new RateLimiters(process, hostPort(connection.server))
      return kubeProxy({
        ...settings,
        nodeName: isRenamed ? settings.nodeName : machine.name,
        quiet: takePreJoined(),
        transport: connection.transport(process),
        limiter: limiters.create(rateLimitOf(files, configuration)),
      })(process)
    }),
  ]
}

function settingsOf(
  context: ProcessContext,
  files: ComponentFiles,
  configuration: string | undefined,
): ReturnType<typeof readProxySettings> {
  const fields = configuration === undefined ? undefined : files.fields()
  try {
    if (configuration !== undefined) requireConfiguration(configuration, files.flag('--config') ?? '')
    return readProxySettings(files.flags, fields, context.hostname)
  } catch (error) {
    // Before Orrery 0.5, only an unknown mode stopped kube-proxy.
    const hasUnknownMode = fields?.some(
      (field) => field.name === 'mode' && /^\w+$/.test(field.value) && !isValid(field),
    )
    if (hasUnknownMode || !tolerates(context, 'kube-proxy', (error as Error).message)) throw error
    return readProxySettings(files.flags.filter(isValid), fields?.filter(isValid), context.hostname)
  }
}

function isValid(setting: Setting): boolean {
  try {
    readProxySettings([setting], setting.name.startsWith('--') ? undefined : [setting], '')
    return true
  } catch {
    return false
  }
}

function requireConfiguration(text: string, path: string): void {
  const { kind, apiVersion = '' } = (readOwnYaml(text) ?? {}) as { kind?: unknown; apiVersion?: unknown }
  const wanted = { kind: 'KubeProxyConfiguration', apiVersion: 'kubeproxy.config.k8s.io/v1alpha1' }
  if (kind === wanted.kind && apiVersion === wanted.apiVersion) return
  const field = kind === wanted.kind ? 'apiVersion' : 'kind'
  const problem = kind
    ? `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)}`
    : "Object 'Kind' is missing"
  const error = new Error(`failed complete: failed to decode: ${problem}`)
  throw because(error, { reason: 'invalid-file', path, field, known: [wanted[field]] })
}

/** As upstream, --config makes kube-proxy ignore the flags. */
function rateLimitOf(files: ComponentFiles, configuration: string | undefined): RateLimit {
  const defaults = defaultRateLimits['kube-proxy']
  if (configuration === undefined) return files.rateLimit(defaults)
  const fields = readOwnYaml(configuration) as { clientConnection?: unknown } | null | undefined
  return clientConnectionRateLimit(fields?.clientConnection, defaults)
}
