import type { KubeObject } from '../../../../api/machinery/object.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { Command, CommandContext } from '../../command.ts'
import { fetchTarget } from '../../resources/visit.ts'
import {
  changePodSpecs,
  matchesWildcard,
  podSpecOf,
  setFlags,
  splitWords,
  visitForSet,
  type Container,
  type EnvVar,
} from './pod-template.ts'
import { fileLines } from '../../../common/file-text.ts'
import { listVariables } from './env-list.ts'
import { labelled } from '../../../common/marks/labelled.ts'

export const setEnvCommand: Command = {
  name: 'env',
  use: 'set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]',
  short: 'Change the environment variables of containers',
  flags: [
    ...setFlags,
    {
      name: 'containers',
      short: 'c',
      type: 'string',
      default: '*',
      help: 'Containers to change; * is a wildcard',
    },
    {
      name: 'env',
      short: 'e',
      type: 'array',
      help: 'Environment variable as NAME=VALUE',
    },
    { name: 'from', type: 'string', help: 'ConfigMap or Secret to take variables from' },
    { name: 'keys', type: 'list', help: 'Take only these keys from --from' },
    {
      name: 'list',
      type: 'bool',
      help: 'Print the resulting variables',
    },
    {
      name: 'overwrite',
      type: 'bool',
      default: 'true',
      help: 'Allow existing values to be replaced',
    },
    { name: 'prefix', type: 'string', help: 'Prefix for each variable name' },
    { name: 'resolve', type: 'bool', help: 'With --list, look up referenced values' },
  ],
  async run(context) {
    const { flags, streams } = context
    const { resources, changes } = splitWords(context.args, (word) => word.includes('=') || word.endsWith('-'))
    if (flags.bool('list') && flags.text('output'))
      throw new CliError('--list and --output may not be specified together')
    if (flags.list('keys').length > 0 && !flags.text('from'))
      throw new CliError('when specifying --keys, a configmap or secret must be provided with --from')
    if (flags.list('filename').includes('-') && [...flags.list('env'), ...changes].includes('-'))
      throw new CliError('standard input cannot be used for multiple arguments')
    const { given, remove } = await parseWords(context, [...flags.list('env'), ...changes])
    const wanted = [...given, ...(await importedVariables(context))].map((variable) => ({
      ...variable,
      name: flags.text('prefix') + variable.name,
    }))
    if (flags.bool('list')) {
      return visitForSet(context, resources, async (info) => {
        const { containers = [], initContainers = [] } = podSpecOf(info)
        for (const container of [...containers, ...initContainers])
          if (matchesWildcard(flags.text('containers'), container.name))
            await listVariables(context, info, withVariables(container, wanted, remove, flags.bool('overwrite')))
      })
    }
    await changePodSpecs(context, resources, 'env updated', (podSpec, info) => {
      const update = (list: readonly Container[]): Container[] =>
        list.map((container) =>
          matchesWildcard(flags.text('containers'), container.name)
            ? withVariables(container, wanted, remove, flags.bool('overwrite'))
            : container,
        )
      const changed = {
        ...podSpec,
        ...(podSpec.containers ? { containers: update(podSpec.containers) } : {}),
        ...(podSpec.initContainers ? { initContainers: update(podSpec.initContainers) } : {}),
      }
      if (
        ![...(podSpec.containers ?? []), ...(podSpec.initContainers ?? [])].some((container) =>
          matchesWildcard(flags.text('containers'), container.name),
        )
      ) {
        streams.err(
          ...labelled(
            `Warning: ${info.resource.kind}/${info.name} does not have any containers matching ${JSON.stringify(flags.text('containers'))}\n`,
          ),
        )
      }
      return changed
    })
  },
}

/** Parses `NAME=VALUE` (set), `NAME-` (remove) and `-` (read variables from standard input). */
async function parseWords(
  { factory }: CommandContext,
  words: readonly string[],
): Promise<{ given: EnvVar[]; remove: Set<string> }> {
  const values = new Map<string, string>()
  const remove = new Set<string>()
  const add = (text: string): unknown => values.set(text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1))
  for (const word of words) {
    if (word === '-') {
      const lines = fileLines(await factory.readInput(), 'STDIN').split('\n')
      for (const line of lines.map((text) => text.split('#')[0]!)) if (line.includes('=')) add(line)
    } else if (word.includes('=')) add(word)
    else if (word.endsWith('-')) remove.add(word.slice(0, -1))
    else throw new CliError(`unknown environment variable: ${word}`)
  }
  if ([...remove].some((name) => values.has(name)))
    throw new CliError('can not both modify and remove the same environment variable in the same command')
  return { given: [...values].map(([name, value]) => ({ name, ...(value ? { value } : {}) })), remove }
}

function withVariables(
  container: Container,
  wanted: readonly EnvVar[],
  remove: ReadonlySet<string>,
  overwrite: boolean,
): Container {
  const known = container.env ?? []
  const clash = wanted.find(
    ({ name, value }) => !overwrite && known.some((old) => old.name === name && old.value !== value),
  )
  if (clash)
    throw new CliError(
      `'${clash.name}' already has a value (${known.find((old) => old.name === clash.name)?.value ?? ''}), and --overwrite is false`,
    )
  const kept = known.flatMap((old) => {
    if (remove.has(old.name)) return []
    const newer = wanted.find(({ name }) => name === old.name)
    // A variable that is set loses its further copies.
    return newer ? (known.find(({ name }) => name === old.name) === old ? [newer] : []) : [old]
  })
  const env = [...kept, ...wanted.filter(({ name }) => !known.some((old) => old.name === name))]
  const { env: _, ...rest } = container
  return env.length > 0 ? { ...rest, env } : rest
}

/** For --from: returns one `valueFrom` variable for each key of the ConfigMap or Secret. */
async function importedVariables(context: CommandContext): Promise<EnvVar[]> {
  const { flags, factory } = context
  const from = flags.text('from')
  if (!from) return []
  const [type, name] = from.split('/') as [string, string?]
  const resource = await factory.mapper().byName(type)
  if (resource.kind !== 'ConfigMap' && resource.kind !== 'Secret')
    throw new CliError(`unsupported resource specified in --from`)
  const source = (await fetchTarget(context, {
    resource,
    namespace: factory.namespace(),
    name: name ?? '',
  })) as KubeObject & { data?: Record<string, string> }
  const keys = Object.keys(source.data ?? {})
    .filter((key) => flags.list('keys').length === 0 || flags.list('keys').includes(key))
    .sort()
  return keys.map((key) => {
    const reference = { name: source.metadata?.name ?? '', key }
    const variable = key.replace(/[^A-Za-z0-9]/g, '_').toUpperCase()
    if (variable !== key) context.streams.err(...labelled(`Warning: key ${key} transferred to ${variable}\n`))
    return {
      name: variable,
      valueFrom: resource.kind === 'ConfigMap' ? { configMapKeyRef: reference } : { secretKeyRef: reference },
    }
  })
}
