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
  [/^no such object: (\S+?)\.?$/, 'There is no image or container `$1`.'],
  [/\bcd: can't cd to (\S+?)\.?$/, 'There is no directory `$1`.'],
]

/** Puts a tool's error in plain words, if it is a known one. */
export function toolErrorText(error: string): string | undefined {
  for (const [pattern, sentence] of sentences) {
    const match = pattern.exec(error)
    if (match) return sentence.replace(/\$(\d)/g, (_, group: string) => match[Number(group)]!)
  }
  return undefined
}
