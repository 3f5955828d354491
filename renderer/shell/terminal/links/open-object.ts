import { groupOf, type ApiObject, type ObjectReference } from '../../../../main/explain/objects/object.ts'
import type { MarkedObject } from '../../../../preload/contract/terminal-marks.ts'
import { ApiError, readJson } from '../../../shared/api/client.ts'
import { resourcePath, useDiscovery } from '../../../shared/api/discovery.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'

export const referenceOf = ({ apiVersion, kind, namespace, name }: MarkedObject): ObjectReference => ({
  group: groupOf(apiVersion),
  kind,
  namespace,
  name,
})

/** Without a uid, the name may be of an object that never existed, such as a claim's missing class. */
export const goneText = ({ uid }: MarkedObject): string => (uid ? 'no longer exists' : 'does not exist')

export const isReplaced = ({ uid }: MarkedObject, object: ApiObject): boolean => !!uid && uid !== object.metadata.uid

export const replacedText = ({ kind }: MarkedObject): string =>
  `The ${kind} in the output was deleted. This is a newer ${kind} with the same name.`

/** Opens a printed object in the inspector, or says that it is gone. */
export async function openObject(printed: MarkedObject): Promise<void> {
  const [discovery, navigation, toasts] = [useDiscovery(), useNavigation(), useToasts()]
  const { kind, namespace, name } = printed
  const reference = referenceOf(printed)
  if (!discovery.forKind(reference)) await discovery.refresh()
  const resource = discovery.forKind(reference)
  if (!resource) return void toasts.note(`${kind} ${name} cannot be opened`, 'The API server does not list this kind.')
  try {
    const object = await readJson<ApiObject>(resourcePath(resource, namespace, name))
    if (isReplaced(printed, object)) toasts.note(`${kind} ${name} was replaced`, replacedText(printed))
  } catch (error) {
    // The inspector explains any other failure.
    if (error instanceof ApiError && error.code === 404) return void toasts.note(`${kind} ${name} ${goneText(printed)}`)
  }
  navigation.selectObject(reference)
}
