import { configLines, ifReadable } from './config-file.ts'
import type { FileSystem } from './file-system.ts'

/** The sysctl configuration files, in the order they apply. A file in /etc overrides others with the same name. */
export function sysctlFiles(files: FileSystem): string[] {
  const byName = new Map<string, string>()
  for (const folder of ['/usr/lib/sysctl.d', '/run/sysctl.d', '/etc/sysctl.d'])
    for (const name of (files.isDirectory(folder) && ifReadable(() => files.list(folder))) || [])
      if (name.endsWith('.conf')) byName.set(name, `${folder}/${name}`)
  const paths = [...byName.keys()].sort().map((name) => byName.get(name)!)
  return [...paths, '/etc/sysctl.conf'].filter((path) => ifReadable(() => files.exists(path)))
}

/** What those files set, by the parameter's name in dot notation. */
export function configuredSysctls(files: FileSystem): Map<string, string> {
  const lines = sysctlFiles(files).flatMap((path) => ifReadable(() => configLines(files, path)) ?? [])
  return new Map(
    lines.flatMap((line) => {
      const [, name, value = ''] = /^\s*-?([\w./-]+)\s*=(.{0,200})$/.exec(line) ?? []
      return name ? [[name.replaceAll('/', '.'), value.trim()] as const] : []
    }),
  )
}
