import { defaultCniPaths } from '../../node/runtime/cni-configuration.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { containerdConfigPath } from '../../node/runtime/containerd-config.ts'
import { runtimeIdentities, type RuntimeIdentityName } from '../../node/runtime/identity.ts'
import type { RuntimeSettings } from './components/containerd-settings.ts'
import { readRuntimeSettings } from './components/runtime-settings.ts'
import type { MigrationEditor } from './migration-editor.ts'

/** In Orrery 0.4, containerd had its default socket, and a bridge network followed the node's pod CIDR. */
export function migrateRuntime(editor: MigrationEditor, files: FileSystem, runtime: RuntimeIdentityName): void {
  const { socketPath, cni } = settingsOf(files, runtime) ?? {}
  // TOML has several ways to write the key, so this looks for the value.
  if (socketPath)
    editor.edit(containerdConfigPath, (text) =>
      text.replace(/(\baddress["']? *= *["'])([^"']+)/g, (setting, start: string, value: string) =>
        socketPath.endsWith(value) ? start + runtimeIdentities.containerd.socketPath : setting,
      ),
    )
  // Unlike a bridge, ptp still follows the node's pod CIDR and needs no routes.
  const folder = cni?.confDir ?? defaultCniPaths.confDir
  for (const path of editor.pathsIn(folder).filter((each) => /\.(?:conf|conflist|json)$/.test(each)))
    editor.edit(path, (text) =>
      text.includes('"host-local"') ? text.replace(/("type"\s*:\s*)"bridge"/g, '$1"ptp"') : text,
    )
}

function settingsOf(files: FileSystem, runtime: RuntimeIdentityName): RuntimeSettings | undefined {
  try {
    return readRuntimeSettings(runtime, { argv: [runtime], cwd: '/', files })
  } catch {
    // It already stopped the runtime, perhaps as a lesson's fault.
    return undefined
  }
}
