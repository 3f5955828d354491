import { join } from 'node:path'
import type { Lab } from '../lifecycle/lab.ts'

/** Paths are absolute, because an assistant starts its servers without the PATH of the user's shell. */
export function assistantConfiguration({ options, ownKubeconfigPath }: Lab): string {
  const { APPIMAGE, APPDIR, ORRERY_HOME } = process.env
  // An AppImage is mounted at another path on each start.
  const appImage = APPDIR && process.execPath.startsWith(`${APPDIR}/`) ? APPIMAGE : undefined
  const env = {
    ...(process.versions.electron && !appImage && { ELECTRON_RUN_AS_NODE: '1' }),
    ...(ORRERY_HOME && { ORRERY_HOME: options.home }),
    // An ephemeral lab is not in the list of labs.
    ...(options.ephemeral && { KUBECONFIG: ownKubeconfigPath }),
  }
  const args = appImage ? ['mcp'] : [join(options.product, 'out', 'main', 'orrery.cjs'), 'mcp']
  return JSON.stringify({ mcpServers: { orrery: { command: appImage ?? process.execPath, args, env } } }, null, 2)
}
