import { quote } from '../../../api/machinery/go-text.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import type { Values } from '../values.ts'
import { fn, textOf, type Functions } from './define.ts'

function unescape(text: string): string {
  const wrong = /%(?![\da-f]{2}).{0,2}/is.exec(text)
  if (wrong) throw new Error(`invalid URL escape ${quote(wrong[0])}`)
  return text.replace(/(?:%..)+/g, (run) =>
    decodeBytes(Uint8Array.from(run.split('%').slice(1), (hex) => Number.parseInt(hex, 16))),
  )
}

const escape = (text: string, unsafe: RegExp): string =>
  text.replace(unsafe, (char) =>
    Array.from(encodeBytes(char), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join(''),
  )

/** Normalizes the escapes of a user name and password. */
const userText = (userinfo: string): string =>
  userinfo
    .split(/:(.*)/s, 2)
    .map((part) => escape(unescape(part), /[^\w\-.~$&+,;=]/gu))
    .join(':')

/** Like Go's url.Parse, on a URL without its fragment. */
function urlParts(text: string): Values {
  if (/[\0-\x1f\x7f]/.test(text)) throw new Error('net/url: invalid control character in URL')
  if (text.startsWith(':')) throw new Error('missing protocol scheme')
  const [, scheme = '', userinfo = '', authority, path = '', query = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?]*)@)?([^/?]*))?([^?]*)(?:\?(.*))?$/is.exec(text)!
  if (scheme === '' && /^[^/?]*:/.test(text)) throw new Error('first path segment in URL cannot contain colon')
  const host = authority ?? ''
  if (host.startsWith('[') && !host.includes(']')) throw new Error("missing ']' in host")
  const port = (host.startsWith('[') ? /\]([^\]]*)$/ : /(:[^:]*)$/).exec(host)?.[1] ?? ''
  if (!/^(:\d*)?$/.test(port)) throw new Error(`invalid port ${quote(port)} after host`)
  const wrong = /[ \\^`{|}]/.exec(host)
  if (wrong) throw new Error(`invalid character ${quote(wrong[0])} in host name`)
  if (/[^\w\-.:~!$&'()*+,;=%@]/.test(userinfo)) throw new Error('net/url: invalid userinfo')
  const isOpaque = scheme !== '' && authority === undefined && !path.startsWith('/')
  return {
    ...{ scheme: scheme.toLowerCase(), userinfo: userText(userinfo), host: unescape(host), query },
    hostname: unescape(host.slice(0, host.length - port.length)).replace(/^\[(.*)\]$/, '$1'),
    path: isOpaque ? '' : unescape(path),
    opaque: isOpaque ? path : '',
  }
}

function parseUrl(text: string): Values {
  const [address = '', fragment = ''] = text.split(/#(.*)/s)
  let shown = address
  try {
    const parts = urlParts(address)
    shown = text
    return { ...parts, fragment: unescape(fragment) }
  } catch (error) {
    throw new Error(`unable to parse url: parse ${quote(shown)}: ${(error as Error).message}`, { cause: error })
  }
}

function joinUrl(parts: Values): string {
  const part = (key: string, before = ''): string => (parts[key] ? before + textOf(parts[key]) : '')
  const authority = (part('userinfo') && `${userText(part('userinfo'))}@`) + part('host')
  const path = escape(part('path'), /[^\w\-.~$&+,/:;=@]/gu).replace(/^(?=[^/])/, authority && '/')
  const rest = part('opaque') || (authority || (parts['scheme'] && path) ? '//' : '') + authority + path
  const fragment = part('fragment') && `#${escape(part('fragment'), /[^\w\-.~$&+,/:;=?@!()*]/gu)}`
  return (part('scheme') && `${part('scheme')}:`) + rest + part('query', '?') + fragment
}

export const urlFunctions = (): Functions => ({ urlJoin: fn('m', joinUrl), urlParse: fn('s', parseUrl) })
