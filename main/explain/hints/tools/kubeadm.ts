import { defaultRelease } from '../../../api/machinery/releases.ts'
import { commandTree } from '../../../node-commands/kubeadm/command-tree.ts'
import { code, state, type Advice } from '../base/advice.ts'
import { controlPlaneOf, isOnControlPlane, type Scene } from '../base/scene.ts'
import { read, type CommandNode } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { syntaxAdvice } from '../syntax/unchecked.ts'

let tree: CommandNode | undefined

export function kubeadmAdvice(scene: Scene): Advice | undefined {
  const { argv, machine, files } = scene
  const reading = read((tree ??= commandTree(defaultRelease)), argv)
  const wrong = syntaxAdvice(reading)
  if (wrong || isOnControlPlane(scene) || files.kindOf('/etc/kubernetes/admin.conf')) return wrong
  if (reading.name === 'kubeadm upgrade apply')
    return state(prose`${code(machine)} is a worker node. Upgrade it with ${code('kubeadm upgrade node')}`, [
      'kubeadm',
      'upgrade',
      'node',
    ])
  if (!/^kubeadm (?:token (?:create|list)|certs|upgrade plan)/.test(reading.name)) return undefined
  const home = controlPlaneOf(scene)
  return {
    ...state(
      prose`${code(reading.name)} does not work on a worker node such as ${code(machine)}. Run it on ${code(home)}`,
      argv,
    ),
    machine: home,
  }
}
