import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, didYouMean, only, state, syntax, withArticle, type Advice } from '../base/advice.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { atField } from '../manifest/manifests.ts'
import { createNamespaceText } from '../manifest/refusal-texts.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { hasFlag, type KubectlRun } from './run.ts'
import { objectsOf } from '../base/resource-objects.ts'

export function inNamespace(run: KubectlRun, fact: Prose, namespace: string): Advice {
  const action = useOf(run, 'namespace') ? 'Use' : 'Add'
  return state(prose`${fact}. ${action} ${code(`-n ${namespace}`)}`, withFlag(run, 'namespace', namespace))
}

/** Corrects a `--raw` path that names a namespaced object without its namespace. */
export function pathWithoutNamespace(
  run: KubectlRun,
  resource: DiscoveredResource,
  name: string,
): SyntaxRepairs | undefined {
  const path = useOf(run, 'raw')?.value
  if (!path) return undefined
  const homes = objectsOf(run.cluster.snapshot, resource).filter(({ metadata }) => metadata.name === name)
  const home = only(homes)?.metadata.namespace
  const [type, prefix] = [`/${resource.plural}`, `/namespaces/${home ?? 'NAMESPACE'}`]
  const text = prose`The path of ${withArticle(resource.kind)} must include its namespace. Put ${code(prefix)} before ${code(type)}`
  const repairs = home ? [state(text, withFlag(run, 'raw', path.replace(type, prefix + type)))] : []
  return { repairs: [repairs], otherwise: state(text) }
}

export function missingNamespace(run: KubectlRun, namespace: string): SyntaxRepairs {
  const { cluster, argv } = run
  const all = cluster.snapshot.names('Namespace')
  const use = useOf(run, 'namespace')
  const problem = prose`There is no namespace ${code(namespace)}`
  const near = run.isDestructive ? [] : nearestNames(namespace, all)
  const isCreating = ['apply', 'create', 'run'].includes(run.verb)
  const otherwise = isCreating
    ? createNamespaceText(namespace)
    : prose`Run ${code('kubectl get namespaces')} to see which ones exist`
  const remedy = near.length > 0 ? didYouMean(...near) : otherwise
  const manifest = run.manifests.find(({ entries }) =>
    entries.some(({ path, node }) => path === 'metadata.namespace' && node.text === namespace),
  )
  if (manifest)
    return {
      repairs: [],
      otherwise: atField(
        manifest,
        'metadata.namespace',
        prose`there is no namespace ${code(namespace)}. ${remedy}`,
        'cluster',
      ),
    }
  if (!use) {
    const text = prose`The current context uses namespace ${code(namespace)}, which does not exist. Set another namespace for the context`
    const switchTo = ['kubectl', 'config', 'set-context', '--current', `--namespace=${only(near) ?? 'default'}`]
    return { repairs: [], otherwise: state(text, run.isDestructive ? undefined : switchTo) }
  }
  const typos = near.map((each) => state(prose`${problem}. ${didYouMean(each)}`, withFlag(run, 'namespace', each)))
  const everywhere = /^(?:all|\*|all-namespaces)$/.test(namespace) && hasFlag(run, 'all-namespaces')
  const repairs = everywhere
    ? [syntax(prose`${problem}. For all namespaces, use ${code('-A')}`, argv.toSpliced(use.index, use.length, '-A'))]
    : typos
  return { repairs: [repairs], certain: only(repairs), otherwise: state(prose`${problem}. ${remedy}`) }
}
