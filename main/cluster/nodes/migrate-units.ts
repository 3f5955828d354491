import { kubeletDropInPath } from '../../node/kubelet/config/paths.ts'
import type { RuntimeIdentityName } from '../../node/runtime/identity.ts'
import { adminFolder, unitFolders } from '../../node/systemd/unit-file/unit-files.ts'
import type { MigrationEditor } from './migration-editor.ts'
import { kubeletUnit } from './node-files.ts'
import { runtimeFiles } from './runtime-units.ts'

/** With its continuation lines. */
const directive = /^[ \t]*\w+[ \t]*=(?:.*\\\r?\n)*.*/gm
/** Directives that cannot keep a service from running. */
const harmless =
  /^(?:Description|Documentation|After|Wants|WantedBy|Delegate|OOMScoreAdjust|Limit\w+|TasksMax|\w+Accounting|ExecReload|RestartSec)=|^Environment=(?!.*(?:KUBELET|CRIO)_)/s

const commentOut = (line: string): string =>
  harmless.test(line) ? line : line.replace(/^(?=.)/gm, '# Ignored before Orrery 0.5: ')
const effectOf = (text: string): string => String(text.match(directive)?.filter((line) => !harmless.test(line)))

/** Of the preinstalled services' unit files, Orrery 0.4 read only three directives of kubeadm's drop-in. */
export function migrateUnits(editor: MigrationEditor, runtime: RuntimeIdentityName): void {
  const shipped: Record<string, string> = {
    ...runtimeFiles[runtime],
    'usr/lib/systemd/system/kubelet.service': kubeletUnit,
  }
  const units = Object.keys(shipped).flatMap((path) => /[^/]+\.service$/.exec(path)?.[0] ?? [])
  const paths = [...units, 'kube-network-policies.service'].flatMap((unit) =>
    unitFolders.map((folder) => `${folder}/${unit}`),
  )
  for (const path of paths) {
    const original = shipped[path.slice(1)]
    if (original === undefined) editor.setAside(path)
    else editor.edit(path, (text) => (effectOf(text) === effectOf(original) ? text : original))
  }
  for (const path of [...paths, `${adminFolder}/service`].flatMap((unit) => editor.pathsIn(`${unit}.d`))) {
    if (path === kubeletDropInPath) editor.edit(path, asFormerlyRead)
    // Even if empty, it would hide kubeadm's.
    else if (path.endsWith('/kubelet.service.d/10-kubeadm.conf')) editor.setAside(path)
    else if (path.endsWith('.conf')) editor.edit(path, (text) => text.replace(directive, commentOut))
  }
}

/** The last command counted, every variable was split into words, and every environment file was optional. */
function asFormerlyRead(text: string): string {
  let isReset = false
  return text.replace(directive, (line) => {
    if (line.startsWith('Environment=')) return line.replace(/^Environment=([^"']* -[^"']*)$/, 'Environment="$1"')
    if (line.startsWith('EnvironmentFile=')) return line.replace('=/', '=-/')
    if (!line.startsWith('ExecStart=')) return commentOut(line)
    const wasReset = isReset
    isReset = line.trim() === 'ExecStart='
    return (wasReset || isReset ? '' : 'ExecStart=\n') + line.replace(/ \$\{(\w+)\}(?!\S)/g, ' $$$1')
  })
}
