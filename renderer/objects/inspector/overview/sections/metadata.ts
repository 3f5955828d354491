import { resourceName, type Resource } from '../../../../shared/api/discovery.ts'
import type { ApiObject } from '../../../../../main/explain/objects/object.ts'
import { lastApplied } from '../../../editor/manifest.ts'
import { typeOf } from '../../../../../main/explain/objects/relations/object-reader.ts'
import { factList, facts, type Section } from '../../../parts/section.ts'
import { code, link, secret, type Value } from '../../../parts/value.ts'
import { isBuiltInType } from '../../../relations/ownership.ts'

export function metadataSections(object: ApiObject, resource: Resource): Section[] {
  const { namespace, annotations = {} } = object.metadata
  const type = typeOf(object)
  const definition = 'CustomResourceDefinition.apiextensions.k8s.io'
  // kubectl and other tools copy a Secret's values into annotations.
  const show = (key: string, text: string): Value =>
    type === 'Secret' ? secret(text) : key === lastApplied ? code(text.trim()) : text || '""'
  return [
    facts(
      'Metadata',
      object.metadata,
      {
        Namespace: ['namespace', link('Namespace', namespace)],
        Labels: 'labels',
        Created: 'creationTimestamp',
        Deletion: 'deletionTimestamp',
        Finalizers: 'finalizers',
        Generation: 'generation',
        'Resource version': 'resourceVersion',
        UID: 'uid',
        Definition: ['', isBuiltInType(type) ? undefined : link(definition, resourceName(resource))],
      },
      { field: 'metadata' },
    ),
    factList(
      'Annotations',
      Object.entries(annotations).map(([key, text]) => ({ label: key, value: show(key, text) })),
      { stacked: true },
    ),
  ]
}
