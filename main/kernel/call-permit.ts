/** What the lab's gate and a cluster's thread share about an API server's calls to real servers. */

/** The addresses that a call may connect to, or why it may not. */
export type CallPermit = { readonly addresses: readonly string[] } | { readonly problem: string }

/** Returns the addresses of a URL that names this computer, without asking a resolver. */
export function loopbackAddressesOf(url: string): string[] | undefined {
  const hostname = URL.canParse(url) ? new URL(url).hostname : ''
  if (/(^|\.)localhost\.?$/.test(hostname)) return ['127.0.0.1', '::1']
  if (hostname === '[::1]') return ['::1']
  return /^127(\.\d+){3}$/.test(hostname) ? [hostname] : undefined
}
