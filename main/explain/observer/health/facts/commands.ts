import type { ShellCommand } from '../../../../../preload/contract/finding.ts'
import { folderOf, systemNamespace, type ObservedNode } from './cluster.ts'
import { containersOf, runningProcess, runtimeInstance, type Instance, type PlacedInstance } from './instances.ts'

export const onNode = (node: ObservedNode, ...words: string[]): ShellCommand => ({ node: node.spec.name, words })
export const kubectl = (...words: string[]): ShellCommand => ({ words: ['kubectl', '-n', systemNamespace, ...words] })
export const journalctl = (node: ObservedNode, unit: string): ShellCommand =>
  onNode(node, 'journalctl', '-u', unit, '-n', '20')

/** Prints the place where the instance gets its flags. */
export function flagsCommand({ node, unit, manifest, process, launch }: PlacedInstance, word: string): ShellCommand {
  if (manifest) return onNode(node, 'grep', word, `${folderOf(node)}/${manifest}`)
  if (unit) return onNode(node, 'systemctl', 'cat', unit)
  return launch?.context.ended
    ? onNode(node, launch.context.which(launch.context.argv[0]!) ?? process, '--help')
    : onNode(node, 'pgrep', '-af', process)
}

/** The kubelet's last log lines that contain a fixed word. */
export const kubeletLogAbout = (node: ObservedNode, word: string): ShellCommand => ({
  node: node.spec.name,
  script: `journalctl -u kubelet | grep ${word} | tail`,
})

/** The simplest command that prints the log now: kubectl needs the API and the kubelet, and crictl the runtime. */
export function logCommand(instance: Instance, canUseKubectl: boolean): ShellCommand | undefined {
  const { node, unit, podName, process } = instance
  if (node && unit) return journalctl(node, unit)
  const [container] = containersOf(instance)
  if (!node || !container) return undefined
  if (canUseKubectl) return kubectl('logs', podName!)
  if (!runningProcess(runtimeInstance(node))) return onNode(node, 'tail', container.log.path)
  // A crash loop replaces the container, so its ID is looked up where its name is unique.
  return container.config.name === process
    ? { node: node.spec.name, script: `crictl logs $(crictl ps -a -l -q --name ${process})` }
    : onNode(node, 'crictl', 'logs', container.id.slice(0, 13))
}
