import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { pathsOf } from '../../host-paths.ts'
import type { Environment } from '../../streams.ts'
import { accessOf } from './access.ts'
import {
  canonicalConfig,
  entriesOf,
  fieldsOf,
  mergeConfigs,
  sections,
  withEntry,
  withoutEntry,
  type ConfigFile,
  type KubeConfig,
  type Section,
  type ServerAccess,
} from './kubeconfig.ts'
import { configPaths, loadConfigs, withFileNames, type ConfigFiles } from './load.ts'

/** The merged view of the kubeconfig files that the flags and the environment select. */
export interface ConfigStore {
  access(flags: FlagValues): ServerAccess
  /** Returns the merged kubeconfig. With `absolute`, file paths are resolved against the folder of their kubeconfig. */
  config(flags: FlagValues, absolute?: boolean): KubeConfig
  /** The file that new entries are written to. */
  configPath(flags: FlagValues): string
  /** Changes the merged kubeconfig. Each entry is written back to the file that it came from. */
  changeConfig(flags: FlagValues, change: (config: KubeConfig) => KubeConfig): void
}

export function configStore(environment: Environment, files: ConfigFiles): ConfigStore {
  const resolved = (loaded: readonly ConfigFile[]): KubeConfig =>
    mergeConfigs(
      loaded.map(({ path, config }) => ({
        path,
        config: withFileNames(config, (name) => files.resolve(files.folderOf(path), name)),
      })),
    )
  const configPath = (flags: FlagValues): string => {
    const paths = configPaths(flags, environment, files)
    return paths.find((path) => files.exists(path)) ?? paths.at(-1)!
  }
  /** Like clientcmd, store a path as relative if it is inside the kubeconfig's folder. */
  const shortened = (config: KubeConfig, path: string): KubeConfig => {
    const folder = files.folderOf(path)
    return withFileNames(config, (name) => {
      if (name !== files.resolve(folder, name) || !pathsOf(environment).contains(folder, name)) return name
      return name.slice(folder.length).replace(/^[/\\]/, '')
    })
  }
  return {
    access(flags) {
      const loaded = loadConfigs(flags, environment, files)
      return { ...accessOf(resolved(loaded), flags, environment, files), files: loaded.map(({ path }) => path) }
    },
    config: (flags, absolute) => (absolute ? resolved : mergeConfigs)(loadConfigs(flags, environment, files, false)),
    configPath,
    changeConfig(flags, change) {
      const loaded = loadConfigs(flags, environment, files, false)
      const before = mergeConfigs(loaded)
      const after = change(before)
      const changed = new Map<string, KubeConfig>()
      const edit = (
        isOrigin: (config: KubeConfig) => unknown,
        how: (config: KubeConfig, path: string) => KubeConfig,
      ): void => {
        const path = loaded.find(({ config }) => isOrigin(config))?.path ?? configPath(flags)
        changed.set(path, how(changed.get(path) ?? loaded.find((file) => file.path === path)?.config ?? {}, path))
      }
      const current = after['current-context'] ?? ''
      if (current !== before['current-context'])
        edit(
          (config) => current === '' && config['current-context'],
          (config) => ({ ...config, 'current-context': current }),
        )
      for (const section of Object.keys(sections) as Section[]) {
        for (const name of new Set(
          [...entriesOf(before, section), ...entriesOf(after, section)].map((entry) => entry.name),
        )) {
          const fields = fieldsOf(after, section, name)
          if (jsonEqual(fields ?? null, fieldsOf(before, section, name) ?? null)) continue
          edit(
            (config) => fieldsOf(config, section, name),
            (config, path) => {
              const rest = withoutEntry(config, section, name)
              if (!fields) return rest
              const stored = fieldsOf(shortened(withEntry({}, section, name, fields), path), section, name)!
              // Keep the plugin's path unshortened, because a bare name would be looked up on the PATH.
              return withEntry(rest, section, name, { ...stored, exec: fields.exec })
            },
          )
        }
      }
      for (const [path, config] of changed) files.replace(path, formatYaml(canonicalConfig(config)))
    },
  }
}
