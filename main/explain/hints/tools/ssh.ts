import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, state, type Advice } from '../base/advice.ts'
import type { Scene } from '../base/scene.ts'

/** ssh's exit code for its own errors. */
const sshFailure = 255

export function sshAdvice({ argv, exitCode, cluster, isDestructive }: Scene): Advice | undefined {
  const index = argv.findIndex((word, at) => at > 0 && !word.startsWith('-') && !/^-[oilpF]$/.test(argv[at - 1] ?? ''))
  const [, user = '', host = ''] = /^(.*@)?(.*)$/s.exec(argv[index] ?? '') ?? []
  const names = cluster.machines.map(({ name }) => name)
  if (exitCode !== sshFailure || index < 0 || names.includes(host) || host.includes('.')) return undefined
  const pod = only(cluster.snapshot.list('Pod').filter(({ metadata }) => metadata.name === host))
  if (pod) {
    const { namespace = 'default' } = pod.metadata
    const exec = ['kubectl', 'exec', '-it', host, ...(namespace === 'default' ? [] : ['-n', namespace]), '--', 'sh']
    return state(prose`${code(host)} is a pod, which has no SSH server. Use ${code('kubectl exec')} instead`, exec)
  }
  const meant = isDestructive ? undefined : only(nearestNames(host, names))
  if (meant)
    return state(prose`There is no machine ${code(host)}. ${didYouMean(meant)}`, argv.with(index, user + meant))
  return state(prose`There is no machine ${code(host)}. This lab has ${listOf(names)}`)
}
