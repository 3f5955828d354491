import { RetryingSearch } from '../../kernel/network/retrying-search.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { reverseName } from '../../api/machinery/reverse-name.ts'
import type { ToolSettings } from '../../node/runtime/images/image-tree.ts'
import { aliasIn, ask, askServer, askWithTries, candidates, isAddress, lookUp, readResolvConf } from './name-lookup.ts'
import type { DnsRecord, ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { nameOf } from '../lib/text-input.ts'
import { readOptions } from '../lib/options.ts'
import { hostOptions, nslookupOptions } from './options.ts'
import { notePublicName } from './internet.ts'
import { numericHost } from './numeric-host.ts'

/** nslookup and host. */

/** The reverse DNS (PTR) name of an IP address. */
export function reverseOf(address: string): string {
  const parsed = parseIp(address)
  return parsed ? reverseName(parsed) : address
}

/** A record's data as BIND's tools print it: a domain name ends in a dot. */
export function dataOf({ type, data }: DnsRecord): string {
  return /^(CNAME|PTR|NS|SRV|MX)$/.test(type) && !data.endsWith('.') ? `${data}.` : data
}

export const nslookup: Program = async (context) => {
  const { values, operands } = await readOptions(context, nslookupOptions)
  const type = (values.get('type') ?? 'A').toUpperCase()
  const timeoutMs = (Number(values.get('timeout')) || 5) * 1000
  const [name, server] = operands
  if (name === undefined) {
    await context.stderr.write('Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n')
    return 1
  }
  const conf = readResolvConf(context)
  const busybox = context.files.find('/bin/busybox') !== undefined && context.which('dig') === undefined
  let asked = server === undefined ? (conf.servers[0] ?? '127.0.0.1') : (numericHost(server) ?? server)
  if (!isAddress(asked)) {
    const reply = await ask(context, conf, asked, 'A', new RetryingSearch(asked, [asked], context.scope))
    const address = reply?.answers.find((record) => record.type === 'A')?.data
    if (address === undefined) {
      await context.stderr.write(
        busybox ? `nslookup: bad address '${asked}'\n` : `nslookup: couldn't get address for '${asked}': not found\n`,
      )
      return 1
    }
    asked = address
  }
  const reverse = isAddress(name)
  const image = context.settings as ToolSettings | undefined
  if (busybox && image !== undefined && /\/busybox$/.test(image.image) && Number(image.version.split('.')[1]) < 29)
    return oldLookup(context, name, asked)
  // BusyBox skips the search list for any name that contains a dot; BIND's tools follow ndots.
  const names = reverse
    ? [reverseOf(name)]
    : busybox && name.includes('.')
      ? [name.replace(/\.$/, '')]
      : candidates(name, conf)
  const lines: string[] = []
  let found = false
  let heard = false
  let alias: string | undefined
  const failures: string[] = []
  const search = new RetryingSearch(name, names, context.scope)
  for (const each of names) {
    const question = { name: each, type: reverse ? 'PTR' : type }
    // Neither BusyBox nor BIND's tools use the timeout in resolv.conf.
    const reply = await (busybox
      ? askServer(context, asked, each, question.type, timeoutMs, search)
      : askWithTries(context, asked, question, Number(values.get('retry')) || 3, timeoutMs, search))
    if (!reply) {
      if (!heard) break
      continue
    }
    heard = true
    alias ??= reply.answers.every((record) => record.type === 'CNAME') && type === 'A' ? aliasIn(reply) : undefined
    if (reply.status !== 'NOERROR') failures.push(`** server can't find ${each}: ${reply.status}\n`)
    else if (reply.answers.length === 0) failures.push(`*** Can't find ${each}: No answer\n`)
    else {
      found = true
      for (const record of reply.answers)
        lines.push(nslookupLine(busybox ? record : { ...record, data: dataOf(record) }))
      break
    }
  }
  if (!heard) {
    await context.stdout.write(
      busybox ? ';; connection timed out; no servers could be reached\n\n' : ';; no servers could be reached\n\n',
    )
    return 1
  }
  const head = busybox
    ? `Server:\t\t${asked}\nAddress:\t${asked}:53\n\n`
    : `Server:\t\t${asked}\nAddress:\t${asked}#53\n\n`
  // BusyBox reports every name that failed; BIND's nslookup reports only the last.
  const shownFailures = busybox
    ? failures.map((line) => `${line}\n`).join('')
    : found
      ? ''
      : `${failures.at(-1) ?? ''}\n`
  await context.stdout.write(`${head}${shownFailures}${lines.join('')}${found ? '\n' : ''}`)
  if (!found || alias) notePublicName(context, alias ?? name)
  return found ? 0 : 1
}

/** nslookup of BusyBox 1.28 and older: resolves through the C library, then looks up each address in reverse. */
async function oldLookup(context: ProcessContext, name: string, server: string): Promise<number> {
  const nameOfAddress = async (address: string): Promise<string> => {
    const reply = await askServer(context, server, reverseOf(address), 'PTR', 1000)
    const pointer = reply?.answers.find((record) => record.type === 'PTR')?.data.replace(/\.$/, '')
    return pointer === undefined ? address : `${address} ${pointer}`
  }
  await context.stdout.write(`Server:    ${server}\nAddress 1: ${await nameOfAddress(server)}\n\n`)
  const found = await lookUp(context, name)
  if (!found.found) {
    await context.stderr.write(`nslookup: can't resolve '${name}'\n`)
    notePublicName(context, found.alias ?? name)
    return 1
  }
  let number = 0
  await context.stdout.write(`Name:      ${name}\n`)
  for (const address of found.addresses)
    await context.stdout.write(`Address ${++number}: ${await nameOfAddress(address)}\n`)
  return 0
}

function nslookupLine(record: DnsRecord): string {
  switch (record.type) {
    case 'A':
    case 'AAAA':
      return `Name:\t${record.name}\nAddress: ${record.data}\n`
    case 'CNAME':
      return `${record.name}\tcanonical name = ${record.data}\n`
    case 'PTR':
      return `${record.name}\tname = ${record.data}\n`
    case 'SRV':
      return `${record.name}\tservice = ${record.data}\n`
    case 'TXT':
      return `${record.name}\ttext = ${record.data}\n`
    default:
      return `${record.name}\t${record.type} ${record.data}\n`
  }
}

export const host: Program = async (context: ProcessContext) => {
  const { values, operands } = await readOptions(context, hostOptions)
  const [name, server] = operands
  const type = values.get('t')?.toUpperCase() ?? 'A'
  if (name === undefined) {
    await context.stderr.write(`Usage: ${nameOf(context)} [-aCdilrTvVw] hostname [server]\n`)
    return 1
  }
  const conf = readResolvConf(context)
  const reverse = isAddress(name)
  const search = new RetryingSearch(name, reverse ? [reverseOf(name)] : candidates(name, conf), context.scope)
  for (const each of search.candidates) {
    const asked = server ?? conf.servers[0] ?? '127.0.0.1'
    const reply = await askWithTries(
      context,
      asked,
      { name: each, type: reverse ? 'PTR' : type },
      2,
      (Number(values.get('W')) || 5) * 1000,
      search,
    )
    if (!reply) {
      await context.stdout.write(';; no servers could be reached\n')
      return 1
    }
    if (reply.answers.length === 0) continue
    for (const record of reply.answers)
      await context.stdout.write(
        record.type === 'A'
          ? `${record.name} has address ${record.data}\n`
          : record.type === 'CNAME'
            ? `${record.name} is an alias for ${record.data}.\n`
            : record.type === 'PTR'
              ? `${record.name} domain name pointer ${record.data}.\n`
              : `${record.name} ${{ AAAA: 'has IPv6 address', TXT: 'descriptive text' }[record.type] ?? `has ${record.type} record`} ${dataOf(record)}\n`,
      )
    return 0
  }
  await context.stdout.write(`Host ${name} not found: 3(NXDOMAIN)\n`)
  notePublicName(context, name)
  return 1
}
