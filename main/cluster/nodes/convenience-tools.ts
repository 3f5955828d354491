/** The programs that a lab's nodes have, and that the machines of the real exams lack. */
import type { Host } from '../../node-commands/host/host.ts'
import { at } from '../../node-commands/installed-tools.ts'
import { FileInode, type DirectoryInode } from '../../node/runtime/files/inode.ts'
import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'

const companions = ['kubectx', 'kubens', 'kustomize'] as const
const help = 'orrery-help'

export function conveniencePrograms(host: () => Host): (readonly [string, Program])[] {
  const companion = (name: (typeof companions)[number]): Program =>
    lazyProgram(async () =>
      (await import('../../node-commands/clients/kubectl-companions.ts')).kubectlCompanion(name, host()),
    )
  return [
    ...companions.map((name) => [name, companion(name)] as const),
    ['code', lazyProgram(async () => (await import('../../node-commands/editor/code.ts')).codeProgram(host()))],
    [help, lazyProgram(async () => (await import('./help-keys.ts')).helpWithKeys)],
  ]
}

export function installConveniences(root: DirectoryInode, { exam, spec }: ClusterOptions): void {
  if (exam) return
  const install = (folder: string, program: string): void => {
    if (!at(root, `${folder}/${program}`)) root.plant(`${folder}/${program}`, new FileInode('', { program }))
  }
  install('usr/libexec', help)
  install('usr/bin', 'code')
  if (!spec.empty) for (const name of companions) install('usr/bin', name)
}
