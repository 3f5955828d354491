import { join } from 'node:path'
import type { AssistantConfiguration } from '../../../preload/contract/assistant.ts'
import type { Lab } from '../lifecycle/lab.ts'

/** Paths are absolute, because an assistant starts its servers without the PATH of the user's shell. */
export function assistantConfiguration(
  { options, ownKubeconfigPath }: Lab,
  host: NodeJS.Process = process,
): AssistantConfiguration {
  const { APPIMAGE, APPDIR, ORRERY_HOME } = host.env
  // An AppImage is mounted at another path on each start.
  const appImage = APPDIR && host.execPath.startsWith(`${APPDIR}/`) ? APPIMAGE : undefined
  const env = {
    // An AppImage must start as the app, and would inherit the variable from VS Code.
    ...(host.versions.electron && { ELECTRON_RUN_AS_NODE: appImage ? '' : '1' }),
    ...(ORRERY_HOME && { ORRERY_HOME: options.home }),
    // An ephemeral lab is not in the list of labs.
    ...(options.ephemeral && { KUBECONFIG: ownKubeconfigPath }),
  }
  const args = appImage ? ['mcp'] : [join(options.product, 'out', 'main', 'orrery.cjs'), 'mcp']
  const orrery = { command: appImage ?? host.execPath, args, env }
  const text = JSON.stringify({ mcpServers: { orrery } }, null, 2)
  const forVsCode = JSON.stringify({ servers: { orrery: { type: 'stdio', ...orrery } } }, null, 2)
  return {
    clients: [
      { name: 'Claude Code', file: '.mcp.json', text },
      { name: 'Claude Desktop', file: 'claude_desktop_config.json', text },
      { name: 'Cursor', file: '~/.cursor/mcp.json', text },
      { name: 'VS Code', file: '.vscode/mcp.json', text: forVsCode },
      { name: 'Another client', text },
    ],
    isTranslocated: host.execPath.includes('/AppTranslocation/'),
  }
}
