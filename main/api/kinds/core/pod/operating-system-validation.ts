/** Validation of spec.os and of Windows-only fields. */
import type { Container, PodSpec, WindowsSecurityContextOptions } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid, fieldNotSupported, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { byteLength } from '../../../machinery/go-text.ts'
import { isDns1123Subdomain } from '../../../machinery/names.ts'
import { containersOf } from './pod-containers.ts'
import { allowsPrivileged } from '../container/privileged-policy.ts'

const notOnWindows = {
  pod: [
    'seLinuxOptions',
    'appArmorProfile',
    'seccompProfile',
    'fsGroup',
    'fsGroupChangePolicy',
    'sysctls',
    'runAsUser',
    'runAsGroup',
    'supplementalGroups',
    'supplementalGroupsPolicy',
    'seLinuxChangePolicy',
  ],
  spec: ['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace'],
  container: [
    'appArmorProfile',
    'seLinuxOptions',
    'seccompProfile',
    'capabilities',
    'readOnlyRootFilesystem',
    'privileged',
    'allowPrivilegeEscalation',
    'procMount',
    'runAsUser',
    'runAsGroup',
  ],
} as const

/** Validates os.name, and forbids the fields of the other operating system. */
export function operatingSystemErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  if (!spec.os) return []
  const { name } = spec.os
  if (!name) return [fieldRequired(at.child('os', 'name'))]
  if (name === 'windows') return windowsErrors(spec, at)
  if (name !== 'linux') return [fieldNotSupported(at.child('os'), name, ['linux', 'windows'])]
  const errors: FieldError[] = []
  const check = (context: { readonly windowsOptions?: object } | undefined, path: FieldPath): void => {
    if (context?.windowsOptions)
      errors.push(
        fieldForbidden(
          path.child('securityContext', 'windowsOptions'),
          'windows options cannot be set for a linux pod',
        ),
      )
  }
  check(spec.securityContext, at)
  for (const { container, at: path } of containersOf(spec, at)) check(container.securityContext, path)
  return errors
}

function windowsErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const check = (owner: object | undefined, fields: readonly string[], path: FieldPath): void => {
    for (const field of fields)
      if ((owner as Readonly<Record<string, unknown>> | undefined)?.[field] != null)
        errors.push(fieldForbidden(path.child(field), 'cannot be set for a windows pod'))
  }
  check(spec.securityContext, notOnWindows.pod, at.child('securityContext'))
  check(spec, notOnWindows.spec, at)
  for (const { container, at: path } of containersOf(spec, at))
    check(container.securityContext, notOnWindows.container, path.child('securityContext'))
  return errors
}

/** If any container is a Windows HostProcess container, all must be, and the pod must use hostNetwork. */
export function hostProcessErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess
  const isHostProcess = ({ securityContext }: Pick<Container, 'securityContext'>): boolean =>
    securityContext?.windowsOptions?.hostProcess ?? ofPod ?? false
  const all = containersOf(spec, at)
  for (const { container, at: path } of all) {
    const own = container.securityContext?.windowsOptions?.hostProcess
    if (ofPod !== undefined && own !== undefined && own !== ofPod)
      errors.push(
        fieldInvalid(
          path.child('securityContext', 'windowsOptions', 'hostProcess'),
          own,
          `pod hostProcess value must be identical if both are specified, was ${ofPod}`,
        ),
      )
  }
  const count = all.filter(({ container }) => isHostProcess(container)).length
  if (count === 0) return errors
  if (count !== all.length)
    errors.push(
      fieldInvalid(
        at,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    )
  if (!spec.hostNetwork)
    errors.push(
      fieldInvalid(
        at.child('hostNetwork'),
        false,
        'hostNetwork must be true if pod contains any hostProcess containers',
      ),
    )
  if (!allowsPrivileged()) errors.push(fieldForbidden(at, 'hostProcess containers are disallowed by cluster policy'))
  return errors
}

const credentialKibMax = 64
const domainLengthMax = 256
const userLengthMax = 104
const netBiosName = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/
const dnsDomain = /^[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?)*$/

/** Validates the GMSA credential spec and runAsUserName. */
export function windowsOptionsErrors(options: WindowsSecurityContextOptions | undefined, at: FieldPath): FieldError[] {
  if (!options) return []
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: credentials, runAsUserName } = options
  const errors =
    name === undefined
      ? []
      : isDns1123Subdomain(name).map((message) => fieldInvalid(at.child('gmsaCredentialSpecName'), name, message))
  if (credentials === '')
    errors.push(
      fieldInvalid(at.child('gmsaCredentialSpec'), credentials, 'gmsaCredentialSpec cannot be an empty string'),
    )
  else if (credentials !== undefined && byteLength(credentials) > credentialKibMax * 1024)
    errors.push(
      fieldInvalid(
        at.child('gmsaCredentialSpec'),
        credentials,
        `gmsaCredentialSpec size must be under ${credentialKibMax} KiB`,
      ),
    )
  if (runAsUserName !== undefined)
    for (const message of userNameProblems(runAsUserName))
      errors.push(fieldInvalid(at.child('runAsUserName'), runAsUserName, message))
  return errors
}

function userNameProblems(name: string): string[] {
  if (name === '') return ['runAsUserName cannot be an empty string']
  if (/[\u0000-\u001f\u007f]/.test(name)) return ['runAsUserName cannot contain control characters']
  const parts = name.split('\\')
  if (parts.length > 2) return ['runAsUserName cannot contain more than one backslash']
  const [user = '', domain] = parts.reverse()
  const problems: string[] = []
  if ((domain ?? '').length >= domainLengthMax)
    problems.push(`runAsUserName's Domain length must be under ${domainLengthMax} characters`)
  if (domain !== undefined && !netBiosName.test(domain) && !dnsDomain.test(domain))
    problems.push("runAsUserName's Domain doesn't match the NetBios nor the DNS format")
  if (user === '') problems.push("runAsUserName's User cannot be empty")
  else if (user.length > userLengthMax)
    problems.push(`runAsUserName's User length must not be longer than ${userLengthMax} characters`)
  if (/^[. ]+$/.test(user)) problems.push("runAsUserName's User cannot contain only periods or spaces")
  if (/["/\\:;|=,+*?<>@[\]]/.test(user))
    problems.push('runAsUserName\'s User cannot contain the following characters: "/\\:;|=,+*?<>@[]')
  return problems
}
