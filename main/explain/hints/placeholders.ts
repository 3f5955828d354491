/** A word in capitals that was copied from a lesson or a usage line, where it stands for one to fill in. */
import { programOf } from '../../node/runtime/processes/user-commands.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { code, listOf, state, syntax, withoutState, type Advice } from './base/advice.ts'
import type { Scene } from './base/scene.ts'
import { decisiveRefusal } from './kubectl/refusals.ts'
import { kubectlRun, resourceIn, takesPod, type KubectlRun } from './kubectl/run.ts'
import { namesIn } from './base/resource-objects.ts'

const stems =
  `NAME POD NODE DEPLOYMENT SERVICE NAMESPACE CONTAINER IMAGE TAG VERB KIND TYPE RESOURCE ADDRESS IP HOST URL
  PORT PAGE FILE FILENAME PATH UNIT RELEASE CHART COMMAND COUNT`.split(/\s+/)
const placeholder = new RegExp(`^(?:[A-Z]+[-_])?(?:${stems.join('|')})$`)
/** Other flags take such words as keys and headings, as in `--env=PORT=80`. */
const namingFlags = /^(?:image|name|namespace|container|filename|port|target-port|replicas)$/
/** ssh's exit code for its own errors. */
const sshFailure = 255

const placeholderIn = (word: string): string | undefined => word.split(/[/:@]/).find((part) => placeholder.test(part))
const sentenceOf = (word: string): Prose => prose`${code(word)} is a placeholder. Replace it with your own value`

function inKubectl(run: KubectlRun): Advice | undefined {
  const type = takesPod(run) && !run.args[0]?.text.includes('/') ? undefined : resourceIn(run)
  // kubectl accepts a type in capitals.
  const args = run.args.map(({ text }, at) =>
    at === 0 && type && run.verb !== 'run' ? text.replace(/^[^/]*/, '') : text,
  )
  const inArgs = args.flatMap((text) => {
    if (run.name === 'kubectl set image') return text.split('=')
    return text.includes('=') ? [] : text
  })
  const inFlags = run.flags.flatMap(({ flag, value }) => (namingFlags.test(flag?.name ?? '') && value) || [])
  const word = [...inArgs, ...inFlags].map(placeholderIn).find(Boolean)
  if (!word) return undefined
  const isMissing = decisiveRefusal(run)?.error.code === 404
  const isTarget = args.slice(0, 2).some((text) => text.split('/').at(-1) === word)
  const kind = type ?? (takesPod(run) ? run.cluster.resourceOfKind('Pod') : undefined)
  const names =
    kind && isMissing && isTarget && !run.isDestructive ? namesIn(run.cluster.snapshot, kind, run.namespace) : []
  const sentence = sentenceOf(word)
  return names.length > 0
    ? withoutState(state(prose`${sentence}, such as ${listOf(names.slice(0, 3), 'or')}`), sentence)
    : syntax(sentence)
}

/** Finds a placeholder among the words of a run that failed. */
export function capitalPlaceholder(scene: Scene): Advice | undefined {
  const { argv, exitCode, files } = scene
  const program = programOf(argv)
  if (program === 'kubectl') return inKubectl(kubectlRun(scene))
  // The remote command gets its own hint, and a container's takes any word.
  if ((program === 'ssh' && exitCode !== sshFailure) || program === 'docker' || program === 'podman') return undefined
  const words = argv.slice(1).filter((word) => !/[= ]/.test(word) && !files.kindOf(word))
  const word = (program === 'ssh' ? words.slice(0, 1) : words).map(placeholderIn).find(Boolean)
  return word ? syntax(sentenceOf(word)) : undefined
}
