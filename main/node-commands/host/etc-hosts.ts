import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Resolves a name through the process's /etc/hosts. Returns the name itself if it is not listed. */
export function resolveHost({ files }: Pick<ProcessContext, 'files'>, name: string): string {
  if (/^[\d.]+$|:/.test(name) || !files.exists('/etc/hosts')) return name
  const lines = files
    .readText('/etc/hosts')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
  return lines.find((words) => words.includes(name, 1))?.[0] ?? name
}
