import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview('GatewayClass.gateway.networking.k8s.io', (object) => [
  facts('', object, {
    Controller: 'spec.controllerName',
    Description: 'spec.description',
    Parameters: 'spec.parametersRef',
  }),
])
