import { ipvsText } from '../../node/proxy/ipvs-text.ts'
import { nftTable, nftText } from '../../node/proxy/nft-text.ts'
import { rulesOf } from '../../node/proxy/node-rules.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { fail } from '../../programs/lib/distribution.ts'
import { refusal } from '../../programs/lib/option-scan.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { ipvsadmOptions, nftOptions } from './options.ts'

/**
 * `ipvsadm -L|-l [-n]`: lists the virtual servers of kube-proxy's ipvs mode. Changes, statistics and name resolution
 * are not simulated.
 */
export function ipvsadm(host: Host): Program {
  return async (context) => {
    const [operand] = (await readOptions(context, ipvsadmOptions)).operands
    if (operand !== undefined) return fail(context, `unexpected argument ${operand}`, undefined, 2)
    const { stack } = host.facts.machine
    const rules = rulesOf(stack)
    await context.stdout.write(
      ipvsText(rules.mode === 'ipvs' ? [...rules.rules()] : [], stack.addresses, rules.scheduler),
    )
    return 0
  }
}

/**
 * `nft list ruleset | list tables | list table ip|ip6 kube-proxy`: lists the rules of kube-proxy's nftables mode.
 * Changes are not simulated.
 */
export function nft(host: Host): Program {
  return async (context) => {
    const words = (await readOptions(context, nftOptions, { stop: true })).operands.flatMap(
      (each) => each.match(/\S+/g) ?? [],
    )
    const rules = rulesOf(host.facts.machine.stack)
    const views = rules.mode === 'nftables' ? rules.views() : []
    const what = words.join(' ')
    if (
      /^(?:add|create|delete|flush|insert|replace|rename|reset|get|monitor|describe|export|import)$/.test(
        words[0] ?? '',
      )
    )
      throw refusal(context, words[0]!)
    if (words[0] === 'list' && !/^list (?:ruleset$|tables$|table )/.test(what))
      throw refusal(context, words.slice(0, 3).join(' '))
    if (words[0] !== 'list') {
      await context.stderr.write(
        `Error: syntax error, unexpected ${words[0] === undefined ? 'end of file' : 'string'}, expecting list\n`,
      )
      return 1
    }
    const named = views.find((view) => what === `list ${nftTable(view)}`)
    if (what === 'list tables') await context.stdout.write(views.map((view) => `${nftTable(view)}\n`).join(''))
    else if (what === 'list ruleset' || named)
      await context.stdout.write((named ? [named] : views).map((view) => nftText([...rules.rules()], view)).join(''))
    else {
      await context.stderr.write(`Error: No such file or directory\n${what}\n`)
      return 1
    }
    return 0
  }
}
