import type { DnsHandler } from './answer-chain.ts'
import { normalName, zoneOf, type Directive } from './corefile.ts'
import type { DnsQuestion, DnsRecord, DnsReply } from '../../node/network/dns/message.ts'
import { goPattern } from './rewrite.ts'

const statuses: readonly DnsReply['status'][] = ['NOERROR', 'NXDOMAIN', 'SERVFAIL', 'REFUSED']

/**
 * CoreDNS's template plugin, `template CLASS TYPE [ZONE…] { match … answer … }`, which builds answers from the query.
 * Only these Go template values are supported: `.Name`, `.Type`, `.Class`, `.Zone`, `.Group.NAME`, `index .Match N`.
 * `fallsThrough` is called when no pattern matches.
 */
export function templates(
  directives: readonly Directive[],
  zones: readonly string[],
  fallsThrough: (directive: Directive, name: string) => boolean,
  ask: DnsHandler,
  next: DnsHandler,
): DnsHandler {
  const rules = directives.map((directive) => {
    const [, type = 'ANY', ...only] = directive.args
    const lines = (option: string): string[] =>
      directive.block.filter(([word]) => word === option).flatMap(([, ...texts]) => texts)
    return {
      directive,
      type,
      zones: only.length > 0 ? only.map(normalName) : zones,
      patterns: (lines('match').length > 0 ? lines('match') : ['.*']).map(goPattern),
      lines,
    }
  })
  return async (question) => {
    const name = normalName(question.name)
    for (const { directive, type, zones: own, patterns, lines } of rules) {
      const zone = zoneOf(name, own)
      if (zone === undefined || (type !== 'ANY' && type !== question.type)) continue
      const match = patterns.map((pattern) => pattern.exec(`${name}.`)).find((found) => found !== null)
      if (!match) {
        if (fallsThrough(directive, name)) continue
        return { status: 'SERVFAIL', answers: [] }
      }
      const records = (option: string): DnsRecord[] =>
        lines(option).flatMap((text) => recordOf(filled(text, { name, type: question.type }, zone, match)) ?? [])
      const status = statuses.find((each) => each === lines('rcode')[0]?.toUpperCase()) ?? 'NOERROR'
      const answers = records('answer')
      const alias = ['A', 'AAAA'].includes(question.type)
        ? answers.find((record) => record.type === 'CNAME')
        : undefined
      return {
        status,
        answers: alias ? [...answers, ...(await ask({ name: alias.data, type: question.type })).answers] : answers,
        authority: records('authority'),
        additional: records('additional'),
      }
    }
    return next(question)
  }
}

function filled(text: string, { name, type }: DnsQuestion, zone: string, match: RegExpExecArray): string {
  return text.replace(/\{\{-?\s*(.*?)\s*-?\}\}/g, (_, expression: string) => {
    const value = { '.Name': `${name}.`, '.Type': type, '.Class': 'IN', '.Zone': `${zone}.` }[expression]
    const [, group, index] = /^(?:\.Group\.(\w+)|index \.(?:Match|Group) "?(\w+)"?)$/.exec(expression) ?? []
    const wanted = group ?? index ?? ''
    return value ?? (/^\d+$/.test(wanted) ? match[Number(wanted)] : match.groups?.[wanted]) ?? ''
  })
}

/** `name ttl IN A 10.0.0.1`, as in a zone file. */
function recordOf(text: string): DnsRecord | undefined {
  const [, name = '', ttl = '3600', type = '', data = ''] =
    /^(\S+)\s+(?:(\d+)\s+)?(?:IN\s+)?([A-Z]+)\s+(.*)$/.exec(text.trim()) ?? []
  return type === ''
    ? undefined
    : {
        name: normalName(name),
        type,
        ttl: Number(ttl),
        data: ['CNAME', 'PTR', 'NS'].includes(type) ? normalName(data) : data,
      }
}
