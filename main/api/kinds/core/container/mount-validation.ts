import type { Container, Volume, VolumeMount } from '../../../generated/types.ts'
import {
  fieldForbidden,
  fieldInvalid,
  fieldNotFound,
  fieldNotSupported,
  fieldRequired,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { descendingPathErrors } from '../fields/path-validation.ts'

const propagations = ['Bidirectional', 'HostToContainer', 'None']

/** Each mount needs an existing volume and a unique mountPath. */
export function mountErrors(container: Container, volumes: ReadonlyMap<string, Volume>, path: FieldPath): FieldError[] {
  if (!container.volumeMounts) return []
  const errors: FieldError[] = []
  const places = new Set<string>()
  const devices = container.volumeDevices ?? []
  for (const [index, mount] of container.volumeMounts.entries()) {
    const at = path.index(index)
    if (!mount.name) errors.push(fieldRequired(at.child('name')))
    if (!volumes.has(mount.name)) errors.push(fieldNotFound(at.child('name'), mount.name))
    if (!mount.mountPath) errors.push(fieldRequired(at.child('mountPath')))
    if (places.has(mount.mountPath)) errors.push(fieldInvalid(at.child('mountPath'), mount.mountPath, 'must be unique'))
    places.add(mount.mountPath)
    if (devices.some((device) => device.name === mount.name))
      errors.push(fieldInvalid(at.child('name'), mount.name, 'must not already exist in volumeDevices'))
    if (devices.some((device) => device.devicePath === mount.mountPath))
      errors.push(
        fieldInvalid(at.child('mountPath'), mount.mountPath, 'must not already exist as a path in volumeDevices'),
      )
    errors.push(...subPathErrors(mount, at, path))
    if (mount.mountPropagation !== undefined) {
      if (!propagations.includes(mount.mountPropagation))
        errors.push(fieldNotSupported(path.child('mountPropagation'), mount.mountPropagation, propagations))
      else if (mount.mountPropagation === 'Bidirectional' && !container.securityContext?.privileged)
        errors.push(
          fieldForbidden(
            path.child('mountPropagation'),
            'Bidirectional mount propagation is available only to privileged containers',
          ),
        )
    }
    errors.push(...recursionErrors(mount, path.child('recursiveReadOnly')))
  }
  return errors
}

const recursions = ['Disabled', 'Enabled', 'IfPossible']

function recursionErrors({ recursiveReadOnly, readOnly, mountPropagation }: VolumeMount, at: FieldPath): FieldError[] {
  if (recursiveReadOnly === undefined || recursiveReadOnly === 'Disabled') return []
  if (!recursions.includes(recursiveReadOnly)) return [fieldNotSupported(at, recursiveReadOnly, recursions)]
  const errors = readOnly ? [] : [fieldForbidden(at, 'may only be specified when readOnly is true')]
  if (mountPropagation !== undefined && mountPropagation !== 'None')
    errors.push(fieldForbidden(at, 'may only be specified when mountPropagation is None or not specified'))
  return errors
}

function subPathErrors(mount: VolumeMount, at: FieldPath, list: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  if (mount.subPath) errors.push(...descendingPathErrors(mount.subPath, list.child('subPath')))
  if (mount.subPathExpr) {
    if (mount.subPath)
      errors.push(
        fieldInvalid(at.child('subPathExpr'), mount.subPathExpr, 'subPathExpr and subPath are mutually exclusive'),
      )
    errors.push(...descendingPathErrors(mount.subPathExpr, list.child('subPathExpr')))
  }
  return errors
}

/** Each volume device needs a unique volume and path, neither of which is also used by a mount. */
export function deviceErrors(
  { volumeDevices, volumeMounts = [] }: Pick<Container, 'volumeDevices' | 'volumeMounts'>,
  volumes: ReadonlyMap<string, Volume>,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  const places = new Set<string>()
  const names = new Set<string>()
  for (const [index, { name, devicePath }] of (volumeDevices ?? []).entries()) {
    const at = path.index(index)
    const volume = volumes.get(name)
    if (!name) errors.push(fieldRequired(at.child('name')))
    if (names.has(name)) errors.push(fieldInvalid(at.child('name'), name, 'must be unique'))
    if (!volume) errors.push(fieldNotFound(at.child('name'), name))
    else if (!volume.persistentVolumeClaim && !volume.ephemeral)
      errors.push(
        fieldInvalid(
          at.child('name'),
          name,
          'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
        ),
      )
    if (!devicePath) errors.push(fieldRequired(at.child('devicePath')))
    if (places.has(devicePath)) errors.push(fieldInvalid(at.child('devicePath'), devicePath, 'must be unique'))
    if (devicePath?.split('/').includes('..'))
      errors.push(fieldInvalid(at.child('devicePath'), devicePath, "can not contain backsteps ('..')"))
    else places.add(devicePath)
    if (volumeMounts.some((mount) => mount.name === name))
      errors.push(fieldInvalid(at.child('name'), name, 'must not already exist in volumeMounts'))
    if (volumeMounts.some((mount) => mount.mountPath === devicePath))
      errors.push(fieldInvalid(at.child('devicePath'), devicePath, 'must not already exist as a path in volumeMounts'))
    if (name) names.add(name)
  }
  return errors
}
