import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview('IngressClass.networking.k8s.io', (object) => [
  facts('', object, {
    Controller: 'spec.controller',
    Default: ['', object.metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true'],
    Parameters: 'spec.parameters',
  }),
])
