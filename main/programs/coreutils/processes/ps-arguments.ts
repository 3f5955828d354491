import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { refusal, checkOption } from '../../lib/option-scan.ts'
import { readOptions } from '../../lib/options.ts'
import { isApplet, fail } from '../../lib/distribution.ts'
import { psOptions } from './options.ts'

export interface PsArguments {
  readonly fields: string[]
  /** The options that take no value. BSD's `f`, the forest, is not among them. */
  letters: string
  sort: string
  titled: boolean
  isBsd: boolean
  isForest: boolean
  /** A column, or `u` for the user, and the values to select by. */
  readonly selections: [key: string, values: string[]][]
}

const selectedColumns: Readonly<Record<string, string>> = { p: 'pid', ppid: 'ppid', C: 'comm', u: 'u', U: 'u' }

/** Parses the three syntaxes of procps (`-ef`, `aux`, `--sort`), or BusyBox's options. */
export async function readPsArguments(context: ProcessContext): Promise<PsArguments> {
  const parsed: PsArguments = {
    fields: [],
    letters: '',
    sort: '',
    titled: true,
    isBsd: false,
    isForest: false,
    selections: [],
  }
  const take = (key: string, value: string): void => {
    const list = value.split(/[,\s]+/)
    if (key === 'o') parsed.fields.push(...(/=[^,]/.test(value) ? [value] : list))
    else if (key === 'sort' || key === 'k') parsed.sort = value
    else parsed.selections.push([selectedColumns[key]!, list])
  }
  if (isApplet(context)) {
    for (const value of (await readOptions(context, psOptions)).all.get('o') ?? []) take('o', value)
    return parsed
  }
  const words = context.argv.slice(1)
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (/^-?\d/.test(word)) {
      take('p', word.replace('-', ''))
      continue
    }
    // procps reads `-aux` and `-ax` as BSD options.
    const dash = word.startsWith('-') && !/^-[auwf]*x[auwf]*$/.test(word) ? '-' : ''
    parsed.isBsd ||= dash === ''
    for (let rest = word.replace(/^-/, ''); rest !== '';) {
      const name = word.startsWith('--') ? word.split('=')[0]! : dash + rest[0]
      rest = word.startsWith('--') ? word.slice(name.length + 1) : rest.slice(1)
      const option = await checkOption(context, psOptions, name)
      if (option.values === 1) {
        const value = rest || words.shift()
        if (value === undefined) return fail(context, `error: a value must follow ${name}`)
        if (option.class === 'simulated') take(option.key, value)
        break
      }
      if (name === 'f' || name === '--forest') parsed.isForest = true
      else if (option.key === 'no-headers') parsed.titled = false
      else parsed.letters += option.key
    }
  }
  return parsed
}

const procpsFields = `addr ag_id ag_nice blocked bsdstart bsdtime c caught cgname cgroup cgroupns class cls context cp cpuid
  cputimes cuc cuu drs egid egroup eip esp etimes exe f fgid fgroup flag flags fname fuid fuser gid group ignored ipcns
  label lsession luid lwp lxc machine maj_flt min_flt mntns netns nlwp numa nwchan oom oomadj opri ouid pending pgrp pidns
  policy pri priority psr pss rbytes rchars rgid rgroup rops rsz rtprio ruid sched seat sess session sgi_p sgid sgroup sid
  sig sigcatch sigignore sigmask size slice spid stackp start started suid supgid supgrp suser svgid svuid sz tgid thcount
  tid timens times tname tpgid trs ucomm unit userns uss utsns uunit wbytes wcbytes wchan wchars wops`

/** Fails for a column that is not simulated: with the note if the real ps has it, and else with `error`. */
export function rejectField(context: ProcessContext, name: string, error: string): Promise<never> {
  if ((isApplet(context) ? 'group rgroup sid' : procpsFields).split(/\s+/).includes(name))
    throw refusal(context, `with the column ${name}`)
  const supported = 'user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss'
  return fail(context, error, `bad -o argument '${name}', supported arguments: ${supported}`)
}
