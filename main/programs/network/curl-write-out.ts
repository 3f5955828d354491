import { defaultPort, type WebAddress } from './http-client.ts'
import { urlOf } from './internet.ts'

const otherVariables =
  /%\{(certs|conn_id|errormsg|filename_effective|ftp_entry_path|header_json|http_connect|http_version|json|local_(ip|port)|method|num_(certs|connects|headers|retries)|onerror|proxy_\w+|referer|size_(header|request|upload)|speed_(down|up)load|ssl_verify_result|stderr|time_(posttransfer|queue)|tls_earlydata|urle?\.\w+|url|urlnum|xfer_id)\}|%(header|output|time)\{|^@/

/** The first part of a `-w` format that the real curl knows and this one does not. */
export function unsimulatedVariable(format: string): string | undefined {
  const found = otherVariables.exec(format)
  return found ? `-w ${found[0]}` : undefined
}

/** Fills in the format of `curl -w`. */
export function writeOut(
  format: string,
  status: number,
  size: number,
  elapsedMs: number,
  address: WebAddress,
  remote: string,
  type: string,
  redirects: { readonly count: number; readonly next?: WebAddress } = { count: 0 },
): string {
  const seconds = (elapsedMs / 1000).toFixed(6)
  const values: Readonly<Record<string, string>> = {
    http_code: String(status).padStart(3, '0'),
    response_code: String(status).padStart(3, '0'),
    size_download: String(size),
    time_total: seconds,
    time_connect: seconds,
    time_namelookup: '0.000000',
    time_starttransfer: seconds,
    time_pretransfer: seconds,
    time_appconnect: address.scheme === 'https' ? seconds : '0.000000',
    time_redirect: redirects.count > 0 ? seconds : '0.000000',
    scheme: address.scheme,
    url_effective: `${address.scheme}://${address.host}${address.port === defaultPort[address.scheme] ? '' : `:${address.port}`}${address.path}`,
    remote_ip: remote,
    remote_port: String(address.port),
    content_type: type,
    num_redirects: String(redirects.count),
    redirect_url: redirects.next ? urlOf(redirects.next) : '',
    exitcode: status === 0 ? '7' : '0',
  }
  return format
    .replace(/%\{(\w+)\}/g, (_, name: string) => values[name] ?? '')
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replaceAll('\\r', '\r')
    .replaceAll('%%', '%')
}
