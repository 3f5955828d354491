import { readFlags, type CommandLine } from '../../../api/machinery/command-line.ts'
import { apiServerFlags } from './flag-names.ts'

export { CommandLine } from '../../../api/machinery/command-line.ts'

/** Parses kube-apiserver's flags, without argv[0]. Throws an Error with pflag's message. */
export function readCommandLine(words: readonly string[]): CommandLine {
  return readFlags('kube-apiserver', apiServerFlags, words)
}
