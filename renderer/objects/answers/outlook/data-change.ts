import type { ConfigMap, Pod } from '../../../../main/api/generated/types.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { counted } from '../../../../main/text/number.ts'
import { readingsOf } from '../frame/data-use.ts'
import { sentences } from '../frame/effects.ts'
import { usersAmong, type OutlookOf } from './subject.ts'

const readings = [
  {
    key: 'variables',
    label: 'Variables',
    brief: 'as variables, which change only when a container restarts',
    text: 'They are read when a container starts.',
  },
  {
    key: 'subPath',
    label: 'subPath',
    brief: 'through subPath, which a running container never sees change',
    text: 'A subPath mount receives no updates.',
  },
  {
    key: 'files',
    label: 'Files',
    brief: 'as files, which the kubelet updates within about 90 seconds',
    text: 'The kubelet replaces them at its next sync. The application must read them again.',
  },
] as const

export const ofDataChange: OutlookOf<ConfigMap> = (object, reader) => {
  const source = { kind: object.kind, name: object.metadata.name }
  const pods = usersAmong(object, reader, 'Pod').filter((pod) => !isPodTerminal(pod as Pod))
  const groups = groupBy(pods, (pod) => readingsOf(pod as Pod, source))
  const used = readings.flatMap((each) => (groups.has(each.key) ? [{ ...each, objects: groups.get(each.key)! }] : []))
  const effects = used.map(({ label, text, objects }) => ({ label, text, objects }))
  if (object.immutable)
    return { verdict: 'Never: it is immutable. Create another, and change the pods to use that.', effects }
  if (used.length === 0)
    return {
      verdict:
        'No running container reads it as variables or files, so only a program that asks the API sees a change.',
      effects,
    }
  return {
    verdict: sentences(
      ...used.map(({ objects, brief }) => `${counted(objects.length, 'pod reads', 'pods read')} it ${brief}.`),
      'A change restarts nothing.',
    ),
    effects,
  }
}
