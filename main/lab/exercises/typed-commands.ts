import type { FinishedCommand } from '../../cluster/console/console-services.ts'
import { onMachine } from './shell-text.ts'

export type TypedCommand = Pick<FinishedCommand, 'text' | 'machine'>

const tools =
  'awk base64 cat clear column curl cut date df diff dig du echo env exit find free grep head help history host ip ' +
  'journalctl jq less ll logout ls man more nc nslookup ping printenv ps pwd sort ss stat tail top tr tree uniq watch wc which yq'
const flagWithValue = String.raw`(?:-n|--namespace|--context|--kubeconfig|--as)\s`
const flags = String.raw`(?:\s+(?:${flagWithValue}\s*\S+|(?!${flagWithValue})-\S+))*\s+`
/** One command of a line that only looks at the cluster. */
const reading = new RegExp(
  String.raw`^(?:sudo\s+)?(?:${[
    tools.replaceAll(' ', '|'),
    String.raw`ssh\s+\S+$`,
    `kubectl${flags}(?:get|describe|logs|events|top|explain|exec|debug|diff|version|cluster-info|port-forward|` +
      String.raw`api-\w+|auth|config\s+(?:view|get-\w+|current-context)|rollout\s+history|run\s.*--rm)`,
    `helm${flags}(?:list|ls|status|history|get|show|search|template)`,
    `systemctl${flags}(?:status|cat|is-\\w+|list-\\w+)`,
    `crictl${flags}(?:ps|pods|logs|inspect\\w*|images)`,
  ].join('|')})(?:\s|$)`,
)
const editor = /(^|[;&|]\s*)(sudo\s+)?(vim?|nano|(kubectl|systemctl)\b[^;&|]*\sedit)(\s|$)/

/** The line as a script would have it, or undefined if it failed or changed nothing. */
export function repairCommand({ text, machine, exitCode }: FinishedCommand): TypedCommand | undefined {
  const line = text.trim().replace(/(?<=^|[;&|] *)k(?= )/g, 'kubectl')
  const bare = line.replace(/'[^']*'|"[^"]*"/g, '_').replace(/\d?>\s*(\/dev\/null|&\d)/g, '')
  const onlyReads =
    !/>|\byq\b.* -i/.test(bare) && bare.split(/&&|\|\||[|;\n]/).every((part) => reading.test(part.trim()))
  return exitCode !== 0 || line === '' || onlyReads ? undefined : { text: line, machine }
}

/** Why the commands cannot be the solution, if that shows without running them. */
export function whyNotRepeatable(
  commands: readonly TypedCommand[],
  generatedNames: readonly string[],
): string | undefined {
  if (commands.length === 0) return 'No command in a node’s terminal made the repair.'
  if (commands.some(({ text }) => editor.test(text))) return 'One of your commands opened an editor.'
  const name = generatedNames.find((each) => commands.some(({ text }) => text.includes(each)))
  return name && `One of your commands names ${name}, which has another name in each cluster.`
}

export function typedScript(commands: readonly TypedCommand[], firstMachine: string): string {
  const runs: { machine: string; lines: string[] }[] = []
  for (const { machine, text } of commands) {
    if (runs.at(-1)?.machine !== machine) runs.push({ machine, lines: [] })
    runs.at(-1)?.lines.push(text)
  }
  return runs.flatMap(({ machine, lines }) => onMachine(machine, firstMachine, lines)).join('\n')
}
