import { apiVersionOf } from '../../../api/kinds/kind.ts'
import { useOf } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { remedyOf, remedyTypes } from '../../diagnosis/remedies/table.ts'
import { typeName } from '../../objects/relations/object-reader.ts'
import { code, escaped, plain, state, type Advice } from '../base/advice.ts'
import { nameIn, type KubectlRun } from './run.ts'
import { objectsOf } from '../base/resource-objects.ts'

const examinedMax = 50

/** Says what Orrery offers for a waiting object that the user has looked at or waited for. */
export function remedyAdvice(run: KubectlRun): Advice | undefined {
  if (!['get', 'describe', 'wait'].includes(run.verb)) return undefined
  const words = (run.args[0]?.text.split('/')[0] ?? '').split(',')
  const name = nameIn(run)
  const isEverywhere = useOf(run, 'all-namespaces') !== undefined
  for (const word of words.flatMap((each) => (each === 'all' ? ['services', 'hpa'] : each))) {
    const resource = run.cluster.resourceNamed(word)
    if (!resource || (resource.builtIn && !remedyTypes.includes(typeName(resource)))) continue
    const objects = objectsOf(run.cluster.snapshot, resource, isEverywhere ? undefined : run.namespace).filter(
      ({ metadata }) => !name || metadata.name === name,
    )
    for (const object of objects.slice(0, examinedMax)) {
      const remedy = remedyOf(
        { ...object, kind: resource.kind, apiVersion: apiVersionOf(resource) },
        run.cluster.snapshot,
      )
      if (!remedy) continue
      const text = escaped(prose`${remedy.lack} ${remedy.offer}`)
      return state(prose`${plain(resource.kind)} ${code(object.metadata.name)} is waiting. ${text}`)
    }
  }
  return undefined
}
