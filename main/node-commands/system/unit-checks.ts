import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { fullName, namesUnit } from '../../node/systemd/options.ts'
import type { Systemd, UnitDeclaration } from '../../node/systemd/systemd.ts'
import { kubeletDropInPath } from '../../node/kubelet/config/paths.ts'

const manual = 'differences.md#node-tools'
const unitFolders = ['/etc/systemd/system', '/run/systemd/system', '/usr/lib/systemd/system']

/** Units that a Debian server has. */
const debianUnits =
  /^(?:(?:sshd?|cron|dbus|apparmor|networking|nftables|systemd-[\w-]+)\.service|[\w@.-]+\.(?:target|slice))$/

/** Descriptions, ordering, and limits of a process that the simulation does not run. */
const withoutEffect =
  /^(?:Description|Documentation|After|Before|Wants|WantedBy|Type|Delegate|KillMode|OOMScoreAdjust|Limit[A-Z]+|TasksMax|(?:CPU|Memory)Accounting|StartLimit\w+|Timeout\w+|ExecReload)=/

/** Refuses a unit that exists on a real node, or that the user has written, but that systemd does not run here. */
export function requireSimulatedUnit(files: FileSystem, systemd: Systemd, pattern: string): void {
  if (pattern.includes('*') || systemd.names().some((name) => namesUnit(pattern, name))) return
  const unit = fullName(pattern)
  if (/^(?:docker|podman)\.(?:service|socket)$/.test(unit) && !systemd.names().includes(unit.split('.')[0]!))
    throw new NotSimulatedError(`the unit ${unit}`, 'docker and podman work without a daemon or its settings', {
      manual,
    })
  if (debianUnits.test(unit) || unitFolders.some((folder) => files.exists(`${folder}/${unit}`)))
    throw new NotSimulatedError(`the unit ${unit}`, 'only the units that "systemctl list-unit-files" shows run', {
      manual,
    })
}

/** Whether a line of the package's own unit file says what the simulated service does. */
function isAsShipped({ command, restartMs }: UnitDeclaration, line: string): boolean {
  const binary = command.split(' ')[0]
  return (
    /^Restart=(?:always|on-failure)$|^ExecStartPre=-\/sbin\/modprobe overlay$|^EnvironmentFile=-\/etc\/default\/crio$/.test(
      line,
    ) ||
    [`RestartSec=${restartMs / 1_000}`, `ExecStart=${command}`, `ExecStart=${binary}`].includes(line) ||
    line.startsWith(`ExecStart=${binary} $CRIO_`)
  )
}

/** Notes each directive in a unit's files that does not change the simulated service. */
export function noteIgnoredDirectives(context: ProcessContext, files: FileSystem, declaration: UnitDeclaration): void {
  const unit = fullName(declaration.name)
  const paths = unitFolders.flatMap((folder) => {
    const dropIns = `${folder}/${unit}.d`
    const names = files.find(dropIns)?.kind === 'directory' ? files.list(dropIns) : []
    return [`${folder}/${unit}`, ...names.filter((name) => name.endsWith('.conf')).map((name) => `${dropIns}/${name}`)]
  })
  for (const path of paths.filter((each) => files.find(each)?.kind === 'file'))
    for (const line of files.readText(path).match(/^\w+=.*\S|^\w+=/gm) ?? []) {
      const name = line.split('=')[0]!
      const isRead = /^(?:ExecStart|Environment|EnvironmentFile)$/.test(name) && unit === 'kubelet.service'
      if (withoutEffect.test(line) || (isRead && path === kubeletDropInPath)) continue
      // The drop-in replaces the kubelet's own ExecStart.
      if (path === declaration.path && isRead && name === 'ExecStart') continue
      if (path === declaration.path && isAsShipped(declaration, line)) continue
      const instead = isRead ? `it is ignored; the kubelet reads it from ${kubeletDropInPath}` : 'it is ignored'
      context.notSimulated(`${name}= in ${path}`, instead, { manual })
    }
}
