import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { posix, win32 } from 'node:path'
import { promisify } from 'node:util'

/** A live process on the user's computer. */
export interface HostProcess {
  readonly pid: number
  readonly parent: number
  /** Without its folder, and on Windows without `.exe`. */
  readonly name: string
  readonly commandLine: string
  /** The process group and the controlling terminal, which Windows does not have. */
  readonly group?: number
  readonly terminal?: string
}

interface WindowsProcess {
  readonly ProcessId: number
  readonly ParentProcessId: number
  readonly Name: string
  readonly CommandLine: string | null
}

const windowsQuery =
  '[Console]::OutputEncoding = [Text.Encoding]::UTF8; Get-CimInstance Win32_Process | Sort-Object CreationDate | ' +
  'Select-Object ProcessId, ParentProcessId, Name, CommandLine | ConvertTo-Json -Compress'

export async function processTable(platform: NodeJS.Platform = process.platform): Promise<HostProcess[]> {
  // Minimal Linux systems have no ps.
  if (platform === 'linux') return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? fromProc(name) : []))
  if (platform !== 'win32') return fromPs()
  const powershell = win32.join(
    process.env.SystemRoot ?? 'C:\\Windows',
    'System32/WindowsPowerShell/v1.0/powershell.exe',
  )
  return parseWindowsProcesses(await outputOf(powershell, ['-NoProfile', '-NonInteractive', '-Command', windowsQuery]))
}

/** Takes the processes oldest first. Windows keeps the ID of a parent that has ended, which a later process may reuse. */
export function parseWindowsProcesses(json: string): HostProcess[] {
  const older = new Set<number>()
  return (JSON.parse(json.trim()) as WindowsProcess[]).map(({ ProcessId, ParentProcessId, Name, CommandLine }) => {
    const parent = older.has(ParentProcessId) ? ParentProcessId : 0
    older.add(ProcessId)
    return { pid: ProcessId, parent, name: Name.replace(/\.exe$/i, ''), commandLine: CommandLine ?? '' }
  })
}

function fromProc(pid: string): HostProcess[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const [state, parent, group, , terminal] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    if (state === 'Z') return []
    const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')
    // The kernel's name knows a script from its interpreter, but is cut short, and some programs put a thread's name there.
    const short = stat.slice(stat.indexOf('(') + 1, stat.lastIndexOf(')'))
    const files = words.map((word) => posix.basename(word.split(' -')[0]!))
    const name = files.find((file) => file.startsWith(short)) ?? (files[0] || short)
    const commandLine = words.join(' ').trim()
    return [{ pid: Number(pid), parent: Number(parent), group: Number(group), terminal, name, commandLine }]
  } catch {
    // It has just ended.
    return []
  }
}

async function fromPs(): Promise<HostProcess[]> {
  const ps = (...columns: string[]): Promise<string> =>
    outputOf('/bin/ps', ['-A', '-ww', ...columns.flatMap((column) => ['-o', `${column}=`])])
  // Only the last column may hold spaces.
  const [table, commands] = await Promise.all([ps('pid', 'ppid', 'pgid', 'stat', 'tty', 'comm'), ps('pid', 'args')])
  const commandLines = new Map([...commands.matchAll(/^ *(\d+) +(.*)$/gm)].map(([, pid, line]) => [pid, line]))
  return [...table.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z ]\S* +(\S+) +(.*)$/gm)].map(
    ([, pid, parent, group, terminal, file]) => ({
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
      terminal,
      name: posix.basename(file!),
      commandLine: commandLines.get(pid) ?? '',
    }),
  )
}

async function outputOf(file: string, args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(file, args, { timeout: 10_000, maxBuffer: 2 ** 26, windowsHide: true })).stdout
}
