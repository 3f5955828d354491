/** A refusal's data as two labels. Its cause is the judge's to word. */
import type { Elsewhere, Holder, Ownership, Refusal } from '../../api/machinery/refusal.ts'

/** A box's first and second line. */
export type BoxLabel = readonly [title: string, note: string]

export interface Disagreement {
  /** As the call's error has it. */
  readonly error: string
  readonly process: BoxLabel
  readonly obstacle: BoxLabel
}

export const userText = (uid: number): string => (uid === 0 ? 'root' : `user ${uid}`)
export const modeText = (mode: number): string => (mode & 0o7777).toString(8).padStart(4, '0')
const lastName = (path = ''): string => path.split('/').findLast(Boolean) ?? '/'

const ownership = ({ path, uid, gid, mode }: Ownership): BoxLabel => [
  `Owner ${uid}:${gid}, mode ${modeText(mode)}`,
  path,
]

function holding({ program = 'A process', container, pod }: Holder): BoxLabel {
  return [`${program} has it`, pod ? `in Pod ${pod.name}` : container ? `in container ${container}` : 'on the node']
}

/** A file in a volume may be the container's own, at another path. One outside the volumes is another container's. */
function elsewhereLabel({ container, path, mountPath }: Elsewhere): BoxLabel {
  return mountPath === undefined
    ? ['In another container', `${container} wrote it`]
    : ['In another place', `${path} of ${container}`]
}

/** `source` names the volume that the path is in. */
export function disagreementOf({ reason, program, user, path, mount, lacks }: Refusal, source?: string): Disagreement {
  const who = user ? `${program} as ${user.uid ? `${user.uid}:${user.gid}` : 'root'}` : program
  const lacking = lacks && user?.uid === 0 ? `lacks ${lacks}` : undefined
  const pair = (error: string, wish: string, obstacle: BoxLabel): Disagreement => ({
    error,
    process: [who, wish],
    obstacle,
  })
  const place = source ?? mount?.path ?? 'Root file system'
  switch (reason.type) {
    case 'mode':
      return pair('permission denied', lacking ?? `needs to ${reason.access}`, ownership(reason.file))
    case 'owner': {
      const wish = reason.change === 'entry' ? 'removes it' : `changes its ${reason.change}`
      return pair('operation not permitted', lacking ?? wish, ownership(reason.file))
    }
    case 'read-only':
      return pair('read-only file system', reason.changesAttributes ? 'changes its attributes' : 'needs to write', [
        place,
        'read-only',
      ])
    case 'missing': {
      const { nearest, elsewhere, directory, isHidden } = reason
      const absent: BoxLabel = elsewhere ? elsewhereLabel(elsewhere) : ['Not there', directory ? `in ${directory}` : '']
      const obstacle: BoxLabel = nearest ? [lastName(nearest), 'is there instead'] : absent
      return pair('no such file', `looks for ${lastName(path)}`, isHidden ? [lastName(path), 'hidden'] : obstacle)
    }
    case 'wrong-type':
      return reason.isDirectory
        ? pair('is a directory', 'needs a file', ['A directory', source ?? ''])
        : pair('not a directory', 'needs a directory', ['A file', source ?? ''])
    case 'mount-point':
      return pair('resource busy', 'removes or replaces it', [place, 'is mounted there'])
    case 'full':
      return pair('no space left', 'needs to write', [place, 'full'])
    case 'interpreter':
      return pair('cannot execute', 'runs it', [
        reason.interpreter === undefined ? 'No #! line' : `#!${reason.interpreter.replaceAll('\r', '␍')}`,
        reason.hasBom ? 'starts with a byte order mark' : 'its first line',
      ])
    case 'capability':
      return pair('operation not permitted', `needs ${reason.capability ?? 'root'}`, [
        'The container',
        reason.capability ? `lacks ${reason.capability}` : 'does not run as root',
      ])
    case 'port':
      return pair('address in use', `needs port ${reason.port}`, holding(reason.holder))
    case 'lock':
      return pair('locked', 'needs the lock', holding(reason.holder))
    case 'data-layout':
      return pair('wrong data directory', `uses ${reason.expected}`, [
        reason.hasData ? 'The data' : place,
        `is at ${path}`,
      ])
  }
}

/** A path, or else the port or the capability. */
export function subjectOf({ reason, path }: Refusal): string {
  if (reason.type === 'port') return `port ${reason.port}`
  return path ?? (reason.type === 'capability' ? (reason.capability ?? 'root') : '')
}

/** Equal for the repeats of a refusal. */
export const refusalKey = (refusal: Refusal): string =>
  `${refusal.reason.type} ${refusal.program} ${subjectOf(refusal)}`
