const titles: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  402: 'Payment Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  406: 'Not Acceptable',
  409: 'Conflict',
  410: 'Gone',
  411: 'Length Required',
  412: 'Precondition Failed',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
  415: 'Unsupported Media Type',
  416: 'Requested Range Not Satisfiable',
  421: 'Misdirected Request',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
  505: 'HTTP Version Not Supported',
  507: 'Insufficient Storage',
}

/** nginx's own page for a status. `reason` is the extra detail of a 400 page. */
export function statusPage(
  status: number,
  signature: string,
  reason?: string,
): { status: number; headers: Record<string, string>; body?: Uint8Array } {
  if (titles[status] === undefined) return { status, headers: {} }
  const title = `${status} ${titles[status]}`
  const text = `<html>\r\n<head><title>${reason === undefined ? title : `${status} ${reason}`}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n${reason === undefined ? '' : `<center>${reason}</center>\r\n`}<hr><center>${signature}</center>\r\n</body>\r\n</html>\r\n`
  return { status, headers: { 'content-type': 'text/html' }, body: new TextEncoder().encode(text) }
}
