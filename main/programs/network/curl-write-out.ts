import type { HttpResponse } from '../../kernel/http.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { WebAddress } from './http-client.ts'
import { urlOf } from './internet.ts'
import type { StepTimes } from './timed-fetch.ts'

const otherVariables =
  /%\{(certs|conn_id|errormsg|filename_effective|ftp_entry_path|header_json|http_connect|http_version|json|local_(ip|port)|method|num_(certs|connects|headers|retries)|onerror|proxy_\w+|referer|size_(header|request|upload)|speed_(down|up)load|ssl_verify_result|stderr|time_(posttransfer|queue)|tls_earlydata|urle?\.\w+|url|urlnum|xfer_id)\}|%(header|output|time)\{|^@/

/** The first part of a `-w` format that the real curl knows and this one does not. */
export function unsimulatedVariable(format: string): string | undefined {
  const found = otherVariables.exec(format)
  return found ? `-w ${found[0]}` : undefined
}

/** What `-w` tells about a transfer, which fills it in as it goes. */
export interface TransferReport {
  address?: WebAddress
  /** The server, once it is connected. */
  remote?: Endpoint
  response?: HttpResponse
  size: number
  redirects: number
  /** The target of a redirect that was not followed. */
  next?: WebAddress
  /** Added up over the requests, if there are redirects. */
  readonly times: Required<StepTimes>
  redirectMs: number
  totalMs: number
}

export function emptyReport(): TransferReport {
  const times = { resolved: 0, dialed: 0, connected: 0, responded: 0 }
  return { size: 0, redirects: 0, times, redirectMs: 0, totalMs: 0 }
}

/** Whether a format asks for the time of a step, which is unknown for a download from the internet. */
export const hasStepTime = (format: string): boolean => /%\{time_(?!total|redirect)/.test(format)

/** Fills in the format of `curl -w`. */
export function writeOut(format: string, report: TransferReport, exitCode: number): string {
  const { address, remote, response, times } = report
  const seconds = (ms: number): string => (ms / 1000).toFixed(6)
  const status = String(response?.status ?? 0).padStart(3, '0')
  const values: Readonly<Record<string, string | undefined>> = {
    http_code: status,
    response_code: status,
    size_download: String(report.size),
    time_namelookup: seconds(times.resolved),
    time_connect: seconds(times.dialed),
    time_appconnect: seconds(address?.scheme === 'https' ? times.connected : 0),
    time_pretransfer: seconds(times.connected),
    time_starttransfer: seconds(times.responded),
    time_redirect: seconds(report.redirectMs),
    time_total: seconds(report.totalMs),
    scheme: address?.scheme,
    url_effective: address && urlOf(address),
    remote_ip: remote?.address,
    remote_port: String(remote?.port ?? -1),
    content_type: response?.headers['content-type'],
    num_redirects: String(report.redirects),
    redirect_url: report.next && urlOf(report.next),
    exitcode: String(exitCode),
  }
  return format
    .replace(/%\{(\w+)\}/g, (_, name: string) => values[name] ?? '')
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replaceAll('\\r', '\r')
    .replaceAll('%%', '%')
}
