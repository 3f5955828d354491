import { RetryingSearch } from '../../kernel/network/retrying-search.ts'
import { asciiTime } from './http-text.ts'
import { aliasIn, askWithTries, candidates, readResolvConf } from './name-lookup.ts'
import { dataOf, reverseOf } from './nslookup.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { refusal, checkOption, scanArguments } from '../lib/option-scan.ts'
import { matchOption } from '../lib/option-table.ts'
import { digOptions, digQueryOptions } from './options.ts'
import { notePublicName } from './internet.ts'
import { numericHost } from './numeric-host.ts'

const version = '9.20.15'
const types = /^(A|AAAA|CNAME|SRV|PTR|TXT|NS|SOA|ANY|MX)$/i
/**
 * The output sections. `+all` and `+noall` toggle all of them; `+comments` and `+nocomments`, for example, toggle one.
 */
const sections = ['cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats'] as const
const timeoutMs = 5_000

/** dig: sends one DNS query, and prints the answer in zone file format. */
export const dig: Program = async (context) => {
  const words = context.argv.slice(1)
  const conf = readResolvConf(context)
  const shown: Record<string, boolean> = {
    cmd: true,
    comments: true,
    question: true,
    answer: true,
    authority: true,
    additional: true,
    stats: true,
    short: false,
    search: false,
    tcp: false,
  }
  let server = conf.servers[0] ?? '127.0.0.1'
  let waitMs = timeoutMs
  let tries = 3
  let type: string | undefined
  let name: string | undefined
  const found = await scanArguments(context, digOptions)
  for (const [at, word] of found.entries()) {
    if (typeof word !== 'string') {
      const { key } = word.option
      const value = word.values[0]!
      if (key === 'x') [name, type] = [reverseOf(value), type ?? 'PTR']
      else if (key === 't') type = value
      else if (key === 'q') name = value
      else if (!(key === 'p' ? /^53$/ : /^IN$/i).test(value)) throw refusal(context, `-${key} ${value}`)
    } else if (word.startsWith('@')) server = numericHost(word.slice(1)) ?? word.slice(1)
    else if (word.startsWith('+')) {
      const [, off, typed, value] = /^\+(no)?([^=]*)=?(.*)$/s.exec(word)!
      const [option, ...others] = matchOption(digQueryOptions, `--${typed}`)
      if (option?.class === 'notSimulated' && others.length === 0) throw refusal(context, word.split('=')[0]!)
      const { key } = await checkOption(context, digQueryOptions, `--${typed}`)
      if (key === 'all') for (const section of sections) shown[section] = !off
      else if (key === 'timeout') waitMs = Math.max(1, Number(value) || 1) * 1000
      else if (key === 'tries') tries = Math.max(1, Number(value) || 1)
      else if (key === 'retry') tries = 1 + Math.max(0, Number(value) || 0)
      else shown[key] = !off
    } else if (types.test(word) && (name !== undefined || at < found.length - 1 || type === undefined)) type = word
    else if (/^(CH|AXFR|IXFR)$/i.test(word)) throw refusal(context, word)
    else if (/^IN$/i.test(word)) continue
    else if (name !== undefined) throw refusal(context, 'with several names')
    else name = word
  }
  const asking = (type ?? 'A').toUpperCase()
  const startedAt = context.clock.now()
  let asked = (name ?? '.').replace(/\.$/, '')
  let reply
  const search = new RetryingSearch(name ?? '.', shown.search ? candidates(name ?? '.', conf) : [asked], context.scope)
  for (const candidate of search.candidates) {
    asked = candidate
    reply = await askWithTries(context, server, { name: candidate, type: asking }, tries, waitMs, search)
    if (!reply || reply.answers.length > 0) break
  }
  if (!reply) {
    const head =
      shown.cmd && !shown.short ? `\n; <<>> DiG ${version} <<>> ${words.join(' ')}\n;; global options: +cmd\n` : ''
    await context.stdout.write(`${head};; no servers could be reached\n`)
    return 9
  }
  if (reply.status === 'NXDOMAIN') notePublicName(context, aliasIn(reply) ?? asked)
  if (shown.short) {
    await context.stdout.write(reply.answers.map((record) => `${dataOf(record)}\n`).join(''))
    return 0
  }
  const { answers, authority = [], additional = [] } = reply
  const parts: string[] = []
  if (shown.cmd) parts.push(`\n; <<>> DiG ${version} <<>> ${words.join(' ')}\n;; global options: +cmd\n`)
  if (shown.comments)
    parts.push(
      `;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${reply.status}, id: ${context.random.below(65_536)}\n;; flags: qr aa rd; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${additional.length + 1}\n;; WARNING: recursion requested but not available\n\n;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 1232\n`,
    )
  if (shown.question)
    parts.push(
      `${shown.comments ? ';; QUESTION SECTION:\n' : ''}${columns([`;${asked}.`, 0], ['IN', 32], [asking, 40])}\n${shown.comments ? '\n' : ''}`,
    )
  for (const [section, records] of Object.entries({ answer: answers, authority, additional })) {
    if (!shown[section] || records.length === 0) continue
    const rows = records.map(
      (record) =>
        `${columns([`${record.name}.`, 0], [String(record.ttl), 24], ['IN', 32], [record.type, 40], [dataOf(record), 48])}\n`,
    )
    parts.push(shown.comments ? `;; ${section.toUpperCase()} SECTION:\n${rows.join('')}\n` : rows.join(''))
  }
  if (shown.stats)
    parts.push(
      `;; Query time: ${Math.round(context.clock.now() - startedAt)} msec\n;; SERVER: ${server}#53(${server}) (${shown.tcp ? 'TCP' : 'UDP'})\n;; WHEN: ${asciiTime(context.clock.now()).replace(/(\d{4})$/, 'UTC $1')}\n;; MSG SIZE  rcvd: ${64 + (answers.length + authority.length + additional.length) * 32}\n\n`,
    )
  await context.stdout.write(parts.join(''))
  return 0
}

/** Aligns cells to their columns with tabs. If the line is already past a cell's column, one space is used. */
function columns(...cells: readonly (readonly [text: string, column: number])[]): string {
  let line = ''
  let at = 0
  for (const [text, column] of cells) {
    if (line !== '' && at >= column) {
      line += ' '
      at++
    }
    for (; at < column; at = Math.floor(at / 8) * 8 + 8) line += '\t'
    line += text
    at += text.length
  }
  return line
}
