import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { Environment } from '../../streams.ts'
import { CliError } from '../cli-error.ts'
import { fileLines } from '../file-text.ts'
import { entriesOf, sections, type ConfigFile, type KubeConfig, type Section } from './kubeconfig.ts'
import { withMistake } from '../mistake.ts'

/** The file and path operations needed to read and write kubeconfig files, on the host or on a simulated node. */
export interface ConfigFiles {
  /** The separator of the paths in KUBECONFIG. Defaults to a colon. */
  readonly delimiter?: string
  exists(path: string): boolean
  /** Throws if the file does not exist. */
  read(path: string): Uint8Array
  /** Replaces the whole file, with owner-only permissions, and creates its parent folders. */
  replace(path: string, text: string): void
  /** Resolves `path` against `folder`. */
  resolve(folder: string, path: string): string
  folderOf(path: string): string
}

type PathFlags = Pick<FlagValues, 'text'>
type PathEnvironment = Pick<Environment, 'variables' | 'homeFolder' | 'workingFolder' | 'pace'>

/** Returns the kubeconfig paths from --kubeconfig or KUBECONFIG, or the default path. */
export function configPaths(flags: PathFlags, environment: PathEnvironment, files: ConfigFiles): string[] {
  const explicit = flags.text('kubeconfig')
  if (explicit) return [files.resolve(environment.workingFolder, explicit)]
  const listed = environment.variables.KUBECONFIG
  if (listed)
    return listed
      .split(files.delimiter ?? ':')
      .filter((path) => path !== '')
      .map((path) => files.resolve(environment.workingFolder, path))
  return [files.resolve(environment.homeFolder, '.kube/config')]
}

/** Loads the kubeconfig files, skipping missing ones. A file given with --kubeconfig must exist. */
export function loadConfigs(
  flags: PathFlags,
  environment: PathEnvironment,
  files: ConfigFiles,
  mustExist = true,
): ConfigFile[] {
  const explicit = flags.text('kubeconfig')
  if (mustExist && explicit && !files.exists(configPaths(flags, environment, files)[0]!))
    throw withMistake(new CliError(`stat ${explicit}: no such file or directory`), {
      reason: 'missing-file',
      path: explicit,
    })
  return configPaths(flags, environment, files)
    .filter((path) => files.exists(path))
    .map((path) => {
      try {
        const text = fileLines(files.read(path), path)
        return { path, config: checked(parseYaml(text, 'last wins', environment.pace !== undefined) ?? {}) }
      } catch (error) {
        if (error instanceof CliError) throw error
        throw new CliError(
          `error loading config file "${path}": ${(error as Error).message.replace('error converting YAML to JSON: ', '')}`,
        )
      }
    })
}

const sectionNames = Object.keys(sections) as Section[]

/** Rejects a file that is not a kubeconfig, so that `kubectl config` never overwrites an unrelated file. */
function checked(value: unknown): KubeConfig {
  if (!isObject(value)) throw new Error("couldn't get version/kind; the file is not a YAML or JSON mapping")
  const config = value as KubeConfig
  const { kind = 'Config', apiVersion = 'v1' } = config
  if (kind !== 'Config' || apiVersion !== 'v1')
    throw new Error(
      `no kind ${quote(String(kind))} is registered for version ${quote(String(apiVersion))} in scheme "pkg/runtime/scheme.go:110"`,
    )
  for (const section of sectionNames) {
    const entries: unknown = config[section] ?? []
    if (!Array.isArray(entries) || !entries.every(isObject)) throw new Error(`${section} must be a list of mappings`)
    const names = new Set<unknown>()
    for (const entry of entries) {
      if (names.has(entry.name)) throw new Error(`duplicate name ${quote(String(entry.name))} in list of ${section}`)
      names.add(entry.name)
      entry[sections[section]] ??= {}
    }
  }
  return config
}

/** Returns a copy with `change` applied to every file path in the kubeconfig. */
export function withFileNames(config: KubeConfig, change: (path: string) => string): KubeConfig {
  const changed = (given: object): object => {
    const fields: Record<string, unknown> = { ...given }
    for (const key of ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'])
      if (typeof fields[key] === 'string' && fields[key] !== '') fields[key] = change(fields[key])
    const { exec } = fields
    if (isObject(exec) && typeof exec.command === 'string' && /[/\\]/.test(exec.command))
      fields.exec = { ...exec, command: change(exec.command) }
    return fields
  }
  const lists = sectionNames.map((section) => [
    section,
    entriesOf(config, section).map((entry) => ({
      ...entry,
      [sections[section]]: changed(entry[sections[section]] as object),
    })),
  ])
  return { ...config, ...(Object.fromEntries(lists) as KubeConfig) }
}
