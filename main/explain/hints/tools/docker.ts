import { prose } from '../../../text/marked-text.ts'
import { code, only, state, syntax, type Advice } from '../base/advice.ts'
import type { Scene } from '../base/scene.ts'

/** Explains `docker ps` on a node with pods, and `docker logs` and the like with the name of a pod. */
export function dockerAdvice({ argv, cluster, client, machine }: Scene): Advice | undefined {
  const [tool = '', verb = ''] = argv
  if (client?.missesPods) {
    const isPlain = /^(?:ps|container (?:ls|list|ps))(?: -a| --all)?$/.test(argv.slice(1).join(' '))
    const isForScript = argv.some((word) => /^(?:-a?qa?|--quiet)$/.test(word))
    if (isForScript || !cluster.snapshot.list('Pod').some(({ spec }) => spec?.nodeName === machine)) return undefined
    return syntax(
      prose`${code(tool)} lists only the containers that it started itself. To list the containers of this node's pods, use ${code('crictl ps')}`,
      isPlain ? ['crictl', 'ps', ...argv.filter((word) => word.startsWith('-'))] : undefined,
    )
  }
  const name = argv.slice(2).find((word) => !word.startsWith('-'))
  const pod = only(cluster.snapshot.list('Pod').filter(({ metadata }) => metadata.name === name))
  if (!pod || !name || !/^(?:logs|exec|inspect|attach)$/.test(verb)) return undefined
  const { namespace = 'default' } = pod.metadata
  const logs = ['kubectl', 'logs', name, ...(namespace === 'default' ? [] : ['-n', namespace])]
  return state(
    prose`${code(name)} is a pod, not a ${code(tool)} container. Use ${code('kubectl')} instead`,
    verb === 'logs' ? logs : undefined,
  )
}
