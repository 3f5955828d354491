import type { Pod } from '../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'

/** Tells whether the object is a pod on a node, the only thing that has files. */
export const hasFiles = (object: ApiObject): boolean =>
  typeOf(object) === 'Pod' && Boolean((object as Pod).spec?.nodeName)
