import type { NodeLogs } from '../../../node/kubelet/server/node-logs.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'

/** The machine's /var/log, as the kubelet's /logs endpoint serves it. */
export function nodeLogs(files: FileSystem): NodeLogs {
  const at = (path: string): string => `/var/log${path}`.replace(/\/$/, '')
  return {
    list: (path) =>
      files.find(at(path))?.kind === 'directory'
        ? files
            .list(at(path))
            .map((name) => (files.find(`${at(path)}/${name}`)?.kind === 'directory' ? `${name}/` : name))
        : undefined,
    read: (path) => (files.find(at(path))?.kind === 'file' ? files.read(at(path)) : undefined),
  }
}
