/** A short name for an API client: its component, controller or program. */
export function clientName(user: string, userAgent: string): string {
  if (user.startsWith('system:node:')) return `kubelet ${user.slice('system:node:'.length)}`
  if (user === 'system:apiserver') return 'kube-apiserver'
  if (userAgent === 'window') return 'this window'
  const account = /^system:serviceaccount:.*:(.+)$/.exec(user)?.[1]
  if (account && account !== 'default') return account
  return userAgent.split(/[/ ]/)[0]!.slice(0, 63) || user.replace('system:', '') || 'client'
}
