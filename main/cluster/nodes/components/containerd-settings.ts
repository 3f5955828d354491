import { parse } from 'smol-toml'
import { fieldSettings, notSimulated } from '../../../api/machinery/settings/settings.ts'
import { defaultCniPaths, type CniPaths } from '../../../node/runtime/cni-configuration.ts'
import { readConfigFile } from '../../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'

export interface RuntimeSettings {
  readonly cni: CniPaths
  readonly socketPath?: string
  readonly criDisabled: boolean
  readonly warnings: readonly string[]
}

const criPlugin = /^(?:cri|io\.containerd\.(?:grpc\.v1\.cri|cri\.v1\.(?:runtime|images)))$/

/** Throws if containerd would refuse its configuration. */
export function readContainerdSettings(files: FileSystem, path: string | undefined): RuntimeSettings {
  const config = path === undefined ? {} : parse(readConfigFile(files, path))
  const { disabled_plugins: disabled = [], ...others } = config
  if (!Array.isArray(disabled) || !disabled.every((name) => typeof name === 'string'))
    throw new Error('disabled_plugins must be an array of strings')
  const short = disabled.find((name) => name.split('.').length < 4)
  if (short !== undefined && Number(config.version) >= 2)
    throw new Error(`invalid disabled plugin URI "${short}" expect io.containerd.x.vx`)
  const settings = [...fieldSettings(others), ...disabled.map((value) => ({ name: 'disabled_plugins', value }))]
  const cni = (field: string): string | undefined => settings.find(({ name }) => name.endsWith(`.cni.${field}`))?.value
  return {
    cni: {
      confDir: cni('conf_dir') ?? defaultCniPaths.confDir,
      binDirs: (cni('bin_dirs') ?? cni('bin_dir'))?.split(',') ?? defaultCniPaths.binDirs,
    },
    socketPath: settings.find(({ name }) => name === 'grpc.address')?.value,
    criDisabled: disabled.some((name) => criPlugin.test(name)),
    warnings: notSimulated('containerd', settings),
  }
}
