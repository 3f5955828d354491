import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { CliError } from '../../common/cli-error.ts'
import { refused } from '../../common/unsimulated-flags.ts'
import type { Command } from '../command.ts'

/** `kubectl proxy` serves the API on a local port. */
export const proxyCommand: Command = {
  name: 'proxy',
  use: 'proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix] [options]',
  short: 'Serve the API on a local port with your credentials',
  long: 'Runs a local HTTP proxy that forwards requests to the API server with your credentials.',
  flags: [
    {
      name: 'accept-hosts',
      type: 'string',
      default: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
      help: 'Allow hosts matching this regular expression',
    },
    {
      name: 'accept-paths',
      type: 'string',
      default: '^.*',
      help: 'Allow paths matching this regular expression',
    },
    { name: 'address', type: 'string', default: '127.0.0.1', help: 'Local IP to bind' },
    { name: 'api-prefix', type: 'string', default: '/', help: 'Path prefix to serve the API under' },
    {
      name: 'disable-filter',
      type: 'bool',
      help: 'Allow every request; unsafe, as it permits cross-site request forgery',
    },
    {
      name: 'port',
      short: 'p',
      type: 'int',
      default: '8001',
      help: 'Local port; 0 picks a free one',
    },
    {
      name: 'reject-paths',
      type: 'string',
      default: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
      help: 'Reject paths matching this regular expression; overrides --accept-paths',
    },
    { name: 'reject-methods', type: 'string', default: '^$', help: 'Reject methods matching this regular expression' },
    { name: 'keepalive', type: 'duration', help: 'Has no effect here' },
    { name: 'www-prefix', short: 'P', type: 'string', default: '/static/', help: 'Has no effect here' },
    ...refused('append-server-path w|www='),
    { name: 'unix-socket', short: 'u', type: 'string', help: 'Listen on this Unix socket' },
  ],
  async run({ flags, factory, streams }) {
    const serveApiProxy =
      factory.connector.machine.serveApiProxy ?? (await import('../api-proxy.node.ts')).serveApiProxy
    const { LinearRegExp } = await import('../../../api/machinery/linear-regexp.ts')
    const patterns = (name: string): RegExp[] =>
      flags
        .text(name)
        .split(',')
        .filter(Boolean)
        .map((text) => {
          try {
            return new LinearRegExp(text)
          } catch (error) {
            throw new CliError(`--${name}: ${(error as Error).message}`)
          }
        })
    const open = flags.bool('disable-filter')
    const address = flags.text('address')
    const unixSocket = flags.text('unix-socket') || undefined
    if (unixSocket !== undefined && flags.int('port') !== 8001)
      throw new CliError('cannot set --unix-socket and --port at the same time')
    const proxy = await serveApiProxy({
      address,
      port: flags.int('port'),
      apiPrefix: `/${flags.text('api-prefix').replace(/^\/|\/$/g, '')}/`.replace('//', '/'),
      ...(unixSocket === undefined ? {} : { unixSocket }),
      acceptHosts: open ? [/^/] : patterns('accept-hosts'),
      rejectMethods: open ? [] : patterns('reject-methods'),
      acceptPaths: open ? [/^/] : patterns('accept-paths'),
      rejectPaths: open ? [] : patterns('reject-paths'),
      transport: factory.transport(),
    }).catch((error: NodeJS.ErrnoException) => {
      if (error instanceof NotSimulatedError) throw error
      if (unixSocket !== undefined)
        throw new CliError(
          error.code === 'EADDRINUSE' ? `listen unix ${unixSocket}: bind: address already in use` : error.message,
        )
      throw new CliError(
        error.code === 'EADDRINUSE'
          ? `listen tcp ${address}:${flags.int('port')}: bind: address already in use`
          : error.message,
      )
    })
    streams.out(`Starting to serve on ${unixSocket ?? `${address}:${proxy.port}`}\n`)
    if (proxy.notice) streams.err(proxy.notice)
    await new Promise<void>((resolve) => streams.onInterrupt(resolve))
    proxy.close()
    return 130
  },
}
