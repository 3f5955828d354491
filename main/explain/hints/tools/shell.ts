/** Mistakes that the shell reports before any tool runs, and missing files. */
import type { Redirection } from 'unbash'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { builtinInterfaces } from '../../../programs/shell/builtins/builtin-interfaces.ts'
import { code, didYouMean, only, state, syntax, type Advice } from '../base/advice.ts'
import { misplacedFile } from '../base/missing-file.ts'
import type { Scene } from '../base/scene.ts'
import { kubectlTree } from '../kubectl/run.ts'
import { subcommandOf } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { displacedKubectl } from '../kubectl/kubectl.ts'

const clusterTools = ['kubectl', 'helm', 'kubeadm', 'crictl', 'etcdctl', 'systemctl']

/** Finds a placeholder such as `<pod-name>`, copied from a manual, which the shell reads as two redirections. */
export function placeholderAdvice(redirects: readonly Redirection[], line: string): Advice | undefined {
  const found = redirects.map(({ pos }) => /^<[\w-]+>/.exec(line.slice(pos))?.[0]).find(Boolean)
  return found
    ? syntax(prose`${code(found)} is a placeholder. Replace it with a real name, without the angle brackets`)
    : undefined
}

export function unknownProgram(scene: Scene): Advice | Promise<Advice> | undefined {
  const { argv, env, files, machine } = scene
  const [name = '', next = ''] = argv
  if (name.includes('/')) return misplacedFile(scene, name)
  const programs = (env.get('PATH') ?? '').split(':').flatMap((folder) => files.list(folder))
  const problem = prose`There is no command ${code(name)}`
  if (/^[$%>]$/.test(name) && next)
    return syntax(
      prose`${code(name)} is the prompt from the page that you copied, not part of the command. Leave it out`,
      argv.slice(1),
    )
  if (next === '=')
    return syntax(
      prose`The shell took ${code(name)} as a command. To set a variable, remove the spaces around ${code('=')}`,
    )
  if (clusterTools.includes(name))
    return state(
      prose`${code(name)} is not installed on ${code(machine)}, or it is not in the ${code('PATH')}. Install it, or check the ${code('PATH')}`,
    )
  const later = argv.findIndex((word) => clusterTools.includes(word))
  if (later > 0) {
    const advice = syntax(prose`The words are in the wrong order. Start the command with ${code(argv[later] ?? '')}`, [
      argv[later] ?? '',
      ...argv.toSpliced(later, 1),
    ])
    // With only one word in front, it may be that word which is out of place.
    return argv[later] === 'kubectl'
      ? displacedKubectl(scene, advice)
      : { ...advice, argv: later > 1 ? advice.argv : undefined }
  }
  const tool = clusterTools.find((each) => name.startsWith(each) && name.length > each.length + 1)
  if (tool)
    return syntax(prose`${problem}. Put a space after ${code(tool)}`, [tool, name.slice(tool.length), ...argv.slice(1)])
  if (name + next === 'kubectl')
    return syntax(prose`${problem}. Write ${code('kubectl')} as one word`, ['kubectl', ...argv.slice(2)])
  const isKubectlNext = subcommandOf(kubectlTree, next) !== undefined
  const isShortened = isKubectlNext && /^k(?:c|b|k|ube|ctl)?$/i.test(name)
  const near = nearestNames(name, [...programs, ...builtinInterfaces.bash.keys()])
  if (isShortened || near.includes('kubectl'))
    return syntax(prose`${problem}. ${didYouMean('kubectl')}`, argv.with(0, 'kubectl'))
  if (/^[^/]/.test(next) && (subcommandOf(kubectlTree, name) ?? /^(?:-n|--namespace)$/.test(name)))
    return syntax(prose`${problem}. Put ${code('kubectl')} before it`, ['kubectl', ...argv])
  if (files.kindOf(name) === 'file')
    return syntax(
      /\.ya?ml$/.test(name)
        ? prose`${code(name)} is a manifest, not a command. To send it to the cluster, use ${code('kubectl apply -f')}`
        : prose`The shell does not look for programs in the current folder. Write ${code(`./${name}`)}`,
    )
  const meant = only(near) ?? only(near.filter((each) => clusterTools.includes(each)))
  if (meant && name.length > 2) return syntax(prose`${problem}. ${didYouMean(meant)}`, argv.with(0, meant))
  return near.length > 1 && near.length <= 4 && name.length > 1
    ? syntax(prose`${problem}. ${didYouMean(...near)}`)
    : undefined
}

/** Explains a missing file, for programs whose arguments are all paths. */
export function fileAdvice(scene: Scene): Advice | undefined {
  const path = scene.argv.slice(1).find((word) => !/^(?:-|\+?\d+$)/.test(word) && !scene.files.kindOf(word))
  return path === undefined ? undefined : misplacedFile(scene, path)
}
