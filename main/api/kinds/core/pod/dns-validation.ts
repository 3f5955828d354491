import type { HostAlias, PodSpec } from '../../../generated/types.ts'
import { fieldInvalid, fieldNotSupported, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isDns1123Subdomain, isDns1123SubdomainWithUnderscore } from '../../../machinery/names.ts'
import { ipErrors } from '../fields/ip-validation.ts'

const policies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None']
const nameserversMax = 3
const searchesMax = 32
const searchListLengthMax = 2048

export function dnsPolicyErrors({ dnsPolicy }: PodSpec, at: FieldPath): FieldError[] {
  if (!dnsPolicy) return [fieldRequired(at)]
  return policies.includes(dnsPolicy) ? [] : [fieldNotSupported(at, dnsPolicy, policies)]
}

export function dnsConfigErrors({ dnsPolicy, dnsConfig: config }: PodSpec, path: FieldPath): FieldError[] {
  if (dnsPolicy === 'None') {
    if (!config) return [fieldRequired(path, 'must provide `dnsConfig` when `dnsPolicy` is None')]
    if (!config.nameservers?.length)
      return [
        fieldRequired(path.child('nameservers'), 'must provide at least one DNS nameserver when `dnsPolicy` is None'),
      ]
  }
  if (!config) return []
  const errors: FieldError[] = []
  const { nameservers = [], searches = [], options = [] } = config
  if (nameservers.length > nameserversMax)
    errors.push(
      fieldInvalid(path.child('nameservers'), nameservers, `must not have more than ${nameserversMax} nameservers`),
    )
  for (const [index, server] of nameservers.entries())
    for (const message of ipErrors(server))
      errors.push(fieldInvalid(path.child('nameservers').index(index), server, message))
  if (searches.length > searchesMax)
    errors.push(fieldInvalid(path.child('searches'), searches, `must not have more than ${searchesMax} search paths`))
  if (searches.join(' ').length > searchListLengthMax)
    errors.push(
      fieldInvalid(
        path.child('searches'),
        searches,
        `must not have more than ${searchListLengthMax} characters (including spaces) in the search list`,
      ),
    )
  for (const [index, search] of searches.entries()) {
    const name = search.replace(/\.$/, '')
    if (search !== '.')
      for (const message of isDns1123SubdomainWithUnderscore(name))
        errors.push(fieldInvalid(path.child('searches').index(index), name, message))
  }
  for (const [index, option] of options.entries())
    if (!option.name) errors.push(fieldRequired(path.child('options').index(index), 'must not be empty'))
  return errors
}

export function hostAliasErrors(aliases: readonly HostAlias[] | undefined, path: FieldPath): FieldError[] {
  return (aliases ?? []).flatMap((alias, index) => {
    const at = path.index(index)
    const errors = ipErrors(alias.ip).map((message) => fieldInvalid(at.child('ip'), alias.ip, message))
    for (const [i, hostname] of (alias.hostnames ?? []).entries())
      for (const message of isDns1123Subdomain(hostname))
        errors.push(fieldInvalid(at.child('hostnames').index(i), hostname, message))
    return errors
  })
}
