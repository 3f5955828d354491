import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** The value of the first `--name=value` or `--name value`. */
export const flag = ({ argv }: ProcessContext, name: string): string | undefined => {
  const at = argv.findIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`))
  return at < 0 ? undefined : argv[at]!.includes('=') ? argv[at]!.slice(argv[at]!.indexOf('=') + 1) : argv[at + 1]
}
