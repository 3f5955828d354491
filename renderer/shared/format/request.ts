/**
 * Shortens a request line: `PUT /apis/apps/v1/namespaces/default/deployments/web/status?x=y` becomes `PUT
 * deployments/web/status in default`. Other strings only lose their query.
 */
export function requestText(text: string): string {
  const [line = ''] = text.split('?')
  const match = /^(.*?\b[A-Z]+ )\/(?:api|apis\/[^/]+)\/v\d\w*\/(.+)$/.exec(line)
  if (!match) return line
  const [, start = '', path = ''] = match
  const inNamespace = /^namespaces\/([^/]+)\/(.+)$/.exec(path)
  return inNamespace ? `${start}${inNamespace[2]} in ${inNamespace[1]}` : `${start}${path}`
}
