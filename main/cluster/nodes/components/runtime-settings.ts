import { parse as parseToml, TomlError } from 'smol-toml'
import { parseFlags } from '../../../api/machinery/flags/parse.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { Invocation } from './invocation.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { fieldSettings, notSimulated, type Setting } from '../../../api/machinery/settings/settings.ts'
import { defaultCniPaths } from '../../../node/runtime/cni-configuration.ts'
import { containerdConfigPath } from '../../../node/runtime/containerd-config.ts'
import { ifReadable, readConfigFile } from '../../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { readContainerdSettings, type RuntimeSettings } from './containerd-settings.ts'
import { because } from '../../../kernel/failure-cause.ts'

type Command = Pick<Invocation, 'argv' | 'cwd' | 'files'>

/** Throws, naming the file, if the runtime would refuse its configuration. */
export function readRuntimeSettings(runtime: string, invocation: Command): RuntimeSettings {
  const { files } = invocation
  if (runtime === 'containerd') return readContainerdCommand(invocation)
  if (runtime === 'cri-o') return readCrioSettings(files)
  const settings = readFields(files, 'JSON', '/etc/docker/daemon.json')
  return { cni: defaultCniPaths, criDisabled: false, warnings: notSimulated('docker', settings) }
}

const containerdFlags = [
  { name: 'config', short: 'c', type: 'string' },
  { name: 'address', short: 'a', type: 'string' },
  { name: 'log-level', short: 'l', type: 'string' },
  { name: 'root', type: 'string' },
  { name: 'state', type: 'string' },
] as const

function readContainerdCommand({ argv, cwd, files }: Command): RuntimeSettings {
  // Go's flag package also takes a long name after one dash.
  const words = argv.slice(1).map((word) => word.replace(/^-(?=\w\w)/, '--'))
  const flags = parseFlags(containerdFlags, words, {}).values.typed.map(({ flag, value }) => ({
    name: `--${flag.name}`,
    value,
  }))
  const flag = (name: string): string | undefined => flags.findLast((each) => each.name === name)?.value
  const path = absolutePath(cwd, flag('--config') ?? containerdConfigPath)
  const exists = files.exists(path)
  if (!exists && flag('--config'))
    throw because(new Error(`open ${path}: no such file or directory`), { reason: 'missing-file', path })
  const settings = loading('TOML', path, () => readContainerdSettings(files, exists ? path : undefined))
  const socket = flag('--address') || settings.socketPath
  return {
    ...settings,
    socketPath: socket && absolutePath(cwd, socket),
    warnings: [...notSimulated('containerd', flags), ...settings.warnings],
  }
}

function readCrioSettings(files: FileSystem): RuntimeSettings {
  const withDropIns = (path: string): string[] => [
    path,
    ...(ifReadable(() => files.list(`${path}.d`)) ?? []).map((name) => `${path}.d/${name}`).sort(),
  ]
  const paths = [
    ...withDropIns('/etc/crio/crio.conf'),
    ...withDropIns('/etc/containers/registries.conf').filter((path) => path.endsWith('.conf')),
  ]
  const all = [
    ...paths.flatMap((path) => readFields(files, 'TOML', path)),
    ...readFields(files, 'JSON', '/etc/crio/policy.json', 'policy'),
  ]
  const last = new Map(all.map((setting) => [setting.name, setting]))
  return {
    cni: {
      confDir: last.get('crio.network.network_dir')?.value ?? defaultCniPaths.confDir,
      binDirs: last.get('crio.network.plugin_dirs')?.value.split(',') ?? defaultCniPaths.binDirs,
    },
    criDisabled: false,
    warnings: notSimulated('cri-o', [...last.values()]),
  }
}

function readFields(files: FileSystem, format: 'TOML' | 'JSON', path: string, prefix = ''): Setting[] {
  if (files.find(path)?.kind !== 'file') return []
  return loading(format, path, () => {
    const text = readConfigFile(files, path)
    const config: unknown = format === 'TOML' ? parseToml(text) : JSON.parse(text.trim() || '{}')
    if (!isObject(config)) throw new Error('expected an object')
    return fieldSettings(config, prefix)
  })
}

function loading<T>(format: string, path: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    const line = cause instanceof TomlError ? cause.line : undefined
    throw because(new Error(`failed to load ${format}: ${path}`, { cause }), { reason: 'invalid-file', path, line })
  }
}
