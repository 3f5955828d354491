/** The built-in modules by name: ours in `lib/`, and those from npm. Each is compiled when it is first required. */
import npmBase64Js from '../../../../node_modules/base64-js/index.js?raw'
import npmBuffer from '../../../../node_modules/buffer/index.js?raw'
import npmEvents from '../../../../node_modules/events/events.js?raw'
import npmIeee754 from '../../../../node_modules/ieee754/index.js?raw'
import npmInspect from '../../../../node_modules/node-inspect-extracted/dist/inspect.js?raw'
import npmPath from '../../../../node_modules/path-browserify/index.js?raw'
import npmStringDecoder from '../../../../node_modules/string_decoder/lib/string_decoder.js?raw'
import npmUrl from '../../../../node_modules/url/url.js?raw'
import assert from './lib/assert.cjs?raw'
import asyncHooks from './lib/async_hooks.cjs?raw'
import buffer from './lib/buffer.cjs?raw'
import childProcess from './lib/child_process.cjs?raw'
import consoleModule from './lib/console.cjs?raw'
import crypto from './lib/crypto.cjs?raw'
import diagnosticsChannel from './lib/diagnostics_channel.cjs?raw'
import dns from './lib/dns.cjs?raw'
import events from './lib/events.cjs?raw'
import fs from './lib/fs.cjs?raw'
import http from './lib/http.cjs?raw'
import https from './lib/https.cjs?raw'
import moduleModule from './lib/module.cjs?raw'
import net from './lib/net.cjs?raw'
import os from './lib/os.cjs?raw'
import perfHooks from './lib/perf_hooks.cjs?raw'
import processModule from './lib/process.cjs?raw'
import querystring from './lib/querystring.cjs?raw'
import readline from './lib/readline.cjs?raw'
import timers from './lib/timers.cjs?raw'
import tty from './lib/tty.cjs?raw'
import url from './lib/url.cjs?raw'
import util from './lib/util.cjs?raw'
import v8 from './lib/v8.cjs?raw'
import zlib from './lib/zlib.cjs?raw'
import abort from './lib/internal/abort.cjs?raw'
import blob from './lib/internal/blob.cjs?raw'
import fetch from './lib/internal/fetch.cjs?raw'
import globals from './lib/internal/globals.cjs?raw'
import host from './lib/internal/host.cjs?raw'
import httpClient from './lib/internal/http-client.cjs?raw'
import httpMessages from './lib/internal/http-messages.cjs?raw'
import httpServer from './lib/internal/http-server.cjs?raw'
import loop from './lib/internal/loop.cjs?raw'
import main from './lib/internal/main.cjs?raw'
import network from './lib/internal/network.cjs?raw'
import stack from './lib/internal/stack.cjs?raw'
import text from './lib/internal/text.cjs?raw'
import unsimulated from './lib/internal/unsimulated.cjs?raw'
import whatwgUrl from './lib/internal/whatwg-url.cjs?raw'
import { streamModules } from './stream-library.ts'
import { Code } from './values.ts'

const alias = (name: string, member = ''): string => `module.exports = require('${name}')${member && `.${member}`}`
const absent = (name: string): [string, string] => [name, alias('internal/unsimulated', `modules['${name}']`)]

const modules = new Map<string, string>(
  Object.entries({
    assert,
    async_hooks: asyncHooks,
    buffer,
    child_process: childProcess,
    console: consoleModule,
    crypto,
    diagnostics_channel: diagnosticsChannel,
    dns,
    events,
    fs,
    http,
    https,
    module: moduleModule,
    net,
    os,
    perf_hooks: perfHooks,
    process: processModule,
    querystring,
    readline,
    timers,
    tty,
    url,
    util,
    v8,
    zlib,
    path: `${npmPath}\nposix.win32 = require('internal/unsimulated').refusing('path.win32', 'join resolve normalize')`,
    string_decoder: npmStringDecoder,
    stream: `${alias('internal/stream/stream')}\nmodule.exports.EventEmitter = require('events')`,
    'assert/strict': alias('assert', 'strict'),
    constants: alias('fs', 'constants'),
    'dns/promises': alias('dns', 'promises'),
    'fs/promises': alias('fs', 'promises'),
    'path/posix': alias('path'),
    'readline/promises': alias('readline', 'promises'),
    'stream/promises': alias('stream', 'promises'),
    'timers/promises': alias('timers', 'promises'),
    'util/types': alias('util', 'types'),
    sys: alias('util'),
    ...Object.fromEntries(
      'cluster dgram domain http2 inspector punycode repl sqlite stream/consumers stream/web test tls trace_events vm wasi worker_threads'
        .split(' ')
        .map(absent),
    ),
    'internal/abort': abort,
    'internal/blob': blob,
    'internal/fetch': fetch,
    'internal/globals': globals,
    'internal/host': host,
    'internal/http-client': httpClient,
    'internal/http-messages': httpMessages,
    'internal/http-server': httpServer,
    'internal/loop': loop,
    'internal/main': main,
    'internal/network': network,
    'internal/stack': stack,
    'internal/text': text,
    'internal/unsimulated': unsimulated,
    'internal/whatwg-url': whatwgUrl,
    'internal/npm/base64-js': npmBase64Js,
    'internal/npm/buffer': npmBuffer,
    'internal/npm/events': npmEvents,
    'internal/npm/ieee754': npmIeee754,
    'internal/npm/inspect': npmInspect,
    'internal/npm/url': npmUrl.replace("require('punycode/')", "require('internal/npm/punycode')"),
    // What the packages from npm ask for, in place of Node's own modules.
    'internal/npm/safe-buffer': alias('buffer'),
    'internal/npm/qs': `const { parse, stringify } = require('querystring')
      module.exports = { parse, stringify: (values) => stringify(values) }`,
    'internal/npm/punycode': `exports.toASCII = (name) => (/^[ -~]*$/.test(name) ? name : require('url').domainToASCII(name))`,
    ...streamModules,
  }),
)

/** These exist only with the prefix, so packages can have their names. */
const prefixed = ['sqlite', 'test']

export function isBuiltIn(specifier: string): boolean {
  const name = specifier.replace(/^node:/, '')
  return modules.has(name) && !name.startsWith('internal/') && !prefixed.includes(specifier)
}

export const libraryCalls = {
  builtInNames: () => [...modules.keys()].filter(isBuiltIn),
  builtIn: (name: string) => {
    const source = modules.get(name) ?? modules.get(`internal/npm/${name}`)
    if (source === undefined) throw new Error(`No such built-in module: ${name}`)
    return new Code(`(function (exports, require, module, native) {${source}\n})`, `node:${name}`)
  },
}
