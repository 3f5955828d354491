import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes } from '../../network/byte-stream.ts'
import { lookUp } from '../../network/name-lookup.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { linesOf, nameOf } from '../../lib/text-input.ts'
import { cookieOf, enabledPlugins, knownPlugins, readConfiguration, withNeeded } from './configuration.ts'
import type { ControlReply } from './control.ts'
import type { Row } from './views.ts'
import { refusal } from '../../lib/option-scan.ts'
import { readOptions } from '../../lib/options.ts'
import { isListed } from '../missing-command.ts'
import { missingCommands, nodeToolOptions } from './options.ts'
import { missingPlugins } from './settings.ts'

/** Simulated startup time of the Erlang VM, which delays every CLI command. */
const startMs = 400
const askAgainMs = 1_000

interface Options {
  readonly words: readonly string[]
  readonly node: string
  readonly virtualHost: string
  readonly formatter: string
  /** Whether to print only the result, without informational messages. `--silent` also omits table headers. */
  readonly quiet: boolean
  readonly headers: boolean
  readonly timeoutMs: number
  readonly cookie: string
  readonly offline: boolean
}

async function readToolOptions(context: ProcessContext): Promise<Options> {
  const { flags, values: given, operands } = await readOptions(context, nodeToolOptions)
  const words = flags.has('?') ? ['help'] : operands
  const [command = '', count = '1'] = words
  if (isListed(missingCommands, command)) throw refusal(context, command, 69)
  if (command === 'await_online_nodes' && Number(count) > 1) throw refusal(context, `${command} ${count}`, 69)
  if (!/^(?:table|json|csv)$/.test(given.get('formatter') ?? 'table'))
    throw refusal(context, `--formatter ${given.get('formatter')}`, 64)
  const own = readConfiguration(context).nodeName
  const node = given.get('n') ?? own
  const silent = flags.has('s')
  return {
    words,
    node: node.includes('@') ? node : `${node}@${own.split('@')[1]}`,
    virtualHost: given.get('p') ?? '/',
    formatter: given.get('formatter') ?? 'table',
    quiet: silent || flags.has('q') || given.has('formatter'),
    headers: !silent && !flags.has('no-table-headers'),
    timeoutMs: Number(given.get('t') ?? 60) * 1000,
    cookie: given.get('erlang-cookie') ?? cookieOf(context),
    offline: flags.has('offline'),
  }
}

/** Sends a command to a node and returns its reply, or undefined if the node is unreachable. */
async function ask(
  context: ProcessContext,
  { node, cookie, virtualHost }: Options,
  command: string,
  words: readonly string[],
): Promise<ControlReply | undefined> {
  const { nodeName, distributionPort } = readConfiguration(context)
  const isOwn = node === nodeName
  const found = await lookUp(context, isOwn ? '127.0.0.1' : node.split('@')[1]!)
  if (!found.found) return undefined
  try {
    const stream = await dialBytes(context, { address: found.addresses[0]!, port: isOwn ? distributionPort : 25_672 })
    stream.write(new TextEncoder().encode(`${JSON.stringify({ cookie, command, words, virtualHost })}\n`))
    for await (const { text } of linesOf(stream)) {
      stream.close()
      return JSON.parse(text) as ControlReply
    }
  } catch (error) {
    if (!(error instanceof DialError)) throw error
  }
  return undefined
}

/** Returns the informational message that the CLI prints before it runs a command. */
function announcement(
  command: string,
  { node, virtualHost, timeoutMs }: Options,
  [first = '', ...rest]: readonly string[],
): string | undefined {
  const timeout = `Timeout: ${(timeoutMs / 1000).toFixed(1)} seconds ...\n`
  switch (command) {
    case 'ping':
      return `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: ${timeoutMs} ms.`
    case 'list_queues':
      return `${timeout}Listing queues for vhost ${virtualHost} ...`
    case 'list_exchanges':
      return `Listing exchanges for vhost ${virtualHost} ...`
    case 'list_bindings':
      return `Listing bindings for vhost ${virtualHost}...`
    case 'list_consumers':
      return `Listing consumers in vhost ${virtualHost} ...`
    case 'list_permissions':
      return `Listing permissions for vhost "${virtualHost}" ...`
    case 'list_user_permissions':
      return `Listing permissions for user "${first}" ...`
    case 'list_users':
    case 'list_vhosts':
    case 'list_connections':
    case 'list_channels':
      return `Listing ${command.slice(5)} ...`
    case 'add_user':
      return `Adding user "${first}" ...`
    case 'delete_user':
      return `Deleting user "${first}" ...`
    case 'change_password':
      return `Changing password for user "${first}" ...`
    case 'clear_password':
      return `Clearing password for user "${first}" ...`
    case 'authenticate_user':
      return `Authenticating user "${first}" ...`
    case 'set_user_tags':
      return `Setting tags for user "${first}" to [${rest.join(', ')}] ...`
    case 'set_permissions':
      return `Setting permissions for user "${first}" in vhost "${virtualHost}" ...`
    case 'clear_permissions':
      return `Clearing permissions for user "${first}" in vhost "${virtualHost}" ...`
    case 'add_vhost':
      return `Adding vhost "${first}" ...`
    case 'delete_vhost':
      return `Deleting vhost "${first}" ...`
    case 'purge_queue':
      return `Purging queue '${first}' in vhost '${virtualHost}' ...`
    case 'delete_queue':
      return `Deleting queue '${first}' on vhost '${virtualHost}' ...`
    case 'status':
      return `Status of node ${node} ...`
    case 'cluster_status':
      return `Cluster status of node ${node} ...`
    case 'stop_app':
      return `Stopping rabbit application on node ${node} ...`
    case 'start_app':
      return `Starting node ${node} ...`
    case 'reset':
    case 'force_reset':
      return `Resetting node ${node} ...`
    case 'stop':
    case 'shutdown':
      return `Stopping and halting node ${node} ...`
    case 'check_running':
      return `Checking if RabbitMQ is running on node ${node} ...`
    case 'check_local_alarms':
      return `Asking node ${node} to report any local resource alarms ...`
    case 'check_alarms':
      return `Asking node ${node} to report any known resource alarms ...`
    case 'check_virtual_hosts':
      return `Checking if all vhosts are running on node ${node} ...`
    case 'check_port_connectivity':
      return `Testing TCP connections to all active listeners on node ${node} using hostname resolution ...`
    case 'check_port_listener':
      return `Asking node ${node} if there's an active listener on port ${first} ...`
    case 'check_protocol_listener':
      return `Asking node ${node} if there's an active listener for protocol ${first} ...`
    case 'listeners':
      return `Asking node ${node} to report its protocol listeners ...`
    case 'server_version':
      return `Asking node ${node} for its RabbitMQ version...`
  }
  return undefined
}

/** Command aliases: names that other tools or older versions use for the same commands. */
const synonyms: Readonly<Record<string, string>> = {
  await_online_nodes: 'await_startup',
  wait: 'await_startup',
  stop_node: 'stop',
}

/**
 * rabbitmqctl, rabbitmq-diagnostics and rabbitmq-queues. They call a node on its distribution port, authenticated by
 * the shared Erlang cookie.
 */
export const rabbitmqctl: Program = async (context) => {
  const options = await readToolOptions(context)
  const [command, ...words] = options.words
  if (command === undefined || command === 'help') {
    await context.stdout.write(
      `\nUsage\n\n${nameOf(context)} [--node <node>] [--timeout <timeout>] [--longnames] [--quiet] <command> [<command options>]\n`,
    )
    return command === undefined ? 64 : 0
  }
  await context.sleep(startMs)
  const announced = options.quiet ? undefined : announcement(command, options, words)
  if (announced !== undefined) await context.stdout.write(`${announced}\n`)
  if (command === 'version') {
    await context.stdout.write(
      `${(context.settings as { readonly version?: string } | undefined)?.version ?? '4.2.1'}\n`,
    )
    return 0
  }
  const asked = synonyms[command] ?? command
  if (asked === 'await_startup') return awaitStartup(context, options)
  if (asked === 'check_port_connectivity') return checkPorts(context, options)
  if (asked === 'import_definitions' && words[0] !== undefined)
    words[0] = context.files.exists(context.path(words[0])) ? context.files.readText(context.path(words[0])) : ''
  const reply = await ask(context, options, asked, asked === 'export_definitions' ? [] : words)
  if (!reply) return unreachable(context, options)
  if (reply.error !== undefined) {
    await context.stderr.write(`Error:\n${reply.error}\n`)
    return reply.code ?? 70
  }
  if (asked === 'export_definitions' && words[0] !== undefined && words[0] !== '-') {
    context.files.write(context.path(words[0]), reply.text ?? '')
    return 0
  }
  if (reply.rows) await context.stdout.write(render(reply.columns!, reply.rows, options))
  else if (reply.text !== undefined)
    await context.stdout.write(
      `${options.formatter === 'json' ? JSON.stringify({ result: 'ok', message: reply.text }) : reply.text}\n`,
    )
  return 0
}

function render(columns: readonly string[], rows: readonly Row[], { formatter, headers }: Options): string {
  if (formatter === 'json')
    return `${JSON.stringify(
      rows.map((row) => Object.fromEntries(columns.map((name) => [name, row[name]]))),
      null,
      1,
    )
      .replace(/\n\s*/g, '\n')
      .replace(/^\[\n\{/, '[\n{')}\n`
  const cell = (value: unknown): string => {
    if (Array.isArray(value)) return `[${value.map(cell).join(', ')}]`
    if (typeof value === 'object' && value !== null)
      return `[${Object.entries(value)
        .map(([name, each]) => `{"${name}",${typeof each === 'string' ? `"${each}"` : String(each)}}`)
        .join(',')}]`
    return String((value as string | null) ?? '')
  }
  const separator = formatter === 'csv' ? ',' : '\t'
  const lines = rows.map((row) => columns.map((name) => cell(row[name])).join(separator))
  return [...(headers && rows.length > 0 ? [columns.join(separator)] : []), ...lines]
    .map((line) => `${line}\n`)
    .join('')
}

async function unreachable(context: ProcessContext, { node }: Options): Promise<number> {
  await context.stderr
    .write(`Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.

Most common reasons for this are:

 * Target node is unreachable (e.g. due to hostname resolution, TCP connection or firewall issues)
 * CLI tool fails to authenticate with the server (e.g. due to CLI tool's Erlang cookie not matching that of the server)
 * Target node is not running

`)
  return 69
}

async function awaitStartup(context: ProcessContext, options: Options): Promise<number> {
  const until = context.clock.now() + (options.timeoutMs === 60_000 ? 300_000 : options.timeoutMs)
  while (context.clock.now() < until) {
    const reply = await ask(context, options, 'check_running', [])
    if (reply && reply.error === undefined) return 0
    await context.sleep(askAgainMs)
  }
  await context.stderr.write(`Error:\noperation on node ${options.node} timed out\n`)
  return 75
}

/** Checks that each of the node's listener ports accepts a TCP connection. */
async function checkPorts(context: ProcessContext, options: Options): Promise<number> {
  const reply = await ask(context, options, 'ports', [])
  if (!reply) return unreachable(context, options)
  const ports = (reply.rows ?? []).map(({ port }) => port as number).sort((a, b) => a - b)
  const isOwn = options.node === readConfiguration(context).nodeName
  const found = await lookUp(context, isOwn ? '127.0.0.1' : options.node.split('@')[1]!)
  const failed: number[] = []
  const host = isOwn ? context.hostname : options.node.split('@')[1]!
  for (const port of ports) {
    if (!options.quiet) await context.stdout.write(`Will connect to ${host}:${port}\n`)
    try {
      ;(await dialBytes(context, { address: found.found ? found.addresses[0]! : '', port })).close()
    } catch (error) {
      if (!(error instanceof DialError)) throw error
      failed.push(port)
    }
  }
  if (ports.length === 0 || failed.length > 0) {
    await context.stderr.write(
      `Error:\nConnection to ports of the following listeners on node ${options.node} failed: ${failed.join(', ')}\n`,
    )
    return 69
  }
  await context.stdout.write(
    `Successfully connected to ports ${ports.join(', ')} on node ${options.node} (using node hostname resolution)\n`,
  )
  return 0
}

/** rabbitmq-plugins: updates the enabled_plugins file, and tells a running node to reload it. */
export const rabbitmqPlugins: Program = async (context) => {
  const options = await readToolOptions(context)
  const { pluginsPath } = readConfiguration(context)
  const [command, ...names] = options.words
  const before = enabledPlugins(context, pluginsPath)
  await context.sleep(startMs)
  const running = options.offline ? undefined : await ask(context, options, 'check_running', [])
  if (command === 'list') {
    const active = withNeeded(before)
    const mark = (name: string): string =>
      `[${before.includes(name) ? 'E' : active.includes(name) ? 'e' : ' '}${running && active.includes(name) ? '*' : ' '}]`
    const status = running ? `* = running on ${options.node}` : `[failed to contact ${options.node} - status not shown]`
    if (!options.quiet)
      await context.stdout.write(
        `Listing plugins with pattern ".*" ...\n Configured: E = explicitly enabled; e = implicitly enabled\n | Status: ${status}\n |/\n`,
      )
    await context.stdout.write(
      Object.keys(knownPlugins)
        .sort()
        .map((name) => `${mark(name)} ${name}\n`)
        .join(''),
    )
    return 0
  }
  if (command === 'is_enabled') {
    const missing = names.filter((name) => !withNeeded(before).includes(name))
    await context.stdout.write(
      missing.length === 0
        ? `Plugin ${names.join(', ')} is enabled on node ${options.node}\n`
        : `Plugin ${missing.join(', ')} is not enabled on node ${options.node}\n`,
    )
    return missing.length === 0 ? 0 : 1
  }
  if (command !== 'enable' && command !== 'disable' && command !== 'set') {
    await context.stderr.write(
      `\nUsage\n\nrabbitmq-plugins [--node <node>] [--offline] <command> [<command options>]\n\nCommands: disable, enable, is_enabled, list, set\n`,
    )
    return 64
  }
  const missing = names.find((name) => isListed(missingPlugins, name))
  if (missing && command !== 'disable') throw refusal(context, `${command} ${missing}`, 70)
  const unknown = names.filter((name) => !Object.hasOwn(knownPlugins, name) && !isListed(missingPlugins, name))
  if (unknown.length > 0) {
    await context.stderr.write(`Error:\n{:plugins_not_found, [${unknown.map((name) => `:${name}`).join(', ')}]}\n`)
    return 70
  }
  const after =
    command === 'set'
      ? names
      : command === 'enable'
        ? [...new Set([...before, ...names])]
        : before.filter((name) => !names.includes(name))
  context.files.write(pluginsPath, `[${after.join(',')}].\n`)
  const show = (plugins: readonly string[]): string => plugins.map((name) => `  ${name}\n`).join('')
  if (!options.quiet)
    await context.stdout.write(
      `${command === 'disable' ? 'Disabling' : 'Enabling'} plugins on node ${options.node}:\n${names.join('\n')}\nThe following plugins have been configured:\n${show(withNeeded(after))}`,
    )
  if (!running) {
    if (!options.quiet) await context.stdout.write('Offline change; changes will take effect at broker restart.\n')
    return 0
  }
  await ask(context, options, 'reload_plugins', [])
  const changed = withNeeded(command === 'disable' ? before : after).filter(
    (name) => !withNeeded(command === 'disable' ? after : before).includes(name),
  )
  const did = command === 'disable' ? 'disabled' : 'enabled'
  if (!options.quiet)
    await context.stdout.write(
      `Applying plugin configuration to ${options.node}...\n${changed.length === 0 ? 'Plugin configuration unchanged.\n' : `The following plugins have been ${did}:\n${show(changed)}\n${command === 'disable' ? 'stopped' : 'started'} ${changed.length} plugins.\n`}`,
    )
  return 0
}
