import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { fieldSettings } from '../../../api/machinery/settings/settings.ts'
import { etcdFlags, readEtcdCommandLine } from './flag-names.ts'
import { readConfigFile } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** etcd's settings: those of --config-file alone, or else its flags and variables. */
export function etcdCommandLine(context: ProcessContext, version?: string): CommandLine {
  const line = readEtcdCommandLine(context.argv, context.env, version)
  const path = line.text('config-file')
  if (!path) return line
  if (!context.files.exists(context.path(path))) throw new Error(`open ${path}: no such file or directory`)
  const config = parseYaml(readConfigFile(context.files, context.path(path)), 'last wins') ?? {}
  if (!isObject(config)) throw new Error(`error unmarshaling JSON: ${path} is not a mapping`)
  const flags = fieldSettings(config).flatMap(({ name, value }) => {
    const flag = etcdFlags.get(name.replace('client-transport-security.', '').replace('transport-security.', ''))
    // As in etcd, unknown keys are ignored and a duration is in nanoseconds.
    return flag ? `--${flag.name}=${value}${flag.type === 'duration' && /^\d+$/.test(value) ? 'ns' : ''}` : []
  })
  return readEtcdCommandLine(['etcd', '--advertise-client-urls=http://localhost:2379', ...flags], new Map())
}

/** The same settings as a command line, including the program's name. */
export function etcdArguments(line: CommandLine): string[] {
  return [
    'etcd',
    ...[...etcdFlags.keys()].filter((name) => line.has(name)).map((name) => `--${name}=${line.text(name)}`),
  ]
}
