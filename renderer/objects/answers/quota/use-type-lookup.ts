import { useDiscovery } from '../../../shared/api/discovery.ts'
import { typeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { TypeLookup } from './quota-users.ts'

export function useTypeLookup(): TypeLookup {
  const discovery = useDiscovery()
  return ({ group, plural }) => {
    const resource = discovery.resources.find((each) => each.group === group && each.plural === plural)
    return resource && typeName(resource)
  }
}
