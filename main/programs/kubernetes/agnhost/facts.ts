import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** Subcommands that print one detail of their environment and exit. */

const print = (context: ProcessContext, text: string): Promise<number> =>
  context.stdout.write(`${text}\n`).then(() => 0)

/** The comma-separated values of the first resolv.conf line that starts with `keyword`. */
function resolverValues(context: ProcessContext, keyword: string): string {
  const line = context.files
    .readText('/etc/resolv.conf')
    .split('\n')
    .find((each) => each.startsWith(keyword))
  return (line ?? '').split(' ').slice(1).join(',')
}

export const dnsSuffix = (context: ProcessContext): Promise<number> => print(context, resolverValues(context, 'search'))

export const dnsServerList = (context: ProcessContext): Promise<number> =>
  print(context, resolverValues(context, 'nameserver'))

export const etcHosts = (context: ProcessContext): Promise<number> =>
  print(context, context.files.readText('/etc/hosts'))

/** Prints the whole argv, including argv[0], because tests start the program under different names. */
export const entrypointTester = (context: ProcessContext): Promise<number> =>
  print(context, `[${context.argv.join(' ')}]`)

/** Behaves as a setuid-root binary: the effective UID is 0 unless no_new_privs is set. */
export const effectiveUser = (context: ProcessContext): Promise<number> =>
  print(context, `Effective uid: ${context.noNewPrivileges ? context.userId : 0}`)

export const noNewPrivileges = (context: ProcessContext): Promise<number> =>
  print(context, `Effective uid: ${context.userId}`)
