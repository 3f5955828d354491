import type { Container } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { valueAt } from '../../objects/field-path.ts'
import { firstOf } from './first-of.ts'

/** Lists the containers of a pod or of a workload's template, without its init containers. */
export const containersOf = (object: KubeObject | undefined): readonly Container[] =>
  firstOf(
    ['spec.template.spec', 'spec.jobTemplate.spec.template.spec', 'spec'],
    (path) => valueAt(object, `${path}.containers`) as Container[] | undefined,
  ) ?? []
