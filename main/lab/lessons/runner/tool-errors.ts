/** How findings.sh begins an error that it has no sentence for. */
const prefix = 'The check got this error: '

const sentences: readonly (readonly [error: RegExp, sentence: string])[] = [
  [/^container (\S+) is not valid for pod (\S+)/, 'Pod `$2` has no container `$1`.'],
  [/\(Forbidden\): forbidden: User "([^"]+)" cannot get path/, 'The API server does not authorize `$1`.'],
  [/\(InternalError\).*dial tcp \S+:2379\b/, 'The API server cannot reach etcd.'],
  [/dial tcp (\S+):10250\b/, 'The kubelet at $1 does not answer the API server.'],
  [/violates PodSecurity "([^"]+)"/, 'The API server refuses the pod under the Pod Security level `$1`.'],
  [/^Metrics API not available/, 'The cluster serves no metrics.'],
  [/^ensure CRDs are installed first/, 'The cluster does not serve the kind in that API version.'],
  [/CRI v1 runtime API for endpoint \\"(\S+?)\\"/, 'No container runtime answers crictl at `$1`.'],
  [/^release: not found/, 'Helm finds no such release in the namespace.'],
  [/^Use --debug flag to render out invalid YAML/, 'The chart does not render.'],
  [/^no such object: (\S+)\.$/, 'There is no image or container `$1`.'],
  [/\bcd: can't cd to (\S+)\.$/, 'There is no directory `$1`.'],
]

/** Replaces a tool's error in a check's sentence with plain words, if it is a known one. */
export function withoutToolError(found: string): string {
  const at = found.indexOf(prefix)
  if (at < 0) return found
  for (const [error, sentence] of sentences) {
    const match = error.exec(found.slice(at + prefix.length))
    if (match) return found.slice(0, at) + sentence.replace(/\$(\d)/g, (_, group: string) => match[Number(group)]!)
  }
  return found
}

/** Leaves out an error that has no plain words. It is about the check's own command, so only an author can use it. */
export function withoutUnknownError(found: string): string {
  const at = found.indexOf(prefix)
  if (at < 0) return found
  const expectation = /(?:; expected|\. The check expects) ([^;]*)$/.exec(found)?.[1]
  const start = found.slice(0, at).trim() || 'The check cannot read this yet.'
  return expectation ? `${start} The check expects ${expectation}` : start
}

export function isToolError(found: string): boolean {
  return found.startsWith(prefix)
}
