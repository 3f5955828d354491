import { StatusError } from '../../../api/machinery/status-error.ts'
import { CliError, throwCollected } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import type { DescribeContext } from '../describe/describer.ts'
import { filenameFlags } from '../resources/selection.ts'
import { collectInfos, filesGiven, visitInfos, type Info } from '../resources/visit.ts'
import { withMistake, wrongArguments } from '../../common/mistake.ts'
import { joined, type Printed } from '../../common/marks/printed.ts'
import { descriptionSpans } from '../describe/description-spans.ts'
import { typeOf } from '../printing/cell-meanings.ts'

export const describeCommand: Command = {
  name: 'describe',
  use: 'describe (-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]',
  short: 'Show objects in detail, with their events',
  flags: [
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Include all namespaces',
    },
    {
      name: 'chunk-size',
      type: 'int',
      default: '500',
      help: 'Objects per list request; 0 turns paging off',
    },
    ...filenameFlags,
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
    {
      name: 'show-events',
      type: 'bool',
      default: 'true',
      help: 'Include events (the default for a single object)',
    },
  ],
  async run(context) {
    const { args, flags, streams } = context
    if (args.length === 0 && !filesGiven(context)) {
      throw withMistake(
        new CliError(
          `You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.\n`,
        ),
        wrongArguments,
      )
    }
    const selector = flags.text('selector')
    const infos: Info[] = []
    let failure: unknown
    try {
      await visitInfos(
        context,
        args,
        {
          fetch: true,
          latest: true,
          selector,
          all: selector === '' && isTypeOnly(args),
          allNamespaces: flags.bool('all-namespaces'),
          categories: true,
        },
        (info) => void infos.push(info),
      )
    } catch (error) {
      failure = error
    }
    const showEvents = flags.changed('show-events')
      ? flags.bool('show-events')
      : context.factory.has('describeAlwaysListsEvents') || (failure === undefined && infos.length <= 1)
    if (failure instanceof StatusError && failure.reason === 'NotFound' && args.length === 2 && infos.length === 0)
      return describeByPrefix(context, failure, showEvents)
    const errors: unknown[] = failure === undefined ? [] : [failure]
    let first = true
    for (const info of infos) {
      try {
        streams.out(...joined([first ? '' : '\n\n', await describe(context, info, showEvents)]))
        first = false
      } catch (error) {
        if (!errors.some((known) => (known as Error).message === (error as Error).message)) errors.push(error)
      }
    }
    if (infos.length === 0 && errors.length === 0)
      streams.err(
        flags.bool('all-namespaces')
          ? 'No resources found\n'
          : `No resources found in ${context.factory.namespace()} namespace.\n`,
      )
    throwCollected(errors)
    return 0
  },
}

function isTypeOnly(args: readonly string[]): boolean {
  return args.length === 1 && !args[0]!.includes('/')
}

async function describe(context: CommandContext, { object, resource }: Info, showEvents: boolean): Promise<Printed> {
  const { describerFor } = await import('../describe/registry.ts')
  const describing: DescribeContext = {
    context,
    resource,
    showEvents,
    chunkSize: context.flags.int('chunk-size'),
    now: context.factory.serverTime(context.environment.now()),
  }
  const description = await (await describerFor(resource.group, resource.kind))(object, describing)
  const text = description.toString()
  // The thresholds end a probe's line, so renaming them moves no column.
  const shown = context.factory.has('describeSpellsOutThresholds')
    ? text.replace(/(period=\d+s) #success=(\d+) #failure=(\d+)$/gm, '$1 successThreshold=$2 failureThreshold=$3')
    : text
  const subject = { ...typeOf(resource), served: context.factory.mapper().known }
  return [shown, () => descriptionSpans(description, shown, subject, object.metadata)]
}

/**
 * When no object has the exact name, describes those whose names start with it. Rethrows `failure` if there are none.
 */
async function describeByPrefix(context: CommandContext, failure: StatusError, showEvents: boolean): Promise<number> {
  const [type, prefix] = context.args as readonly [string, string]
  const infos = (await collectInfos(context, [type], { fetch: true, all: true })).filter((info) =>
    info.name.startsWith(prefix),
  )
  if (infos.length === 0) throw failure
  for (const info of infos) context.streams.out(...joined([await describe(context, info, showEvents), '\n']))
  return 0
}
