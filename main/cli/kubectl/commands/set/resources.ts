import { canonicalQuantity, parseQuantity } from '../../../../api/machinery/quantity.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { Command } from '../../command.ts'
import { changePodSpecs, matchesWildcard, setFlags, type Container } from './pod-template.ts'
import { recordFlag } from '../../record.ts'
import { missingFlag, unknownChoice, withMistake, wrongForm } from '../../../common/mistake.ts'

export const setResourcesCommand: Command = {
  name: 'resources',
  use: 'set resources (-f FILENAME | TYPE NAME)  ([--limits=LIMITS & --requests=REQUESTS] [options]',
  short: 'Change container requests and limits',
  flags: [
    ...setFlags,
    recordFlag,
    {
      name: 'containers',
      short: 'c',
      type: 'string',
      default: '*',
      help: 'Containers to change; * is a wildcard',
    },
    {
      name: 'limits',
      type: 'string',
      help: 'Resource quantities, as in cpu=250m,memory=64Mi',
    },
    {
      name: 'requests',
      type: 'string',
      help: 'Resource quantities, as in cpu=250m,memory=64Mi',
    },
  ],
  async run(context) {
    const { flags } = context
    if (!flags.text('limits') && !flags.text('requests'))
      throw withMistake(
        new CliError('you must specify an update to requests or limits (in the form of --requests/--limits)'),
        missingFlag('requests', 'limits'),
      )
    const limits = quantities(flags.text('limits'))
    const requests = quantities(flags.text('requests'))
    await changePodSpecs(context, context.args, 'resource requirements updated', (podSpec) => {
      const { containers = [], initContainers } = podSpec
      if (
        ![...containers, ...(initContainers ?? [])].some((container) =>
          matchesWildcard(flags.text('containers'), container.name),
        )
      )
        throw withMistake(
          new CliError(`error: unable to find container named ${flags.text('containers')}`),
          unknownChoice(
            'container',
            flags.text('containers'),
            [...containers, ...(initContainers ?? [])].map(({ name }) => name),
          ),
        )
      const update = (list: readonly Container[]): Container[] =>
        list.map((container) => {
          if (!matchesWildcard(flags.text('containers'), container.name)) return container
          const merged = {
            ...container.resources,
            ...(limits ? { limits: { ...container.resources?.limits, ...limits } } : {}),
            ...(requests ? { requests: { ...container.resources?.requests, ...requests } } : {}),
          }
          return { ...container, resources: merged }
        })
      return {
        ...podSpec,
        containers: update(containers),
        ...(initContainers ? { initContainers: update(initContainers) } : {}),
      }
    })
  },
}

function quantities(text: string): Record<string, string> | undefined {
  if (!text) return undefined
  const result: Record<string, string> = {}
  for (const pair of text.split(',')) {
    const [name, value, ...more] = pair.split('=')
    if (value === undefined || more.length > 0)
      throw withMistake(
        new CliError(`Invalid argument syntax ${pair}, expected <resource>=<value>`),
        wrongForm(pair, 'RESOURCE=QUANTITY'),
      )
    const canonical = canonicalQuantity(value)
    if (!parseQuantity(value))
      throw new CliError("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'")
    result[name!] = canonical
  }
  return result
}
